using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>The legal ground for single-source procurement (政府采购法 第三十一条).</summary>
public enum SourceGround
{
    /// <summary>Only one supplier can provide the goods or services (只能从唯一供应商处采购).</summary>
    OnlySupplier,

    /// <summary>An unforeseeable emergency has occurred (发生了不可预见的紧急情况).</summary>
    Unforeseeable,

    /// <summary>
    /// An additional purchase (添购) has to come from the original supplier, to stay consistent with an earlier purchase.
    /// </summary>
    Addition,
}

/// <summary>
/// An expert's opinion on the single source (专业人员论证意见), published with name, employer and title (政府采购非招标采购方式管理办法
/// 第三十八条).
/// </summary>
public sealed record SourceOpinion(string Name, string Employer, string Title, string Text)
{
    /// <summary>The maximum number of expert opinions that one command can submit.</summary>
    public const int Limit = 9;

    /// <summary>Whether the opinions are valid and from different people. Null is valid and means none.</summary>
    internal static bool AreValid(ImmutableArray<SourceOpinion>? opinions) => opinions is not { } all
        || (all is { IsDefaultOrEmpty: false, Length: <= Limit }
            && all.All(one =>
                one is not null
                && SingleSourceRules.IsLine(one.Name)
                && SingleSourceRules.IsLine(one.Employer)
                && SingleSourceRules.IsLine(one.Title)
                && EnquiryRules.IsValidText(one.Text))
            && all.DistinctBy(one => (one.Name, one.Employer)).Count() == all.Length);
}

/// <summary>The original contract (原合同) that an additional purchase extends.</summary>
/// <param name="Number">The contract's number, as given in its public contract notice.</param>
/// <param name="Added">
/// The total amount of earlier additional purchases under this contract; null if there were none.
/// </param>
public sealed record FirstContract(string Number, Money Amount, Money? Added = null);

/// <summary>The public justification of a single-source procurement (单一来源采购说明), with its supplier.</summary>
/// <param name="Supplier">The only permitted supplier.</param>
/// <param name="Contact">
/// The addresses, contact persons and telephone numbers of the purchaser and the finance department.
/// </param>
public sealed record SourceCase(SourceGround Ground, string Reason, PartyId Supplier, string SupplierName, string SupplierAddress, string Contact)
{
    /// <summary>
    /// The experts' opinions on buying from a single supplier; null if there are none. They are required if the
    /// justification has a public notice period.
    /// </summary>
    public ImmutableArray<SourceOpinion>? Opinions { get; init; }

    /// <summary>The original contract; set only for an additional purchase.</summary>
    public FirstContract? First { get; init; }

    /// <summary>
    /// For an emergency purchase (紧急采购), the disaster or other force majeure and the body that declared it; otherwise
    /// null.
    /// </summary>
    public string? Emergency { get; init; }
}

/// <summary>The progress of a single-source justification before publication.</summary>
/// <param name="Stated">The latest version of the justification. Any recorded approval applies to this version.</param>
public sealed record Source(SourceStated Stated)
{
    /// <summary>
    /// The number of times that the justification for single-source procurement was submitted, including revised
    /// versions.
    /// </summary>
    public int Statements { get; init; } = 1;

    /// <summary>
    /// The objections from all public notice periods, oldest first. Submitting a new version of the justification does
    /// not count as answering them.
    /// </summary>
    public ImmutableArray<SourceObjected> Objections { get; init; } = [];

    /// <summary>The supplementary justifications (补充论证). Each answers all earlier objections.</summary>
    public ImmutableArray<SourceArgued> Arguments { get; init; } = [];

    public SourceApproved? Approved { get; init; }

    /// <summary>Returns the stage at the given time.</summary>
    public SourceStage StageAt(DateTimeOffset now)
    {
        if (Arguments.Any(one => one.IsUpheld))
        {
            return SourceStage.Abandoned;
        }

        if (now < Stated.Until)
        {
            return SourceStage.Publicity;
        }

        var hasUnansweredObjections = Objections.Length > (Arguments.LastOrDefault()?.Objections ?? 0);
        if (hasUnansweredObjections)
        {
            return SourceStage.Objected;
        }

        if (Stated.NeedsApproval && Approved is null)
        {
            return SourceStage.AwaitsApproval;
        }

        return SourceStage.Cleared;
    }
}

/// <summary>The public view of a single-source justification.</summary>
/// <param name="Source">The single-source justification and its progress; null until it is submitted.</param>
/// <param name="ArgumentDue">
/// The deadline for the supplementary justification (补充论证); null without a notice period.
/// </param>
public sealed record SourceView(Source? Source, LegalTime? ArgumentDue);

/// <summary>The stages that a single-source justification passes through before the tender can be published.</summary>
public enum SourceStage
{
    /// <summary>The public notice period is running (公示中), and anybody may object.</summary>
    Publicity,

    /// <summary>
    /// Objections were raised, and the supplementary justification that must answer them has not yet been given.
    /// </summary>
    Objected,

    /// <summary>The finance department has not yet approved the single-source procurement.</summary>
    AwaitsApproval,

    /// <summary>All required steps are complete, so the tender documents may be published.</summary>
    Cleared,

    /// <summary>
    /// An objection to single-source procurement was upheld, so another procurement method must be used.
    /// </summary>
    Abandoned,
}

/// <summary>
/// Base type for the events of a lot's single-source justification. They are tender events rather than lot events,
/// because they precede the tender notice and stay public even when the lot's events are confidential.
/// </summary>
public abstract record SourceEvent(LotId Lot) : TenderEvent
{
    internal sealed override Tender Evolve(Tender tender) =>
        Evolve(tender.Sources.GetValueOrDefault(Lot)) is { } source ? tender with { Sources = tender.Sources.SetItem(Lot, source) } : tender;

    /// <summary>
    /// Applies the event to the lot's single-source state, which is null until the first justification is submitted.
    /// </summary>
    internal abstract Source? Evolve(Source? source);
}
