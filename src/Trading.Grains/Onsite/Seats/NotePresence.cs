using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Workstations;

/// <summary>
/// Reports whether a seat appears occupied. An event is recorded only when an absence has lasted <c>LossMinutes</c>, or
/// when a recorded absence ends.
/// </summary>
/// <param name="Number">The check-in number.</param>
[Act("记载工位状态", "The platform notes that a seat has shown nobody for five minutes, or shows somebody again.", IsAutomatic = true)]
[By(Role.Platform)]
public sealed record NotePresence(int Number, SeatSign Sign, DateTimeOffset Since) : DoorCommand
{
    /// <summary>
    /// The number of minutes for which a seat must appear empty before attestation staff are asked to check it.
    /// </summary>
    public const int LossMinutes = 5;

    /// <summary>
    /// Returns the time from which the reported absence from the seat, or return to it, should be recorded; null if
    /// there is nothing to record.
    /// </summary>
    public DateTimeOffset? DueFor(SeatCheckIn found)
    {
        if (found.LeftAt is not null || !found.Seat.HasCamera)
        {
            return null;
        }

        var isRecordedAsAbsent = found.Losses is [.., { BackAt: null }];
        if (isRecordedAsAbsent)
        {
            return Sign == SeatSign.Present ? Since : null;
        }

        if (Sign == SeatSign.Present || found.Losses.Length >= DoorDay.MostLosses)
        {
            return null;
        }

        return AbsenceStart(found).AddMinutes(LossMinutes);
    }

    internal override Decision<DoorEvent> Decide(DoorDay door, CommandEnvelope<DoorCommand> act)
    {
        if (door.Find(Number) is not { } checkIn)
        {
            return EntryControlRefusal.AdmissionUnknown;
        }

        var isDue = DueFor(checkIn) <= act.ReceivedAt;
        if (!isDue)
        {
            return Nothing;
        }

        if (Sign == SeatSign.Present)
        {
            return new PresenceRegained(Number) { At = act.ReceivedAt, By = act.Actor };
        }

        return new PresenceLost(Number, AbsenceStart(checkIn), Sign) { At = act.ReceivedAt, By = act.Actor };
    }

    private DateTimeOffset AbsenceStart(SeatCheckIn checkIn) => Since > checkIn.At ? Since : checkIn.At;
}

[Title("工位五分钟无人", "Seat unattended for five minutes")]
[Visible(Visibility.Restricted)]
public sealed record PresenceLost(int Number, DateTimeOffset Since, SeatSign Cause) : DoorEvent
{
    internal override DoorDay Evolve(DoorDay door) => door.With(Number, one => one with { Losses = one.Losses.Add(new SeatLoss(Since, Cause)) });
}

[Title("工位恢复画面", "Seat attended again")]
[Visible(Visibility.Restricted)]
public sealed record PresenceRegained(int Number) : DoorEvent
{
    internal override DoorDay Evolve(DoorDay door) =>
        door.With(Number, one => one with { Losses = [.. one.Losses.Select(loss => loss with { BackAt = loss.BackAt ?? At })] });
}

/// <summary>
/// Records the result of checking a seat that appeared empty (查看工位). The result applies to all absences of that
/// check-in that have not been checked yet.
/// </summary>
/// <param name="Number">The check-in number.</param>
/// <param name="Note">The officer's observation; required if the committee member had left without permission.</param>
[Act("查看工位", "Records the result of checking a seat that appeared empty.")]
[By(Role.Attestation)]
public sealed record InspectSeat(int Number, SeatFinding Finding, string? Note = null) : DoorCommand
{
    internal override Decision<DoorEvent> Decide(DoorDay door, CommandEnvelope<DoorCommand> act)
    {
        if (door.Find(Number) is not { } checkIn)
        {
            return EntryControlRefusal.AdmissionUnknown;
        }

        var isNoteMissing = Note is null && Finding == SeatFinding.Left;
        var isNoteMalformed = Note is not null && !IsLine(Note, DoorDay.NoteCharacters);
        if (isNoteMissing || isNoteMalformed)
        {
            return EntryControlRefusal.DoorNoteWrong;
        }

        var areAllAbsencesChecked = checkIn.Losses.All(loss => loss.Look is not null);
        if (areAllAbsencesChecked)
        {
            return Nothing;
        }

        return new SeatInspected(Number, Finding, Note) { At = act.ReceivedAt, By = act.Actor };
    }
}

[Title("查看工位", "Seat viewed")]
[Visible(Visibility.Restricted)]
public sealed record SeatInspected(int Number, SeatFinding Finding, string? Note) : DoorEvent
{
    internal override DoorDay Evolve(DoorDay door) =>
        door.With(Number, one => one with { Losses = [.. one.Losses.Select(loss => loss with { Look = loss.Look ?? new SeatLook(Finding, Note, At, By) })] });
}
