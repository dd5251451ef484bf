using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Frameworks;

/// <summary>
/// A supplier that has applied to, is shortlisted for, or is admitted to a framework agreement (入围供应商).
/// </summary>
public sealed record Entrant(PartyId Party)
{
    /// <summary>
    /// The items for which the supplier is shortlisted; empty in an open agreement, which has no shortlists.
    /// </summary>
    public ImmutableArray<EntrantPlace> Places { get; init; } = [];

    /// <summary>The supplier's signed application while it awaits the organiser's decision; otherwise null.</summary>
    public FrameworkApplied? Applied { get; init; }

    /// <summary>The number of applications that the supplier has submitted.</summary>
    public int Applications { get; init; }

    /// <summary>The rejection of the supplier's latest application, or null.</summary>
    public EntrantRefused? Refused { get; init; }

    /// <summary>The latest agreement signed by both the supplier and the organiser; null before admission.</summary>
    public EntrantAdmitted? Admitted { get; init; }

    /// <summary>The date the agreement was filed with the finance department, or null.</summary>
    public DateOnly? Filed { get; init; }

    /// <summary>The supplier's pending request to leave a closed framework agreement, or null.</summary>
    public ExitAsked? Leaving { get; init; }

    /// <summary>The rejection of the supplier's latest request to leave the agreement, or null.</summary>
    public ExitRefused? Kept { get; init; }

    /// <summary>The event by which the supplier left or was removed, or null.</summary>
    public EntrantGone? Gone { get; init; }

    /// <summary>Whether the supplier is shortlisted or admitted, and has neither left nor been removed.</summary>
    internal bool IsIn => Gone is null && (Admitted is not null || !Places.IsEmpty);

    /// <summary>
    /// The earliest time at which the supplier was shortlisted for an item that its signed agreement does not yet
    /// cover; null if there is no such item.
    /// </summary>
    internal DateTimeOffset? Unsigned =>
        Places.Where(place => Admitted?.Agreement.Lines.Any(line => line.Item == place.Item) != true)
            .Min(place => (DateTimeOffset?)place.Since);
}

/// <summary>A supplier's place on the shortlist of an item.</summary>
/// <param name="Price">The agreed unit price (协议价格).</param>
public sealed record EntrantPlace(LotId Item, Money Price, DateTimeOffset Since);

/// <summary>框架协议: the agreement that a supplier and the organiser sign.</summary>
/// <param name="Terms">The digest of the agreement's terms (<see cref="Framework.TermsSm3"/>).</param>
/// <param name="Contact">The supplier's address and telephone number, which are published (第110号令 30, 40).</param>
/// <param name="Agents">
/// The credit codes of the dealers (代理商) that deliver its goods (article 18); null for none.
/// </param>
public sealed record Agreement(Digest Terms, PartyId Supplier, string Contact, ImmutableArray<AgreedLine> Lines, ImmutableArray<PartyId>? Agents = null)
{
    /// <summary>Returns the digest to sign.</summary>
    public Digest ToDigest() => FrameworkRules.DigestOf(this);
}

/// <summary>A supplier's agreed product and price for one item.</summary>
/// <param name="Product">入围产品: the product and model, or the service and its standard.</param>
/// <param name="Price">The agreed unit price (协议价格).</param>
public sealed record AgreedLine(LotId Item, string Product, Money Price);
