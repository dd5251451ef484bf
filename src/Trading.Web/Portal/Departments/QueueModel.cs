using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Application.Platform.Inboxes;
using Trading.Application.Tendering.Tasks;
using Trading.Grains.Auctions;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Resources;
using Trading.Web.Tendering.Tasks;

namespace Trading.Web.Portal.Departments;

/// <summary>A department's queue: current and incoming tenders, with deadlines and their legal basis.</summary>
internal sealed class QueueModel(
    DepartmentQueueBuilder queueBuilder,
    DashboardTaskBuilder tasks,
    TenderTaskItems items,
    IAuctionIndex auctions,
    InstalledCentres centres,
    TimeProvider clock)
{
    public static readonly ImmutableArray<Role> Departments = [Role.Reception, Role.Organisation, Role.Attestation];

    /// <summary>The name of the stage to filter by; empty for all.</summary>
    public string? Stage { get; private set; }

    /// <summary>The deadline filter: <c>overdue</c>, <c>soon</c>, or empty for all.</summary>
    public string? Due { get; private set; }

    /// <summary>The sort order: <c>due</c>, <c>since</c> or <c>number</c>.</summary>
    public string? Sort { get; private set; }

    /// <summary>The URL key of the centre to filter by; empty for all of the user's centres.</summary>
    public string? Centre { get; private set; }

    public CurrentUser Visitor { get; private set; } = null!;

    public DateTimeOffset Now { get; private set; }

    /// <summary>The departments this person works for.</summary>
    public ImmutableArray<Role> Own { get; private set; } = [];

    public ImmutableArray<QueueRow> Rows { get; private set; } = [];

    public ImmutableArray<DashboardTask> Tasks { get; private set; } = [];

    /// <summary>The deadlines of auctions, which all departments share.</summary>
    public ImmutableArray<AuctionDeadlineRow> Auctions { get; private set; } = [];

    public async Task Load(CurrentUser visitor, IQueryCollection query, CancellationToken cancellation)
    {
        (Visitor, Stage, Due, Sort, Centre) = (visitor, query["stage"], query["due"], query["sort"], query["centre"]);
        Now = clock.GetUtcNow();
        Own = [.. Departments.Where(Visitor.Is)];
        Auctions = AuctionDeadlineRow.Of(auctions.Recent.Where(room => IsShown(room.Centre)), Now);
        ImmutableArray<QueueRow> all = [.. (await queueBuilder.Rows(Visitor)).Where(row => IsShown(row.Centre))];
        var found = ImmutableArray.CreateBuilder<DashboardTask>();
        foreach (var (tender, name) in all.Select(row => (row.Tender, row.TenderName)).Distinct())
        {
            found.AddRange(await tasks.Of(Visitor, tender, name, cancellation));
        }

        Tasks = found.ToImmutable();
        var label = Enum.TryParse<LotStage>(Stage, out var chosen) ? DomainLabels.Of(chosen) : null;
        var shown = all.Where(row => (string.IsNullOrEmpty(Stage) || DomainLabels.Of(row.Stage) == label) && Due switch
        {
            "overdue" => row.Urgency == Urgency.Overdue,
            "soon" => row.Urgency is Urgency.Overdue or Urgency.Soon,
            _ => true,
        });
        Rows = [.. Sort switch
        {
            "since" => shown.OrderBy(row => row.Since ?? DateTimeOffset.MaxValue),
            "number" => shown.OrderBy(row => row.Tender.Value, StringComparer.Ordinal),
            _ => shown.OrderBy(row => row.Due?.At ?? DateTimeOffset.MaxValue),
        }];
    }

    /// <summary>Whether the user works for several centres, so that each tender's centre is shown.</summary>
    public bool HasSeveral => centres.AreSeveral && Own.Any(role => Visitor.As(role).Centre == CentreId.All);

    private bool IsShown(CentreId? centre) => Visitor.Serves(centre) && (string.IsNullOrEmpty(Centre) || InstalledCentre.IdentifierOf(centre) == Centre);

    public IEnumerable<QueueRow> InHand => Rows.Where(row => Own.Contains(row.Desk));

    /// <summary>The rows for tenders that have not yet been handed over to the user's department.</summary>
    public IEnumerable<QueueRow> Coming => Rows.Where(row => !Own.Contains(row.Desk) && Own.Any(own => row.Desk < own));

    /// <summary>Tenders that the visitor's departments have handed over.</summary>
    public IEnumerable<QueueRow> HandedOver => Rows.Where(row => Own.All(own => own < row.Desk));

    /// <summary>Returns the user's tasks for a row's lot or its whole tender that the inbox offers now.</summary>
    public IEnumerable<DashboardTask> TasksOf(QueueRow row) =>
        from task in Tasks
        where task.Tender == row.Tender && (task.Task.Lot is null || task.Task.Lot == row.Lot)
        where items.Of(task, InboxSubject.OfTender(row.Tender.Value, row.TenderName)) is { Wait: null }
        select task;

    public static ImmutableArray<LotStage> Stages { get; } =
        [.. Enum.GetValues<LotStage>().Where(stage => stage is not (LotStage.RecordClosed or LotStage.Evaluated)).DistinctBy(stage => DomainLabels.Of(stage))];
}

/// <summary>One of the queue's tables.</summary>
internal sealed record QueueTable(QueueModel Queue, ImmutableArray<QueueRow> Rows);
