using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Contracts;

/// <summary>提交合同文书: submits a supplement, acceptance report, settlement or other document for signing.</summary>
[Act("提交合同文书", "Submits a contract document, such as a supplement or an acceptance report, for signature.")]
[By(Role.Tenderee, Role.Agency, Role.Bidder)]
public sealed record DraftPaper(ContractPaper Paper) : ContractCommand
{
    internal override bool Performs(Contract contract) => Paper is not TerminationPaper;

    internal override Decision<ContractEvent> Decide(Contract contract, CommandEnvelope<ContractCommand> act)
    {
        if (contract.Papers.Length >= RecordLimits.ContractPapers)
        {
            return ContractRefusal.TooManyContractPapers;
        }

        if (Paper is null)
        {
            return ContractRefusal.ContractPaperMalformed.With("field", "paper");
        }

        if (Paper.Validate(contract, act) is { } refusal)
        {
            return refusal;
        }

        var signers = Paper.SignersOf(contract, act.Law?.Switches ?? default);
        return new PaperDrafted(contract.Papers.Length + 1, Paper, signers) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>A contract document was submitted for signing (提交合同文书).</summary>
/// <param name="Number">The document's number within the contract, starting at 1.</param>
[Title("提交合同文书", "Contract document submitted")]
[Visible(Visibility.Restricted)]
[ReplayCheck("papers")]
public sealed record PaperDrafted(
    int Number,
    ContractPaper Paper,
    System.Collections.Immutable.ImmutableArray<PaperSigner> Signers) : ContractEvent, IReferencesDocuments
{
    public IEnumerable<Digest> ReferencedDocuments() => Paper.Files.Select(file => file.Digest);

    internal override Contract Evolve(Contract contract) => contract.WithOffer(Number, Paper, this) with
    {
        Papers = contract.Papers.Add(new SignedPaper(Number, Paper, Signers, [], At, null, IsWithdrawn: false)),
    };

    internal override ContractCommand ToCommand() => new DraftPaper(Paper);
}
