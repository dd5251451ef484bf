using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>The facts about the tender that a complaint concerns, captured when the complaint was received.</summary>
/// <param name="Authority">
/// The authority that decides the complaint. Null if the tender documents name no registered authority, in which case
/// any supervisor may decide.
/// </param>
/// <param name="Objection">The number of the preceding objection, or null.</param>
/// <param name="KnownAt">
/// The earliest time at which the complainant could have known the facts complained of; null if unknown.
/// </param>
/// <param name="AnswerDue">The last day on which the objection was to be answered.</param>
/// <param name="Centre">
/// The trading centre that hosts the tender; null for the installation's first centre. That centre's supervisors decide
/// the complaint if no authority is named.
/// </param>
public sealed record ComplaintMatter(
    TenderId Tender, string Name, LotId? Lot, TransactionKind Kind, PartyId Tenderee, PartyId? Agency, PartyId? Authority, ComplaintSubject Subject,
    int? Objection = null, DateTimeOffset? KnownAt = null, DateTimeOffset? ObjectedAt = null,
    DateTimeOffset? AnsweredAt = null, DateOnly? AnswerDue = null, CentreId? Centre = null)
{
    public const string JointArticle = "政府采购质疑和投诉办法 第九条";

    /// <summary>
    /// In government procurement, the other members of the complainant's consortium, as disclosed at the bid opening;
    /// otherwise null.
    /// </summary>
    public ImmutableArray<PartyId>? Partners { get; init; }

    /// <summary>
    /// Collects the facts for a complaint about this tender. The cited objection is used only if the complainant lodged
    /// it, so that a complainant cannot rely on or learn about another party's objection.
    /// </summary>
    /// <param name="complainant">The party that complains; null if it is not registered on the platform.</param>
    /// <returns>The facts for the complaint, or null if the tender or lot does not exist.</returns>
    internal static ComplaintMatter? Of(Tender tender, LotId? lot, ComplaintSubject subject, int? objection, PartyId? complainant)
    {
        if (tender.Registration is not { } registration || !TenderTimeLimitCalculator.IsKnown(tender) || (lot is { } of && !tender.Lots.ContainsKey(of)))
        {
            return null;
        }

        var own = objection is { } number
            && complainant is not null
            && tender.Enquiries.Objections.GetValueOrDefault(number)
                is { Stated: { } stated, Lodged: not null, WithdrawnAt: null } found
            && stated.Objector == complainant ? found : null;
        var answered = own?.AnsweredIn is { } answer ? tender.Enquiries.Answers.First(one => one.Event.Number == answer).Event.At : (DateTimeOffset?)null;
        var published = lot is { } at ? tender.Lots[at] : null;
        return new ComplaintMatter(
            tender.Id, registration.Name, lot, TenderTimeLimitCalculator.FindRulePack(tender).Kind,
            registration.Tenderee, registration.Agency, tender.Notice?.Documents.Authority?.Code, subject,
            own is null ? null : objection,
            subject == ComplaintSubject.Result ? published?.Award.Published?.At ?? own?.Lodged!.At : own?.Lodged!.At,
            own?.Lodged!.At, answered,
            own is not null && TenderTimeLimitCalculator.AnswerDue(tender, own.Lodged!.Lot, own.Lodged.At) is { } due
                ? BeijingDay.Of(due.At.AddTicks(-1))
                : null,
            registration.Centre)
        {
            Partners = complainant is { } party && TenderTimeLimitCalculator.FindRulePack(tender).IsProcurement ? PartnersOf(tender, lot, party) : null,
        };
    }

    /// <summary>
    /// Returns the complainant's consortium partners, or null if it has none. Also returns null if the complainant bid
    /// alone on any lot that the complaint covers, because it may then complain alone.
    /// </summary>
    private static ImmutableArray<PartyId>? PartnersOf(Tender tender, LotId? only, PartyId complainant) => (
        from lot in tender.LotsInOrder
        where only is null || lot.Id == only
        from verdict in lot.Opening?.Verdicts?.Verdicts ?? []
        let members = ConsortiumMembership.MembersOf(lot, verdict.Bidder)
        where members.Contains(complainant)
        orderby members.Length
        select members.Remove(complainant)).FirstOrDefault() is { IsDefaultOrEmpty: false } partners ? partners : null;
}
