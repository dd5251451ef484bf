using System.Collections.Immutable;
using Trading.Evaluation.Scoring;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Grains.Evaluations;

/// <summary>State transitions for opening prices, replacing a member and repeating a review.</summary>
public sealed partial record Evaluation
{
    /// <summary>
    /// Moves a two-envelope evaluation to its price phase. Keeps the scores and the report on the first envelopes, and
    /// starts a new review and report.
    /// </summary>
    internal Evaluation OpenPrices() => this with
    {
        First = Review is { } review && Report is { } report ? new FirstEnvelope(review, report, Seats) : First,
        FirstRejections = null,
        Review = null,
        Report = null,
        Seats = [.. Seats.Select(seat => seat with { Reviewed = null, Signed = null, Silence = null })],
    };

    internal Evaluation UpdateSeat(int number, Func<Seat, Seat> change) =>
        this with { Seats = [.. Seats.Select(seat => seat.Number == number ? change(seat) : seat)] };

    internal Evaluation Amend(SheetAmended e) => UpdateSeat(e.Member, seat => seat with { Sheet = e.Statement.Text }) with
    {
        Report = null,
        Amendments = Seats.FirstOrDefault(seat => seat.Number == e.Member)?.Sheet is { } before
            ? Amendments.Add(new Amendment(e, before)) : Amendments,
    };

    /// <summary>
    /// Replaces a committee member. The new member must redo the former member's work (实施条例 第四十八条). If the preliminary
    /// review was already closed, it is decided again with the new member's vote. Any filed report is discarded.
    /// </summary>
    internal Evaluation Replace(MemberReplaced e) => (this with { Seats = [.. Seats.Select(RestoreKeptSheet)] })
        .UpdateSeat(e.Number, seat => new Seat(e.Number, e.Member, e.At)
        {
            // In a two-envelope evaluation, keep the replaced member's scores once the first (non-price) stage is decided.
            // Bids must not be rescored after it is known which of them passed.
            Committed = First is null ? null : seat.Committed,
            MarkedIn = First is null ? null : seat.MarkedIn,
            Sheet = First is null ? null : seat.Sheet,
            Blind = First is null ? null : seat.Blind,
            Reasons = First is null ? [] : seat.Reasons,
            Corrections = First is null ? [] : seat.Corrections,
        }) with
    {
        // A member who joins after the bidders' names were revealed still scores blind, using new anonymous bid codes.
        LaterKeys = e.Blinding is { } key ? LaterKeys.Add(key) : LaterKeys,
        Questioned = [],
        AbnormalVotes = AbnormalVotes.RemoveAll(one => one.Voter == e.Number || one.Member == e.Number),
        Decisions = Rules.MajorityOverridesBidCheck ? DecisionsWithout(e.Number)
            : Decisions.RemoveAll(one => one.Member == e.Number && !one.IsConfirmed),
        CorrectionVotes = CorrectionVotes.RemoveAll(vote => CorrectionVotes.Any(
            own => own.Member == e.Number && own.Motion.Bidder == vote.Motion.Bidder)),
        Figures = FiguresWithout(e.Number),
        Replacements = Replacements.AddRange(LateReplacement.Of(e, this)),
        Appointments = e.Direct is { } direct ? Appointments.Add(direct) : Appointments,
        Leader = Leader == e.Number ? null : Leader,
        Review = null,
        Report = null,
        Rejected = Review?.Rejections ?? Rejected,
        Amendments = First is null ? Amendments.RemoveAll(one => one.Event.Member == e.Number) : Amendments,
        Answers = Answers.RemoveRange(Answers.Where(answer => answer.Value.Member == e.Number).Select(answer => answer.Key)),
    };

    /// <summary>A motion carries with the smallest majority, so it lapses with any of its supporters.</summary>
    private ImmutableArray<CorrectionDecided> DecisionsWithout(int member) => Decisions.RemoveAll(
        one => Rules.VotesLapseWithMember && CorrectionVotes.Any(
            vote => vote.Member == member && vote.Motion.Bidder == one.Bidder && vote.Motion.Price == one.Price));

    /// <summary>Keeps the figures that a majority of the other members entered, and those of a decided first envelope.</summary>
    private ImmutableArray<MethodFigure> FiguresWithout(int member)
    {
        var votes = Seats.Where(seat => seat.Number != member).SelectMany(seat => seat.Figures).ToLookup(one => one);
        var decided = First?.Report.Report.Result?.Figures ?? [];
        return Figures.RemoveAll(one =>
            Rules.VotesLapseWithMember && !CommitteeMotion.IsMajority(votes[one].Count(), this) && !decided.Contains(one));
    }

