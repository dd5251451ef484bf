using System.Collections.Immutable;
using Trading.Grains.Evaluations;
using Trading.Grains.Outages;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>
/// Builds a tender's views as pure functions of its state. A live page that applies only the visible events with
/// <see cref="Tender.Evolve"/> therefore gets the same views as the grain. Before the opening, the public view contains
/// nothing about bids, even if hidden events were applied.
/// </summary>
public static class TenderViews
{
    /// <summary>Builds the public view; null before registration.</summary>
    public static TenderView? Of(Tender tender) =>
        tender.Registration is null
            ? null
            : BuildPublicView(ResponseConfidentialityRules.PublicOf(tender), tender.Registration);

    private static TenderView BuildPublicView(Tender tender, TenderRegistered registration) => new(
        tender.Id,
        registration.Name,
        registration.Tenderee,
        registration.Agency,
        registration.RulePack,
        tender.Desk,
        tender.Notice?.Documents,
        tender.Notice?.DocumentsSm3,
        tender.Notice?.PolicyText.Text,
        tender.Notice?.PolicySm3,
        ScheduleOf(tender.Notice),
        tender.Notice?.Deadlines ?? [],
        [.. tender.LotsInOrder.Select(lot => Of(tender, lot))],
        tender.Changes)
    {
        Custodians = [.. (tender.Notice?.Policy.Custodians ?? []).Select(custodian => Of(tender, custodian))],
        AcceptsAdvanceHandOver = HandOver.MayBeSignedInAdvance(tender) ? true : null,
        Stops = [.. tender.Stops.Reverse().Select(stop => Of(tender, stop))],
        IsDeadlineSuspended = SuspensionRules.IsDeadlineSuspended(tender),
        Outages = tender.Outages,
        Pauses = TenderPauses.Public(tender).ToImmutableArray() is { IsEmpty: false } pauses ? pauses : null,
        ResumesAt = tender.ResumesAt,
        LostPeriods = tender.LostPeriods.IsEmpty ? null : tender.LostPeriods,
        IsDeadlineHeld = TenderOutages.IsDeadlineHeld(tender) ? true : null,
        DeadlineKeptReason = tender.DeadlineKeptReason,
        Enquiries = EnquiryViews.Of(tender),
        Lengthened = TenderTimeLimitCalculator.ExtendedDeadlines(tender),
        Centre = registration.Centre,
        Mandate = tender.Mandate,
        LawParameters = tender.Notice?.LawParameters,
    };

    /// <summary>
    /// Returns the stage that the public sees. A lot whose bidding has closed still appears as <c>Bidding</c> until the
    /// opening, and its number of bids stays hidden. A lot whose evaluation is complete still appears as
    /// <c>Evaluating</c> until the candidates are published.
    /// </summary>
    public static LotStage PublicStage(LotStage stage) => stage switch
    {
        LotStage.Closed => LotStage.Bidding,
        LotStage.Evaluated => LotStage.Evaluating,
        _ => stage,
    };

    /// <summary>
    /// Returns the public stage at a given time. A lot counts as closed once the deadline has passed, unless the
    /// deadline is suspended or held.
    /// </summary>
    public static LotStage StageAt(Tender tender, Lot lot, DateTimeOffset now)
    {
        if (lot.Stage != LotStage.Bidding || tender.Notice is not { } notice || now < notice.Schedule.Deadline)
        {
            return PublicStage(lot.Stage);
        }

        var isHeld = TenderOutages.IsDeadlineHeld(tender) || LostHistory.HoldsBidding(tender, now);
        return isHeld || SuspensionRules.IsDeadlineSuspended(tender) ? LotStage.Bidding : LotStage.Closed;
    }

