using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>
/// The notice in force: documents, opening policy and times. The policy never changes; the rest may be amended.
/// </summary>
/// <param name="Documents">The tender documents, including the latest amendment.</param>
/// <param name="DocumentsSm3">The SM3 digest of the tender documents' canonical JSON.</param>
/// <param name="PolicyText">
/// The signed opening policy (format <c>policy/1</c>). Every sealed bid file states its digest in the <c>opening</c>
/// header line.
/// </param>
/// <param name="Policy">The parsed policy.</param>
/// <param name="Schedules">
/// All signed schedules (format <c>schedule/1</c>), oldest first. The last one is in force.
/// </param>
/// <param name="Schedule">The current schedule, parsed.</param>
/// <param name="Deadlines">The statutory deadlines computed from the schedule.</param>
/// <param name="CentreCertificates">
/// The trading centre's certificates that signed the notice. They also sign the announcement of the opening session.
/// </param>
public sealed record Notice(
    TenderDocuments Documents,
    Digest DocumentsSm3,
    SignedText PolicyText,
    PolicyRecord Policy,
    ImmutableArray<SignedText> Schedules,
    ScheduleRecord Schedule,
    ImmutableArray<ComputedDeadline> Deadlines,
    ImmutableArray<Certificate> CentreCertificates)
{
    public Digest PolicySm3 { get; } = PolicyText.Sm3();

    /// <summary>
    /// The time of publication or of the latest amendment. Bidders are taken to know the notice's content from this
    /// time.
    /// </summary>
    public DateTimeOffset PublishedAt { get; init; }

    /// <summary>The centre's overrides of statutory values, as they were when the notice was published.</summary>
    public string? LawParameters { get; init; }

    /// <summary>
    /// The digests of earlier versions of the tender documents that still count as current, because only minor
    /// amendments have been made since.
    /// </summary>
    public ImmutableArray<Digest> Equivalents { get; init; } = [];

    public Digest ScheduleSm3 => Schedules[^1].Sm3();

    /// <summary>
    /// Whether the digest identifies the current tender documents, or an earlier version that differs only by minor
    /// amendments.
    /// </summary>
    public bool IsCurrent(Digest? documents) => documents is { } digest && (digest == DocumentsSm3 || Equivalents.Contains(digest));

    /// <summary>Returns the SM3 digest of the documents' canonical JSON.</summary>
    public static Digest DigestOf(TenderDocuments documents) => CanonicalJson.DigestOf(documents);

    /// <summary>
    /// Builds the notice from the publication event. Returns null if the signed statements cannot be parsed, which
    /// cannot happen for an event from an accepted command.
    /// </summary>
    public static Notice? Of(TenderPublished e) =>
        SignedStatementVerifier.TryParse(e.Policy.Text, PolicyRecord.Parse) is { } policy
        && SignedStatementVerifier.TryParse(e.Schedule.Text, ScheduleRecord.Parse) is { } schedule
            ? new(e.Documents, e.DocumentsSm3, e.Policy, policy, [e.Schedule], schedule, e.Deadlines, CentreCertificatesOf(e)) { PublishedAt = e.At }
            : null;

    /// <summary>Applies an amendment.</summary>
    public Notice Amend(DocumentsAmended e) =>
        SignedStatementVerifier.TryParse(e.Schedule.Text, ScheduleRecord.Parse) is not { } schedule ? this : this with
        {
            Documents = e.Documents,
            DocumentsSm3 = e.DocumentsSm3,
            Equivalents = e.IsMinor == true ? Equivalents.Add(DocumentsSm3) : [],
            Schedules = Schedules.Add(e.Schedule),
            Schedule = schedule,
            Deadlines = [.. e.Deadlines.Select(one => DeadlineAfterAmendment(schedule, one))],
            PublishedAt = e.At,
        };

    /// <summary>
    /// Returns the deadline that applies after an amendment. The periods for selling the tender documents and for
    /// preparing bids keep their original end, unless the amendment changes the sale dates.
    /// </summary>
    private ComputedDeadline DeadlineAfterAmendment(ScheduleRecord amended, ComputedDeadline recounted) =>
        recounted.Clock is RuleIds.Preparation or RuleIds.DocumentSale && (amended.SaleFrom, amended.SaleTo) == (Schedule.SaleFrom, Schedule.SaleTo)
            ? recounted with { At = Deadlines.FirstOrDefault(one => one.Clock == recounted.Clock)?.At ?? recounted.At } : recounted;

    /// <summary>
    /// The custodians' replacement signing certificates, by custodian number. A certificate is added once the tenderee
    /// and the other custodians have confirmed it.
    /// </summary>
    public ImmutableSortedDictionary<int, Certificate> CustodianKeys { get; init; } = ImmutableSortedDictionary<int, Certificate>.Empty;

    /// <summary>
    /// The custodians' replacement keys that still need confirmation from the tenderee or the other custodians, by
    /// custodian number.
    /// </summary>
    public ImmutableSortedDictionary<int, AskedCustodianKey> AskedKeys { get; init; } = ImmutableSortedDictionary<int, AskedCustodianKey>.Empty;

    /// <summary>
    /// Finds the caller among the tender's key custodians by signing key; null if the caller is not one of them.
    /// </summary>
    public Custodian? CustodianOf(Actor actor) =>
        Policy.Custodians.FirstOrDefault(custodian => actor.IsByItself(SigningKeyOf(custodian)));

    /// <summary>
    /// Returns the id of a custodian's current signing certificate: the one in the opening policy, or its confirmed
    /// replacement.
    /// </summary>
    public Digest SigningKeyOf(Custodian custodian) => SigningCertificateOf(custodian)?.Id ?? default;

    /// <summary>Returns the custodian's current signing certificate; null if it cannot be read.</summary>
    public Certificate? SigningCertificateOf(Custodian custodian) =>
        CustodianKeys.GetValueOrDefault(custodian.Number) ?? Read(custodian.SignCertificate);

    /// <summary>Applies one confirmation of a custodian's new key.</summary>
    public Notice Confirm(CustodianKeyConfirmed e) => e.IsComplete == true && SignedStatementVerifier.ReadCertificate(e.SuccessorCertificate) is { } successor
        ? this with { CustodianKeys = CustodianKeys.SetItem(e.Custodian, successor), AskedKeys = AskedKeys.Remove(e.Custodian) }
        : this with
        {
            AskedKeys = AskedKeys.SetItem(e.Custodian, new AskedCustodianKey(
                e.Successor,
                AskedKeys.GetValueOrDefault(e.Custodian) is { } asked && asked.Successor == e.Successor
                    ? asked.Confirmed.Add(e.Confirmer)
                    : [e.Confirmer])),
        };

    /// <summary>
    /// Returns the id of a DER-encoded certificate from the opening policy; the default digest if the certificate is
    /// malformed.
    /// </summary>
    public static Digest IdOf(ImmutableArray<byte> der) => Read(der)?.Id ?? default;

    /// <summary>Parses a DER-encoded certificate from the opening policy; returns null if it is malformed.</summary>
    public static Certificate? Read(ImmutableArray<byte> der)
    {
        try
        {
            return Certificate.FromDer(der.AsSpan());
        }
        catch (FormatException)
        {
            return null;
        }
    }

    private static ImmutableArray<Certificate> CentreCertificatesOf(TenderPublished e) =>
    [
        .. e.Certificates.Select(SignedStatementVerifier.ReadCertificate).OfType<Certificate>()
            .Where(certificate => certificate.CreditCode == e.By.Party.Value),
    ];
}

/// <summary>Reads the documents' digest from a confirm/1 statement.</summary>
internal static class AmendmentConfirmationParser
{
    public static Digest? Of(AmendmentConfirmed e) => SignedStatementVerifier.TryParse(e.Statement.Text, ConfirmRecord.Parse)?.Documents;
}
