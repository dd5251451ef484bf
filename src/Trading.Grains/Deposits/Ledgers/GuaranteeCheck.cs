using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Ledgers;

/// <summary>Why an electronic guarantee does not stand for a deposit, the first cause that holds.</summary>
public enum GuaranteeFault
{
    /// <summary>It is no letter of the form <c>guarantee/1</c>.</summary>
    Unreadable,

    /// <summary>The signature is not that of the issuer's certificate.</summary>
    SignatureWrong,

    /// <summary>The certificate was not good when the letter was signed, or is somebody else's.</summary>
    IssuerNotTrusted,

    /// <summary>For another tender or lot.</summary>
    LotOther,

    /// <summary>In favour of somebody else than the tenderee.</summary>
    BeneficiaryOther,

    /// <summary>Applied for by somebody else than the bidder or a member of its consortium.</summary>
    ApplicantOther,

    /// <summary>It pays only on a condition, or can be taken back.</summary>
    Conditional,

    /// <summary>Less than the deposit.</summary>
    AmountShort,

    /// <summary>It begins after the deadline, or ends before the bid's validity does.</summary>
    PeriodShort,

    /// <summary>Its issuer took it back, or says that it is not its own.</summary>
    Revoked,
}

/// <summary>What a guarantee has to cover.</summary>
/// <param name="LastDay">On which the bids of the lot are still valid.</param>
public sealed record GuaranteeTerms(TenderId Tender, LotId Lot, ImmutableArray<PartyId> Beneficiaries, Money Needed, DateTimeOffset Deadline, DateOnly LastDay)
{
    /// <summary>The other members of the bidder's consortium, each of whom may have applied for it.</summary>
    public ImmutableArray<PartyId> Partners { get; init; } = [];
}

/// <summary>A guarantee that was found in an opened bid. What it cost is no matter of the centre, and not asked.</summary>
/// <param name="Bidder">In whose bid it was.</param>
/// <param name="File">The bid's part that holds it.</param>
/// <param name="Number">The issuer's number; null of an unreadable one, as all below.</param>
/// <param name="Fault">Null where it stands for the deposit.</param>
public sealed record FoundGuarantee(
    PartyId Bidder, Digest File, string? Number, string? Guarantor, GuarantorKind? Kind, Money Amount, DateTimeOffset? Until, string? PremiumAccount, GuaranteeFault? Fault)
{
    /// <summary>What the issuer said when it took it back; null where it did not.</summary>
    public string? Revoked { get; init; }

    /// <summary>The papers in which it did; null as above.</summary>
    public ImmutableArray<LedgerPaper>? RevokedBy { get; init; }
}

/// <summary>电子保函核验: by the letter alone; nobody is asked before the opening, or the question would tell who bids.</summary>
public static class GuaranteeCheck
{
    /// <param name="issuers">The CAs that the centre trusts.</param>
    /// <param name="isRevoked">Whether a certificate was revoked before a time: what was signed before that stays good.</param>
    /// <param name="follows">The end of the letter that it extends, up to which there may be no gap; null of the first one.</param>
    public static FoundGuarantee Check(
        PartyId bidder, Digest file, string text, GuaranteeTerms terms, IReadOnlyCollection<Certificate> issuers, bool allowTestOnly, Func<Certificate, DateTimeOffset, bool> isRevoked,
        DateTimeOffset? follows = null)
    {
        if (!GuaranteeLetter.TryRead(text, out var letter))
        {
            return new FoundGuarantee(bidder, file, null, null, null, Money.Zero, null, null, GuaranteeFault.Unreadable);
        }

        var said = letter.Record;
        GuaranteeFault? fault =
            !letter.IsSigned ? GuaranteeFault.SignatureWrong
            : letter.Issuer.CreditCode != said.Guarantor || isRevoked(letter.Issuer, said.Time)
                || CertificateChain.Check(letter.Issuer, issuers, said.Time, CertificateUsage.Sign, allowTestOnly) is not null ? GuaranteeFault.IssuerNotTrusted
            : said.Tender != terms.Tender.Value || said.Lot != terms.Lot.Value ? GuaranteeFault.LotOther
            : !terms.Beneficiaries.Contains(new PartyId(said.Beneficiary)) ? GuaranteeFault.BeneficiaryOther
            : said.Applicant != bidder.Value && !terms.Partners.Contains(new PartyId(said.Applicant)) ? GuaranteeFault.ApplicantOther
            : said.Payable != GuaranteePayable.OnDemand ? GuaranteeFault.Conditional
            : said.AmountFen < terms.Needed.Fen ? GuaranteeFault.AmountShort
            : (follows is null && said.Time > terms.Deadline) || said.From > (follows ?? terms.Deadline) || BeijingDay.Of(said.Until.AddMilliseconds(-1)) < terms.LastDay ? GuaranteeFault.PeriodShort
            : null;
        return new FoundGuarantee(bidder, file, said.Number, said.GuarantorName, said.Kind, new Money(said.AmountFen), said.Until, said.PremiumAccount, fault);
    }
}
