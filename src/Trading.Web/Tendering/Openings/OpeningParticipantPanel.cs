using System.Collections.Immutable;
using System.Globalization;
using Trading.Application.Parties;
using Trading.Application.Tendering.Openings;
using Trading.Application.Tendering.Tasks;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Components;
using Trading.Web.Tendering.Tasks;

namespace Trading.Web.Tendering.Openings;

/// <summary>A participant's private panel in the opening room, with its current tasks and the status of its bid.</summary>
/// <param name="Row">The row of the participant's own bid; null if the participant has no bid in this opening.</param>
/// <param name="Last">The latest entry of the opening's event feed, to which a new objection refers.</param>
internal sealed record OpeningParticipantPanel(
    CurrentUser Visitor, TenderId Tender, LotView Lot, ImmutableArray<DashboardTask> Tasks, OpeningRow? Row, FeedEntry? Last, DateTimeOffset Now)
{
    /// <summary>The roles that take part in an opening. Other logged-in users see the public view.</summary>
    private static readonly ImmutableArray<Role> Roles =
    [
        Role.Bidder, Role.Custodian, Role.Organisation, Role.Attestation, Role.Supervisor, Role.Tenderee, Role.Agency,
    ];

    /// <summary>The data for the opening's officials; null for other participants.</summary>
    public OpeningOversight? Oversight { get; init; }

    /// <summary>The latest objection that has not been answered, if any.</summary>
    public ObjectionView? OpenObjection => Lot.Opening?.Objections.LastOrDefault(one => one.Answer is null);

    /// <summary>Whether the task is the extension that the supervisor has asked for, which is shown first.</summary>
    public bool IsRequested(DashboardTask task) => task.Form == TaskInputKind.Extend
        && Oversight?.Messages.Any(one => one.Finding.Fact.Chinese == HostMessageForms.ExtensionText) == true;

    public bool MayObject => Row is not null && Lot.Opening is { Phase: < OpeningPhase.Confirmed };

    /// <summary>
    /// Which of the user's private keys the panel's tasks need; null if no task in the panel signs or decrypts
    /// anything.
    /// </summary>
    public string? Keys => DashboardTask.KeysOf(Tasks.Where(task => PageOf(task) is null));

    public string Address => $"/tenders/{Tender}/lots/{Lot.Id}";

    /// <summary>Returns the page that the task's button links to; null if the task is done in the panel.</summary>
    public static string? PageOf(DashboardTask task) => task.Command == "release_bid" ? task.Page : null;

    /// <summary>Whether the task is to decrypt a bid and its deadline has passed.</summary>
    public bool IsTooLate(DashboardTask task) => task.Command == "release_bid" && task.Task.Due <= (Lot.Opening?.SuspendedAt ?? Now);

    /// <summary>
    /// The message that names the people for whom the opening or draw is waiting; null if it waits for nobody else.
    /// </summary>
    public WaitingStatusMessage? Waiting { get; init; }

    /// <summary>
    /// Whether the panel must be polled more often, because the step that the participant is waiting for triggers no
    /// public update of the opening room.
    /// </summary>
    public bool AwaitsUnseenStep { get; init; }

    /// <summary>
    /// Whether the user conducts or oversees this opening. Only these users' panels are refreshed every time any bidder
    /// decrypts a bid.
    /// </summary>
    public bool IsOfficial { get; init; }

    /// <summary>
    /// The key by which the page's script identifies this bid opening. Once the user joins the opening, the script
    /// performs the user's steps automatically. Null when none can remain: the prices are disclosed and any draw is
    /// finished.
    /// </summary>
    public string? Scope => Lot.Opening is { Phase: >= OpeningPhase.PriceReading, Draw: null or { Seed: not null } }
        ? null : DashboardTask.ScopeOf(Address, Lot.Opening?.Stage == OpeningStage.Second);

    /// <summary>Returns a fingerprint of a form's content. An unchanged form is not replaced, so it keeps the user's input.</summary>
    public static string FingerprintOf(DashboardTask task) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{task.Task.Due:O} {task.Task.Wait?.Code} {task.Task.Wait?.From:O} {task.Opening?.SuspendedAt:O} {string.Join(' ', GetDisplayedData(task))}");

    /// <summary>Builds the visitor's panel; null if none of the visitor's roles takes part in openings.</summary>
    public static async Task<OpeningParticipantPanel?> Of(
        CurrentUser visitor, DashboardTaskBuilder taskBuilder, TenderView tender, LotView lot, DateTimeOffset now, CancellationToken cancellation)
    {
        if (!visitor.Roles.Any(Roles.Contains))
        {
            return null;
        }

        // Load only this lot's bid opening tasks. The user's other tasks are shown on the dashboard.
        var tasks = await taskBuilder.Of(
            visitor, tender.Id, tender.Name, task => task.Lot == lot.Id && TaskLabels.Find(task.Command)?.IsInOpening == true, cancellation);

        // Hide a random draw's task if someone else has already joined the draw for the user's side, because only that
        // person can continue it.
        tasks = tasks.RemoveAll(task => task.DrawStep?.Own.By is { } joined && !visitor.As(task.Role).Is(joined.Certificate));
        var row = visitor.Is(Role.Bidder) ? lot.Opening?.Rows.FirstOrDefault(one => one.Bidder == visitor.Id) : null;
        return new OpeningParticipantPanel(
            visitor, tender.Id, lot,
            [.. tasks.OrderBy(task => task.Task.Due ?? DateTimeOffset.MaxValue).ThenBy(task => task.Key, StringComparer.Ordinal)],
            row, lot.Opening?.Feed.LastOrDefault(), now);
    }

    /// <summary>
    /// Returns the data that a task's form displays, so that changes to the form can be detected. For the form that
    /// confirms the opening record, returns the record's digest. That form's text is unsuitable, because it contains
    /// the time and so changes with every request.
    /// </summary>
    private static IEnumerable<object?> GetDisplayedData(DashboardTask task) => task.Form switch
    {
        TaskInputKind.Sign => [$"{task.Opening?.RecordSm3}"],
        TaskInputKind.Answer => (task.Opening?.Objections ?? []).Where(one => one.Answer is null).Select(one => (object?)one.Number),
        TaskInputKind.Failure => task.Undecided.SelectMany(row =>
            row.Opinions.Select(one => (object?)one).Prepend((row.Bidder, row.State, row.OwnWindowEnds))),
        TaskInputKind.Draw => [task.DrawStep?.Print],
        TaskInputKind.Keepers => task.AttestationKeepers.Concat(task.SupervisorKeepers).Select(keeper => (object?)keeper.Certificate.Id),
        _ => [],
    };
}
