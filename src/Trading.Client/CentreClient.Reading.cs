using Trading.Client.Messages;
using Trading.Evaluation.Clearing;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Proofs.Log;
using Trading.Proofs.Primitives;

namespace Trading.Client;

public sealed partial class CentreClient
{
    /// <summary>
    /// Returns one page of the notices of all lots, newest first. To get the next page, pass the number of the last
    /// notice received as <paramref name="before"/>.
    /// </summary>
    public Task<NoticePage> Notices(long? before = null, CancellationToken cancellation = default) =>
        Send<NoticePage>(HttpMethod.Get, before is null ? "api/notices" : $"api/notices?before={before}", null, cancellation);

    public Task<TenderView> Tender(TenderId tender, CancellationToken cancellation = default) =>
        Send<TenderView>(HttpMethod.Get, $"api/tenders/{tender}", null, cancellation);

    /// <summary>Returns the current state of a lot's bid opening.</summary>
    /// <exception cref="CentreRefusedException">
    /// Thrown with <c>NotFound</c> if the bid opening has not begun.
    /// </exception>
    public Task<OpeningView> Opening(TenderId tender, LotId lot, CancellationToken cancellation = default) =>
        Send<OpeningView>(HttpMethod.Get, $"api/tenders/{tender}/lots/{lot}/opening", null, cancellation);

    /// <summary>Returns the caller's bids and open tasks, with any texts to sign.</summary>
    public Task<TenderViewForActor> Mine(TenderId tender, CancellationToken cancellation = default) =>
        Send<TenderViewForActor>(HttpMethod.Get, $"api/tenders/{tender}/mine", null, cancellation);

    /// <summary>
    /// Returns the caller's pending task with the given command name and lot, or null if there is none.
    /// </summary>
    public async Task<OpenTask?> FindTask(
        TenderId tender, LotId? lot, string command, CancellationToken cancellation = default) =>
        (await Mine(tender, cancellation)).Tasks.FirstOrDefault(task => task.Command == command && task.Lot == lot);

    public Task<WhoAmI> Me(CancellationToken cancellation = default) =>
        Send<WhoAmI>(HttpMethod.Get, "api/me", null, cancellation);

    /// <summary>
    /// Downloads a document by its digest. This client does not verify the content; the server checks the digest when
    /// it reaches the end of the stream. The caller must dispose of the stream.
    /// </summary>
    public Task<Stream> Document(Digest digest, CancellationToken cancellation = default) =>
        Download($"api/documents/{digest}", cancellation);

    /// <summary>Downloads a sealed file of the caller's current bid.</summary>
    public Task<Stream> OwnFile(TenderId tender, LotId lot, string part, CancellationToken cancellation = default) =>
        Download($"api/tenders/{tender}/lots/{lot}/own-files/{part}", cancellation);

    /// <summary>Committee member: downloads a bid's decrypted content, while the member's scoring is open.</summary>
    public Task<Stream> BidContent(TenderId tender, LotId lot, Digest digest, CancellationToken cancellation = default) =>
        Download($"api/tenders/{tender}/lots/{lot}/contents/{digest}", cancellation);

    /// <summary>
    /// Committee or supervisor: returns a lot's bid checking (清标) reports; null if there are none or access is
    /// denied.
    /// </summary>
    public async Task<ClearedLot?> Clearing(TenderId tender, LotId lot, CancellationToken cancellation = default)
    {
        try
        {
            await using var reports = await Download($"api/tenders/{tender}/lots/{lot}/clearing", cancellation);
            using var bytes = new MemoryStream();
            await reports.CopyToAsync(bytes, cancellation);
            return ResponseJson.ReadBidChecks(bytes.ToArray());
        }
        catch (CentreRefusedException e) when (e.Problem.Status is 403 or 404)
        {
            return null;
        }
    }

    /// <summary>
    /// Downloads a closed tender's archive, in the record/1 format. Supervisors and auditors can request the restricted
    /// archive instead of the public one.
    /// </summary>
    public Task<Stream> Record(TenderId tender, bool isRestricted = false, CancellationToken cancellation = default) =>
        Download($"api/tenders/{tender}/{(isRestricted ? "restricted-record" : "record")}", cancellation);

    /// <summary>
    /// Returns the public key that verifies the centre's transparency log. The key comes from the centre itself, so
    /// compare it with an independently obtained copy.
    /// </summary>
    public async Task<NoteKey> LogKey(CancellationToken cancellation = default) =>
        NoteKey.Parse(await GetText("api/log/key", cancellation));

    public async Task<SignedNote> Checkpoint(CancellationToken cancellation = default) =>
        SignedNote.Parse(await GetText("api/log/checkpoint", cancellation));

    /// <summary>
    /// Downloads one tile (a block of Merkle tree data) of the public log. <see cref="LogTiles"/> defines the tile
    /// paths.
    /// </summary>
    public async Task<byte[]> LogTile(string path, CancellationToken cancellation = default)
    {
        await using var tile = await Download($"api/log/{path}", cancellation);
        using var bytes = new MemoryStream();
        await tile.CopyToAsync(bytes, cancellation);
        return bytes.ToArray();
    }

    /// <summary>
    /// Returns the Merkle proof that an entry, identified by its salted hash, is included in the public log's latest
    /// checkpoint. Returns null if the entry is not published yet.
    /// </summary>
    public async Task<LogProof?> LogProof(Digest leaf, CancellationToken cancellation = default)
    {
        try
        {
            return Proofs.Log.LogProof.Parse(await GetText($"api/log/proofs/{leaf}", cancellation));
        }
        catch (CentreRefusedException e) when (e.Problem.Code == "NotYetPublished")
        {
            return null;
        }
    }

    /// <summary>The centre's own signing certificate, with which it signs receipts.</summary>
    public async Task<Certificate> Centre(CancellationToken cancellation = default) =>
        Certificate.ReadAll(await GetText("api/centre", cancellation)).First(c => c.Usage.HasFlag(CertificateUsage.Sign));

    private async Task<string> GetText(string path, CancellationToken cancellation)
    {
        using var response = await Send(HttpMethod.Get, path, null, cancellation);
        return await response.Content.ReadAsStringAsync(cancellation);
    }

    private async Task<Stream> Download(string path, CancellationToken cancellation, Func<HttpContent>? content = null)
    {
        // Do not dispose of the response here. It is released when the caller disposes of the returned stream.
        var response = await Send(content is null ? HttpMethod.Get : HttpMethod.Post, path, content, cancellation);
        return await response.Content.ReadAsStreamAsync(cancellation);
    }
}
