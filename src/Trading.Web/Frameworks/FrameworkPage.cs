using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Frameworks;
using Trading.Application.Parties;
using Trading.Grains.Frameworks;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Frameworks;

/// <summary>Base class of an agreement's pages. Loads the agreement, the visitor, the visitor's tasks and party names.</summary>
internal abstract class FrameworkPage(
    IFrameworkIndex frameworks,
    UserFrameworksQuery own,
    CurrentUserAccessor visitors,
    IPartyNames names,
    ILawProvider law,
    TimeProvider clock) : PageModel
{
    private readonly Dictionary<PartyId, string> _names = [];

    public FrameworkWithCallOffs Book { get; private set; } = null!;

    public Framework Framework => Book.Framework;

    /// <summary>The logged-in user; null for anonymous visitors.</summary>
    public CurrentUser? Visitor { get; private set; }

    /// <summary>The tasks that are done on this page, required ones first.</summary>
    public ImmutableArray<UserFrameworkTask> Tasks { get; private set; } = [];

    public DateTimeOffset Now { get; } = clock.GetUtcNow();

    public WorkingCalendar Calendar => law.InForce.Calendar;

    /// <summary>
    /// A role of the user that may read suppliers' applications and the evidence for purchases from suppliers outside
    /// the agreement; null if the user has no such role.
    /// </summary>
    public Role? Reader =>
        UserFrameworksQuery.Roles.Where(role =>
            Visitor?.Is(role) == true && OwnFrameworkView.SeesAll(Framework, Visitor.As(role)))
            .Cast<Role?>()
            .FirstOrDefault();

    public string NameOf(PartyId party) => _names.GetValueOrDefault(party, party.Value);

    /// <param name="callOff">The call-off whose tasks to load; null for the agreement's own tasks.</param>
    /// <returns>Whether there is such an agreement.</returns>
    protected async Task<bool> Load(string framework, int? callOff, CancellationToken cancellation)
    {
        if (IdOf(framework) is not { } id || await frameworks.Find(id, cancellation) is not { } book)
        {
            return false;
        }

        (Book, Visitor) = (book, await visitors.Find());
        Tasks = Visitor is null ? []
            : [
                .. own.TasksOf(Visitor, Framework)
                    .Where(one => one.Task.Number == callOff)
                    .DistinctBy(one => FrameworkLabels.KeyOf(one.Task))
                    .OrderBy(one => !one.Task.IsDuty)
            ];
        return true;
    }

    protected async Task LoadPartyNames(IEnumerable<PartyId> parties, CancellationToken cancellation)
    {
        foreach (var party in parties.Distinct())
        {
            _names[party] = await names.NameOf(party, cancellation);
        }
    }

    private static FrameworkId? IdOf(string text)
    {
        try
        {
            return FrameworkId.Create(text);
        }
        catch (FormatException)
        {
            return null;
        }
    }
}