    /// <summary>
    /// Reveals all members' score sheets at once. Scores given to anonymous bids are stored separately from scores
    /// given with the bidders' names known.
    /// </summary>
    internal Evaluation Open(SheetsRevealed e)
    {
        var isBlind = MarksBlind && HasFinalBlindSheet;
        return e.Sheets.Aggregate(this, (all, sheet) => all.UpdateSeat(sheet.Member, seat =>
        {
            var (text, corrections) = ScoreSheetCorrection.Apply(seat, sheet);
            var reasons = corrections.Aggregate(ReasonsAfter(seat, sheet), (kept, one) =>
                kept.RemoveAll(old => old.Bidder == one.Reason.Bidder && old.Item == one.Reason.Item).Add(one.Reason));
            var opened = seat with { Reasons = reasons, SealedCorrections = [], Corrections = seat.Corrections.AddRange(corrections) };
            return !isBlind ? opened with { Sheet = MergeSheets(seat.Kept, text), Kept = null } : opened with
            {
                Blind = text,
                Committed = HasNamedItems ? null : seat.Committed,
                MarkedIn = HasNamedItems ? null : seat.MarkedIn,
            };
        }));
    }

    /// <summary>
    /// Merges the reasons that a member gave for earlier scores with those in the member's newly decrypted score sheet.
    /// If the new sheet scores the same bid and criterion again, the earlier reason is dropped.
    /// </summary>
    private static ImmutableArray<ScoreReason> ReasonsAfter(Seat seat, RevealedSheet sheet) =>
    [
        .. seat.Reasons.Where(one => !sheet.Text.Contains($"\nmark {one.Bidder} {one.Item} ", StringComparison.Ordinal)),
        .. ScoreReasons.Read(sheet.Reasons),
    ];

    /// <summary>
    /// Merges a member's earlier score sheet, if any, with the member's new scores for a readmitted bid.
    /// </summary>
    private static string MergeSheets(string? kept, string added) =>
        kept is not null
        && SignedStatementVerifier.TryParse(kept, MarksRecord.Parse) is { } before
        && SignedStatementVerifier.TryParse(added, MarksRecord.Parse) is { } after
            ? (after with { Marks = [.. before.Marks, .. after.Marks] }).ToText() : added;

    /// <summary>
    /// Reopens the review at a majority's request. Earlier rejections remain, so that members who know the ranking
    /// cannot readmit and score a bid. A wrong rejection needs a re-evaluation (重新评审).
    /// </summary>
    internal Evaluation ReviewAgain() => this with
    {
        Rejected = Review?.Rejections ?? Rejected,
        StandingRejections = Review?.Rejections ?? StandingRejections,
        Review = null,
        Report = null,
        Questioned = [],
        Seats =
        [
            .. Seats.Select(RestoreKeptSheet).Select(seat => seat with
            {
                Reviewed = null,
                ReviewedBefore = seat.Reviewed ?? seat.ReviewedBefore,
                Signed = null,
                Silence = null
            })
        ],
    };

    /// <summary>Reopens the review, and lifts the rejections that rested on an overturned act.</summary>
    internal Evaluation Readmit(Func<Rejection, bool> isLifted)
    {
        var reopened = ReviewAgain();
        var lifted = reopened.StandingRejections.Where(isLifted).ExceptBy(Replaced.Select(one => one.Bidder), one => one.Bidder);
        return reopened with { StandingRejections = reopened.StandingRejections.RemoveRange(lifted) };
    }

    /// <summary>Voids the requests with these numbers, so that their bidders must be asked again.</summary>
    internal Evaluation VoidRequests(IReadOnlyCollection<int> numbers) => this with
    {
        Clarifications = [.. Clarifications.Select(one => numbers.Contains(one.Asked.Number) ? one with { IsOverturned = true } : one)],
    };

    /// <summary>
    /// Reopens a finished evaluation for a partial re-evaluation, under a new session key. Scores are kept and the
    /// report is discarded. The preliminary review is reopened only if the scope includes it.
    /// </summary>
    internal Evaluation Reconvene(CommitteeFormed e, ReevaluationScope scope)
    {
        var kept = this with
        {
            Formed = e with { Blinding = Formed.Blinding, Edition = Formed.Edition, HasBill = Formed.HasBill, Readers = Formed.Readers },
            Since = e.At,
            IsCompleted = false,
            Report = null,
            Fees = null,
            SigningPaused = TimeSpan.Zero,
            Questioned = [],
            Presence = [],
            Seats =
            [
                .. Seats.Zip(e.Members, (seat, member) => seat with
                {
                    Member = member, Signed = null, Silence = null, Places = [],
                    AwaySince = null, Seating = null, ExcusedAt = null,
                }),
            ],
        };
        return scope.Review != true ? kept : kept.ReviewAgain() with
        {
            StandingRejections = Review!.Rejections.RemoveAll(one => scope.Includes(one.Bidder) && Replaced.All(other => other.Bidder != one.Bidder)),
        };
    }

    /// <summary>
    /// The bid rejections that this committee has already made and that are final. They must be kept when its review of
    /// the bids is reopened.
    /// </summary>
    public ImmutableArray<Rejection> StandingRejections { get; private init; } = [];

    /// <summary>
    /// The rejections that caused other bids to be admitted in place of the rejected ones. This happens when screening
    /// (评标入围) limits how many bids are evaluated. These rejections are final for the rest of the evaluation.
    /// </summary>
    public ImmutableArray<Rejection> Replaced { get; private init; } = [];

