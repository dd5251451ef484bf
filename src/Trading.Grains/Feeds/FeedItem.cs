using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Ledgers;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Feeds;

/// <summary>
/// An item in a user's activity feed (docs/integration/feed.md). It omits the journal position and stream version,
/// because they would reveal that bids have been submitted.
/// </summary>
/// <param name="Id">The item's id. It is the same on every redelivery and, for a public item, for every reader.</param>
/// <param name="At">The event time; for a task, when the feed first saw it.</param>
public sealed record FeedItem(string Id, FeedKind Kind, DateTimeOffset At, TenderId Tender, string TenderName)
{
    /// <summary>The lot that the item concerns; null if it concerns the whole tender.</summary>
    public LotId? Lot { get; init; }

    /// <summary>The source event's type.</summary>
    public string? Event { get; init; }

    /// <summary>The number of the question, objection, answer, round or suspension that this item is about.</summary>
    public int? Number { get; init; }

    /// <summary>User text: a question, explanation or reason.</summary>
    public string? Text { get; init; }

    /// <summary>The deadline that the item announces, if any.</summary>
    public DateTimeOffset? Due { get; init; }

    /// <summary>The pause that the event began, or null.</summary>
    public ProcedurePause? Pause { get; init; }

    /// <summary>The period that a database restore lost, or null.</summary>
    public ServiceOutage? Outage { get; init; }

    /// <summary>The command that completes a task.</summary>
    public string? Command { get; init; }

    public string? Article { get; init; }

    /// <summary>The id of the task that this item reports as closed, if any.</summary>
    public string? Closes { get; init; }

    /// <summary>
    /// For a receipt, the digest of the recorded event. For a notice or an amendment, the digest of the tender
    /// documents.
    /// </summary>
    public Digest? Digest { get; init; }

    public OwnLetter? Letter { get; init; }

    public DepositNews? Deposit { get; init; }

    /// <summary>Derives an id from a stable name.</summary>
    internal static string IdOf(string name) => Proofs.Primitives.Digest.OfUtf8($"feed item\n{name}").ToString()[..32];
}

public enum FeedKind
{
    /// <summary>公告: a public step of the tender.</summary>
    Announcement,

    /// <summary>A clarification or amendment of the tender documents (招标文件的澄清、修改).</summary>
    Amendment,

    /// <summary>答疑: a written answer to questions and objections.</summary>
    Answers,

    /// <summary>A new task for the reader (待办).</summary>
    Task,

    /// <summary>A task was completed, expired or became unnecessary.</summary>
    TaskClosed,

    /// <summary>The evaluation committee asks the reader to clarify its bid (评标澄清).</summary>
    Clarification,

    /// <summary>谈判、磋商: a message from the negotiating panel.</summary>
    Talks,

    /// <summary>A question or an objection, for tenderee and agency to answer.</summary>
    Enquiry,

    /// <summary>回执: a command that the reader's party sent as a bidder was recorded.</summary>
    Receipt,

    /// <summary>投标保证金: the reader's deposit status changed.</summary>
    Deposit,

    /// <summary>A notification letter (通知书) addressed to the reader.</summary>
    Letter,
}

/// <summary>A bidder's deposit status.</summary>
/// <param name="Paid">The total received, valid or not.</param>
/// <param name="Refunding">The amount being refunded.</param>
/// <param name="Refunded">Refunds confirmed by a bank statement.</param>
/// <param name="Forfeited">The forfeited amount (不予退还).</param>
/// <param name="Used">The amount applied to a bond or the price.</param>
/// <param name="Claims">The number of claims made against the bidder's guarantee.</param>
public sealed record DepositNews(DepositState State, Money Paid, Money Refunding, Money Refunded, Money Forfeited, Money Used, int Claims);

/// <summary>A page of a feed, oldest first.</summary>
/// <param name="Cursor">The cursor for the next call; unchanged while this reader has no new items.</param>
/// <param name="HasMore">Whether more items are available.</param>
public sealed record FeedPage(ImmutableArray<FeedItem> Items, string Cursor, bool HasMore);

/// <summary>A feed item and who may receive it.</summary>
/// <param name="Role">The role needed to read the item; null if every follower of the tender may read it.</param>
/// <param name="MayBePushed">
/// Whether this non-public item may be sent to a webhook. True only if making the webhook call reveals nothing secret.
/// </param>
public sealed record AddressedFeedItem(FeedItem Item, Role? Role, bool MayBePushed);
