using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// The state of one lot's bid opening, from the bidders' decryption window to the signing of the opening record.
/// </summary>
public sealed record Opening(OpeningBegan Begun)
{
    public OpeningStage Stage { get; init; }

    /// <summary>The end of the decryption window, exclusive. A bidder whose window was reset has its own end.</summary>
    public DateTimeOffset WindowEnds { get; init; } = Begun.WindowEnds;

    public bool IsExtended { get; init; }

    /// <summary>
    /// The time at which the opening was paused because its session key was unavailable; null if the opening is not
    /// paused.
    /// </summary>
    public DateTimeOffset? SuspendedAt { get; init; }

    internal bool IsSuspended => SuspendedAt is not null && Verdicts is null;

    public ImmutableDictionary<PartyId, BidRelease> Releases { get; init; } = ImmutableDictionary<PartyId, BidRelease>.Empty;

    /// <summary>
    /// The event that ended the bidders' time to decrypt their bids; null until then. It contains the closing statement
    /// (format <c>window-shut/1</c>) that the key custodians sign.
    /// </summary>
    public WindowClosed? Closed { get; init; }

    public ImmutableSortedDictionary<int, WindowShutSigned> ShutSignatures { get; init; } =
        ImmutableSortedDictionary<int, WindowShutSigned>.Empty;

    public WindowShut? Shut { get; init; }

    /// <summary>Each custodian's latest submission of key shares, by custodian number.</summary>
    public ImmutableSortedDictionary<int, SharesReleased> Shares { get; init; } =
        ImmutableSortedDictionary<int, SharesReleased>.Empty;

    /// <summary>The event that ended the wait for custodians' shares; null while they are still accepted.</summary>
    public SharesClosed? SharesClosed { get; init; }

    public BidsOpened? Verdicts { get; init; }

    public bool AreSecretsKept { get; init; }

    /// <summary>
    /// The events in which key-share holders submitted their shares to restore the session key after a server restart,
    /// oldest first.
    /// </summary>
    public ImmutableArray<SessionReopened> Reopened { get; init; } = [];

    public CoefficientDraw Draw { get; init; } = new();

    public OrderDraw OrderDraw { get; init; } = new();

    public ImmutableArray<Objection> Objections { get; init; } = [];

    public ImmutableArray<OpeningConfirmed> Confirmations { get; init; } = [];

    /// <summary>The participants who have signed in at the opening, ordered by their first recorded action.</summary>
    public ImmutableList<OpeningSignIn> SignIns { get; init; } = [];

    /// <summary>
    /// The activity feed shown in the opening room, from the start of the lot's first opening. Each entry's number and
    /// digest identify what the room displayed at that point (<c>ShownFrame</c>).
    /// </summary>
    public ImmutableList<FeedEntry> Feed { get; init; } = [];

    /// <summary>
    /// Whether <c>frame</c> identifies a state that the online opening room really displayed. Its number and digest
    /// must match an entry in the room's event feed.
    /// </summary>
    public bool HasShown(ShownFrame frame) =>
        frame.Number >= 1 && frame.Number <= Feed.Count && Feed[frame.Number - 1].Sm3 == frame.Sm3;

    public BidRelease ReleaseOf(PartyId bidder) => Releases.GetValueOrDefault(bidder, BidRelease.None);

    /// <summary>
    /// Returns the end of the bidder's decryption window: the lot's common deadline, or the bidder's own later deadline
    /// if its window was reset.
    /// </summary>
    public DateTimeOffset WindowEndsFor(PartyId bidder) =>
        ReleaseOf(bidder).WindowEnds is { } own && own > WindowEnds ? own : WindowEnds;

    public bool IsWindowOver(PartyId bidder, DateTimeOffset now) => (SuspendedAt ?? now) >= WindowEndsFor(bidder);

    /// <summary>
    /// Resumes the bid opening after a suspension. Each decryption deadline that had not yet passed is extended by the
    /// length of the suspension.
    /// </summary>
    internal Opening Resume(DateTimeOffset stopped, DateTimeOffset lifted) => this with
    {
        WindowEnds = WindowEnds > stopped ? WindowEnds + (lifted - stopped) : WindowEnds,
        Releases = Releases.ToImmutableDictionary(
            pair => pair.Key,
            pair => pair.Value with
            {
                WindowEnds = pair.Value.WindowEnds > stopped
                    ? pair.Value.WindowEnds + (lifted - stopped)
                    : pair.Value.WindowEnds
            }),
        Draw = Draw with { Rounds = Draw.Rounds.Resume(lifted) },
        OrderDraw = OrderDraw with { Rounds = OrderDraw.Rounds.Resume(lifted) },
    };

    internal Opening Of(PartyId bidder, Func<BidRelease, BidRelease> change) =>
        this with { Releases = Releases.SetItem(bidder, change(ReleaseOf(bidder))) };
}

/// <summary>A bidder's progress in its decryption window.</summary>
public sealed record BidRelease
{
    public static readonly BidRelease None = new();

    /// <summary>
    /// Whether the bidder's client has fetched the data that it needs to decrypt the bid. Resetting the bidder's
    /// decryption clears this flag.
    /// </summary>
    public bool IsFetched { get; init; }

    /// <summary>
    /// Whether a server outage occurred after the bidder fetched its decryption data and before it submitted its
    /// secret. If so, the server may have refused the submission.
    /// </summary>
    public bool WasInterrupted { get; init; }

    public BidReleased? Released { get; init; }

    public ReleaseFailed? LastFailure { get; init; }

    public CopyHandedIn? Copy { get; init; }

    /// <summary>
    /// The event in which the bidder supplied the secret that the custodians' key shares normally reconstruct. A bidder
    /// does this when those shares have failed. Null if it has not done so.
    /// </summary>
    public SecretHandedIn? Secret { get; init; }

    /// <summary>
    /// The latest proposals of the opening's host and the supervisor on who is responsible for the failed decryption.
    /// </summary>
    public ImmutableDictionary<Role, FailureProposed> Proposals { get; init; } = ImmutableDictionary<Role, FailureProposed>.Empty;

    /// <summary>
    /// The decision on who is responsible for the failed decryption, made jointly by the opening's host and the
    /// supervisor; null until they have decided.
    /// </summary>
    public FailureDecided? Decided { get; init; }

    /// <summary>
    /// The bidder's new decryption deadline, if its decryption window was restarted; otherwise null. The window can be
    /// restarted only once.
    /// </summary>
    public DateTimeOffset? WindowEnds { get; init; }

    /// <summary>Whether the bidder has submitted valid decryption secrets or a matching plaintext copy.</summary>
    public bool IsReleased => Released is not null || Copy is not null;

    /// <summary>
    /// Whether it must still be decided who is responsible for this bid not being decrypted. A decision is needed if
    /// the bidder never fetched the data for decryption, or was interrupted.
    /// </summary>
    public bool IsUndecided => !IsReleased && (!IsFetched || WasInterrupted) && Decided is null;

    public BidRelease Decide(FailureDecided e) => e.Attribution == Attribution.Reset
        ? this with { IsFetched = false, WasInterrupted = false, Proposals = Proposals.Clear(), WindowEnds = e.WindowEnds ?? e.At }
        : this with { Decided = e };
}

public sealed record Objection(ObjectionRaised Raised, ObjectionAnswered? Answered);
