using Trading.Application.Platform.Inboxes;
using Trading.Grains.Shell;

namespace Trading.Application.Tendering.Tasks;

/// <summary>A task that a tender is waiting for, as others than its owner see it.</summary>
/// <param name="Lot">Null if the step concerns the whole tender.</param>
/// <param name="Owner"><see cref="Role.Public"/> if the reader may not know who acts next.</param>
/// <param name="Title">A Chinese resource key.</param>
/// <param name="Due">The deadline or, if the step is not ready, its earliest time; null if there is neither.</param>
internal sealed record NextStep(LotId? Lot, Role Owner, string Command, string Title, DateTimeOffset? Due, string? Article)
{
    /// <summary>Whether the owner can act now.</summary>
    public bool IsReady { get; init; } = true;

    /// <summary>Whether the step runs beside the lot's procedure, such as an expert draw before the opening.</summary>
    public bool IsParallel { get; init; }

    /// <summary>The inbox item's <see cref="InboxItem.Part"/>, such as the id of a draw.</summary>
    public string? Part { get; init; }

    /// <summary>The bidder that must act, if the reader may know it.</summary>
    public PartyId? Bidder { get; init; }

    /// <summary>The number of the custodian who must act.</summary>
    public int? Custodian { get; init; }

    /// <summary>The seat of the committee member who must act, if the reader may know it.</summary>
    public int? Seat { get; init; }

    public bool Concerns(LotId lot) => Lot is null || Lot == lot;

    /// <summary>Returns the step for an inbox item; null if the item waits for another person's action.</summary>
    public static NextStep? Of(InboxItem item, LotId? lot) => item.Wait is { From: null }
        ? null
        : new(lot, item.Role, item.Command, item.Title, item.Wait?.From ?? item.Due, item.Article)
        {
            IsReady = item.Wait is null,
            Part = item.Part,
        };
}
