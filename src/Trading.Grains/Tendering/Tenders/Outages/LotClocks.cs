using System.Collections.Immutable;
using Trading.Grains.Evaluations;
using Trading.Grains.Outages;
using Trading.Grains.Rounds;

namespace Trading.Grains.Tenders;

/// <summary>Stops and restarts those of a lot's time limits that run in minutes or hours.</summary>
internal static class LotClocks
{
    public static Lot Stop(Tender tender, Lot lot, RecordedOutage pause)
    {
        // An earlier pause has lapsed if everybody acted without waiting for an announcement.
        var hasLapsed = !AreStopped(tender, lot) && !IsSuspended(tender, lot);
        var recorded = hasLapsed ? Announce(lot.Outages, pause.At, pause.At) : lot.Outages;
        var stopped = Map(tender, lot, limit =>
            limit.IsRunning ? PausedClock.Stop(limit.End, limit.Window, pause.Outage) : limit.End);
        return stopped with { Outages = recorded.Add(pause) };
    }

    public static Lot Restart(Tender tender, Lot lot, DateTimeOffset from, DateTimeOffset now) => IsSuspended(tender, lot)
        ? lot
        : Map(tender, lot, limit => PausedClock.Restart(limit.End, from)) with { Outages = Announce(lot.Outages, from, now) };

    /// <summary>Gives a real end to each stopped limit whose step was taken during the pause.</summary>
    public static Lot Settle(Tender tender, Lot lot, DateTimeOffset now) =>
        lot.Outages.Any(one => one.AwaitsResumption) && HasStoppedLimit(tender, lot, isRunning: false)
            ? Map(tender, lot, limit => limit.IsRunning ? limit.End : PausedClock.Restart(limit.End, now))
            : lot;

    /// <summary>Whether somebody has yet to act within a stopped limit.</summary>
    public static bool AreStopped(Tender tender, Lot lot) => lot.Failed is null
        && lot.Outages.Any(one => one.AwaitsResumption)
        && (HasStoppedLimit(tender, lot, isRunning: true) || ComputedEnds(tender, lot).Any(PausedClock.IsStopped));

    public static bool IsSuspended(Tender tender, Lot lot) => SuspensionRules.FindActive(tender, lot.Id, PhaseOf(lot)) is not null;

    public static TenderPhase PhaseOf(Lot lot) => lot.Stage switch
    {
        <= LotStage.Opened => TenderPhase.Opening,
        LotStage.Evaluating => TenderPhase.Evaluation,
        _ => TenderPhase.Award,
    };

    private static ImmutableArray<RecordedOutage> Announce(
        ImmutableArray<RecordedOutage> recorded, DateTimeOffset from, DateTimeOffset now) =>
    [
        .. recorded.Select(one => !one.AwaitsResumption ? one : one with
        {
            ResumesAt = from, Outage = one.Outage with { Until = PausedClock.Restart(one.Outage.Until, now) },
        }),
    ];

    private static bool HasStoppedLimit(Tender tender, Lot lot, bool isRunning)
    {
        var found = false;
        _ = Map(tender, lot, limit =>
        {
            found |= limit.IsRunning == isRunning && PausedClock.IsStopped(limit.End);
            return limit.End;
        });
        return found;
    }

    /// <summary>The running limits that are not stored, but follow from <see cref="Lot.Outages"/>.</summary>
    private static IEnumerable<DateTimeOffset?> ComputedEnds(Tender tender, Lot lot) =>
    [
        AbsentCustodianRules.Of(tender, lot)?.Until,
        lot.Stage == LotStage.CustodianRelease ? TenderOutages.SharesEnd(tender, lot) : null,
        NegotiationRules.ReleaseEnds(tender, lot),
        lot.Evaluation?.Stage == EvaluationStage.Signing ? EvaluationReportRules.SigningEnds(tender, lot) : null,
    ];

    private static Lot Map(Tender tender, Lot lot, Func<Limit, DateTimeOffset> move)
    {
        return lot with
        {
            Opening = lot.Opening is null ? null : OfOpening(lot.Opening),
            Evaluation = lot.Evaluation is null ? null : OfEvaluation(lot.Evaluation),
            Invitation = lot.Invitation with { Draw = lot.Invitation.Draw with { Rounds = OfDraw(lot.Invitation.Draw.Rounds) } },
            Award = lot.Award with { Draw = lot.Award.Draw with { Rounds = OfDraw(lot.Award.Draw.Rounds) } },
        };

        DrawRounds OfDraw(DrawRounds rounds) => rounds.MoveDeadline(end => move(new(end, DrawRoundRules.Patience, IsRunning: true)));

        Opening OfOpening(Opening opening) => opening with
        {
            WindowEnds = OfDecryption(opening.WindowEnds),
            Releases = opening.Releases.SetItems(
                from pair in opening.Releases
                where pair.Value.WindowEnds is not null
                select KeyValuePair.Create(pair.Key, pair.Value with { WindowEnds = OfDecryption(pair.Value.WindowEnds!.Value) })),
            Draw = opening.Draw with { Rounds = OfDraw(opening.Draw.Rounds) },
            OrderDraw = opening.OrderDraw with { Rounds = OfDraw(opening.OrderDraw.Rounds) },
        };

        DateTimeOffset OfDecryption(DateTimeOffset end) => move(new(
            end, TimeSpan.FromMinutes(tender.Notice?.Schedule.ReleaseWindowMinutes ?? 0), lot.Stage == LotStage.BidderRelease));

        Evaluations.Evaluation OfEvaluation(Evaluations.Evaluation evaluation) => evaluation with
        {
            Clarifications =
            [
                .. evaluation.Clarifications.Select(one => one with
                {
                    Asked = one.Asked with { Until = OfRequest(one.Asked.At, one.Asked.Until, one.Answered is null) },
                }),
            ],
            Talks = evaluation.Talks is null ? null : OfTalks(evaluation.Talks),
        };

        Talks OfTalks(Talks talks) => talks with
        {
            Rounds = talks.Rounds is not [.. var before, var last] ? talks.Rounds : before.Add(last with
            {
                Opened = last.Opened with { Until = OfRequest(last.Opened.At, last.Opened.Until, talks.IsRunning(last.Opened.At)) },
            }),
            Called = talks.Called is { } called ? called with { Until = OfRequest(called.At, called.Until, !talks.IsClosed) } : null,
        };

        // A request that was paused before runs from its resumption.
        DateTimeOffset OfRequest(DateTimeOffset asked, DateTimeOffset end, bool isOpen)
        {
            var resumed = lot.Outages.Where(one => one.At >= asked && one.ResumesAt < end).Max(one => one.ResumesAt);
            var isRunning = isOpen && lot is { Stage: LotStage.Evaluating, Evaluation.Report: null };
            return move(new(end, end - (resumed ?? asked), isRunning));
        }
    }

    /// <param name="IsRunning">Whether the step that it limits has yet to be taken.</param>
    private readonly record struct Limit(DateTimeOffset End, TimeSpan Window, bool IsRunning);
}
