using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>The tenderee awards the lot (定标) by signing the award notice (中标通知书, award/1).</summary>
/// <param name="Committee">
/// The committee members' names, which the server adds if the law requires them to be published with the award.
/// </param>
/// <param name="Credit">Set by the server: the tenderee's latest credit check of the winner.</param>
[Act("定标", "Awards the lot.")]
[Within(TenderPhase.Award)]
[By(Role.Tenderee), During(LotStage.CandidatesPublished)]
public sealed record AwardLot(
    LotId Lot, SignedText Statement, string Certificate, ImmutableArray<PublishedMember>? Committee = null, CreditAnswer? Credit = null)
    : LotCommand(Lot), IHeldByLoss
{
    /// <summary>
    /// The details for a new result notice, used when a government procurement tender is awarded to a replacement
    /// candidate or after a tie-break draw. Ignored otherwise.
    /// </summary>
    public ResultNotice? Notice { get; init; }

    /// <summary>
    /// Whether the next award must also publish a new result notice. In a government procurement tender, the result
    /// notice names one winner. If a replacement candidate or the winner of a tie-break draw gets the award, it must be
    /// announced again and can be challenged (政府采购法 第五十二条). Non-tender methods repeat <see cref="PublishCandidates"/>
    /// instead.
    /// </summary>
    public static bool RenewsNotice(Tender tender, Lot lot) =>
        tender.Rules.HasStrictAwardSteps
        && !TenderTimeLimitCalculator.FindRulePack(tender).AwardsAfterPublicity
        && ProcurementMethodDefinition.Of(tender).HasPublicOpening
        && lot.Award.Published is not null
        && (AwardLifecycle.LeadingCandidate(lot) != TieRules.Places(lot)[0] || (tender.Rules.RenewsNoticeAfterDraw && lot.Award.Draw.Result is not null));

    /// <summary>Returns the reason why the ranking does not allow this winner, or null.</summary>
    internal static Refusal? CheckChoice(LotCommandContext act, PartyId winner)
    {
        var pack = TenderTimeLimitCalculator.FindRulePack(act.Tender);
        var isDelegated = act.Terms.IsAwardDelegated == true;
        if (!TieRules.Order(act.Lot).Contains(winner))
        {
            return TenderRefusal.NotCandidate;
        }

        var mustTakeFirst = isDelegated || pack.AlwaysTakesFirst || act.Tender.Registration!.StateControlled;
        if (!mustTakeFirst)
        {
            return null;
        }

        if (TieRules.NeedsDraw(act.Tender, act.Lot))
        {
            return TenderRefusal.TiesNotDrawn;
        }

        if (TieRules.IsFirst(act.Lot, winner))
        {
            return null;
        }

        if (isDelegated)
        {
            return TermsRefusal.NotCommitteesChoice with { Article = AwardDelegation.ArticleOf(act.Tender) };
        }

        if (pack.AlwaysTakesFirst)
        {
            return TenderRefusal.NotFirstRanked with { Article = pack.Limit(RuleIds.Candidates).Source };
        }

        return TenderRefusal.NotFirstRanked;
    }

    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var published = act.Lot.Award.Published!;
        var read = SignedStatementVerifier.Read(act.Act, Statement, Certificate, AwardRecord.Parse);
        if (read.Refusal is { } readRefusal)
        {
            return readRefusal;
        }

        var pack = TenderTimeLimitCalculator.FindRulePack(act.Tender);
        var ranked = published.Result.Ranking.FirstOrDefault(one => one.Bid.Bidder == read.Record.Winner);
        var renewal = RenewsNotice(act.Tender, act.Lot)
            ? pack.Due(RuleIds.Publicity, act.At, act.Tender.Law.Calendar)
            : null;
        // The published notice details describe the first-listed candidate, so they are reused only if that candidate
        // wins.
        var isDescribed = act.Lot.Award.PassedOver.IsEmpty && published.Candidates[0].Value == read.Record.Winner;
        var notice = Notice ?? (isDescribed ? published.Notice : null);
        var refusal = SignedStatementVerifier.CheckFieldsMatch(
                ("tender", read.Record.Tender == act.Tender.Id.Value),
                ("lot", read.Record.Lot == act.Id.Value),
                ("price-fen", ranked is null || read.Record.PriceFen == ranked.Bid.Price.Fen))
            ?? AwardLifecycle.Check(act, AwardStep.Award, new PartyId(read.Record.Winner))
            ?? (pack.AwardsAfterPublicity && act.At < published.Until
                ? TenderRefusal.PublicityRunning.With("until", UtcText.Of(published.Until))
                : CheckChoice(act, new PartyId(read.Record.Winner)))
            ?? AuthorityReportRules.CheckAward(act.Tender, act.Lot, act.At)
            ?? BudgetRules.CheckAward(act.Tender, act.Lot, ranked!.Bid.Price)
            ?? CreditCheckRules.CheckAward(act.Tender, act.Lot, new PartyId(read.Record.Winner), Credit, act.At)
            ?? AwardRules.CheckNames(pack, CommitteeDisclosureNotice.Award, Committee)
            ?? CheckRenewedNotice(act, renewal, notice);
        if (refusal is not null)
        {
            return refusal;
        }

        return new LotAwarded(
            act.Id, new PartyId(read.Record.Winner), ranked!.Bid.Price, Statement, Certificate, Committee, Credit)
        {
            NoticeUntil = renewal?.NotBefore?.ToUniversalTime(),
            Notice = renewal is null ? null : notice,
            At = act.At,
            By = act.Actor,
        };
    }

    private static Refusal? CheckRenewedNotice(LotCommandContext act, ClockCheck? renewal, ResultNotice? notice)
    {
        if (renewal is null)
        {
            return null;
        }

        if (renewal.NotBefore is null)
        {
            return TimeLimitRefusal.Beyond(renewal);
        }

        if (notice?.FindInvalidField() is { } field)
        {
            return TenderRefusal.NameMissing.With("field", field);
        }

        return NoticeCompletenessRules.Check(act, notice);
    }
}

/// <summary>The lot was awarded to the winner.</summary>
/// <param name="Committee">The members' names, if the law publishes them with the award.</param>
/// <param name="Credit">The winner's credit check on the day of the award; null if not required.</param>
[Title("定标", "Lot awarded")]
[ReplayCheck("award-signed")]
public sealed record LotAwarded(
    LotId Lot, PartyId Winner, Money Price, SignedText Statement, string Certificate, ImmutableArray<PublishedMember>? Committee = null,
    CreditAnswer? Credit = null) : LotEvent(Lot), IReferencesDocuments
{
    /// <summary>
    /// If the award needed a new result notice, the time at which that notice's publication period ends; otherwise
    /// null. A new objection period starts at that time.
    /// </summary>
    public DateTimeOffset? NoticeUntil { get; init; }

    /// <summary>The particulars of the new result notice, or null.</summary>
    public ResultNotice? Notice { get; init; }

    public IEnumerable<Digest> ReferencedDocuments() => Credit?.Page is { } file ? [file] : [];

    internal override Lot Evolve(Lot lot) => lot with
    {
        Stage = LotStage.Awarded,
        Award = lot.Award with
        {
            Awarded = this,
            Published = NoticeUntil is { } until && lot.Award.Published is { } published
                ? published with { Until = until > published.Until ? until : published.Until, Notice = Notice } : lot.Award.Published,
        },
    };

    internal override TenderCommand ToCommand(IReplayContext replay) => new AwardLot(Lot, Statement, Certificate, Committee, Credit) { Notice = Notice };
}
