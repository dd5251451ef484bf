using System.Collections.Immutable;
using System.Text.Json;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>An upheld objection, or an upheld complaint, that nobody has acted on yet.</summary>
/// <param name="Objection">The objection's number; null for a complaint.</param>
/// <param name="Decision">The number of the authority's decision on the complaint; null for an objection.</param>
/// <param name="Remedies">
/// The outstanding remedies. Any one of them resolves an objection, whereas a complaint requires all of them.
/// </param>
public sealed record UpheldMatter(DateTimeOffset At, int? Objection, string? Decision, ImmutableArray<RulingRemedy> Remedies)
{
    /// <summary>
    /// The bidder that must be passed over to resolve the objection or complaint; null if the recorded events identify
    /// none.
    /// </summary>
    public PartyId? Bidder { get; init; }

    internal bool IsNamedByAuthority { get; init; }
}

/// <summary>
/// Rules for upheld objections and complaints (异议成立, 投诉成立). They block publication, award and signing until the
/// tenderee applies the remedy: amending the documents, re-evaluating, passing over a candidate or ending the lot.
/// Upheld objections are derived from public events, so anyone can verify them.
/// </summary>
internal static class UpheldChallengeRules
{
    public static Refusal? Check(Tender tender, Lot lot) => Outstanding(tender, lot).FirstOrDefault() is not { } challenge ? null
        : (TenderRefusal.UpheldNotDone with { Article = ArticleOf(tender, challenge) })
            .With(challenge.Objection is null ? "decision" : "objection", challenge.Objection is { } number ? number : challenge.Decision!)
            .With("remedies", string.Join(' ', challenge.Remedies.Select(one => JsonNamingPolicy.SnakeCaseLower.ConvertName(one.ToString()))));

    /// <summary>
    /// Returns the lot's upheld objections and complaints that have not been remedied. A failed lot has none.
    /// </summary>
    public static IEnumerable<UpheldMatter> Outstanding(Tender tender, Lot lot) => lot.Failed is not null ? [] :
    [
        .. from one in tender.Enquiries.Objections.Values
           where one is { UpheldAt: not null, Lodged: not null } && one.Finding?.PanelMember is null
           let at = one.UpheldAt!.Value
           let lodged = one.Lodged!
           where lodged.Lot is null ? !IsAnsweredWithAmendment(tender, one) : lodged.Lot == lot.Id
           let remedies = lodged.Lot is null ? DocumentRemedies : ResultRemedies
           let challenge = new UpheldMatter(at, lodged.Number, null, remedies)
           {
               Bidder = lodged.Lot is null ? null : one.Finding?.Bidder ?? InferChallengedBidder(tender, lot, lodged.At, at),
           }
           where !remedies.Any(remedy => IsRemedied(tender, lot, remedy, challenge))
           select challenge,
        .. from ruling in tender.Rulings
           where ruling.Lot is null || ruling.Lot == lot.Id
           // If a ruling names a company that never bid, ignore the name. Otherwise that company would count as already
           // disqualified, so the ruling would seem to be carried out and would stop blocking the award.
           let named = ruling.Bidder is { } party && tender.Lots.Values.Any(one => one.Bids.ContainsKey(party)) ? ruling.Bidder : null
           let challenge = new UpheldMatter(ruling.At, null, ruling.Decision, ruling.Remedies)
           {
               Bidder = named ?? InferChallengedBidder(tender, lot, ruling.At, ruling.At), IsNamedByAuthority = named is not null,
           }
           let open = ruling.Remedies.RemoveAll(remedy => IsRemedied(tender, lot, remedy, challenge))
           where !open.IsEmpty
           select challenge with { Remedies = open },
    ];

    /// <summary>
    /// Returns the upheld objections and complaints against this bidder that are still unresolved, and that can be
    /// resolved by choosing the next candidate instead.
    /// </summary>
    public static IEnumerable<UpheldMatter> Against(Tender tender, Lot lot, PartyId bidder) =>
        Outstanding(tender, lot).Where(one => one.Bidder == bidder && one.Remedies.Contains(RulingRemedy.NextCandidate));

    /// <summary>The winner or first candidate; null while a panel or a draw has yet to choose one.</summary>
    public static PartyId? SoleLeader(Tender tender, Lot lot) => TieRules.NeedsDraw(tender, lot) ? null : AwardLifecycle.LeadingCandidate(lot);

    /// <summary>Whether a ruling on a complaint has ordered this remedy and has not been carried out yet.</summary>
    public static bool IsRemedyOrdered(Tender tender, Lot lot, RulingRemedy remedy) =>
        Outstanding(tender, lot).Any(one => one.Decision is not null && one.Remedies.Contains(remedy));

