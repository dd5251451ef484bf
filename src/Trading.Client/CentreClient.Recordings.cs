using System.Collections.Immutable;
using System.Net.Http.Headers;
using Trading.Client.Messages;
using Trading.Grains.Recordings;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Proofs.Sealing;

namespace Trading.Client;

/// <summary>
/// Audio and video recordings (docs/concepts/onsite/recordings.md). These methods encrypt and decrypt segments on the client.
/// </summary>
public sealed partial class CentreClient
{
    /// <summary>
    /// Security administrator: appoints the key holders for future recordings, by their encryption certificates.
    /// </summary>
    /// <param name="archive">
    /// The encryption certificate of the third key-share holder, who represents the centre's archive and must be a
    /// reception officer.
    /// </param>
    public Task<ActAnswer> NameRecordingKeepers(
        Certificate attestation, Certificate authority, Certificate archive, CentreId? centre = null, CancellationToken cancellation = default) =>
        PostCommand("api/recordings/acts/appoint_keepers", new KeeperChoice(attestation.Id, authority.Id, archive.Id, centre), null, cancellation);

    /// <summary>
    /// Encrypts and uploads one video segment as a recording session of its own. The caller must be checked in at the
    /// given evaluation seat.
    /// </summary>
    public async Task<RecordedPiece> SendRecording(
        string seat, DateTimeOffset from, DateTimeOffset until, byte[] video, CancellationToken cancellation = default)
    {
        var terms = await Send<PieceTerms>(HttpMethod.Get, $"api/recordings/terms?seat={Uri.EscapeDataString(seat)}", null, cancellation);
        using var plain = new MemoryStream(video);
        using var file = new MemoryStream();
        await Sealer.SealAsync(terms.Request(_entropy), SealSecrets.Draw(_entropy), plain, file, cancellation: cancellation);
        var path = $"api/recordings/pieces?seat={Uri.EscapeDataString(seat)}&from={UtcTime.Format(from)}&until={UtcTime.Format(until)}"
            + (terms.Centre is { } centre ? $"&centre={centre}" : "");
        return await Send<RecordedPiece>(
            HttpMethod.Post,
            path,
            () => new ByteArrayContent(file.ToArray())
            {
                Headers = { ContentType = new MediaTypeHeaderValue("application/vnd.bidseal") }
            },
            cancellation);
    }

    /// <summary>Staff: lists the recorded segments and the gaps between them.</summary>
    public Task<RecordingList> Recordings(TenderId tender, CancellationToken cancellation = default) =>
        Send<RecordingList>(HttpMethod.Get, $"api/tenders/{tender}/recordings", null, cancellation);

    /// <summary>
    /// Returns the public summary of a tender's recordings, which is available once the tender's result is published.
    /// </summary>
    public Task<PublishedRoot> RecordingRoot(TenderId tender, CancellationToken cancellation = default) =>
        Send<PublishedRoot>(HttpMethod.Get, $"api/tenders/{tender}/recordings/root", null, cancellation);

    /// <summary>
    /// Requests playback of a tender's recordings, and returns the request's number. The caller must be a key-share
    /// holder, and a second holder must approve.
    /// </summary>
    public async Task<int> AskToLook(TenderId tender, string reason, CancellationToken cancellation = default)
    {
        await PostCommand($"api/tenders/{tender}/recordings/acts/request_playback", new PlaybackReason(reason), null, cancellation);
        var kit = await RecordingKit(tender, cancellation);
        return kit.Playbacks.Last(one => one.Keeper == kit.Keeper).Number;
    }

    /// <summary>
    /// Approves another key-share holder's request to play back recordings, by sending the caller's key shares
    /// encrypted for that holder.
    /// </summary>
    public async Task<ActAnswer> AgreeToLook(TenderId tender, int number, ISm2PrivateKey key, CancellationToken cancellation = default)
    {
        var kit = await RecordingKit(tender, cancellation);

        // If no active playback request has this number, send the command without key shares, so that the server
        // refuses it and gives the reason.
        var shares = kit.Playbacks.FirstOrDefault(one => one.Number == number) is not { } playback ? ""
            : RecordingKeyShares.EncryptForHolder(kit.Takes, kit.Keeper, key, Certificate.FromPem(kit.Certificates[playback.Keeper - 1]), _entropy);
        return await PostCommand($"api/tenders/{tender}/recordings/acts/allow_playback", new PlaybackShares(number, shares), null, cancellation);
    }

