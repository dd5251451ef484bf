using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Frameworks;

/// <summary>入围供应商, or a supplier on its way to being one.</summary>
public sealed record Entrant(PartyId Party)
{
    /// <summary>For what it was shortlisted; none in an open agreement.</summary>
    public ImmutableArray<EntrantPlace> Places { get; init; } = [];

    /// <summary>What it has signed and the organiser has not answered; null where nothing waits.</summary>
    public FrameworkApplied? Applied { get; init; }

    /// <summary>How often it applied.</summary>
    public int Applications { get; init; }

    /// <summary>The answer to its last application, where that was no.</summary>
    public EntrantRefused? Refused { get; init; }

    /// <summary>The agreement that both signed last; null before.</summary>
    public EntrantAdmitted? Admitted { get; init; }

    /// <summary>On which day a copy of it went to the finance department; null before.</summary>
    public DateOnly? Filed { get; init; }

    /// <summary>Its wish to leave a closed agreement, while that waits for an answer.</summary>
    public ExitAsked? Leaving { get; init; }

    /// <summary>The answer to its last such wish, where that was no.</summary>
    public ExitRefused? Kept { get; init; }

    /// <summary>Null while it has neither left nor been removed.</summary>
    public EntrantGone? Gone { get; init; }

    /// <summary>Whether it is shortlisted or has entered, and has not gone.</summary>
    internal bool IsIn => Gone is null && (Admitted is not null || !Places.IsEmpty);

    /// <summary>Since when it is shortlisted for something that no agreement has yet; null where it is for nothing.</summary>
    internal DateTimeOffset? Unsigned => Places.Where(place => Admitted?.Agreement.Lines.Any(line => line.Item == place.Item) != true).Min(place => (DateTimeOffset?)place.Since);
}

/// <summary>A place on the shortlist of an item.</summary>
/// <param name="Price">协议价格.</param>
public sealed record EntrantPlace(LotId Item, Money Price, DateTimeOffset Since);

/// <summary>框架协议 of one supplier: what it and the organiser both sign.</summary>
/// <param name="Terms">See <see cref="Framework.TermsSm3"/>.</param>
/// <param name="Contact">Address and telephone; public (第110号令 30, 40).</param>
/// <param name="Agents">代理商 who deliver its goods, by their codes (18); null for none.</param>
public sealed record Agreement(Digest Terms, PartyId Supplier, string Contact, ImmutableArray<AgreedLine> Lines, ImmutableArray<PartyId>? Agents = null)
{
    /// <summary>What is signed for.</summary>
    public Digest ToDigest() => FrameworkRules.DigestOf(this);
}

/// <summary>One line of the catalogue.</summary>
/// <param name="Product">入围产品 with its model, or what the service is and by which standard.</param>
/// <param name="Price">协议价格 of a unit.</param>
public sealed record AgreedLine(LotId Item, string Product, Money Price);
