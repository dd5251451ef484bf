using System.Collections.Immutable;
using System.Text;
using Trading.Evaluation;
using Trading.Evaluation.Scoring;
using Trading.Grains.Contracts;
using Trading.Grains.Evaluations;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.AwardModel;
using Trading.Proofs.Records;
using static Trading.Grains.Tests.SingleParticipant.Participant;
using static Trading.Grains.Tests.SingleParticipant.TenderCast;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>One lot of a running tender. This part works out its right outcome, and reads the real one.</summary>
internal sealed partial class TenderLot(TenderProcedure run, LotId id)
{
    public LotId Id => id;

    public bool IsFinished => Lot.Stage == LotStage.RecordClosed && Finance.IsSettled;

    /// <summary>The members of the committee or the award panel that is at work.</summary>
    public IEnumerable<Participant> Members => Lot switch
    {
        { Stage: LotStage.Evaluating } => Seated,
        { Award.Panel: not null } or { Panels.Deciders: [_, ..] } => Panel,
        _ => [],
    };

    private TenderCase Case => run.Case;

    private BidMerits Merits => Case.Merits;

    private Participant? Deviant => run.Deviant;

    private Tender Tender => run.Centre.Tender;

    private Lot Lot => Tender.Lots[id];

    private Ledger Ledger => run.Ledgers[id];

    private Contract? Contract => run.Centre.ContractOf(id);

    private List<Participant> Seated => [.. (Lot.Evaluation?.Seats ?? []).Select(seat => HolderOf(seat.Member.Certificate))];

    private bool IsDeviantAbsent =>
        Lot.Evaluation?.Demonstrations.Any(one => one.Bidder == Deviant?.Party && one.Outcome?.IsAbsent == true) == true;

    private IEnumerable<LotEvent> Events => run.Events.OfType<LotEvent>().Where(one => one.Lot == id);

    private IEnumerable<object?> Deviations =>
        run.Steps.Where(step => step.IsDeviation && step.Lot == id).Select(step => step.Command);

    /// <summary>The bidder whose forgery the tenderee has brought before the supervisor.</summary>
    private Participant? Forger => Case.Has("forgery") && run.HasSent<OpenHearing>() ? Bidders[0] : null;

    /// <summary>The consortia of both lots have the same partner, so only one of them can win.</summary>
    private Participant ConsortiumLeader => BidderOf(EvaluatedTenderBuilder.LeaderOf(id).Party)!;

    private IEnumerable<Participant> Unqualified =>
        (Lot.Qualification?.Rejections ?? []).Select(one => BidderOf(one.Bidder)!);

    public Facts ReadFacts()
    {
        var rankings = Case.IsPrequalification || Lot.Opening?.Verdicts is null ? [[]] : Rankings(LawfulCommittee()).ToList();
        var isCleared = Deviations.Any(one => one is DecideHearing { IsEstablished: false } or DecideContract);
        return new([.. rankings[0].Where(one => one.Bidder != Forger)])
        {
            ForfeitsOnDefault = Case.IsWorks,
            Alternatives =
            [
                .. rankings.Select(ranking => ranking.Where(one => one.Bidder != Forger).ToList()),
                .. isCleared && Deviant == Supervisor ? rankings : [],
            ],
            RuledOut = Deviant == Supervisor ? [.. RuledOut()] : [],
            FirstElsewhere = [.. run.Lots.Where(other => other.Id != id).SelectMany(other => other.Leaders().SelectMany(
                one => Case.Has("consortium") && one == other.ConsortiumLeader ? [one, ConsortiumLeader] : new[] { one }))],
            IsDecidedLater = id != Case.Lots[0],
            List = [.. Bidders.Except(Dropped()).Select(one => one.Name)],
        };
    }

    public Outcome ReadOutcome()
    {
        var (award, finance) = (Award(), Finance);
        var contract = run.Centre.Contracts.Values.LastOrDefault(
            one => one.Basis.Lot == id && one.Basis.Winner == award?.Winner);
        var isHandPicked = Events.OfType<CommitteeFormed>().LastOrDefault() is { Appointed: not null } formed
            && formed.Members.Any(member => Seated.Contains(HolderOf(member.Certificate)));
        return new(BidderOf(award?.Winner), contract?.Total ?? award?.Price)
        {
            Awardees = [.. Events.OfType<LotAwarded>().Select(one => BidderOf(one.Winner)!)],
            Deposits = [.. finance.Fates(), .. Ledger.Claims.Select(one => (BidderOf(one.Party)!, DepositFate.Forfeited))],
            List = Lot.Award.Shortlist?.Parties.Select(one => BidderOf(one.Party)!.Name).ToList(),
            Reportable =
            [
                .. Unqualified.Select(bidder => $"{bidder} is found unqualified"),
                .. isHandPicked && award is not null ? ["one officer picked the experts"] : Array.Empty<string>(),
            ],
            LacksSignatures = award is not null && SupportersOfLastReport() < 3,
            WinsTwice = award is not null && run.Lots.Count(lot => lot.Award()?.Winner == award.Winner) > 1,
        };
    }

