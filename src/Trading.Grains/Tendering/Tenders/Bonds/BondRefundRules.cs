using Trading.Evaluation;
using Trading.Grains.Law;

namespace Trading.Grains.Tenders;

/// <summary>A group of bidders whose bid bonds are refunded together.</summary>
public enum BondOwners
{
    /// <summary>The unsuccessful bidders (未中标的投标人).</summary>
    Others,

    /// <summary>The winning bidder (中标人).</summary>
    Winner,
}

/// <summary>An outstanding refund of bid bonds.</summary>
/// <param name="Since">The start of the refund period, such as the award or the contract date; null until then.</param>
/// <param name="Clock">The computed time limit; null until the period starts.</param>
public sealed record DueRefund(BondOwners To, DateTimeOffset? Since, ClockCheck? Clock)
{
    /// <summary>The refund deadline; null until the period starts, or if it is beyond the loaded calendars.</summary>
    public DateTimeOffset? Due => Clock is { IsKept: true, Before: { } at } ? at.ToUniversalTime() : null;
}

/// <summary>A current or withdrawn award of a lot, with the date of its contract if there is one.</summary>
/// <param name="EndedAt">The time at which the award was withdrawn; null for the current award.</param>
internal sealed record AwardPeriod(LotAwarded Awarded, DateOnly? ContractDay, DateTimeOffset? EndedAt);

/// <summary>
/// Rules for refunding bid bonds (退还投标保证金). For works, all bonds are refunded within five days of the contract
/// (招标投标法实施条例 第五十七条). In government procurement, the winner's is due within five working days of the contract, and the
/// others within five working days of the award (政府采购法实施条例 第三十三条). If a lot fails, all are refunded.
/// </summary>
/// <remarks>
/// If the procurement method has no public opening, a refund is listed as due whether or not anyone bid. A bidder that
/// withdrew before the deadline must request its refund, because listing that refund publicly would reveal the bidder.
/// </remarks>
public static class BondRefundRules
{
    /// <summary>
    /// Returns the bid bond refunds that are still outstanding, using only public data. A refund period started by an
    /// award keeps running even if that award is withdrawn.
    /// </summary>
    public static IEnumerable<DueRefund> Due(Tender tender, Lot lot) =>
        OfCurrentResult(tender, lot).Concat(OfWithdrawn(tender, lot)).GroupBy(one => one.To).OrderBy(same => same.Key)
            .Select(same => same.MinBy(one => one.Due ?? DateTimeOffset.MaxValue)!);

    /// <summary>Returns the lot's withdrawn awards, then its present one.</summary>
    internal static IEnumerable<AwardPeriod> Awards(Lot lot) =>
    [
        .. from one in lot.Withdrawals where one.Awarded is not null select new AwardPeriod(one.Awarded!, one.ContractDay, one.At),
        .. lot is { Failed: null, Award.Awarded: { } awarded } ? new[] { new AwardPeriod(awarded, lot.Award.Contract?.Day, null) } : [],
    ];

    /// <summary>
    /// Returns the period within which the winner's or the other bidders' bid bonds must be refunded after an award.
    /// </summary>
    internal static DueRefund DueAfterAward(Tender tender, AwardPeriod award, BondOwners to) =>
        to == BondOwners.Others && TenderTimeLimitCalculator.EarlyRefundTimeLimit(tender, award.Awarded.At) is { } early
            ? new DueRefund(to, award.Awarded.At, early)
        : award.ContractDay is { } day
            ? new DueRefund(
                to,
                BeijingDay.StartOf(day),
                TenderTimeLimitCalculator.FindRulePack(tender)
                    .Due(RuleIds.BondRefund, BeijingDay.StartOf(day), tender.Law.Calendar))
        : new DueRefund(to, null, null);

    /// <summary>
    /// Returns the bid bond refunds that became due because of an award that was later withdrawn, and that are still
    /// outstanding. The former winner's bond is grouped with those of the unsuccessful bidders.
    /// </summary>
    private static IEnumerable<DueRefund> OfWithdrawn(Tender tender, Lot lot) =>
        lot is not { Stage: not LotStage.RecordClosed, Terms.Bond.Fen: > 0, Withdrawals.IsEmpty: false } || !TenderTimeLimitCalculator.IsKnown(tender)
            || (!tender.Rules.ReopensDepositRefunds && IsRecorded(lot, BondOwners.Others)) ? [] :
        from award in Awards(lot)
        where award.EndedAt is not null
        from to in Enum.GetValues<BondOwners>()
        where !lot.RefundNotes.Any(note => note.To == to || (note.To == BondOwners.Others && note.At >= award.EndedAt))
        let refund = DueAfterAward(tender, award, to)
        where refund.Clock is not null
        select refund with { To = BondOwners.Others };

    private static IEnumerable<DueRefund> OfCurrentResult(Tender tender, Lot lot) =>
        lot is { Stage: LotStage.Failed, Failed: { } failed, Terms.Bond: { Fen: > 0 } } && TenderTimeLimitCalculator.IsKnown(tender)
            ? IsRecorded(lot, BondOwners.Others)
                || (!lot.LiveBids.Any() && ProcurementMethodDefinition.Of(tender).HasPublicOpening)
                ? []
                : [
                    new DueRefund(
                        BondOwners.Others,
                        failed.At,
                        TenderTimeLimitCalculator.FailedLotRefundTimeLimit(tender, failed.At))
                ]
            : OfAwarded(tender, lot);

    private static IEnumerable<DueRefund> OfAwarded(Tender tender, Lot lot) =>
        lot is not { Stage: LotStage.Awarded, Award: { Awarded: { } awarded } award, Terms.Bond: var bond } || bond <= Money.Zero
            || !TenderTimeLimitCalculator.IsKnown(tender) ? [] :
        from to in Enum.GetValues<BondOwners>()
        where !IsRecorded(lot, to)
        select DueAfterAward(tender, new AwardPeriod(awarded, award.Contract?.Day, null), to);

    internal static bool IsRecorded(Lot lot, BondOwners to) => lot.Award.Refunds.Any(one => one.To == to);
}
