using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>Why one buys from a single supplier (政府采购法 第三十一条).</summary>
public enum SourceGround
{
    /// <summary>只能从唯一供应商处采购.</summary>
    OnlySupplier,

    /// <summary>发生了不可预见的紧急情况.</summary>
    Unforeseeable,

    /// <summary>添购, for consistency with what was bought from it.</summary>
    Addition,
}

/// <summary>专业人员论证意见, published with name, employer and title (政府采购非招标采购方式管理办法 第三十八条).</summary>
public sealed record SourceOpinion(string Name, string Employer, string Title, string Text)
{
    /// <summary>Opinions of one act at most.</summary>
    public const int Limit = 9;

    /// <summary>Whether these are opinions, each of another person; null is none.</summary>
    internal static bool AreWhole(ImmutableArray<SourceOpinion>? opinions) => opinions is not { } all
        || (all is { IsDefaultOrEmpty: false, Length: <= Limit }
            && all.All(one => one is not null && SourceRules.IsLine(one.Name) && SourceRules.IsLine(one.Employer) && SourceRules.IsLine(one.Title) && EnquiryRules.IsText(one.Text))
            && all.DistinctBy(one => (one.Name, one.Employer)).Count() == all.Length);
}

/// <summary>原合同, to which a lot adds.</summary>
/// <param name="Number">By which anybody finds its notice.</param>
/// <param name="Added">All that was added to it before; null where this is the first addition.</param>
public sealed record FirstContract(string Number, Money Amount, Money? Added = null);

/// <summary>单一来源采购说明: from whom a lot is bought, and why from nobody else. All of it is public.</summary>
/// <param name="Supplier">Who alone may respond.</param>
/// <param name="Contact">Purchaser and finance department: address, person and telephone.</param>
public sealed record SourceCase(SourceGround Ground, string Reason, PartyId Supplier, string SupplierName, string SupplierAddress, string Contact)
{
    /// <summary>Needed where there is a publicity; null where there are none.</summary>
    public ImmutableArray<SourceOpinion>? Opinions { get; init; }

    /// <summary>Of an addition; null else.</summary>
    public FirstContract? First { get; init; }

    /// <summary>紧急采购: which disaster or other force majeure it serves, and who decided so; null where it is none.</summary>
    public string? Emergency { get; init; }
}

/// <summary>What was done for a lot's single source before its documents go out.</summary>
/// <param name="Stated">The last statement; an approval is of this one.</param>
public sealed record Source(SourceStated Stated)
{
    /// <summary>How often it was stated.</summary>
    public int Statements { get; init; } = 1;

    /// <summary>Of all its publicities, in their order: stating it anew answers none.</summary>
    public ImmutableArray<SourceObjected> Objections { get; init; } = [];

    /// <summary>补充论证, each of the objections up to its time.</summary>
    public ImmutableArray<SourceArgued> Arguments { get; init; } = [];

    public SourceApproved? Approved { get; init; }

    /// <summary>Where it stands at a time.</summary>
    public SourceStage StageAt(DateTimeOffset now) =>
        Arguments.Any(one => one.IsUpheld) ? SourceStage.Abandoned
        : now < Stated.Until ? SourceStage.Publicity
        : Objections.Length > (Arguments.LastOrDefault()?.Objections ?? 0) ? SourceStage.Objected
        : Stated.NeedsApproval && Approved is null ? SourceStage.AwaitsApproval
        : SourceStage.Cleared;
}

/// <summary>That a lot is bought from a single source, and all that was done for it.</summary>
/// <param name="Source">Null before it is stated.</param>
/// <param name="ArgumentDue">Until when objections to its publicity are argued anew; null without one.</param>
public sealed record SourceView(Source? Source, LegalTime? ArgumentDue);

/// <summary>Where a single source stands.</summary>
public enum SourceStage
{
    /// <summary>公示中: anybody may object.</summary>
    Publicity,

    /// <summary>Objections wait to be argued anew.</summary>
    Objected,

    /// <summary>The finance department has not approved it yet.</summary>
    AwaitsApproval,

    /// <summary>The documents may go out.</summary>
    Cleared,

    /// <summary>An objection was upheld: it is bought in another way.</summary>
    Abandoned,
}

/// <summary>
/// A step of a lot's single source. It is an event of the whole tender, since it comes before any notice and is public where those of the lot are withheld.
/// </summary>
public abstract record SourceEvent(LotId Lot) : TenderEvent
{
    internal sealed override Tender Evolve(Tender tender) =>
        Evolve(tender.Sources.GetValueOrDefault(Lot)) is { } source ? tender with { Sources = tender.Sources.SetItem(Lot, source) } : tender;

    /// <summary>The source after it; null before it is stated.</summary>
    internal abstract Source? Evolve(Source? source);
}
