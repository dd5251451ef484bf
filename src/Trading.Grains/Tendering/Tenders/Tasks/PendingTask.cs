using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>A task that a tender is waiting for, with its owner. It has no text to sign.</summary>
public sealed record PendingTask(Role Role, OpenTask Task)
{
    /// <summary>Stands for a step that the platform takes by itself, such as closing the bidding.</summary>
    public const string Automatic = "await_platform";

    /// <summary>Stands for the tasks of an evaluation committee, for a reader who may not see them.</summary>
    public const string Evaluation = "await_report";

    /// <summary>Stands for all tasks up to a lot's result, for a reader who may not know the lot's progress.</summary>
    public const string Confidential = "await_result";

    /// <summary>The bidder that owns the task; null for other roles, and while bidders are confidential.</summary>
    public PartyId? Bidder { get; init; }

    /// <summary>The number of the custodian who owns the task; otherwise null.</summary>
    public int? Custodian { get; init; }

    /// <summary>The seat number of the committee member who owns the task; otherwise null.</summary>
    public int? Seat { get; init; }

    /// <summary>Whether the owner can do the task now, instead of from the time in <see cref="TaskWait.From"/>.</summary>
    internal bool IsReady => Task.Wait is null;

    internal static PendingTask Placeholder(Role role, Lot lot, string command) =>
        new(role, new OpenTask(lot.Id, command, null, null, null));
}
