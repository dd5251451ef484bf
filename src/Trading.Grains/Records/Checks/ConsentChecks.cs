using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Certificates;

namespace Trading.Grains.Records;

/// <summary>
/// Reports which parties approved the terms with a digital signature and which without one. The signatures themselves
/// are checked against the exact terms when the archive's events are replayed. Archives from before signatures were
/// required have unsigned approvals, for which the only evidence is the centre's claim that the user was logged in.
/// </summary>
internal static class ConsentChecks
{
    public static string OfSelection(SelectionArchive record) =>
        Describe(record.Selection.Approvals.Values.Select(consent => (consent.By.Role, consent.Signed)));

    public static string OfAuction(AuctionArchive record) =>
        Describe(record.Auction.Consents.Values.Select(consent => (consent.By.Role, (SignedTerms?)consent.Signed)));

    /// <summary>Describes which roles consented with a signature and which without.</summary>
    public static string Describe(params IEnumerable<(Role By, SignedTerms? Signed)> consents)
    {
        var all = consents.OrderBy(consent => consent.By).ToLookup(consent => consent.Signed is not null, consent => consent.By);
        string[] clauses =
        [
            .. all[true].Any() ? [$"signed by {string.Join(", ", all[true])}"] : Array.Empty<string>(),
            .. all[false].Any() ? [$"approved with only a login at the centre, not a signature, by {string.Join(", ", all[false])}"] : Array.Empty<string>(),
        ];
        return clauses is []
            ? "nobody signed the terms, so the centre's own record is the only evidence of them"
            : string.Join("; ", clauses);
    }

    public static CertificateUse SignerOf(SignedTerms signed, Actor by) =>
        new(Certificate.FromPem(signed.Certificate), by.Party.Value, CertificateUsage.Sign);
}