    /// <summary>
    /// Downloads and decrypts one segment of a recording. The caller must hold a share of the recording's key, and a
    /// second holder must have approved the caller's playback request. The access is logged.
    /// </summary>
    /// <exception cref="CentreNotTrustedException">
    /// The two shares cannot decrypt the segment, or its digest does not match.
    /// </exception>
    public async Task<byte[]> OpenRecording(TenderId tender, int number, Digest piece, ISm2PrivateKey key, CancellationToken cancellation = default)
    {
        var playRequest = new ActRequest<PlaybackPiece>(NewCommandId(), new PlaybackPiece(number, piece));
        var segment = await Send<KeptPiece>(HttpMethod.Post, $"api/tenders/{tender}/recordings/acts/play_piece", Json(playRequest), cancellation);
        var kit = await RecordingKit(tender, cancellation);
        var secret = kit.Takes.FirstOrDefault(one => one.Take == segment.Piece.Take) is { } take
            && kit.Playbacks.FirstOrDefault(one => one.Number == number)?.Shares is { } shares
            ? RecordingKeyShares.RecoverSecret(take, kit.Keeper, key, RecordingKeyShares.Receive(shares, key)) : null;
        if (secret is null)
        {
            throw new CentreNotTrustedException(
                "A key share of this recording segment is missing: the segment arrived after the second key-share holder joined, or its key shares have not been re-encrypted yet.");
        }

        using var response = await Send(HttpMethod.Get, $"api/tenders/{tender}/recordings/pieces/{piece}", null, cancellation);
        using var file = new MemoryStream();
        using var video = new MemoryStream();
        await response.Content.CopyToAsync(file, cancellation);
        var request = new OpeningRequest
        {
            Receipt = new FileReceipt(piece, segment.Piece.Size),
            BidderRelease = Convert.FromBase64String(segment.Release),
            CustodianSecret = secret
        };
        var verdict = await Opener.OpenAsync(request, file, video, cancellation: cancellation);
        return verdict.IsOpen ? video.ToArray() : throw new CentreNotTrustedException($"The piece does not open: {verdict.Evidence}.");
    }

    /// <summary>
    /// After a key-share holder has been replaced, performs the next step of re-encrypting the recordings' key shares
    /// for the new holder. Called by a remaining holder. Returns false if no step is pending.
    /// </summary>
    public async Task<bool> RenewRecordings(TenderId tender, ISm2PrivateKey key, CancellationToken cancellation = default)
    {
        var kit = await RecordingKit(tender, cancellation);
        if (kit.Renewal is not { } step)
        {
            return false;
        }

        var (takes, to) = (kit.Takes.Where(take => take.Keys == step.Keys), Certificate.FromPem(kit.Certificates[step.To - 1]));
        if (step.Shares is null)
        {
            var shares = RecordingKeyShares.EncryptForHolder(takes.Take(RenewalStep.MostTakes), kit.Keeper, key, to, _entropy);
            await PostCommand($"api/tenders/{tender}/recordings/acts/offer_shares", new RenewalShares(shares), null, cancellation);
            return true;
        }

        var received = RecordingKeyShares.Receive(step.Shares, key);
        ImmutableArray<TakeEnvelope> envelopes =
        [
            .. from take in takes.Where(take => received.Contains(take.Take))
               let secret = RecordingKeyShares.RecoverSecret(take, kit.Keeper, key, received)
               where secret is not null
               select RecordingKeyShares.Renew(take, secret, step.To, to),
        ];
        await PostCommand($"api/tenders/{tender}/recordings/acts/renew_envelopes", new RenewalEnvelopes(envelopes), null, cancellation);
        return true;
    }

    private Task<RecordingKit> RecordingKit(TenderId tender, CancellationToken cancellation) =>
        Send<RecordingKit>(HttpMethod.Get, $"api/tenders/{tender}/recordings/kit", null, cancellation);
}