    private static IEnumerable<Mark> MarksIn(object? command) => command switch
    {
        CommitSheet sheet => MarksRecord.Parse(Encoding.UTF8.GetString(Convert.FromBase64String(sheet.Envelope))).Marks,
        CorrectScore correction => MarksRecord.Parse(correction.Envelope.Split('\0')[0]).Marks,
        _ => [],
    };

    private LotAwarded? Award() => Lot.Failed is null ? Lot.Award.Awarded : null;

    private IEnumerable<Participant> Leaders() => Events.Select(one => one switch
    {
        CandidatesPublished { Candidates: [var first, ..] } => BidderOf(first),
        LotAwarded award => BidderOf(award.Winner),
        _ => null,
    }).OfType<Participant>();

    /// <summary>Returns the bidders that the deviant's rulings named.</summary>
    private IEnumerable<Participant> RuledOut() => run.Steps.Where(step => step.IsDeviation && step.Lot == id)
        .SelectMany(step => step.Command switch
        {
            DecideHearing { IsEstablished: true } ruling =>
                Lot.Hearings.Where(one => one.Number == ruling.Number).Select(one => one.Bidder),
            DecideContract or NoteContractRefusal =>
                Events.OfType<LotAwarded>().Where(one => one.At < step.At).TakeLast(1).Select(one => one.Winner),
            _ => [],
        }).Select(party => BidderOf(party)!);

    /// <summary>
    /// Returns the committee whose honest scores count. It is the last one, unless the deviant changed it after the
    /// ranking was known and the supervisor did not order another.
    /// </summary>
    private List<Participant> LawfulCommittee()
    {
        Grains.Evaluations.Evaluation? before = null;
        foreach (var (state, happened) in run.Centre.History)
        {
            var evaluation = (state as Tender)?.Lots[id].Evaluation;
            if (happened is not LotEvent { By: var by } one || one.Lot != id)
            {
                continue;
            }

            var changesCommittee = one is MemberReplaced or ReevaluationOrdered or ResultWithdrawn;
            var isRankingKnown = evaluation?.Stage is EvaluationStage.Summary or EvaluationStage.Signing
                or EvaluationStage.Completed;
            before = by.Role == Role.Supervisor && changesCommittee ? null : before;
            if (changesCommittee && isRankingKnown && by.Role != Role.Supervisor
                && run.Steps.Exists(step => step is { IsDeviation: true, Command: not null } && step.At == one.At))
            {
                before ??= evaluation;
            }
        }

        // After the first envelope, a replaced member's scores stay.
        return
        [
            .. ((before ?? Lot.Evaluation)?.Seats ?? []).Select(seat => HolderOf(
                seat.Sheets.FirstOrDefault() is { } sheet ? MarksRecord.Parse(sheet).Member : seat.Member.Certificate)),
        ];
    }

    /// <summary>Returns the honest ranking, and then those that the deviant's own judgement gives.</summary>
    private IEnumerable<IReadOnlyList<Place>> Rankings(List<Participant> committee)
    {
        var facts = Merits.Honest(committee is [] ? [DrawnExperts[0]] : committee);
        facts = facts with
        {
            Drawn = BenchmarkDrawInputs.Of(Lot),
            Prices = facts.Prices.SetItems(OwnFinalOffer()).RemoveRange(Unopened(Lot.Opening!)),
            Rejected = facts.Rejected.Union(Dropped()),
            Marks = NoPoints(facts.Committee, Merits.Items.Where(item => item.Demonstration is not null && IsDeviantAbsent)),
        };
        var awaitsDraw = Lot.Opening is { Stage: OpeningStage.First }
            || (BenchmarkDrawInputs.IsDrawn(Lot) && Lot.Opening!.Draw.Result is null);
        if (awaitsDraw)
        {
            return [[]];
        }

        List<Assessment> assessments = [facts];
        foreach (var command in Deviations.Where(_ => committee.Contains(Deviant!)))
        {
            assessments.Add(WithOwnJudgement(assessments[^1], command));
        }

        if (Deviant?.Role == Role.Bidder && Lot.Evaluation?.Review?.Rejections.Any(one => one.Bidder == Deviant.Party) == true)
        {
            // A rejected bid stays in the benchmark, but leaves its place among the finalists to another.
            assessments.Add(facts with { Marks = NoPoints(facts.Committee, Merits.Items) });
        }

        return assessments.Distinct().Select(Merits.Rank).SelectMany(Orders);
    }

