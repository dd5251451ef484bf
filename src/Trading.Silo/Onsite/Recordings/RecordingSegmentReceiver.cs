using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Security.Cryptography;
using Trading.Grains.Journal;
using Trading.Grains.Recordings;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Grains.Workstations;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Sealing;

namespace Trading.Silo.Onsite.Recordings;

/// <summary>
/// The centre's encryption certificate and private key for recordings. One of the secrets that protect each segment is
/// encrypted to this key.
/// </summary>
public sealed record CentreRecordingKey(Certificate Certificate, ISm2PrivateKey Key);

/// <summary>
/// Receives recording segments from evaluation seats and cameras. Each segment is validated and stored before its event
/// is written to the journal.
/// </summary>
internal sealed class RecordingSegmentReceiver(
    IGrainFactory grains, ICommandSequencer sequencer, ISeatDirectory seats, InstalledCentres centres,
    RecordingStore store, CentreRecordingKey centreKey, RecordingOptions options,
    IConsistentQuery<RecordingProjection> usage, TimeProvider time) : ICallRecordingService
{
    private readonly ConcurrentDictionary<string, bool> _keyHoldersRequested = [];

    public bool HasRequestedKeyHolders(CentreId? centre) => _keyHoldersRequested.ContainsKey(InstalledCentre.IdentifierOf(centre));

    public async Task<(PieceTerms? Terms, Refusal? Refusal)> Terms(Actor occupant, string seat)
    {
        var (now, refusal) = (time.GetUtcNow(), RecordingRefusal.RecordingUnbooked);
        foreach (var centre in centres.All.Select(one => one.Id))
        {
            if (await seats.OfSeat(centre, seat, now) is not { } occupancy)
            {
                continue;
            }

            if (IsCheckedIn(occupant, occupancy))
            {
                return await Terms(centre, TenderOf(centre, occupancy));
            }

            refusal = RecordingRefusal.NotAtThisSeat;
        }

        return (null, refusal);
    }

    public async Task<(PieceTerms? Terms, Refusal? Refusal)> Terms(CentreId? centre, TenderId tender) =>
        await GetKeyHolders(centre) is not { } keyHolders ? (null, RecordingRefusal.RecordingKeepersMissing)
            : (PieceTerms.Of(tender, centreKey.Certificate, keyHolders, options.PieceSeconds, time.GetUtcNow()), null);

    public async Task<(RecordedPiece? Piece, Refusal? Refusal)> Receive(
        TenderId tender, LotId lot, SeatRecordingSegment sent, CancellationToken cancellation) =>
        CheckForm(sent) is { } wrong ? (null, wrong)
            : await Store(tender, $"评委通话 {lot}", RecordingCoverageCalculator.CallBooking, sent, cancellation);

    public async Task<(RecordedPiece? Piece, Refusal? Refusal)> Receive(Actor occupant, SeatRecordingSegment sent, CancellationToken cancellation)
    {
        if (CheckForm(sent) is { } wrong)
        {
            return (null, wrong);
        }

        // Look up the seat's occupant at both the start and the end of the segment, because a segment can start before
        // the check-in (clock skew) or end after the booking.
        SeatOccupancy?[] occupancies =
        [
            await seats.OfSeat(sent.Centre, sent.Seat, sent.From),
            await seats.OfSeat(sent.Centre, sent.Seat, sent.Until.AddTicks(-1))
        ];
        if (occupancies.FirstOrDefault(one => one is not null && IsCheckedIn(occupant, one)) is not { } occupancy)
        {
            return (null, occupancies.All(one => one is null) ? RecordingRefusal.RecordingUnbooked : RecordingRefusal.NotAtThisSeat);
        }

        var tender = TenderOf(sent.Centre, occupancy);
        return await Store(tender, occupancy.Seat.Venue, occupancy.Booking.Number, sent, cancellation);
    }

    private Refusal? CheckForm(SeatRecordingSegment sent) => sent.File.IsEmpty
        ? RecordingRefusal.PieceEmpty : SegmentTimeRules.Check(sent.From, sent.Until, time.GetUtcNow());

    private async Task<(RecordedPiece? Piece, Refusal? Refusal)> Store(
        TenderId tender, string room, int booking, SeatRecordingSegment sent, CancellationToken cancellation)
    {
        if (sent.Until - sent.From > SegmentTimeRules.Margin)
        {
            return (null, RecordingRefusal.PieceBeyondBooking);
        }

        var appointed = (await GetCustodyState()).Appointed.Where(one => one.Centre == sent.Centre);
        if (!SealedHeader.TryParse(sent.File.Span[..Math.Min(sent.File.Length, SealLimits.Header)], out var header, out _)
            || sent.File.Length < header.Length + SealLimits.Padding || PieceTerms.KeyOf(header, tender, appointed) is not { } key
            || SecretEnvelope.Open(header.Bidders[0].Envelope.Span, centreKey.Key, StanzaRole.Bidder, 0) is not { } release)
        {
            return (null, RecordingRefusal.PieceNotSealed);
        }

        var piece = new RecordedPiece(Digest.Of(sent.File.Span), sent.File.Length, sent.From, sent.Until, key.Take);
        var command = new KeepPiece(
            sent.Centre, new RecordingSource(room, sent.Seat), booking, new KeptPiece(piece, Convert.ToBase64String(release)), key);
        var state = await Grain(tender).Whole();
        if (state.Find(piece.Sm3) is { } before)
        {
            return (before.Piece, null);
        }

        if (options.Capacity > 0)
        {
            // Wait for the projection to catch up, because the store checks its capacity against the projection's total
            // of stored bytes.
            await usage.Read(cancellation);
        }

        var refusal = Precheck(state, command)
            ?? await store.Put(piece.Size, async file =>
            {
                await file.WriteAsync(sent.File, cancellation);
                return piece.Sm3;
            })
            ?? await Send(tender, command);
        return refusal is null ? (piece, null) : (null, refusal);
    }

    /// <summary>
    /// Encrypts and stores a copy of a camera's file for each booking of the room. Returns the first refusal, or null
    /// on success.
    /// </summary>
    /// <param name="occupancies">The room's bookings during the recording. Must not be empty.</param>
    public async Task<Refusal?> Receive(
        CameraFile camera,
        DateTimeOffset until,
        Stream video,
        ImmutableArray<RoomOccupancy> occupancies,
        CancellationToken cancellation)
    {
        if (await GetKeyHolders(camera.Centre) is not { } keyHolders)
        {
            return RecordingRefusal.RecordingKeepersMissing;
        }

        // Check for free space before hashing the file, because every scan retries the file while the store is full.
        if (store.Check(video.Length) is { } noRoom)
        {
            return noRoom;
        }

        video.Position = 0;
        var original = await Sm3.HashAsync(video, cancellation);
        foreach (var occupancy in occupancies)
        {
            var tender = occupancy.Tender ?? TenderRecordings.OfBooking(camera.Centre, occupancy.Booking);
            var state = await Grain(tender).Whole();

            // Skip a file that is already stored. This happens if the server stopped after importing the file but
            // before deleting it from the inbox.
            var overlapping = state.FindOverlapping(camera.Source, camera.From, until).ToArray();
            if (overlapping.Any(one => one.Original == original))
            {
                continue;
            }

            if (overlapping.Length > 0)
            {
                return RecordingRefusal.CamerasShareName;
            }

            if (state.Takes.Count >= TenderRecordings.MostTakes)
            {
                return RecordingRefusal.TooManyPieces;
            }

            if (await Seal(tender, occupancy.Booking) is { } refusal)
            {
                return refusal;
            }
        }

        return null;

        async Task<Refusal?> Seal(TenderId tender, int booking)
        {
            var request = PieceTerms.Of(tender, centreKey.Certificate, keyHolders, options.PieceSeconds, time.GetUtcNow()).Request(RandomNumberGenerator.Fill);
            var secrets = SealSecrets.Draw(RandomNumberGenerator.Fill);
            SealRecord? record = null;
            var refusal = await store.Put(video.Length, async file =>
                (record = await Sealer.SealAsync(request, secrets, video, file, cancellation: cancellation)).FileDigest);
            await using var stored = record is null ? null : store.Open(record.FileDigest);
            if (refusal is not null || stored is null || (await SealedHeader.ReadAsync(stored, cancellation)).Header is not { } header)
            {
                return refusal ?? RecordingRefusal.RecordingStoreAway;
            }

            var piece = new RecordedPiece(record!.FileDigest, record.FileLength, camera.From, until, request.Lot, original);
            var kept = new KeptPiece(piece, Convert.ToBase64String(SecretEnvelope.Message(StanzaRole.Bidder, 0, secrets.B)));
            return await Send(tender, new KeepPiece(camera.Centre, camera.Source, booking, kept, PieceTerms.KeyOf(header, tender, [keyHolders])!));
        }
    }

    public async Task<Refusal?> Send(TenderId tender, RecordingCommand command)
    {
        using var ticket = sequencer.IssueTicket(StreamId.Of(IRecordingsGrain.Kind, tender.Value).Value);
        return (await Grain(tender).Send(ticket, NewId(), Actor.Platform, command)).Refusal;
    }

    /// <summary>
    /// Records in the journal that camera files were discarded. The call is idempotent, because the deletion of the
    /// files may be retried.
    /// </summary>
    public async Task RecordDiscarded(DiscardedCameraFiles files)
    {
        using var ticket = sequencer.IssueTicket(StreamId.Of(IKeepersGrain.Kind, IKeepersGrain.Key).Value);
        var id = CommandId.Create(Digest.Of(System.Text.Json.JsonSerializer.SerializeToUtf8Bytes(files, GrainJson.Options)).ToString());
        await GetCustodyGrain().Send(ticket, id, Actor.Platform, new DiscardUnbooked(files));
    }

    public IRecordingsGrain Grain(TenderId tender) => grains.GetGrain<IRecordingsGrain>(tender.Value);

    private static bool IsCheckedIn(Actor occupant, SeatOccupancy occupancy) => occupancy.CheckIn is { } checkIn && occupant.Is(checkIn.Certificate);

    private static TenderId TenderOf(CentreId? centre, SeatOccupancy occupancy) =>
        occupancy.Booking.Tender ?? TenderRecordings.OfBooking(centre, occupancy.Booking.Number);

    private static CommandId NewId() => CommandId.Create(RandomNumberGenerator.GetHexString(32, lowercase: true));

    /// <summary>
    /// Checks the command against the recording rules without executing it, so that a segment that would be refused is
    /// never stored.
    /// </summary>
    private Refusal? Precheck(TenderRecordings state, RecordingCommand command) =>
        (RecordingRules.Decide(
            state, new CommandEnvelope<RecordingCommand>(NewId(), Actor.Platform, time.GetUtcNow(), command))
            as Decision<RecordingEvent>.Refused)?.Refusal;

    private async Task<RecordingKeyShareHolders?> GetKeyHolders(CentreId? centre)
    {
        _keyHoldersRequested[InstalledCentre.IdentifierOf(centre)] = true;
        return (await GetCustodyState()).Of(centre);
    }

    private IKeepersGrain GetCustodyGrain() => grains.GetGrain<IKeepersGrain>(IKeepersGrain.Key);

    private Task<RecordingCustodyState> GetCustodyState() => GetCustodyGrain().Book();
}
