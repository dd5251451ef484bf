using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Trading.Evaluation;
using Trading.Evaluation.PriceMethods;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Tenders;

/// <summary>The opening room's state: one row a bidder in the order of the record, locks, draw, objections.</summary>
public sealed record OpeningView(
    OpeningPhase Phase,
    DateTimeOffset Began,
    DateTimeOffset WindowEnds,
    Digest LiveSet,
    Digest SessionKey,
    ImmutableArray<OpeningRow> Rows,
    ImmutableArray<CustodianLock> Locks,
    int Quorum,
    DrawView? Draw,
    ImmutableArray<ObjectionView> Objections,
    ImmutableArray<PartyId> ConfirmedBy,
    ImmutableArray<FeedEntry> Feed)
{
    /// <summary>What it opens: all, or one of the two envelopes.</summary>
    public OpeningStage Stage { get; init; }

    /// <summary>Since when time has stood still because the session key is missing; null while it runs.</summary>
    public DateTimeOffset? SuspendedAt { get; init; }

    /// <summary>Every line since the opening began, for those who page through them; no frame carries it.</summary>
    [JsonIgnore]
    public ImmutableList<FeedEntry> Lines { get; init; } = [];

    /// <summary>The digest of the opening record as it stands, which those present sign; null before the bids are read out.</summary>
    public Digest? RecordSm3 { get; init; }

    /// <summary>Who signed it, and which record: an objection after a signature makes another.</summary>
    public ImmutableArray<ConfirmationView> Confirmations { get; init; } = [];
}

/// <summary>A signature under the opening record.</summary>
public sealed record ConfirmationView(PartyId Party, Role Role, DateTimeOffset At, Digest? RecordSm3);

/// <summary>投标人解密 · 保管人解封 · 唱标 · 异议 · 确认.</summary>
public enum OpeningPhase
{
    BidderRelease,
    WindowShutting,
    CustodianRelease,
    PriceReading,
    Objections,
    Confirmed,
}

/// <param name="Bidder">The bidder's party; names are looked up by the page.</param>
/// <param name="ReceivedAt">When its last version was received.</param>
/// <param name="Price">Shown for all at once, after the custodians' release.</param>
public sealed record OpeningRow(
    int Order,
    PartyId Bidder,
    long Version,
    DateTimeOffset ReceivedAt,
    ImmutableArray<Digest> Files,
    RowState State,
    string? Cause,
    Attribution? Attribution,
    Money? Price,
    ImmutableArray<RowField> Fields)
{
    /// <summary>How many of its sealed files what the bidder sent fits; all of them once it has released.</summary>
    public int PartsReleased { get; init; }

    /// <summary>Null while nothing is released.</summary>
    public ReleaseWay? Way { get; init; }

    /// <summary>The end of this bidder's own window, where it is not the lot's.</summary>
    public DateTimeOffset? OwnWindowEnds { get; init; }

    /// <summary>Whose failure it is by the last word of host and supervisor each, until they agree.</summary>
    public ImmutableArray<FailureOpinion> Opinions { get; init; } = [];

    /// <summary>联合体成员, the leader first; null where it bids alone.</summary>
    public ImmutableArray<ConsortiumMember>? Members { get; init; }

    /// <summary>Null unless the law of consortia makes it invalid.</summary>
    public InvalidBid? Invalid { get; init; }
}

/// <summary>
/// By which way a bid was released. Whether a secret came from the first key, the second or the seal record cannot be told: it is the
/// same secret, and only its owner knows where it was taken from.
/// </summary>
public enum ReleaseWay
{
    Secret,

    /// <summary>And the custodians' part proved by the seal record, since their shares had failed.</summary>
    SecretAndRecord,
    Copy,
}

/// <summary>What host or supervisor said of a missing release.</summary>
public sealed record FailureOpinion(Role Role, Attribution Attribution, string Reason, DateTimeOffset At);

/// <summary>One field of the opening list as read out.</summary>
public sealed record RowField(string Name, string Label, string Value);

public enum RowState
{
    Waiting,
    Fetched,
    Released,
    ReleaseBad,
    NotReleased,
    Opened,
    NotOpened,

    /// <summary>第一信封未通过: the price envelope stays sealed, and nobody will open it.</summary>
    Sealed,
}

public sealed record CustodianLock(int Number, string Role, PartyId Party, string Name, bool SignedLiveSet, bool SignedWindowShut, bool Released);

public sealed record DrawView(
    string DrawId, ImmutableArray<DrawPartyView> Parties, ImmutableArray<string> Pool, string? Record, Digest? Seed, int? Index,
    Rational? Coefficient)
{
    /// <summary>The drawn coefficients of a price formula; null before the draw, or if the method has none.</summary>
    public ImmutableArray<DrawnValue>? Values { get; init; }

    /// <summary>True where nothing but the seed of the blind bids' orders is drawn.</summary>
    public bool? IsForBlindOrders { get; init; }

    /// <summary>The void draws that came before this one; null if there were none.</summary>
    public ImmutableArray<VoidDraw>? Voids { get; init; }

    /// <summary>Formats the drawn coefficient, or those of a formula, for display; null before the draw.</summary>
    public string? DescribeCoefficients() =>
        Values is { } values ? DrawnValue.Join(values) : Coefficient is { } drawn ? $"{drawn * 100}%" : null;
}

/// <param name="Frame">What of the room it speaks of, and when that was shown; null where it names none.</param>
public sealed record ObjectionView(
    int Number, PartyId Bidder, string Text, DateTimeOffset At, string? Answer, DateTimeOffset? AnsweredAt, ShownFrame? Frame = null,
    DateTimeOffset? ShownAt = null);

/// <summary>A line of the event feed: time, role of the actor, what happened in both languages.</summary>
public sealed record FeedEntry(DateTimeOffset At, string Actor, string Chinese, string English)
{
    /// <summary>Counts the lines of this opening from 1; the room as this line left it is the frame of this number.</summary>
    public int Number { get; init; }

    /// <summary>The digest of the frame: of this event's head and of the frame before (<see cref="FrameLink"/>).</summary>
    public Digest Sm3 { get; init; }
}