    /// <summary>
    /// Whether an upheld objection or complaint can be resolved only by tendering again. This includes any that
    /// requires amending the tender documents, which is impossible after the opening.
    /// </summary>
    public static bool DemandsNewTender(Tender tender, Lot lot) =>
        IsRemedyOrdered(tender, lot, RulingRemedy.TenderAgain) || Outstanding(tender, lot).Any(one => one.Remedies.Contains(RulingRemedy.AmendDocuments)
            // The remedy was to move on to the next candidate. If removing the challenged bidder did not resolve the
            // challenge, too few suppliers are left for an award.
            || (one.Remedies.Contains(RulingRemedy.NextCandidate) && one.Bidder is { } bidder && IsOut(lot, bidder)
                && tender.Rules.RecordsProof));

    private static readonly ImmutableArray<RulingRemedy> DocumentRemedies = [RulingRemedy.AmendDocuments, RulingRemedy.TenderAgain];

    private static readonly ImmutableArray<RulingRemedy> ResultRemedies = [RulingRemedy.EvaluateAgain, RulingRemedy.NextCandidate, RulingRemedy.TenderAgain];

    /// <summary>Whether the answer to this objection refers to a published amendment of the tender documents.</summary>
    private static bool IsAnsweredWithAmendment(Tender tender, WrittenObjection one) =>
        tender.Enquiries.Answers.Any(answer => answer.Event.Number == one.AnsweredIn && answer.Record?.Amendment is not null);

    /// <summary>
    /// Whether the remedy for an upheld objection or complaint was carried out. Any evaluation that ended after the
    /// decision to uphold it counts as a re-evaluation, because the committee could take that decision into account.
    /// </summary>
    private static bool IsRemedied(Tender tender, Lot lot, RulingRemedy remedy, UpheldMatter challenge) => remedy switch
    {
        _ when lot.Award is { Contract: not null, ContractEnd: null } && lot.Award.Kept?.At >= challenge.At => true,
        RulingRemedy.AmendDocuments => tender.Notice!.PublishedAt > challenge.At,
        RulingRemedy.EvaluateAgain => IsEvaluatedSince(tender, lot, challenge.At),
        RulingRemedy.NextCandidate => IsRemoved(tender, lot, challenge)
            // A new evaluation also satisfies an order to move on to the next candidate. It does not if the authority
            // named a bidder to remove and that bidder is still a candidate.
            || (IsEvaluatedSince(tender, lot, challenge.At) && !(challenge.IsNamedByAuthority && PassOverCandidate.IsContender(lot, challenge.Bidder!.Value))),
        _ => false,
    };

    /// <summary>
    /// Whether the bidder that an upheld objection or complaint concerns was removed, and enough suppliers remain.
    /// Before rules revision 8, it was enough to pass over any candidate, not necessarily that bidder.
    /// </summary>
    private static bool IsRemoved(Tender tender, Lot lot, UpheldMatter challenge) =>
        lot.PassOvers.Any(one => one.At > challenge.At && one.Proof is null)
        || (challenge.Bidder is { } bidder && IsOut(lot, bidder) && !PassOverCandidate.LeavesTooFew(tender, lot, bidder));

    private static bool IsOut(Lot lot, PartyId bidder) =>
        lot.Award.Published is null ? PassOverGrounds.IsDisqualified(lot, bidder) : !PassOverCandidate.IsContender(lot, bidder);

    /// <summary>
    /// Infers which bidder an upheld objection or complaint concerns when it names none. This is the leading candidate
    /// at the time it was raised, unless the supervisor identified another bidder. No bidder is presumed if that
    /// candidate was removed for another reason before the challenge was upheld.
    /// </summary>
    private static PartyId? InferChallengedBidder(Tender tender, Lot lot, DateTimeOffset raised, DateTimeOffset upheld)
    {
        var lost = lot.LostLeaders.FirstOrDefault(one => one.At > raised);
        var isPresumed = lost is not null && (lost.At > upheld || PassOverGrounds.Disqualifies(lost.Ground));
        var identified = lot.PassOvers.FirstOrDefault(one => one is { Ground: PassOverGround.Upheld, Proof: GroundProof.Decision }
            && one.At > upheld && tender.Rulings.All(ruling => ruling.Bidder != one.Candidate));
        return isPresumed ? lost!.Candidate
            : identified?.Candidate ?? (lost is null && lot.Stage >= LotStage.CandidatesPublished ? SoleLeader(tender, lot) : null);
    }

    private static bool IsEvaluatedSince(Tender tender, Lot lot, DateTimeOffset since) => lot.Award.Completed?.At > since
        || (tender.Rules.RecordsProof ? lot.Award.FirstPublishedAt : lot.Award.Published?.At) > since;

    private static string ArticleOf(Tender tender, UpheldMatter challenge) => challenge.Objection is not null
        ? TenderTimeLimitCalculator.FindRulePack(tender).Article("招标投标法实施条例 第二十二条、第五十四条", "政府采购质疑和投诉办法 第十六条")
        : TenderTimeLimitCalculator.FindRulePack(tender).Article("招标投标法实施条例 第六十一条", "政府采购质疑和投诉办法 第三十一条、第三十二条");
}
