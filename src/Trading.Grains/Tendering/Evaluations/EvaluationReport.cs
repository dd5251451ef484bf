using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Trading.Evaluation;
using Trading.Evaluation.PriceMethods;
using Trading.Evaluation.Scoring;
using Trading.Grains.Alerts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Evaluations;

/// <summary>
/// The evaluation report (评标报告), with the ten sections of 评标委员会和评标方法暂行规定 第四十二条 in order. All but the chair's remarks is
/// computed. Members sign the digest of its canonical JSON.
/// </summary>
/// <param name="Basics">Section 1: basic facts and data (基本情况和数据表).</param>
/// <param name="Members">Section 2: the committee's members (评标委员会成员名单).</param>
/// <param name="OpeningRecord">
/// Section 3: the opening record (开标记录), as the digest signed by the host and attestation officer.
/// </param>
/// <param name="Conforming">Section 4: the compliant bids (符合要求的投标一览表).</param>
/// <param name="Rejections">Section 5: the rejected bids, with reasons (否决投标的情况说明).</param>
/// <param name="Method">Section 6: the evaluation criteria and method (评标标准、评标方法或者评标因素一览表).</param>
/// <param name="Result">
/// Sections 7 and 8: the scores and ranking (评分比较一览表与排序); null if nothing was left to rank.
/// </param>
/// <param name="Candidates">Section 9: the recommended candidates (推荐的中标候选人名单).</param>
/// <param name="Matters">Section 9: matters to settle before signing the contract (签订合同前要处理的事宜).</param>
/// <param name="Clarifications">Section 10: the clarifications and corrections (澄清、说明、补正事项纪要).</param>
/// <param name="Findings">
/// The alerts shown to the committee, such as abnormal prices, abnormal scores and similar bids, with any answers that
/// it gave. Unanswered hints are left out.
/// </param>
/// <param name="Competition">The assessment of competition if too few bids comply (发改法规规〔2022〕1117号).</param>
public sealed record EvaluationReport(
    ReportBasics Basics,
    ImmutableArray<ReportMember> Members,
    Digest OpeningRecord,
    ImmutableArray<ConformingBid> Conforming,
    ImmutableArray<Rejection> Rejections,
    ReportMethod Method,
    EvaluationResult? Result,
    ImmutableArray<PartyId> Candidates,
    string? Matters,
    ImmutableArray<ReportClarification> Clarifications,
    ImmutableArray<ReportFinding> Findings,
    Competition? Competition)
{
    /// <summary>
    /// The changes that members made to their submitted scores, before or after all scores were totalled
    /// (政府采购货物和服务招标投标管理办法 第六十四条). Null under version 1 of the committee rules.
    /// </summary>
    public ImmutableArray<ReportAmendment>? Amendments { get; init; }

    /// <summary>
    /// The automatic bid check (清标) whose findings the report used; null under editions 1 to 3 of the committee rules.
    /// </summary>
    public ReportClearing? Clearing { get; init; }

    /// <summary>
    /// All bidders' credit checks (信用查询), sent to the authority with the report; null if not required.
    /// </summary>
    public ImmutableArray<ReportedCredit>? Credit { get; init; }

    /// <summary>
    /// The grounds for rejection that only a minority of members raised, with their reasons; null under editions 1 to 7
    /// of the committee rules.
    /// </summary>
    public ImmutableArray<MinorityFault>? Minority { get; init; }

    /// <summary>The re-evaluation order (重新评审); null in a first report.</summary>
    public ReevaluationOrder? Reevaluation { get; init; }

    /// <summary>The summary of the negotiation (谈判情况); null if there was none.</summary>
    public ReportTalks? Talks { get; init; }

    /// <summary>The record of the demonstrations; null if the scoring table requires none.</summary>
    public ImmutableArray<Demonstration>? Demonstrations { get; init; }

    /// <summary>
    /// True if the candidates depend on a limit on how many lots one bidder may win; otherwise null. If true, the
    /// report lists all valid bids in rank order. The best-ranked bidders that may still win another lot are then
    /// published as candidates.
    /// </summary>
    public bool? IsSubjectToLotLimit { get; init; }

    public Digest ToDigest() => CanonicalJson.DigestOf(this);

    /// <summary>
    /// Whether a signed digest identifies this report. Client libraries before version 1.4 compute it without
    /// <see cref="IsSubjectToLotLimit"/>, which follows from the tender's terms and so cannot tell two reports apart.
    /// </summary>
    internal bool HasDigest(Digest signed) =>
        signed == ToDigest() || signed == (this with { IsSubjectToLotLimit = null }).ToDigest();

    internal EvaluationReport With(ImmutableArray<CandidateOpinion>? opinions) => opinions is { IsEmpty: false } given
        ? this with { Result = Result! with { Opinions = [.. given.OrderBy(one => Candidates.IndexOf(one.Bidder))] } } : this;

    /// <summary>Builds a lot's evaluation report once the members' score sheets have been revealed.</summary>
    /// <param name="missingCheckReason">
    /// The chair's reason for reporting without complete bid checking results; otherwise null.
    /// </param>
    internal static EvaluationReport Of(Tender tender, Lot lot, string? matters, string? missingCheckReason = null)
    {
        var evaluation = lot.Evaluation!;
        var registration = tender.Registration!;
        var result = EvaluationResultCalculator.Of(tender, lot);
        return new EvaluationReport(
            new ReportBasics(
                tender.Id, registration.Name, lot.Id, lot.Plan.Name, registration.Tenderee, registration.Agency,
                tender.Notice!.DocumentsSm3, lot.Opening!.Begun.At, lot.LiveBids.Count(), evaluation.Formed.At),
            [.. evaluation.Seats.Select(seat => new ReportMember(
                seat.Number, seat.Member.Party, seat.Member.Kind, seat.Number == evaluation.Leader))],
            OpeningRecordTable.Of(tender, lot).ToDigest(),
            [.. EvaluatedBidSelector.BeforeCommittee(tender, lot).Select(bid => new ConformingBid(bid.Bidder, bid.Price))],
            QualificationRules.AllRejections(lot, evaluation.Review!.Rejections),
            new ReportMethod(lot.Terms!.Method, lot.Terms.Marks, lot.Terms.Ranking, lot.Terms.Objective)
            {
                OtherMethod = lot.Terms.OtherMethod,
            },
            result,
            result is null || result.Ranking.IsEmpty ? [] : CandidateListRules.Recommended(tender, lot, result),
            matters,
            EvaluationViews.ClarificationsOf(evaluation),
            CommitteeAlerts.All(tender, lot).RemoveAll(one => !one.IsPrinted()),
            evaluation.Review.Competition)
        {
            Clearing = !evaluation.Rules.AwaitsEveryBidCheck || lot.Opening.Stage == OpeningStage.First
                ? null
                : new ReportClearing(
                    lot.Cleared?.At, lot.Cleared?.Report, evaluation.Formed.HasBill == true, missingCheckReason),
            IsSubjectToLotLimit = result is { Ranking.IsEmpty: false } && CandidateListRules.FollowsOtherLots(tender, lot) ? true : null,
            Talks = NegotiationViews.OfReport(lot),
            Demonstrations = evaluation.Demonstrations.IsEmpty ? null : evaluation.Demonstrations,
            Credit = CreditCheckRules.Reported(lot),
            Minority = !evaluation.Rules.ReportsMinorityViews ? null : PreliminaryReviewRules.MinorityOf(tender, lot),
            Reevaluation = lot.Former is [.., var former] ? former.Order : null,
            Amendments = !evaluation.Rules.ReportsChangedScores ? null : ReportAmendment.AllOf(tender, lot),
        };
    }
}

