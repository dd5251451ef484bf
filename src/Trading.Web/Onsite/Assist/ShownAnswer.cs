using Trading.Application.Onsite.Assist;
using Trading.Grains.Assist;

namespace Trading.Web.Assist;

/// <summary>An answer for a page, which says what each place is called there and where it opens.</summary>
internal sealed record ShownAnswer(Asked Asked, Func<CheckedQuote, (string Name, string? Address)> PlaceOf);
