using Trading.Client.Messages;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Proofs.Log;
using Trading.Proofs.Records;

namespace Trading.Client;

public sealed partial class CentreClient
{
    /// <summary>Sends a tender command unchanged.</summary>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public Task<ActAnswer> Execute(
        TenderId tender, TenderCommand command, CommandId? id = null, CancellationToken cancellation = default) =>
        PostCommand($"api/tenders/{tender}/acts/{GrainJson.NameOf(command.GetType())}", command, id, cancellation);

    /// <summary>
    /// Submits a bid, or replaces it with a higher version. Uploads the sealed files, signs the statement and verifies
    /// the receipt.
    /// </summary>
    /// <param name="tender">The tender.</param>
    /// <param name="lot">The lot.</param>
    /// <param name="files">
    /// The sealed files of all bid parts, in the order of the tender's opening policy. All must be sealed with the same
    /// bid version, policy and keys.
    /// </param>
    /// <param name="encryption">
    /// The bidder's certificates with which the files were encrypted, in the order in which the file headers list them.
    /// </param>
    /// <param name="replaces">True to replace an earlier version.</param>
    /// <param name="progress">Receives the total number of bytes that the server has stored durably.</param>
    /// <param name="id">The idempotency key; null generates one.</param>
    /// <param name="cancellation">Cancels the operation. The uploads can be resumed.</param>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    /// <exception cref="CentreNotTrustedException">The receipt is invalid or does not match the submission.</exception>
    public async Task<Receipt> Submit(
        TenderId tender, LotId lot, IReadOnlyList<SealedFile> files, IReadOnlyList<Certificate> encryption, bool replaces = false,
        IProgress<long>? progress = null, CommandId? id = null, CancellationToken cancellation = default)
    {
        var done = 0L;
        foreach (var file in files)
        {
            await Upload(file, progress is null ? null : new CumulativeProgress(progress, done), cancellation);
            done += file.Content.Length;
        }

        var view = await Tender(tender, cancellation);
        var meta = files[0].Header.Meta;
        var statement = new SubmitRecord(
            replaces, tender.Value, lot.Value, Identity.Party.Value, meta.Version, meta.Opening,
            view.DocumentsSm3 ?? throw new CentreNotTrustedException("The tender has no published documents."),
            [.. files.Select(f => new SubmittedPart(f.Part, f.Digest, f.Content.Length, f.Header.HeaderDigest))],
            [.. encryption.Select(c => c.Id)], Now);
        return await Submit(tender, lot, Identity.Sign(statement), encryption, id, cancellation);
    }

    /// <summary>
    /// Submits a bid whose files are already uploaded and whose submission statement is already signed. Returns the
    /// verified receipt.
    /// </summary>
    public Task<Receipt> Submit(
        TenderId tender, LotId lot, SignedText statement, IReadOnlyList<Certificate> encryption, CommandId? id = null,
        CancellationToken cancellation = default) => Submit(tender, RequestOf(lot, statement, encryption), id, cancellation);

    /// <summary>
    /// Returns the receipt with the public log's inclusion proof added, or null if the receipt's log entry is not
    /// published yet.
    /// </summary>
    /// <exception cref="CentreNotTrustedException">The proof is invalid.</exception>
    public async Task<Receipt?> Complete(Receipt receipt, CancellationToken cancellation = default)
    {
        if (await LogProof(receipt.Record.LeafEntry, cancellation) is not { } proof)
        {
            return null;
        }

        var complete = receipt.With(proof);
        var centre = await Centre(cancellation);
        return complete.Check(centre.PublicKey, await LogKey(cancellation)) is { } fault
            ? throw new CentreNotTrustedException($"The receipt's log inclusion proof is invalid: {fault}.")
            : complete;
    }

    /// <summary>Withdraws the caller's current bid before the deadline.</summary>
    public Task<ActAnswer> Withdraw(
        TenderId tender, LotId lot, long version, string? reason = null, CommandId? id = null,
        CancellationToken cancellation = default)
    {
        var statement = new WithdrawRecord(tender.Value, lot.Value, Identity.Party.Value, version, reason, Now);
        var command = new WithdrawBid(lot, Identity.Sign(statement), Identity.Certificate.ToPem());
        return Execute(tender, command, id, cancellation);
    }

    /// <summary>Restores a submission that a database restore lost. It then counts from the time on its receipt.</summary>
    /// <param name="statement">A new statement for the receipt's version and files, which must be uploaded again.</param>
    /// <returns>The receipt for the restoration.</returns>
    public Task<Receipt> RestoreSubmission(
        Receipt lost, SignedText statement, IReadOnlyList<Certificate> encryption, CommandId? id = null,
        CancellationToken cancellation = default)
    {
        var request = RequestOf(new LotId(lost.Record.Lot), statement, encryption) with { Receipt = new(lost.Note.ToString()) };
        return Submit(new TenderId(lost.Record.Tender), request, id, cancellation);
    }

    /// <summary>Restores a withdrawal that a database restore lost.</summary>
    /// <param name="version">The version that the centre now holds.</param>
    public Task<ActAnswer> RestoreWithdrawal(
        TenderId tender, LotId lot, long version, ActReceipt lost, CancellationToken cancellation = default)
    {
        var statement = Identity.Sign(new WithdrawRecord(tender.Value, lot.Value, Identity.Party.Value, version, null, Now));
        var command = new WithdrawBid(lot, statement, Identity.Certificate.ToPem()) { Receipt = new(lost.Note.ToString()) };
        return Execute(tender, command, id: null, cancellation);
    }

    /// <summary>
    /// Presents a receipt of any kind whose act the centre has lost. That pauses its procedure, gives the supervisor a
    /// task, and restores an auction's offer.
    /// </summary>
    /// <exception cref="CentreRefusedException">The centre did not sign the receipt, or has its act.</exception>
    public Task<ActAnswer> PresentReceipt(IReceipt receipt, CancellationToken cancellation = default) =>
        PostCommand("api/outages/acts/present_receipt", new PresentReceiptRequest(receipt.ToText()), null, cancellation);

    /// <summary>Sends a command about an outage or a loss unchanged.</summary>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public Task<ActAnswer> Execute(OutageCommand command, CommandId? id = null, CancellationToken cancellation = default) =>
        PostCommand($"api/outages/acts/{GrainJson.NameOf(command.GetType())}", command, id, cancellation);

    private SubmitBidRequest RequestOf(LotId lot, SignedText statement, IReadOnlyList<Certificate> encryption) =>
        new(lot, statement, Identity.Certificate.ToPem(), [.. encryption.Select(c => c.ToPem())]);

    private async Task<Receipt> Submit(TenderId tender, SubmitBidRequest request, CommandId? id, CancellationToken cancellation)
    {
        var answer = await PostCommand($"api/tenders/{tender}/acts/submit_bid", request, id, cancellation);
        var receipt = answer.Receipts is [var text]
            ? Receipt.Parse(text)
            : throw new CentreNotTrustedException("The centre gave no receipt.");
        await VerifyReceipt(receipt, request.Statement, cancellation);
        return receipt;
    }

    /// <summary>Verifies that the centre signed the receipt and that it matches the submission exactly.</summary>
    private async Task VerifyReceipt(Receipt receipt, SignedText statement, CancellationToken cancellation)
    {
        var centre = await Centre(cancellation);
        if (receipt.Note.Check(new NoteKey(Receipt.KeyName, centre.PublicKey)) is { } fault)
        {
            throw new CentreNotTrustedException($"The receipt's signature is invalid: {fault}.");
        }

        var stated = SubmitRecord.Parse(statement.Text);
        var record = receipt.Record;
        var matches = record.Tender == stated.Tender && record.Lot == stated.Lot && record.Bidder == stated.Bidder
            && record.Version == stated.Version && record.SubmissionSm3 == statement.Sm3()
            && record.Parts.Select(p => (p.Part, p.FileSm3, p.FileSize))
                .SequenceEqual(stated.Parts.Select(p => (p.Part, p.FileSm3, p.FileSize)));
        if (!matches)
        {
            throw new CentreNotTrustedException("The receipt does not match the submission.");
        }
    }

    private sealed class CumulativeProgress(IProgress<long> progress, long before) : IProgress<long>
    {
        public void Report(long value) => progress.Report(before + value);
    }
}
