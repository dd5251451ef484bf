using Trading.Evaluation.Similarity;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Grains.Traders;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;

namespace Trading.Silo.Tendering.Clearings;

/// <summary>The people who acted for one bidder in a lot.</summary>
/// <param name="Traders">The traders authorised to bid when the bid was submitted.</param>
/// <param name="Signers">The certificates that signed the bid or its replacements.</param>
internal sealed record BidRepresentatives(PartyId Bidder, IReadOnlyList<TraderPersonalData> Traders, IReadOnlyList<Certificate> Signers);

/// <summary>Lists the values by which the traders and signers of different bidders are compared.</summary>
internal static class BidRepresentativeFacts
{
    /// <summary>
    /// Lists people by identity number where it is known, so that namesakes do not match. A signer whose certificate has
    /// no number is listed by name, because a number that its company registered is only a claim. If the company did
    /// not register that signer, everyone with the same name is listed by name too.
    /// </summary>
    public static ILookup<PartyId, PackageFact> Of(IReadOnlyList<BidRepresentatives> bidders)
    {
        var traders = bidders.SelectMany(one => one.Traders, (one, trader) => new Person(one.Bidder, trader.Name, trader.Identity)).ToList();
        var signers = bidders.SelectMany(one => one.Signers, (one, certificate) => SignerOf(one.Bidder, certificate)).ToList();
        var unregistered = signers.Where(one => one.Identity is null).Select(one => (one.Bidder, one.Name))
            .Except(traders.Select(one => (one.Bidder, one.Name))).Select(one => one.Name).ToHashSet(StringComparer.Ordinal);
        var people = traders.Concat(signers).ToList();
        return people.Select(one => (one.Bidder, Value: one.Identity?.ToString() ?? one.Name))
            .Concat(people.Where(one => unregistered.Contains(one.Name)).Select(one => (one.Bidder, Value: one.Name)))
            .Where(one => one.Value.Length > 0)
            .ToLookup(one => one.Bidder, one => new PackageFact(FactKind.Agent, one.Value));
    }

    /// <summary>
    /// Reads the signer from the common name, without the codes that CAs add to it. A holder's name from another
    /// attribute is ignored: it names an organisation or a department, which unrelated bidders may share.
    /// </summary>
    private static Person SignerOf(PartyId bidder, Certificate certificate) => new(
        bidder,
        certificate.CommonName.Contains(certificate.HolderName, StringComparison.Ordinal) ? certificate.HolderName : "",
        CitizenIdNumber.FindEmbedded(certificate.CommonName) is { } number ? TraderPersonalData.IdentityOf(number) : null);

    private sealed record Person(PartyId Bidder, string Name, Digest? Identity);
}