    /// <summary>Builds the opening service's input; null until the lot's bidding is closed.</summary>
    public static BidOpeningInput? OpeningInputOf(Tender tender, LotId id, PartyId? bidder = null) =>
        tender.Lots.GetValueOrDefault(id) is not { Closed: { } closed, Terms: { } terms } lot ? null : new(
            lot.Stage,
            tender.Notice!.PolicyText.Text,
            terms,
            closed.LiveSet,
            lot.Opening?.Closed?.Text,
            // Omit the first opening's session key while the second-envelope opening is pending, because that opening
            // gets a new key.
            lot.AwaitsSecondOpening ? null : lot.Opening?.Begun.Session,
            [.. BidsOf(lot, bidder).Select(bid => Of(tender, lot, bid))],
            lot.Opening is { } opening ? [.. opening.Shares.Values] : [])
            {
                Opens = lot.Opening?.Stage ?? OpeningStage.Whole,
                AwaitedFiles = [.. AwaitedBids(lot).SelectMany(bid => bid.Parts).Select(part => part.File)],
                Paths = bidder is null ? [] :
                [
                    .. from bid in BidsOf(lot, bidder)
                       from part in bid.Parts
                       select lot.LiveSet().PathOf(new LiveFile(bid.Bidder.Value, bid.Version, part.Part, part.File))!,
                ],
                SuspendedAt = lot.Opening?.SuspendedAt,
                AreSharesClosed = lot.Opening?.SharesClosed is not null,
                LiveSetSignatures = [.. lot.LiveSetSignatures.Values.Select(one => one.Signature)],
                WindowEnds = lot.Opening?.WindowEnds,
            };

    /// <summary>Returns a bidder's own bids; empty for every other role.</summary>
    public static ImmutableArray<OwnBid> OwnBids(Tender tender, Actor actor) => actor.Role != Role.Bidder ? [] :
    [
        .. from lot in tender.LotsInOrder
           let bid = lot.Bids.GetValueOrDefault(actor.Party)
           where bid is not null
           select new OwnBid(lot.Id, bid.Version, bid.ReceivedAt, bid.Parts, bid.IsWithdrawn)
           {
               WithdrawnAt = bid.WithdrawnAt,
               Faults = RejectionGroundsOf(lot, bid),
               Score = bid.IsWithdrawn ? null : BidderScoreViews.Of(lot, bid.Bidder),
               Denials = lot.Award.Published is not null && PriceDeductionDeclarations.DeniedTo(lot, bid.Bidder) is { IsEmpty: false } denied
                   ? [.. denied.Select(ground => new OwnFault(ground.Source, [.. ground.Reasons.Distinct()]))] : null,
           },
    ];

    private static ImmutableArray<OwnFault> RejectionGroundsOf(Lot lot, Bid bid) =>
        bid.IsWithdrawn || (lot.Failed is null && lot.Award.Published is null && lot.Admitted is null) ? [] :
        [
            // A bidder sees a rejection of its first envelope as soon as the first-envelope review has ended. It sees a
            // rejection based on its price only when the result is published or the lot fails.
            .. from rejection in lot.Failed is null && lot.Award.Published is null ? lot.Evaluation?.First?.Review.Rejections ?? []
                   : QualificationRules.AllRejections(lot, lot.Evaluation?.Review?.Rejections ?? [])
               where rejection.Bidder == bid.Bidder
               from ground in rejection.Grounds
               select new OwnFault(ground.Source, [.. ground.Reasons.Distinct()]),
        ];

    /// <summary>Whether the purchaser's qualification review, which precedes the committee, is pending.</summary>
    public static bool AwaitsQualification(Tender tender, Lot lot) => QualificationRules.IsAwaited(tender, lot);

    /// <summary>Whether the tenderee has yet to extend or keep the bid deadline after an outage.</summary>
    public static bool AwaitsDeadlineDecision(Tender tender) => TenderOutages.IsDeadlineHeld(tender);

    /// <summary>Returns the committee's size limit if the lot needs a larger committee than usual; otherwise null.</summary>
    public static Law.Limit? LargeCommittee(Tender tender, Lot lot) => CommitteeRules.LargeCommitteeLimit(tender, lot);

    /// <summary>
    /// Whether the lot's current bid opening includes a random draw of a coefficient or another input of the benchmark
    /// price.
    /// </summary>
    public static bool DrawsCoefficient(Lot lot) => BenchmarkDrawInputs.IsDrawn(lot);

