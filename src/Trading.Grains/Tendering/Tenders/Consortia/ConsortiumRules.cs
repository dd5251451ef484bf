using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Certificates;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>The first consortium rule that an invalid bid breaks.</summary>
public enum ConsortiumFault
{
    /// <summary>The tender documents do not allow consortium bids.</summary>
    NotAllowed,

    /// <summary>The agreement is malformed, or names another lot or leader.</summary>
    NoAgreement,

    /// <summary>A member's signature is missing or wrong, or its certificate is invalid.</summary>
    NotSigned,

    /// <summary>
    /// A member is this tender's tenderee, agency or custodian, or refused the contract in the earlier tender that this
    /// one repeats.
    /// </summary>
    MemberBarred,

    /// <summary>A company takes part in this bid and another.</summary>
    BidsTwice,

    /// <summary>The members have changed since the prequalification.</summary>
    MembersChanged,
}

/// <summary>A bid that breaks a consortium rule. It is read out at the opening but not evaluated.</summary>
/// <param name="Member">The company concerned, or null.</param>
public sealed record InvalidBid(PartyId Bidder, ConsortiumFault Fault, string Article, PartyId? Member = null)
{
    [JsonIgnore]
    public string Chinese => Fault switch
    {
        ConsortiumFault.NotAllowed => "本项目不接受联合体。",
        ConsortiumFault.NoAgreement => "联合体没有提交本标段的、以它为牵头人的共同投标协议。",
        ConsortiumFault.NotSigned => $"共同投标协议没有成员 {Member} 的有效签名。",
        ConsortiumFault.MemberBarred => $"成员 {Member} 不得参加本项目。",
        ConsortiumFault.MembersChanged => "资格预审之后增减或者更换了联合体成员。",
        _ => $"{Member} 参加联合体，又单独或者在其他联合体中参加同一标段。",
    };

    [JsonIgnore]
    public string English => Fault switch
    {
        ConsortiumFault.NotAllowed => "The documents accept no consortium.",
        ConsortiumFault.NoAgreement => "The consortium handed in no agreement for this lot with this leader.",
        ConsortiumFault.NotSigned => $"The agreement lacks a valid signature of the member {Member}.",
        ConsortiumFault.MemberBarred => $"The member {Member} may not take part here.",
        ConsortiumFault.MembersChanged => "Its members are others than passed the prequalification together.",
        _ => $"{Member} is in a consortium, and bids for the same lot alone or in another one too.",
    };
}

/// <summary>
/// Validates consortium bids (联合体) automatically at the bid opening; the committee does not vote on this. The bids are
/// not checked at submission, because the centre cannot read the consortium agreement yet, and a refusal would reveal
/// who else is bidding (招标投标法 第二十二条).
/// </summary>
public static class ConsortiumRules
{
    /// <summary>
    /// The code that the result and the report give as the ground for rejecting an invalid consortium bid.
    /// </summary>
    public const string Ground = "law.consortium_invalid";

    /// <summary>
    /// Whether consortia may bid. They may unless the documents exclude them (政府采购货物和服务招标投标管理办法
    /// 第十九条; for works 招标投标法 第三十一条).
    /// </summary>
    public static bool AreAllowed(LotTerms terms) => terms.TakesConsortia != false;

    /// <summary>Adds the consortia and the invalid bids to the opening results.</summary>
    internal static BidsOpened Judge(LotCommandContext act, BidsOpened opened)
    {
        if (opened.Verdicts.All(verdict => verdict.Agreement is null) && (act.Lot.Plan.Follows?.After is null || act.Lot.FirstOpening is not null))
        {
            return opened;
        }

        var found = opened.Verdicts.Where(verdict => verdict.Agreement is not null).ToDictionary(verdict => verdict.Bidder, verdict => Read(act, verdict));

        // A company may take part in only one bid for the lot. Count unopened bids too, so that it cannot evade this
        // rule by leaving one of its bids sealed.
        var duplicates = opened.Verdicts.SelectMany(verdict => CompaniesOf(verdict.Bidder))
            .CountBy(company => company)
            .Where(one => one.Value > 1)
            .Select(one => one.Key)
            .ToHashSet();
        ImmutableArray<OpenedConsortium> consortia = [.. opened.Verdicts.Select(verdict => found.GetValueOrDefault(verdict.Bidder)).OfType<OpenedConsortium>()];
        ImmutableArray<InvalidBid> invalid =
        [
            .. opened.Verdicts.Where(verdict => verdict.IsOpened)
                .Select(verdict => CheckBid(verdict.Bidder))
                .OfType<InvalidBid>()
        ];
        return opened with { Consortia = consortia.IsEmpty ? null : consortia, Invalid = invalid.IsEmpty ? null : invalid };

        // Returns the bidder and its consortium partners. A partner counts only if it signed the consortium agreement.
        // Otherwise a bidder could list a rival as a partner, making the rival's own bid invalid as a double bid.
        IEnumerable<PartyId> CompaniesOf(PartyId bidder) => ConsortiumMembership.PartnersIn(found.GetValueOrDefault(bidder)).Prepend(bidder);

        InvalidBid? CheckBid(PartyId bidder) =>
            (found.TryGetValue(bidder, out var consortium) ? CheckAgreement(act, bidder, consortium) : null)
            ?? (CompaniesOf(bidder).FirstOrDefault(duplicates.Contains) is { Value: not null } company
                ? Invalid(act, bidder, ConsortiumFault.BidsTwice, company)
                : null)
            ?? (InvitationRules.HaveMembersChanged(act.Lot, bidder, CompaniesOf(bidder).Skip(1)) ? Invalid(act, bidder, ConsortiumFault.MembersChanged) : null);
    }