/// <summary>The report's basic facts about the tender and lot.</summary>
/// <param name="Received">The number of bids that had been submitted, and not withdrawn, by the deadline.</param>
public sealed record ReportBasics(
    TenderId Tender, string Name, LotId Lot, string LotName, PartyId Tenderee, PartyId? Agency, Digest DocumentsSm3,
    DateTimeOffset Opened, int Received, DateTimeOffset Formed);

public sealed record ReportMember(int Number, PartyId Party, MemberKind Kind, bool IsLeader);

/// <summary>A compliant bid as listed in the report.</summary>
/// <param name="Price">The bid price; null in the report on the first envelopes, while prices are still sealed.</param>
public sealed record ConformingBid(PartyId Bidder, Money? Price);

/// <summary>The lot's evaluation method.</summary>
public sealed record ReportMethod(
    BenchmarkMethod? Price, MarkMethod? Marks, RankingMethod? Ranking, ImmutableArray<ObjectiveItem>? Objective)
{
    /// <inheritdoc cref="LotTerms.OtherMethod"/>
    public EvaluationMethod? OtherMethod { get; init; }

    /// <summary>The lot's complete evaluation method, with which the scores can be recomputed offline.</summary>
    [JsonIgnore]
    public EvaluationMethod Evaluation => OtherMethod ?? LotTerms.Composite(Price!, Marks!, Ranking!);
}

