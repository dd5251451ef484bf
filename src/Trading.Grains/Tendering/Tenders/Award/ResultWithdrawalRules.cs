using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// Checks the evidence for annulling a lot or withdrawing a published result. A decision number that the user merely
/// types in does not count as evidence.
/// </summary>
internal static class ResultWithdrawalRules
{
    /// <summary>
    /// Whether the authority has ended the lot's contract, or has upheld a complaint that the tenderee has yet to act
    /// on.
    /// </summary>
    public static bool IsOrdered(Tender tender, Lot lot) =>
        lot.Award.ContractEnd?.Decision is not null
            || UpheldChallengeRules.Outstanding(tender, lot).Any(one => one.Decision is not null);

    /// <summary>
    /// Returns true if the annulment or withdrawal is supported only by the tenderee's own statement; otherwise null.
    /// </summary>
    /// <param name="objection">The number of the objection that led to the re-evaluation, if any.</param>
    public static bool? IsProofMissing(LotCommandContext act, int? objection = null) =>
        !act.Tender.Rules.RecordsProof || act.Actor.Role == Role.Supervisor || IsOrdered(act.Tender, act.Lot)
        || (objection is { } number && Supports(act.Tender, act.Lot, number)) ? null : true;

    public static Refusal? Check(LotCommandContext act, int? objection = null) =>
        act.Notice.Documents.RequiresHearing == true && IsProofMissing(act, objection) == true
            ? TenderRefusal.DecisionNotRecorded : null;

    /// <summary>
    /// Whether an objection justifies withdrawing the result. After the award it must have been upheld; before the
    /// award, any answered objection to this result is enough.
    /// </summary>
    private static bool Supports(Tender tender, Lot lot, int number) =>
        UpheldChallengeRules.Outstanding(tender, lot).Any(one => one.Objection == number)
        || (lot.Award.Awarded is null && tender.Enquiries.Objections.GetValueOrDefault(number) is { } found
            && found.Lodged?.Lot == lot.Id
            && tender.Enquiries.Answers.Any(one =>
                one.Event.Number == found.AnsweredIn && one.Event.At >= lot.Award.Published?.At));
}