    /// <summary>
    /// Whether bidding is by invitation and the companies to invite have not yet been chosen or randomly drawn.
    /// </summary>
    public static bool AwaitsInvitees(Tender tender, Lot lot) => InvitationRules.IsNeeded(tender, lot) && !lot.Invitation.IsReady();

    /// <summary>Whether somebody in one of the roles has signed the current version of the opening record.</summary>
    public static bool HasConfirmedOpening(Tender tender, Lot lot, params Role[] roles) => lot.Opening is { Confirmations.IsEmpty: false } opening
        && OpeningConfirmationRules.IsConfirmed(opening, OpeningViewCache.Of(lot).GetRecordDigest(tender, lot), one => roles.Contains(one.By.Role));

    /// <summary>Whether the purchaser must confirm the winner before its agency may publish the result.</summary>
    public static bool NeedsWinnerConfirmation(Tender tender) => WinnerConfirmation.IsSeparateStep(tender);

    /// <summary>Whether a tie-break draw is pending.</summary>
    public static bool AwaitsTieDraw(Tender tender, Lot lot) => TieRules.NeedsDraw(tender, lot);

    /// <summary>
    /// Returns the data that the parties of a running draw need for their next step; null if no draw is running.
    /// </summary>
    public static LotDrawStepInput? DrawOf(Tender tender, LotId id)
    {
        if (tender.Lots.GetValueOrDefault(id) is not { } lot || LotDrawRules.Of(tender, lot) is not { } draw)
        {
            return null;
        }

        return new LotDrawStepInput(
            draw.IdOf(tender.Id, id),
            DrawParties.Needed,
            [.. DrawParties.Names.Select((name, index) => DrawParticipant.Of(draw.Rounds, name, index + 1))],
            draw.Rounds.LastStep + DrawRoundRules.Patience,
            draw.Voids.Length >= LotDrawRules.MaximumVoids && draw.Rounds.Commits.IsEmpty,
            [.. draw.Voids.Select(one => new VoidDraw(one.Party, one.Cause, one.At))])
            {
                Tied = draw is TieDraw ? [.. TieRules.PoolOf(lot).Select(one => new PartyId(one))] : null,
                Places = draw is InviteeDraw ? lot.Invitation.Closed!.Places : null,
                IsForBlindOrders = draw is OrderDraw ? true : null,
            };
    }

    /// <summary>
    /// Returns the tied bids that the tenderee must rank before the candidates are published. The result is empty
    /// unless the caller is the tenderee.
    /// </summary>
    public static ImmutableArray<TiesToOrder> TiesOf(Tender tender, Actor actor) =>
        actor.Role != Role.Tenderee || actor.Party != tender.Registration?.Tenderee ? [] :
        [
            .. from lot in tender.LotsInOrder.Select(one => CandidateListRules.ToPublish(tender, one)).OfType<Lot>()
               let tied = TieRules.ToOrder(tender, lot)
               where !tied.IsEmpty
               select TieRules.ToShow(lot, lot.Award.Completed!.Result, tied),
        ];

    private static CustodianView Of(Tender tender, Proofs.Records.Custodian custodian)
    {
        var custody = Custody.Of(tender.Custody, custodian.Number);
        return new CustodianView(
            custodian.Number, custodian.Role.ToString(), new PartyId(custodian.Code), custodian.Name, custody.Test?.Test,
            custody.Accepted?.At)
        {
            Key = tender.Notice!.CustodianKeys.TryGetValue(custodian.Number, out var key) ? key.Id : null,
        };
    }

    private static StopView Of(Tender tender, TenderStop stop) => new(
        stop.Ordered.Number, stop.Ordered.By.Party, stop.Ordered.Notice, stop.Ordered.Reason,
        [.. tender.LotsInOrder.Select(lot => lot.Id).Where(lot => stop.Ordered.Lots?.Contains(lot) != false)], stop.Phases, stop.Ordered.At,
        stop.Ordered.Until, stop.Ordered.Ends, stop.Lifted?.At, stop.Lifted?.Notice, stop.Lifted?.Moved ?? [])
        {
            File = stop.Ordered.File,
        };

