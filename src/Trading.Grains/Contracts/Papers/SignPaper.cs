using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Records;

namespace Trading.Grains.Contracts;

/// <summary>
/// Signs a contract document (签署合同文书) with a contract-paper/1 statement. It takes effect with the last signature.
/// </summary>
[Act("签署合同文书", "Signs a contract document.")]
[By(Role.Tenderee, Role.Agency, Role.Bidder, Role.Expert, Role.Supervisor)]
public sealed record SignPaper(int Number, SignedText Statement, string Certificate) : ContractCommand
{
    /// <summary>Not limited to the contract's parties, because an acceptance panel may include third parties.</summary>
    internal override bool IsOfParties => false;

    internal override bool IsAfterEnd => true;

    internal override bool Performs(Contract contract) =>
        contract.Papers.Any(one => one.Number == Number && one.Paper is not TerminationPaper);

    internal override Decision<ContractEvent> Decide(Contract contract, CommandEnvelope<ContractCommand> act)
    {
        var paper = contract.Papers.FirstOrDefault(one => one.Number == Number && one.IsOpen);
        var awaited = paper?.Awaited.ToArray() ?? [];
        if (!contract.IsParty(act.Actor) && !awaited.Any(signer => signer.Is(act.Actor)))
        {
            return ContractRefusal.ContractPartyOther;
        }

        var read = SignedStatementVerifier.Read(act, Statement, Certificate, ContractPaperRecord.Parse);
        var refusal = read.Refusal
            ?? (paper is null ? ContractRefusal.ContractPaperUnknown : SignedStatementVerifier.CheckFieldsMatch(
                ("contract", read.Record.Contract == contract.Id.Value),
                ("kind", read.Record.Kind == paper.Paper.Kind),
                ("number", read.Record.Number == Number),
                ("paper-sm3", read.Record.PaperSm3 == paper.Paper.ToDigest())))
            ?? (!awaited.Any(signer => signer.Is(act.Actor)) ? ContractRefusal.PaperNotYours : null);
        return refusal is not null ? refusal
            : new PaperSigned(Number, Statement, Certificate, awaited.Count(signer => !signer.Is(act.Actor)) == 0) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>A signatory signed a contract document (签署合同文书).</summary>
/// <param name="IsComplete">Whether this is the last signature.</param>
[Title("签署合同文书", "Contract document signed")]
[Visible(Visibility.Restricted)]
[ReplayCheck("papers")]
public sealed record PaperSigned(int Number, SignedText Statement, string Certificate, bool IsComplete) : ContractEvent
{
    /// <summary>
    /// Adds the signature. With the last signature, a sale contract's instalments become payable, and a termination
    /// agreement ends the contract.
    /// </summary>
    internal override Contract Evolve(Contract contract)
    {
        if (contract.Papers.FirstOrDefault(one => one.Number == Number) is not { } paper)
        {
            return contract;
        }

        var after = contract.WithOffer(Number, paper.Paper, this) with
        {
            Papers = contract.Papers.Replace(paper, paper with { Signatures = paper.Signatures.Add(this), SignedAt = IsComplete ? At : null }),
        };
        return !IsComplete ? after : paper.Paper switch
        {
            SalePaper sale => after with
            {
                Payables =
                [
                    .. after.Payables,
                    .. sale.Instalments.Select((one, i) => new Payable(
                        after.Payables.Length + i + 1, one.Amount, PaymentGround.Instalment, one.Day, "", []))
                ],
            },
            TerminationPaper => after with { Ended = new ContractEnded(IsTerminated: true) { At = At, By = By } },
            _ => after,
        };
    }

    internal override ContractCommand ToCommand() => new SignPaper(Number, Statement, Certificate);
}
