using Trading.Client.Messages;
using Trading.Grains.Contracts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Client;

public sealed partial class CentreClient
{
    /// <summary>Signs the latest draft of the contract. The caller must be the tenderee or the winner.</summary>
    /// <exception cref="CentreNotTrustedException">The statement does not match the latest draft.</exception>
    public async Task<ActAnswer> SignContract(TenderId tender, LotId lot, CancellationToken cancellation = default)
    {
        var text = await GetTextToSign(tender, lot, "sign_contract", cancellation);
        var contract = (await Tender(tender, cancellation)).Lots.FirstOrDefault(one => one.Id == lot)?.Result?.Contract;
        Expect(
            ContractRecord.Parse(text) is var record && record.Tender == tender.Value && record.Lot == lot.Value
            && contract is not null && record.TermsSm3 == contract.TermsSm3 && record.Number == contract.Number,
            "contract");
        return await Execute(tender, new SignContract(lot, Identity.Sign(text), Identity.Certificate.ToPem()), cancellation: cancellation);
    }

    /// <summary>
    /// Returns the full view of a contract's performance. It is available to the contract's parties, the people who
    /// sign its documents, and oversight roles such as supervisors.
    /// </summary>
    public Task<ContractView> Contract(ContractId contract, CancellationToken cancellation = default) =>
        Send<ContractView>(HttpMethod.Get, $"api/contracts/{contract}/mine", null, cancellation);

    /// <summary>Returns the public view of a contract.</summary>
    public Task<PublicContract> PublicContract(ContractId contract, CancellationToken cancellation = default) =>
        Send<PublicContract>(HttpMethod.Get, $"api/contracts/{contract}", null, cancellation);

    /// <summary>Sends a contract performance command.</summary>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public Task<ActAnswer> Execute(ContractId contract, ContractCommand command, CommandId? id = null, CancellationToken cancellation = default) =>
        PostCommand($"api/contracts/{contract}/acts/{GrainJson.NameOf(command.GetType())}", command, id, cancellation);

    /// <summary>Signs a contract document that awaits the caller's signature.</summary>
    /// <exception cref="CentreNotTrustedException">
    /// No such document awaits signing, or the statement does not match it.
    /// </exception>
    public async Task<ActAnswer> SignPaper(ContractId contract, int number, CancellationToken cancellation = default)
    {
        var view = await Contract(contract, cancellation);
        var text = view.Tasks.FirstOrDefault(task => task.Number == number && task.Text is not null)?.Text;
        return text is not null && ContractPaperRecord.Parse(text) is var record && record.Contract == contract.Value && record.Number == number
            && view.Papers.First(one => one.Number == number).Paper is not UnknownPaper and var paper
            && paper.ToDigest() == record.PaperSm3
                ? await Execute(contract, new SignPaper(number, Identity.Sign(text), Identity.Certificate.ToPem()), cancellation: cancellation)
                : throw new CentreNotTrustedException($"There is no paper {number} of contract {contract} to sign.");
    }

    /// <summary>Contract party or supervisor: downloads a file of the contract's full text.</summary>
    public Task<Stream> ContractFile(TenderId tender, LotId lot, Digest file, CancellationToken cancellation = default) =>
        Download($"api/tenders/{tender}/lots/{lot}/contract-files/{file}", cancellation);
}