    private static LegalTime? ObjectionsEndOf(Tender tender, Lot lot)
    {
        if (lot.Award.Published is not { } published || !TenderTimeLimitCalculator.IsKnown(tender))
        {
            return null;
        }

        var end = HearingRules.ExtendObjections(lot, TenderDeadlines.ResultObjectionsEnd(tender, published.Until));
        return end is not null && LostObjectionPeriods.IsPaused(lot) ? new(PausedClock.Origin, end.Article) : end;
    }

    private static LotView Of(Tender tender, Lot lot) => new(
        lot.Id,
        lot.Plan.Name,
        lot.Plan.Estimate,
        PublicStage(lot.Stage),
        lot.Opening is null ? null : OpeningViews.Of(tender, lot),
        lot.Award.Published is null && lot.Award.Awarded is null ? null : new ResultView(
            lot.Award.Published is { Result: var result } ? EvaluationResultAnonymizer.Of(lot, result) : null,
            lot.Award.Published?.Candidates ?? [],
            lot.Award.Published?.At,
            TenderDeadlines.NoticeEnd(lot),
            ActiveAwardOf(lot)?.Winner,
            ActiveAwardOf(lot)?.Price,
            ActiveAwardOf(lot)?.At)
        {
            Notice = lot.Award.Published?.Notice,
            Details = lot.Award.Published?.Details,
            Entrants = lot.Shortlist?.Parties ?? ShortlistRules.Due(tender, lot),
            Committee = lot.Award.Published?.Committee ?? lot.Award.Awarded?.Committee,
            ObjectionsUntil = ObjectionsEndOf(tender, lot),
            Order = lot.Award.Published is null ? [] : TieRules.Order(lot),
            PassedOver =
            [
                .. lot.Award.PassedOver.Select(one => new PassedOverCandidate(one.Candidate, one.Reason, one.At)
                {
                    Ground = one.Ground,
                    Proof = one.Proof
                })
            ],
            Ties = TiesOf(tender, lot),
            Contract = lot.Award.Signing is { } signing ? ContractOf(lot, signing) : null,
            ContractRows = ContractRow.Of(lot),
            ContractDay = lot.Award.Contract?.Day,
            ContractNumber = lot.ContractNumber,
            ContractEnd = lot.Award.ContractEnd,
            ContractKept = lot.Award.Kept,
            Skipped = LotAwardLimitRules.Excluded(tender, lot),
            IsOutdated = CandidateListRules.IsOutdated(tender, lot) ? true : null,
            Chosen = lot.Failed is null ? lot.Award.Decided?.Winner : null,
            RenewedAt = lot.Award.Awarded is { NoticeUntil: not null } renewed ? renewed.At : null,
            Consortia = [.. (lot.Award.Published?.Candidates ?? []).Select(candidate => ConsortiumMembership.Of(lot, candidate)).OfType<OpenedConsortium>()],
        })
        {
            FirstOpening = lot.FirstOpening is null ? null : OpeningViews.OfFirst(tender, lot),
            Admitted = lot.Admitted?.Bidders,
            SecondOpening = lot.Admitted is null ? null : lot.Called?.Opening,
            NewOpening = lot.Admitted is null ? lot.Called?.Opening : null,
            AwaitsOpeningTime = lot.Stage is LotStage.Bidding or LotStage.Closed && tender.Notice is not null
                && !SuspensionRules.IsDeadlineSuspended(tender)
                && SuspensionRules.NeedsNewOpeningTime(tender, lot with { Stage = LotStage.Closed }) ? true : null,
            Postponed = lot.Postponed?.Reason,
            Failure = FailureView.Of(tender, lot),
            Follows = lot.Plan.Follows,
            SiteVisits = lot.SiteVisits,
        Invitation = InvitationViews.Of(tender, lot),
        Shortlist = ShortlistViews.Of(lot),
            // Before the opening, do not show that the lot is waiting for its key custodians. That would reveal that it
            // received enough bids.
            CustodyWait = lot.Stage != LotStage.Closed ? AbsentCustodianRules.Of(tender, lot) : null,
            Upheld = tender.Notice is null ? [] : [.. UpheldChallengeRules.Outstanding(tender, lot).Where(one => one.Decision is null)],
            Refusals = lot.Refusals,
            Withdrawals = [.. lot.Withdrawals.Select(one => WithdrawalView.Of(lot, one))],
            Validity = ValidityView.Of(tender, lot),
        Decisions = lot.Panels.Decisions.IsEmpty ? null : lot.Panels.Decisions,
            FailureObjectionsUntil = (lot.Failed?.At ?? (lot.Award.Published is null ? lot.Award.Notified?.At : null))
                is { } ended
                ? TenderDeadlines.FailureObjectionsEnd(tender, ended)
                : null,
        };

