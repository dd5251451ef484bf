using Trading.Client.Messages;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Grains.Venues;
using Trading.Grains.Workstations;

namespace Trading.Client;

public sealed partial class CentreClient
{
    /// <summary>Sends a command that adds, books or releases rooms and seats at the caller's centre.</summary>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public Task<ActAnswer> Execute(VenueCommand command, CommandId? id = null, CancellationToken cancellation = default) =>
        PostCommand($"api/venues/acts/{GrainJson.NameOf(command.GetType())}", command, id, cancellation);

    /// <summary>
    /// Returns the evaluation seats and their bookings for the centre and day that <c>door</c> identifies.
    /// </summary>
    public Task<SeatDayView> Seats(DoorId door, CancellationToken cancellation = default) =>
        Send<SeatDayView>(
            HttpMethod.Get,
            FormattableString.Invariant(
                $"api/venues/seats?day={door.Day:O}&centre={InstalledCentre.IdentifierOf(door.Centre)}"),
            null,
            cancellation);

    /// <summary>
    /// Returns who may enter a centre's evaluation area on one day, and who has checked in. The access is logged.
    /// </summary>
    public Task<DoorList> DoorList(DoorId door, CancellationToken cancellation = default) =>
        Send<DoorList>(HttpMethod.Get, $"api/doors/{door}", null, cancellation);

    /// <summary>
    /// Checks a person in to the evaluation area. The caller confirms the command with a fresh (step-up) signature.
    /// </summary>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public Task<ActAnswer> Admit(DoorId door, Arrival arrival, CommandId? id = null, CancellationToken cancellation = default) =>
        PostCommand($"api/doors/{door}/acts/admit_person", arrival, id, cancellation);

    /// <summary>Records that a person without a booked seat entered the evaluation area.</summary>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public Task<ActAnswer> NoteEntry(DoorId door, AreaEntry entry, CommandId? id = null, CancellationToken cancellation = default) =>
        PostCommand($"api/doors/{door}/acts/note_entry", entry, id, cancellation);

    /// <summary>
    /// Sends a command about entry to the evaluation area. Use it for commands that have no dedicated request type and
    /// method in this client.
    /// </summary>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public Task<ActAnswer> Execute(DoorId door, DoorCommand command, CommandId? id = null, CancellationToken cancellation = default) =>
        PostCommand($"api/doors/{door}/acts/{GrainJson.NameOf(command.GetType())}", command, id, cancellation);
}
