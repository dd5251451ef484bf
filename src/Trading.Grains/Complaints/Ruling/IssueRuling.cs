using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.Evaluations;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Complaints;

/// <summary>The outcome of the decision on a complaint (投诉处理决定).</summary>
public enum RulingOutcome
{
    /// <summary>The complaint is dismissed (驳回).</summary>
    Rejected,

    /// <summary>The complaint is upheld (成立).</summary>
    Upheld,

    /// <summary>The complaint is upheld in part (部分成立).</summary>
    PartlyUpheld,

    /// <summary>The authority allows the complaint to be withdrawn (准予撤回).</summary>
    Ended,
}

/// <summary>
/// A remedy that the authority orders in its decision. It is applied by separate commands on the tender.
/// </summary>
public enum RulingOrder
{
    /// <summary>The tender documents must be amended (修改招标文件).</summary>
    AmendDocuments,

    /// <summary>The bids must be evaluated again (重新评审).</summary>
    EvaluateAgain,

    /// <summary>The winner is disqualified, and the next candidate takes its place (取消中标资格, 依次递补).</summary>
    NextCandidate,

    /// <summary>The award or tender is void, and a new tender must be held (重新招标).</summary>
    TenderAgain,
}

/// <summary>Issues the authority's decision on a complaint (作出投诉处理决定).</summary>
/// <param name="Number">The decision's number.</param>
/// <param name="Orders">The remedies ordered, or null.</param>
/// <param name="File">
/// The decision document with its official seal, or null. The server fills in the file's type and size.
/// </param>
[Act("作出投诉处理决定", "Decides a complaint and orders remedies.", IsFinal = true)]
[By(Role.Supervisor), At(ComplaintStage.Investigating)]
public sealed record IssueRuling(
    string Number,
    RulingOutcome Outcome,
    string Text,
    ImmutableArray<RulingOrder>? Orders = null,
    AnsweredFile? File = null) : ComplaintCommand
{
    /// <summary>
    /// The bidder that is disqualified in favour of the next candidate; null if the decision names none.
    /// </summary>
    public PartyId? Bidder { get; init; }

    internal override Decision<ComplaintEvent> Decide(Complaint complaint, CommandEnvelope<ComplaintCommand> act)
    {
        if (!SuspensionRules.IsValidNoticeNumber(Number))
        {
            return ComplaintRefusal.CaseNumberMissing;
        }

        if (!EnquiryRules.IsValidText(Text) || !Enum.IsDefined(Outcome))
        {
            return ComplaintRefusal.CaseTextMalformed;
        }

        if (Outcome == RulingOutcome.Ended && complaint.Withdrawn is null)
        {
            return ComplaintRefusal.WithdrawalMissing;
        }

        var isUpheldAtLeastPartly = Outcome is RulingOutcome.Upheld or RulingOutcome.PartlyUpheld;
        if (Orders is not null && !isUpheldAtLeastPartly)
        {
            return ComplaintRefusal.OrdersMisplaced;
        }

        if (Orders is { } orders && (orders.Distinct().Count() != orders.Length || !orders.All(Enum.IsDefined)))
        {
            return ComplaintRefusal.OrdersMisplaced;
        }

        var namesBidderWithoutOrder = Bidder is not null && Orders?.Contains(RulingOrder.NextCandidate) != true;
        if (namesBidderWithoutOrder)
        {
            return ComplaintRefusal.OrdersMisplaced;
        }

        if (File is { } file
            && AnswerFile.Check([new(file.Sm3, file.Name)], [new(file.Sm3, file.Size, file.Kind)]) is { } refusal)
        {
            return refusal;
        }

        var hasOrders = Orders is { IsDefaultOrEmpty: false };
        return new RulingIssued(Number, Outcome, Text, Orders, File, hasOrders ? true : null)
        {
            Bidder = Bidder, At = act.ReceivedAt, By = act.Actor,
        };
    }
}

/// <param name="Binds">
/// True if the tender is blocked until the ruling's orders are carried out (see <see cref="BindRuling"/>). Null if the
/// ruling has no orders, and in older events.
/// </param>
[Title("作出投诉处理决定", "Complaint decided by the authority")]
[Visible(Visibility.Restricted)]
public sealed record RulingIssued(
    string Number,
    RulingOutcome Outcome,
    string Text,
    ImmutableArray<RulingOrder>? Orders,
    AnsweredFile? File,
    bool? Binds = null) : ComplaintEvent, IReferencesDocuments
{
    /// <summary>
    /// The bidder that is disqualified in favour of the next candidate; null if the decision names none.
    /// </summary>
    public PartyId? Bidder { get; init; }

    public IEnumerable<Digest> ReferencedDocuments() => File?.Sm3 is { } file ? [file] : [];

    internal override Complaint Evolve(Complaint complaint) => complaint with { Ruling = this };
}