    /// <summary>Returns the award in force; null if the lot has since failed.</summary>
    private static LotAwarded? ActiveAwardOf(Lot lot) => lot.Failed is null ? lot.Award.Awarded : null;

    private static SigningView ContractOf(Lot lot, ContractSigning signing) => new(
        signing.Draft.Number, signing.Draft.At, signing.Draft.Terms.Price, [.. signing.Signatures.Select(one => one.By.Party)], lot.Award.Contract?.Day,
        CanonicalJson.DigestOf(signing.Draft.Terms), signing.Draft.Terms.Files, signing.Published?.Files, signing.Published?.Withheld, signing.Published?.At);

    private static TiesView? TiesOf(Tender tender, Lot lot)
    {
        if (lot.Award.Published is not { } published || TieRules.TiedOf(tender, lot, published.Result) is not { IsEmpty: false } tied)
        {
            return null;
        }

        var needsDraw = TieRules.NeedsDraw(tender, lot);
        return new TiesView(
            tied, needsDraw ? null : TieRules.Places(lot), (published.Ties ?? published.Result.Ties)?.Reason,
            needsDraw || lot.Award.Draw.Result is not null ? OpeningViews.DrawOf(tender, lot, lot.Award.Draw) : null)
        {
            IsVoted = published.Result.Ties is null ? null : true,
        };
    }

    private static ScheduleView? ScheduleOf(Notice? notice) => notice is null ? null : new(
        notice.Schedule.Number,
        notice.ScheduleSm3,
        notice.Schedule.Issued,
        notice.Schedule.SaleFrom,
        notice.Schedule.SaleTo,
        notice.Schedule.Deadline,
        notice.Schedule.Opening,
        notice.Schedule.ReleaseWindowMinutes,
        notice.Schedule.Place);

    private static IEnumerable<Bid> AwaitedBids(Lot lot) => lot.Opening is not { } first ? lot.BidsInOpening
        : lot.AwaitsSecondOpening ? (lot with { FirstOpening = first, Opening = first with { Stage = lot.NextOpening } }).BidsInOpening
        : [];

    private static IEnumerable<Bid> BidsOf(Lot lot, PartyId? bidder) =>
        bidder is not { } only ? lot.BidsInOpening : lot.BidInOpening(only) is { } bid ? [bid] : [];

    private static ActiveSealedBid Of(Tender tender, Lot lot, Bid bid)
    {
        var release = lot.Opening?.ReleaseOf(bid.Bidder) ?? BidRelease.None;
        return new ActiveSealedBid(
            bid.Bidder, bid.Version, bid.Parts, bid.EncryptionCertificates, release.Released?.Statement, release.Copy?.Copies ?? [])
        {
            Secret = release.Secret?.Statement,
            ReceivedAt = bid.ReceivedAt,
            Failure = lot.Opening is not null && !release.IsReleased && DecryptionFailureAttribution.FixedCause(tender, lot, bid) is { } known
                ? new AttributedDecryptionFailure(known.Cause, known.Attribution)
                : null,
        };
    }
}
