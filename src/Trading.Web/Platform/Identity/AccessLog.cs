using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Grains.Shell;

namespace Trading.Web.Identity;

/// <summary>Records what happens at the doors before it is answered: by whom, when by the centre's clock, and where from.</summary>
internal sealed class AccessLog(IAccessHistory history, TimeProvider time)
{
    /// <summary>How many entries a person is shown of its own.</summary>
    public const int Shown = 50;

    /// <param name="http">The request that is about to be answered.</param>
    /// <param name="person">Who asked; null where nobody is known.</param>
    /// <param name="entry">What happens; who, when and where from are put in here.</param>
    public ValueTask Record(HttpContext http, Person? person, AccessEvent entry) => history.Record(
        entry with
        {
            At = time.GetUtcNow(),
            Party = person?.Party,
            Certificate = person?.Certificate,
            Address = http.Connection.RemoteIpAddress?.ToString(),
        },
        http.RequestAborted);

    /// <summary>What was recorded under a person's certificate, newest first.</summary>
    public async Task<ImmutableArray<AccessEntry>> HistoryOf(Person person, CancellationToken cancellation) =>
        [.. (await history.NewestOf(person.Party, person.Certificate, Shown, cancellation)).Select(AccessEntry.Of)];
}
