using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Contracts;

/// <summary>合同变更公告: publishes a change to a government procurement contract (财办库〔2023〕243号 一).</summary>
/// <param name="Number">The number of the signed supplementary agreement.</param>
/// <param name="Clauses">The clauses of the original contract that changed.</param>
/// <param name="Files">Public documents with the supplement's text, without state or trade secrets.</param>
[Act("公告合同变更", "Publishes a signed supplement to a procurement contract and the clauses that it changes.", IsFinal = true)]
[By(Role.Tenderee, Role.Agency)]
public sealed record PublishSupplement(int Number, string Clauses, ImmutableArray<ContractFile> Files) : ContractCommand
{
    internal override bool IsAfterEnd => true;

    internal override Decision<ContractEvent> Decide(Contract contract, CommandEnvelope<ContractCommand> act)
    {
        if (!ContractRules.IsText(Clauses))
        {
            return ContractRefusal.ContractPaperMalformed.With("field", "clauses");
        }

        if (!ContractRules.AreFiles(Files) || Files.IsEmpty)
        {
            return ContractRefusal.ContractPaperMalformed.With("field", "files");
        }

        if (contract.Unpublished.FirstOrDefault(one => one.Number == Number)
            is not { Paper: SupplementPaper paper, SignedAt: { } signed })
        {
            return ContractRefusal.SupplementNotAwaited;
        }

        return new SupplementPublished(Number, BeijingDay.Of(signed), paper.Amount, Clauses, Files)
        {
            At = act.ReceivedAt, By = act.Actor,
        };
    }
}

/// <summary>A change to the contract was published.</summary>
/// <param name="Day">The day on which both parties had signed the change.</param>
/// <param name="Amount">The change in price.</param>
[Title("公告合同变更", "Contract change published")]
[ReplayCheck("papers")]
public sealed record SupplementPublished(int Number, DateOnly Day, Money Amount, string Clauses, ImmutableArray<ContractFile> Files)
    : ContractEvent, IReferencesDocuments
{
    public IEnumerable<Digest> ReferencedDocuments() => Files.Select(file => file.Digest);

    internal override Contract Evolve(Contract contract) => contract with { Changes = contract.Changes.Add(this) };

    internal override ContractCommand ToCommand() => new PublishSupplement(Number, Clauses, Files);
}