    /// <summary>
    /// The bidders most recently admitted to the evaluation in place of rejected ones; null if none were.
    /// </summary>
    public ImmutableArray<PartyId>? Added { get; private init; }

    /// <summary>
    /// Admits further bids in place of rejected ones and reopens the preliminary review. Members who have already
    /// scored will score only the new bids.
    /// </summary>
    internal Evaluation Refill(ImmutableArray<Rejection> rejections, ImmutableArray<PartyId> entrants) => ReviewAgain() with
    {
        Replaced = rejections, StandingRejections = rejections, Added = entrants, WereOut = [.. WereOut.Union(entrants)],
    };

    /// <summary>
    /// The bid rejections that applied when the members filled in their current score sheets. When a reopened review
    /// closes, its rejections are compared with these to decide whether the members must score again.
    /// </summary>
    private ImmutableArray<Rejection>? Rejected { get; init; }

    /// <summary>
    /// Closes the preliminary review. If a repeated review has changed which bids pass, members must score again. From
    /// edition 8 of the evaluation rules, score sheets that were already revealed stay valid, and members score only
    /// the reinstated bids. This stops anyone from rescoring a bid after seeing the ranking.
    /// </summary>
    internal Evaluation Close(ReviewClosed e)
    {
        var unscored = e.Unscored().ToHashSet();
        // Check whether the existing score sheets still cover the right bids. Before edition 8 of the committee rules,
        // the sheets of a blind evaluation always do, because they list every bid, including those rejected later.
        var isSame = IsBlind && !HasFinalBlindSheet
            || First is not null
            || Rejected is not { } before
            || unscored.SetEquals(Unscored ?? before.Select(one => one.Bidder));
        var isOpen = Rules.KeepsOpenedSheets && First is null && Seats.All(seat => seat.Committed is null || seat.Sheet is not null);
        PartyId[] readmitted = [.. WereOut.Where(one => !unscored.Contains(one) && Talks?.Out(one) is null)];
        return this with
        {
            Review = e,
            FirstRejections = e.Steps is null ? null : FirstRejections ?? e.Rejections,
            Unscored = e.Steps is null ? null : [.. e.Unscored()],
            Rejected = null,
            Questioned = [],
            StandingRejections = Replaced,
            WereOut = [.. WereOut.Union(unscored)],
            Seats = isOpen ? [.. Seats.Select(seat => RequireMissingScores(seat, readmitted))]
                : isSame ? Seats : [.. Seats.Select(seat => seat with { Committed = null, Sheet = null })],
            Amendments = isSame || isOpen ? Amendments : [],
        };
    }

    /// <summary>Makes every member score a bid again. Opened scores of the other bids stay valid.</summary>
    internal Evaluation ScoreAgain(PartyId bidder) => this with
    {
        WereOut = [.. WereOut.Union([bidder])],
        Seats =
        [
            .. Seats.Select(seat => seat with
            {
                Committed = null, SealedCorrections = [], Sheet = null, Kept = WithoutBid(seat.Sheet ?? seat.Kept, bidder),
            }),
        ],
    };

    /// <summary>Makes the members whose sheets are still sealed submit them again.</summary>
    internal Evaluation DiscardSealedSheets() => Awaited.Aggregate(
        this, (all, one) => all.UpdateSeat(one.Number, seat => seat with { Committed = null, SealedCorrections = [] }));

    private static string? WithoutBid(string? sheet, PartyId bidder) =>
        sheet is not null && SignedStatementVerifier.TryParse(sheet, MarksRecord.Parse) is { } record
        && record.Marks.RemoveAll(mark => mark.Bidder == bidder.Value) is { IsEmpty: false } others
            ? (record with { Marks = others }).ToText() : null;

    /// <summary>The bids left unscored by the last closed review; null without a step method.</summary>
    private ImmutableArray<PartyId>? Unscored { get; init; }

    /// <summary>The bidders rejected or excluded in any of this committee's reviews.</summary>
    private ImmutableArray<PartyId> WereOut { get; init; } = [];

    private static Seat RequireMissingScores(Seat seat, PartyId[] readmitted) =>
        seat.Sheet is not { } sheet || readmitted.All(one => sheet.Contains(one.Value, StringComparison.Ordinal)) ? seat
            : seat with { Committed = null, Sheet = null, Kept = sheet };

    /// <summary>
    /// Restores a member's earlier score sheet when the preliminary review reopens. The sheet was set aside because it
    /// had no scores for a rejected bid that was later readmitted. Which bids are readmitted is decided again when the
    /// review closes.
    /// </summary>
    private static Seat RestoreKeptSheet(Seat seat) => seat.Kept is { } kept ? seat with { Sheet = kept, Kept = null } : seat;

    /// <summary>
    /// Returns the seats with each member's signed review withdrawn and kept only as a starting point for a new one. If
    /// the preliminary review is already closed, returns the seats unchanged.
    /// </summary>
    internal ImmutableArray<Seat> SeatsToReviewAgain() => Review is not null ? Seats
        : [.. Seats.Select(seat => seat with { Reviewed = null, ReviewedBefore = seat.Reviewed ?? seat.ReviewedBefore })];
}