/// <summary>A clarification request and its answer, as listed in the report.</summary>
/// <param name="Answer">The bidder's answer; null if the bidder did not answer in time.</param>
/// <param name="Corrected">The corrected price to confirm; null for other requests.</param>
/// <param name="Accepted">Whether the bidder accepted the corrected price; null if it did not answer.</param>
/// <param name="Files">The answer's attachments; null if none.</param>
public sealed record ReportClarification(
    int Number, PartyId Bidder, string Text, ImmutableArray<string>? Answer, Money? Corrected = null, bool? Accepted = null,
    ImmutableArray<AnsweredFile>? Files = null);

/// <summary>A change to a score sheet: the member, the statutory ground, and the old and new scores.</summary>
/// <param name="Reason">
/// The member's reason for the change; null if the committee's version of the rules did not require one.
/// </param>
public sealed record ReportAmendment(int Member, AmendmentCause Cause, DateTimeOffset At, ImmutableArray<ChangedMark> Marks, string? Reason = null)
{
    /// <inheritdoc cref="SheetAmended.Reevaluation"/>
    public int? Reevaluation { get; init; }

    /// <summary>
    /// Returns all score changes for the report: those made before the sheets were opened, then those made afterwards.
    /// </summary>
    internal static ImmutableArray<ReportAmendment> AllOf(Tender tender, Lot lot) =>
    [
        .. from one in lot.Evaluation!.Seats.SelectMany(seat => seat.Corrections)
           let changes = Changes(tender, lot, one.Before, one.After)
           where !changes.IsEmpty
           select new ReportAmendment(one.Event.Member, AmendmentCause.BeforeSummary, one.Event.At, changes, one.Reason.Text),
        .. lot.Evaluation.Amendments.Select(one => Of(tender, lot, one)),
    ];

    internal static ReportAmendment Of(Tender tender, Lot lot, Amendment one) =>
        new(one.Event.Member, one.Event.Cause, one.Event.At, Changes(tender, lot, one.Before, one.Event.Statement.Text), one.Event.Reason)
        {
            Reevaluation = one.Event.Reevaluation,
        };

    private static ImmutableArray<ChangedMark> Changes(Tender tender, Lot lot, string before, string after)
    {
        IEnumerable<ExpertMark> MarksOf(string text) => OpenedScoreSheets.ResolveBlindCodes(tender, lot, ScoreSheetSchema.ScoresOf(0, MarksRecord.Parse(text)));

        return
        [
            .. from mark in MarksOf(after)
               join old in MarksOf(before) on (mark.Bidder, mark.Item) equals (old.Bidder, old.Item)
               where old.Mark != mark.Mark
               select new ChangedMark(new PartyId(mark.Bidder), mark.Item, old.Mark, mark.Mark),
        ];
    }
}

public sealed record ChangedMark(PartyId Bidder, string Item, Rational From, Rational To);

/// <summary>Identifies the automatic bid check on which an evaluation report relied.</summary>
/// <param name="At">When the bid check was recorded; null if there was no check.</param>
/// <param name="Report">The digest of the bid checking report.</param>
/// <param name="HasBill">
/// Whether prices were checked against a published bill; otherwise bids were only compared.
/// </param>
/// <param name="Missing">The chair's explanation of a missing or incomplete check; otherwise null.</param>
public sealed record ReportClearing(DateTimeOffset? At, Digest? Report, bool HasBill, string? Missing);

/// <summary>A ground for rejection raised by only a minority. It is reported but rejects no bid.</summary>
public sealed record MinorityFault(PartyId Bidder, string Ground, string Source, ImmutableArray<int> Members, ImmutableArray<string> Reasons);