    /// <summary>
    /// Checks the consortium agreement, if any, in a bid's opening result. An agreement is allowed only for a bid that
    /// was decrypted at the lot's first opening.
    /// </summary>
    internal static bool IsConsistent(Lot lot, BidVerdict verdict) => verdict.Agreement is not { } found
        || (verdict.IsOpened
            && lot.FirstOpening is null
            && found.File is not null
            && (found.File.Length == 0 || ConsortiumAgreement.TryRead(found.File, out _)));

    private static InvalidBid? CheckAgreement(LotCommandContext act, PartyId bidder, OpenedConsortium? consortium)
    {
        if (!AreAllowed(act.Terms))
        {
            return Invalid(act, bidder, ConsortiumFault.NotAllowed);
        }

        if (consortium is null)
        {
            return Invalid(act, bidder, ConsortiumFault.NoAgreement);
        }

        if (consortium.Members.FirstOrDefault(one => !one.HasSigned) is { } unsigned)
        {
            return Invalid(act, bidder, ConsortiumFault.NotSigned, unsigned.Party);
        }

        if (consortium.Members.Skip(1).FirstOrDefault(one => IsBarred(act, one.Party)) is { } barred)
        {
            return Invalid(act, bidder, ConsortiumFault.MemberBarred, barred.Party);
        }

        return null;
    }

    /// <summary>
    /// Whether the company would be barred from this lot if it bid alone. Such a company may not bid as a consortium
    /// member either.
    /// </summary>
    private static bool IsBarred(LotCommandContext act, PartyId company) =>
        BiddingRules.IsBarred(act.Tender, company) || act.Lot.Plan.Follows?.Refused?.Contains(company) == true;

    /// <summary>Reads the bid's agreement; returns null if it is malformed or belongs to another bid.</summary>
    private static OpenedConsortium? Read(LotCommandContext act, BidVerdict verdict)
    {
        var (found, received) = (verdict.Agreement!, act.Lot.Bids[verdict.Bidder].ReceivedAt);
        if (!ConsortiumAgreement.TryRead(found.File, out var agreement)
            || agreement.Record.Tender != act.Tender.Id.Value
            || agreement.Record.Lot != act.Id.Value
            || agreement.Record.Members[0].Code != verdict.Bidder.Value)
        {
            return null;
        }

        return new OpenedConsortium(
            verdict.Bidder,
            [
                .. agreement.Record.Members.Select(one =>
                    new ConsortiumMember(new PartyId(one.Code), one.Name, one.Share, one.Work, HasSigned(one.Code)))
            ]);

        bool HasSigned(string code) =>
            CreditCode.IsValid(code)
                && agreement.SignerOf(code) is { } certificate
                && found.Distrusted?.Contains(certificate.Id) != true
                && SignedStatementVerifier.CheckHolder(certificate, new PartyId(code), CertificateUsage.Sign, received) is null;
    }

    private static InvalidBid Invalid(LotCommandContext act, PartyId bidder, ConsortiumFault fault, PartyId? member = null)
    {
        var (works, procurement) = fault switch
        {
            ConsortiumFault.NotAllowed => ("招标投标法实施条例 第三十七条、第五十一条（三）", "政府采购货物和服务招标投标管理办法 第十九条、第六十三条（三）"),
            ConsortiumFault.NoAgreement or ConsortiumFault.NotSigned => ("招标投标法 第三十一条；招标投标法实施条例 第五十一条（二）", "政府采购法 第二十四条"),
            ConsortiumFault.MemberBarred => ("招标投标法实施条例 第三十四条", "政府采购法 第二十四条；政府采购法实施条例 第十八条"),
            ConsortiumFault.MembersChanged => ("招标投标法实施条例 第三十七条", "政府采购法实施条例 第二十一条"),
            _ => ("招标投标法实施条例 第三十七条", "政府采购法实施条例 第二十二条"),
        };
        return new InvalidBid(bidder, fault, TenderTimeLimitCalculator.FindRulePack(act.Tender).Article(works, procurement), member);
    }
}