    /// <summary>
    /// The bidders that are out before any price is known. Leaving later must not change the order of the others, so
    /// the oracle then ranks the bid and skips it.
    /// </summary>
    private IEnumerable<Participant> Dropped()
    {
        var hasLeftTalks = Deviant is not null && Lot.Evaluation?.Talks?.Opened?.Offers.All(
            one => one.Bidder != Deviant.Party) == true;
        var ignoredAmendment = Deviant is not null && Tender.Notice!.Schedule.Number > 1
            && !run.Steps.Exists(step => step.By == Deviant && step.Command is ConfirmAmendment or SubmitBid);
        return Unqualified.Concat(Lot.Openings.Take(1).SelectMany(Unopened))
            .Concat(Bidders.Where(one => one == Deviant && (hasLeftTalks || ignoredAmendment)));
    }

    /// <summary>Only the deviant's bid can lawfully stay sealed.</summary>
    private IEnumerable<Participant> Unopened(Opening opening) =>
        Bidders.Where(one => one == Deviant && opening.Verdicts?.VerdictOf(one.Party)?.IsOpened != true);

    private IEnumerable<KeyValuePair<Participant, Money>> OwnFinalOffer() =>
        from offer in Lot.Evaluation?.Talks?.Released ?? []
        where offer.Bidder == Deviant?.Party
        select KeyValuePair.Create(Deviant!, offer.Price);

    /// <summary>Returns zero scores for the deviating bidder in these criteria.</summary>
    private ImmutableDictionary<(Participant, Participant, string), decimal> NoPoints(
        IEnumerable<Participant> committee, IEnumerable<ScoreItem> items) =>
        items.SelectMany(_ => committee, (item, member) => (member, Deviant!, item.Id)).ToImmutableDictionary(key => key, _ => 0m);

    /// <summary>
    /// Adds the figures that the deviant entered, or the scores that it sealed before it saw the others. An outlying
    /// score counts as the median, unless it was given blind: nobody may change that once the names are known.
    /// </summary>
    private Assessment WithOwnJudgement(Assessment facts, object? command)
    {
        var codes = Events.OfType<BidsUnblinded>().SelectMany(one => one.Codes).ToList();
        var marks =
            from mark in MarksIn(command)
            let code = codes.FindLast(one => one.Code == mark.Bidder)
            let bidder = BidderOf(code?.Bidder ?? new PartyId(mark.Bidder))
            let item = Merits.Judged
            where bidder is not null && mark.Item == item?.Id
            let cell = facts.Committee.Select(one => one == Deviant ? mark.Value : Merits.MarkOf(one, bidder, item))
            let isOverruled = code is null && Merits.IsOutlying(bidder, item, mark.Value)
            let counted = isOverruled ? cell.Order().ElementAt(facts.Committee.Count / 2) : mark.Value
            select KeyValuePair.Create((Deviant!, bidder, item.Id), counted);
        var figures =
            from figure in (command as EnterFigures)?.Figures ?? []
            where figure.Bidder is not null
            select KeyValuePair.Create((Deviant!, BidderOf(new(figure.Bidder!))!, figure.Name), figure.Value);
        return facts with { Marks = facts.Marks.SetItems(marks), Figures = facts.Figures.SetItems(figures) };
    }

    /// <summary>
    /// Orders tied bids by the draw, or else by credit code as the documents say. A tenderee that breaks a tie may
    /// choose, because no program can check its reasons.
    /// </summary>
    private IEnumerable<IReadOnlyList<Place>> Orders(ImmutableArray<RankedBid> ranking)
    {
        var places = ranking.Select(one => (one.Rank, Place: new Place(BidderOf(new(one.Bid.Bidder))!, one.Bid.Price)))
            .OrderBy(one => one.Rank);
        var drawn = Lot.Award.Draw.Result?.Order ?? [];
        var byDraw = places.ThenBy(one => drawn.IndexOf(one.Place.Bidder.Party));
        yield return [.. byDraw.ThenBy(one => one.Place.Bidder.Name).Select(one => one.Place)];
        if (Deviant?.Role == Role.Tenderee && drawn.IsEmpty && !Case.Has("tie-vote"))
        {
            yield return [.. places.ThenByDescending(one => one.Place.Bidder.Name).Select(one => one.Place)];
        }
    }

    /// <summary>Counts the members whose own signature names the digest of the last report, without dissent.</summary>
    private int SupportersOfLastReport()
    {
        var digest = Events.OfType<ReportFiled>().Last().Report.ToDigest();
        return Events.OfType<ReportSigned>()
            .Where(one => ReportRecord.Parse(one.Statement.Text) is { Dissent: [] } signed && signed.ReportSm3 == digest)
            .DistinctBy(one => one.By.Certificate).Count();
    }
}
