using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Recordings;

/// <summary>
/// A key-share holder asks a second holder to approve playback of a tender's recordings (申请调阅). Has no effect if the
/// sender already has a request that awaits approval.
/// </summary>
[Act("申请调阅录音录像", "Requests a second key-share holder's approval to open a tender's recordings, with a reason.")]
[By(Role.Attestation, Role.Supervisor, Role.Reception)]
public sealed record RequestPlayback(string Reason) : RecordingKeeperCommand
{
    private protected override Decision<RecordingEvent> Decide(
        TenderRecordings state, CommandEnvelope<RecordingCommand> act, int keeper)
    {
        var (person, now) = (Keepers.People[keeper - 1], act.ReceivedAt);
        if (string.IsNullOrWhiteSpace(Reason)
            || Reason.Length > Playback.ReasonCharacters
            || Reason.Any(char.IsControl))
        {
            return RecordingRefusal.PlaybackUnexplained;
        }

        var hasPendingRequest = state.Playbacks
            .Any(one => one.Keeper == keeper && one.AllowedBy is null && one.IsActive(Keepers, now));
        if (hasPendingRequest)
        {
            return Nothing;
        }

        if (state.Playbacks.Length >= TenderRecordings.MostPlaybacks)
        {
            return RecordingRefusal.TooManyPlaybacks;
        }

        return new PlaybackRequested(
            state.Playbacks.Length + 1, keeper, person.Name, person.Key, Reason,
            now.AddHours(Playback.Hours)) { At = now, By = act.Actor };
    }
}

[Title("申请调阅录音录像", "Playback of recordings requested")]
[Visible(Visibility.Restricted)]
public sealed record PlaybackRequested(int Number, int Keeper, string Name, Digest Key, string Reason, DateTimeOffset Until) : RecordingEvent
{
    public Playback Playback() => new(Number, Keeper, Name, Key, Reason, At, Until);

    internal override TenderRecordings Evolve(TenderRecordings state) =>
        state with { Playbacks = [.. state.Playbacks.Select(one => one.Until <= At ? one with { Shares = null } : one), Playback()] };
}

/// <summary>
/// Approves a playback request (会同调阅). A second key-share holder passes key shares to the requester, encrypted so that
/// the centre cannot read them. Has no effect if the request is already approved.
/// </summary>
/// <param name="Shares">
/// The approver's key shares, encrypted for the requester and encoded in base64; see <see cref="RecordingKeyShares"/>.
/// </param>
[Act("会同调阅录音录像", "Approves access by passing the second holder's key shares to the requester.")]
[By(Role.Attestation, Role.Supervisor, Role.Reception)]
public sealed record AllowPlayback(int Number, string Shares) : RecordingKeeperCommand
{
    private protected override Decision<RecordingEvent> Decide(
        TenderRecordings state, CommandEnvelope<RecordingCommand> act, int keeper)
    {
        if (state.Playbacks.FirstOrDefault(one => one.Number == Number) is not { } playback)
        {
            return RecordingRefusal.PlaybackUnknown;
        }

        if (!playback.IsActive(Keepers, act.ReceivedAt))
        {
            return RecordingRefusal.PlaybackOver;
        }

        if (playback.Keeper == keeper)
        {
            return RecordingRefusal.SecondKeeperNeeded;
        }

        if (playback.AllowedBy is not null)
        {
            return Nothing;
        }

        if (!RecordingKeyShares.IsEnvelopeFor(Shares, Keepers.People[playback.Keeper - 1]))
        {
            return RecordingRefusal.KeeperEnvelopeWrong;
        }

        return new PlaybackAllowed(
            Number, Keepers.People[keeper - 1].Name, Shares) { At = act.ReceivedAt, By = act.Actor };
    }
}

[Title("会同调阅录音录像", "Playback of recordings allowed")]
[Visible(Visibility.Restricted)]
public sealed record PlaybackAllowed(int Number, string Name, string Shares) : RecordingEvent
{
    internal override TenderRecordings Evolve(TenderRecordings state) =>
        state with { Playbacks = [.. state.Playbacks.Select(one => one.Number == Number ? one with { AllowedBy = Name, Shares = Shares } : one)] };
}

/// <summary>
/// Logs that a user views a recording segment (查看). The server hands out the centre's decryption secret for the segment
/// only after the viewing is logged.
/// </summary>
[Act("查看录音录像片段", "Logs access to one segment and returns the centre's secret for it.")]
[By(Role.Attestation, Role.Supervisor, Role.Reception)]
public sealed record PlayPiece(int Number, Digest Piece) : RecordingKeeperCommand
{
    private protected override Decision<RecordingEvent> Decide(
        TenderRecordings state, CommandEnvelope<RecordingCommand> act, int keeper)
    {
        if (state.Playbacks.FirstOrDefault(one => one.Number == Number) is not { } playback
            || playback.Keeper != keeper)
        {
            return RecordingRefusal.PlaybackUnknown;
        }

        if (!playback.IsActive(Keepers, act.ReceivedAt))
        {
            return RecordingRefusal.PlaybackOver;
        }

        if (playback.AllowedBy is null)
        {
            return RecordingRefusal.SecondKeeperNeeded;
        }

        if (state.Find(Piece) is null)
        {
            return RecordingRefusal.PieceUnknown;
        }

        return new PiecePlayed(Number, Piece) { At = act.ReceivedAt, By = act.Actor };
    }
}

[Title("查看录音录像片段", "Recording segment played")]
[Visible(Visibility.Restricted)]
public sealed record PiecePlayed(int Number, Digest Piece) : RecordingEvent
{
    internal override TenderRecordings Evolve(TenderRecordings state) =>
        state with { Playbacks = [.. state.Playbacks.Select(one => one.Number == Number ? one with { Played = one.Played + 1 } : one)] };
}
