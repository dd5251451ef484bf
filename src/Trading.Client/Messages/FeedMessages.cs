using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;

namespace Trading.Client.Messages;

/// <summary>A tender that the caller's party follows.</summary>
public sealed record FollowedTender(TenderId Tender, DateTimeOffset Since);

/// <summary>添加推送地址: the platform gives name and secret.</summary>
/// <param name="Url">A public https address.</param>
public sealed record AddWebhookRequest(string Url);

/// <summary>A lot on which the caller's party handed in a bid, as its page of bids shows it.</summary>
/// <param name="HasWon">Null until the award.</param>
/// <param name="Rank">Null before the result, and where it was not ranked.</param>
/// <param name="Points">With two decimals; null where the method gives none.</param>
public sealed record OwnBidLine(
    TenderId Tender, string TenderName, string LotName, NoticeState State, DateTimeOffset Deadline, OwnBid Bid, bool MustRelease, bool MustConfirm,
    bool? HasWon, int? Rank, string? Points);

/// <summary>The receipt of an own act, issued again.</summary>
/// <param name="Event">The digest of its event, as the feed names it.</param>
/// <param name="Text">As <c>trading verify --receipt</c> takes it; of a bid with the log's proof, once that is published.</param>
public sealed record IssuedReceipt(Digest Event, DateTimeOffset ReceivedAt, string Text);
