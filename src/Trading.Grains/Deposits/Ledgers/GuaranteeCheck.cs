using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Ledgers;

/// <summary>The first reason that an electronic guarantee is invalid as a deposit.</summary>
public enum GuaranteeFault
{
    /// <summary>The guarantee file is not in the <c>guarantee/1</c> format.</summary>
    Unreadable,

    /// <summary>The signature is not that of the issuer's certificate.</summary>
    SignatureWrong,

    /// <summary>
    /// The certificate that signed the guarantee was not valid at the time of signing, or does not belong to the
    /// guarantor.
    /// </summary>
    IssuerNotTrusted,

    /// <summary>The guarantee is for another tender or lot.</summary>
    LotOther,

    /// <summary>The beneficiary is not the tenderee.</summary>
    BeneficiaryOther,

    /// <summary>The applicant is not the bidder or a member of its consortium.</summary>
    ApplicantOther,

    /// <summary>The guarantee is conditional or revocable.</summary>
    Conditional,

    /// <summary>The guaranteed amount is less than the required deposit.</summary>
    AmountShort,

    /// <summary>
    /// The guarantee starts after the bid deadline, or expires before the end of the bid validity period.
    /// </summary>
    PeriodShort,

    /// <summary>The issuer revoked the guarantee or denies having issued it.</summary>
    Revoked,
}

/// <summary>The requirements for a guarantee.</summary>
/// <param name="LastDay">The last day of bid validity.</param>
public sealed record GuaranteeTerms(TenderId Tender, LotId Lot, ImmutableArray<PartyId> Beneficiaries, Money Needed, DateTimeOffset Deadline, DateOnly LastDay)
{
    /// <summary>The other members of the bidder's consortium, any of which may be the guarantee's applicant.</summary>
    public ImmutableArray<PartyId> Partners { get; init; } = [];
}

/// <summary>
/// An electronic guarantee found in an opened bid, with its verification result. The centre does not ask how much the
/// bidder paid for it.
/// </summary>
/// <param name="Bidder">The submitting bidder.</param>
/// <param name="File">The digest of the file in the bid that contains the guarantee.</param>
/// <param name="Number">
/// The guarantee number assigned by the issuer. If the file is unreadable, the number and the guarantee's other details
/// are null.
/// </param>
/// <param name="Fault">The reason why the guarantee is not a valid deposit; null if it is valid.</param>
public sealed record FoundGuarantee(
    PartyId Bidder,
    Digest File,
    string? Number,
    string? Guarantor,
    GuarantorKind? Kind,
    Money Amount,
    DateTimeOffset? Until,
    string? PremiumAccount,
    GuaranteeFault? Fault)
{
    /// <summary>The issuer's reason for revoking the guarantee; null if it was not revoked.</summary>
    public string? Revoked { get; init; }

    /// <summary>The revocation documents, or null.</summary>
    public ImmutableArray<LedgerPaper>? RevokedBy { get; init; }
}

/// <summary>
/// 电子保函核验: verifies a guarantee offline. Querying the issuer before the opening would reveal who is bidding.
/// </summary>
public static class GuaranteeCheck
{
    /// <param name="issuers">The CAs that the centre trusts.</param>
    /// <param name="isRevoked">
    /// Whether a certificate was revoked by a given time. Earlier signatures stay valid.
    /// </param>
    /// <param name="previousExpiry">
    /// For an extension, the expiry of the previous guarantee, which the new guarantee must follow without a gap. Null
    /// for an initial guarantee.
    /// </param>
    public static FoundGuarantee Check(
        PartyId bidder, Digest file, string text, GuaranteeTerms terms, IReadOnlyCollection<Certificate> issuers,
        bool allowTestOnly, Func<Certificate, DateTimeOffset, bool> isRevoked,
        DateTimeOffset? previousExpiry = null)
    {
        if (!GuaranteeLetter.TryRead(text, out var letter))
        {
            return new FoundGuarantee(
                bidder, file, null, null, null, Money.Zero, null, null, GuaranteeFault.Unreadable);
        }

        var content = letter.Record;
        var fault = CheckIssuer(letter, issuers, allowTestOnly, isRevoked)
            ?? CheckContent(content, bidder, terms, previousExpiry);
        return new FoundGuarantee(
            bidder, file, content.Number, content.GuarantorName, content.Kind, new Money(content.AmountFen),
            content.Until, content.PremiumAccount, fault);
    }

    private static GuaranteeFault? CheckIssuer(
        GuaranteeLetter letter, IReadOnlyCollection<Certificate> issuers, bool allowTestOnly,
        Func<Certificate, DateTimeOffset, bool> isRevoked)
    {
        if (!letter.IsSigned)
        {
            return GuaranteeFault.SignatureWrong;
        }

        var (issuer, content) = (letter.Issuer, letter.Record);
        var isIssuerTrusted = issuer.CreditCode == content.Guarantor
            && !isRevoked(issuer, content.Time)
            && CertificateChain.Check(issuer, issuers, content.Time, CertificateUsage.Sign, allowTestOnly) is null;
        if (!isIssuerTrusted)
        {
            return GuaranteeFault.IssuerNotTrusted;
        }

        return null;
    }

    private static GuaranteeFault? CheckContent(
        GuaranteeRecord content, PartyId bidder, GuaranteeTerms terms, DateTimeOffset? previousExpiry)
    {
        if (content.Tender != terms.Tender.Value || content.Lot != terms.Lot.Value)
        {
            return GuaranteeFault.LotOther;
        }

        if (!terms.Beneficiaries.Contains(new PartyId(content.Beneficiary)))
        {
            return GuaranteeFault.BeneficiaryOther;
        }

        if (content.Applicant != bidder.Value && !terms.Partners.Contains(new PartyId(content.Applicant)))
        {
            return GuaranteeFault.ApplicantOther;
        }

        if (content.Payable != GuaranteePayable.OnDemand)
        {
            return GuaranteeFault.Conditional;
        }

        if (content.AmountFen < terms.Needed.Fen)
        {
            return GuaranteeFault.AmountShort;
        }

        var isIssuedLate = previousExpiry is null && content.Time > terms.Deadline;
        if (isIssuedLate)
        {
            return GuaranteeFault.PeriodShort;
        }

        var beginsLate = content.From > (previousExpiry ?? terms.Deadline);
        if (beginsLate)
        {
            return GuaranteeFault.PeriodShort;
        }

        var endsEarly = BeijingDay.Of(content.Until.AddMilliseconds(-1)) < terms.LastDay;
        if (endsEarly)
        {
            return GuaranteeFault.PeriodShort;
        }

        return null;
    }
}
