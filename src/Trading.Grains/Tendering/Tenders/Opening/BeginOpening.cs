using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Evaluations;
using Trading.Grains.Journal;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>
/// The opening's host (the centre's organisation department or the agency) begins the bid opening. The server generates
/// the session key.
/// </summary>
/// <param name="BlindKeys">
/// The keys that shuffle the bids for blind (anonymous) scoring. The server sets them at a lot's first opening, but
/// only if the lot is scored blind criterion by criterion.
/// </param>
[Act("开始开标", "Starts the opening and generates the session key.", IsFinal = true)]
[Within(TenderPhase.Opening)]
[Mandated(MandatePower.Opening)]
[By(Role.Organisation, Role.Agency), During(LotStage.Closed, LotStage.Evaluating)]
public sealed record BeginOpening(LotId Lot, OpeningSession? Session, BlindKeys? BlindKeys = null)
    : LotCommand(Lot), IHeldByLoss
{
    /// <summary>
    /// True if the opening's host waived the integrity check of the stored bid files, because damaged files could not
    /// be repaired.
    /// </summary>
    public bool? AcceptDamage { get; init; }

    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var schedule = act.Notice.Schedule;
        if (act.Lot.Stage == LotStage.Evaluating && !act.Lot.AwaitsSecondOpening)
        {
            return TenderRefusal.WrongStage.With("stage", act.Lot.Stage);
        }

        if (TenderOutages.IsDeadlineHeld(act.Tender))
        {
            return TenderRefusal.DeadlineHeld;
        }

        var isSecondOpeningUnscheduled = act.Lot.AwaitsSecondOpening && act.Lot.Called is null;
        if (isSecondOpeningUnscheduled || SuspensionRules.NeedsNewOpeningTime(act.Tender, act.Lot))
        {
            return TenderRefusal.OpeningNotCalled;
        }

        if (act.Lot.Called is { Opening: var called } && act.At < called)
        {
            return TenderRefusal.OpeningNotDue.With("opening", UtcText.Of(called));
        }

        if (act.Tender.Lots.Values.Any(lot => lot.Stage == LotStage.Bidding))
        {
            return TenderRefusal.LotsStillOpen;
        }

        if (act.At < schedule.Opening)
        {
            return TenderRefusal.OpeningNotDue.With("opening", UtcText.Of(schedule.Opening));
        }

        if (EnquiryRules.CheckNotPaused(act.Tender, lot: null) is { } paused)
        {
            return paused;
        }

        if (UpheldChallengeRules.Check(act.Tender, act.Lot) is { } challenged)
        {
            return challenged;
        }

        if (!AbsentCustodianRules.IsQuorum(act.Notice, act.Lot, act.Lot.LiveSetSignatures.Count))
        {
            return TenderRefusal.QuorumMissing
                .With("needed", act.Notice.Policy.Threshold.Needed)
                .With("found", act.Lot.LiveSetSignatures.Count);
        }

        if (DecryptionWindowRules.CheckSession(act.Tender, act.Id, Session) is { } invalidSession)
        {
            return invalidSession;
        }

        var areBlindKeysAsRequired = BlindBidOrdering.NeedsKeys(act.Lot)
            ? BlindKeys?.Last is not null
            : BlindKeys is null;
        if (!areBlindKeysAsRequired)
        {
            return TenderRefusal.SessionMalformed.With("field", "blind_keys");
        }

        var began = new OpeningBegan(act.Id, Session!, WindowEnd(act))
        {
            At = act.At, By = act.Actor, AcceptDamage = AcceptDamage,
        };
        return BlindKeys is not { Last: { } last } ? began : ImmutableArray.Create<TenderEvent>(
            began,
            new BlindKeyCommitted(act.Id, BlindKeys.Commitment) { At = act.At, By = act.Actor },
            new BlindKeyKept(act.Id, last) { At = act.At, By = act.Actor });
    }

    /// <summary>Bidders must be there at the notice's time. At any other, the host chose when the window runs.</summary>
    private static DateTimeOffset WindowEnd(LotCommandContext act)
    {
        var schedule = act.Notice.Schedule;
        var end = TenderPauses.DecryptionStart(act.Tender, act.Lot, act.At).AddMinutes(schedule.ReleaseWindowMinutes);
        var isHostsTime = act.Lot.Called is not null || act.At - schedule.Opening > FairTime.Notice;
        return isHostsTime && act.Tender.Rules.GivesFairTime
            ? FairTime.Deadline(act.Tender.Law.Calendar, act.At, end)
            : end;
    }
}

/// <summary>The bid opening (开标) began. The bidding events that were hidden become visible.</summary>
[Title("开始开标", "Opening started")]
[BeginsOpening]
[ReplayCheck("opening-began")]
public sealed record OpeningBegan(LotId Lot, OpeningSession Session, DateTimeOffset WindowEnds) : LotEvent(Lot)
{
    /// <inheritdoc cref="BeginOpening.AcceptDamage"/>
    public bool? AcceptDamage { get; init; }

    internal override Lot Evolve(Lot lot) => lot with
    {
        Stage = LotStage.BidderRelease,
        FirstOpening = lot.Opening,
        // A two-envelope lot is opened twice in the same online room, so the second opening continues the first
        // opening's activity feed and its numbering.
        Opening = OpeningFeed.Append(
            new Opening(this) { Stage = lot.NextOpening, Feed = lot.Opening?.Feed ?? [], SignIns = OpeningSignIn.AtStart(lot) }, this),
    };

    internal override TenderCommand ToCommand(IReplayContext replay) =>
        new BeginOpening(Lot, Session, replay.BlindKeysAfter()) { AcceptDamage = AcceptDamage };
}
