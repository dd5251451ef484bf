using System.Collections.Immutable;
using System.Text.Json;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Grains.Frameworks;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Web.Identity;
using Trading.Web.Rooms;

namespace Trading.Web.Frameworks;

/// <summary>What the pages of one agreement have in common: the agreement, who looks, its tasks, and the names of parties.</summary>
internal abstract class FrameworkPage(IFrameworks frameworks, OwnFrameworks own, Visitors visitors, IPartyNames names, ILawBook law, TimeProvider clock) : PageModel
{
    private readonly Dictionary<PartyId, string> _names = [];

    public FrameworkBook Book { get; private set; } = null!;

    public Framework Framework => Book.Framework;

    /// <summary>Null where nobody is logged in.</summary>
    public Visitor? Visitor { get; private set; }

    /// <summary>Those that are done on this page, what waits first.</summary>
    public ImmutableArray<OwnTask> Tasks { get; private set; } = [];

    public DateTimeOffset Now { get; } = clock.GetUtcNow();

    public WorkingCalendar Calendar => law.InForce.Calendar;

    /// <summary>In which role the visitor reads applications and proofs; null where it does not.</summary>
    public Role? Reader => FrameworkApi.Roles.Where(role => Visitor?.Is(role) == true && OwnFrameworkView.SeesAll(Framework, Visitor.As(role))).Cast<Role?>().FirstOrDefault();

    public string NameOf(PartyId party) => _names.GetValueOrDefault(party, party.Value);

    /// <summary>What a card sends beside its fields.</summary>
    public static string Json<T>(T content) => JsonSerializer.Serialize(content, GrainJson.Options);

    /// <param name="callOff">Whose tasks are done here; null for those of the agreement itself.</param>
    /// <returns>Whether there is such an agreement.</returns>
    protected async Task<bool> Load(string framework, int? callOff, CancellationToken cancellation)
    {
        if (IdOf(framework) is not { } id || await frameworks.Find(id, cancellation) is not { } book)
        {
            return false;
        }

        (Book, Visitor) = (book, await visitors.Find());
        Tasks = Visitor is null ? []
            : [.. own.TasksOf(Visitor, Framework).Where(one => one.Task.Number == callOff).DistinctBy(one => FrameworkWords.KeyOf(one.Task)).OrderBy(one => !one.Task.IsDuty)];
        return true;
    }

    protected async Task Name(IEnumerable<PartyId> parties, CancellationToken cancellation)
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
