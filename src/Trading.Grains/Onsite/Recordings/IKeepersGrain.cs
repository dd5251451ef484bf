using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Recordings;

/// <summary>Centre-wide recording state: the key-share holders and the discarded camera files.</summary>
public interface IKeepersGrain : IDecidingGrain<KeepingCommand>
{
    /// <summary>The stream kind under which the journal stores this grain's events.</summary>
    const string Kind = "keeping";

    /// <summary>The key of the single grain that serves all centres.</summary>
    const string Key = "recordings";

    [AlwaysInterleave]
    Task<RecordingCustodyState> Book();
}

public sealed class KeepersGrain(GrainServices services)
    : DecidingGrain<RecordingCustodyState, KeepingCommand, RecordingCustodyEvent, RecordingCustodyRules>(services, IKeepersGrain.Kind), IKeepersGrain
{
    public Task<RecordingCustodyState> Book() => Task.FromResult(State);
}

public sealed record RecordingCustodyState
{
    /// <summary>
    /// The number of recent camera file deletions kept in the grain state. Older deletions remain in the journal.
    /// </summary>
    public const int DiscardsShown = 200;

    /// <summary>All appointments of key-share holders, oldest first.</summary>
    public ImmutableArray<RecordingKeyShareHolders> Appointed { get; init; } = [];

    /// <summary>
    /// Recent deletions of camera files, oldest first. The files were deleted because they were recorded at a time when
    /// the room was not booked.
    /// </summary>
    public ImmutableArray<DiscardedCameraFiles> Discards { get; init; } = [];

    /// <summary>Returns a centre's current key-share holders, or null.</summary>
    public RecordingKeyShareHolders? Of(CentreId? centre) => Appointed.LastOrDefault(one => one.Centre == centre);
}

/// <summary>One room's camera files for one day that were deleted because no booking covered them.</summary>
public sealed record DiscardedCameraFiles(CentreId? Centre, string Room, DateTimeOffset From, DateTimeOffset Until, int Files, long Bytes);

public sealed class RecordingCustodyRules : IDecider<RecordingCustodyState, KeepingCommand, RecordingCustodyEvent>
{
    public static RecordingCustodyState Initial(string key) => new();

    public static RecordingCustodyState Evolve(RecordingCustodyState state, RecordingCustodyEvent @event) => @event.Evolve(state);

    public static Decision<RecordingCustodyEvent> Decide(RecordingCustodyState state, CommandEnvelope<KeepingCommand> act) =>
        CommandDefinition.Of(act.Command.GetType()).By.Roles.Contains(act.Actor.Role) ? act.Command.Decide(state, act) : RecordingRefusal.RecordingRoleOther;
}

public abstract record KeepingCommand
{
    internal abstract Decision<RecordingCustodyEvent> Decide(RecordingCustodyState book, CommandEnvelope<KeepingCommand> act);
}

/// <summary>Base type of centre-wide recording events. Their JSON is permanent and pinned by golden files.</summary>
public abstract record RecordingCustodyEvent : IActEvent
{
    /// <summary>The command's receive time.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>The acting party, certificate and role.</summary>
    public required Actor By { get; init; }

    internal abstract RecordingCustodyState Evolve(RecordingCustodyState book);
}

/// <summary>
/// Appoints the key-share holders for a centre's recordings (指定保管人). The appointment grants no access to older
/// recordings. Only two people who already hold key shares for those recordings can grant it.
/// </summary>
[Act("指定录音录像保管人", "Names the three people to whom a centre's recordings are sealed from now on.", IsFinal = true)]
[By(Role.SecurityAdministrator)]
public sealed record AppointKeepers(RecordingKeyShareHolders Keepers) : KeepingCommand
{
    internal override Decision<RecordingCustodyEvent> Decide(RecordingCustodyState book, CommandEnvelope<KeepingCommand> act) =>
        Keepers.People.DistinctBy(one => one.Key).Count() != RecordingKeyShareHolders.Roles.Length
            || Keepers.People.DistinctBy(one => one.Person).Count() != RecordingKeyShareHolders.Roles.Length ? RecordingRefusal.RecordingKeepersAlike
        : book.Of(Keepers.Centre)?.People.SequenceEqual(Keepers.People) == true ? ImmutableArray<RecordingCustodyEvent>.Empty
        : new RecordingKeepersAppointed(Keepers) { At = act.ReceivedAt, By = act.Actor };
}

[Title("指定录音录像保管人", "Key-share holders for recordings appointed")]
[Visible(Visibility.Restricted)]
public sealed record RecordingKeepersAppointed(RecordingKeyShareHolders Keepers) : RecordingCustodyEvent
{
    internal override RecordingCustodyState Evolve(RecordingCustodyState book) => book with { Appointed = book.Appointed.Add(Keepers) };
}

/// <summary>
/// Records the deletion of camera files that were recorded outside any booked period. The command is sent before the
/// files are removed.
/// </summary>
[Act("清除预约时段以外的录像", "Records the deletion of camera files from outside any booking.", IsAutomatic = true)]
[By(Role.Platform)]
public sealed record DiscardUnbooked(DiscardedCameraFiles Files) : KeepingCommand
{
    internal override Decision<RecordingCustodyEvent> Decide(
        RecordingCustodyState book, CommandEnvelope<KeepingCommand> act) =>
        new UnbookedDiscarded(Files) { At = act.ReceivedAt, By = act.Actor };
}

[Title("清除预约时段以外的录像", "Recordings outside of bookings deleted")]
[Visible(Visibility.Restricted)]
public sealed record UnbookedDiscarded(DiscardedCameraFiles Files) : RecordingCustodyEvent
{
    internal override RecordingCustodyState Evolve(RecordingCustodyState book) =>
        book with { Discards = [.. book.Discards.TakeLast(RecordingCustodyState.DiscardsShown - 1), Files] };
}
