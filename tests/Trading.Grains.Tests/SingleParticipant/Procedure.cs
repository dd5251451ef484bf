using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>
/// A tender, sale or draw in memory. Its honest participants follow their tasks in working hours, and stay late only to
/// finish what is in front of them.
/// </summary>
internal abstract class Procedure
{
    private const string Wait = "wait";

    /// <summary>What is not finished after this time never will be.</summary>
    private static readonly TimeSpan Horizon = TimeSpan.FromDays(165);

    /// <summary>How long people wait after hours for a moment that they know of.</summary>
    private static readonly TimeSpan Overtime = TimeSpan.FromMinutes(30);

    private static readonly TimeSpan[] Waits =
    [
        TimeSpan.FromMinutes(35), TimeSpan.FromHours(2), TimeSpan.FromDays(1), TimeSpan.FromDays(3),
        TimeSpan.FromDays(6),
    ];

    private ImmutableDictionary<string, int> _counts = ImmutableDictionary<string, int>.Empty;
    private DateTimeOffset? _end;
    private DateTimeOffset _silentUntil;
    private bool _staysLate = true;
    private int _turn;

    public abstract DateTimeOffset Now { get; protected set; }

    public DateOnly Today => BeijingDay.Of(Now);

    /// <summary>The participants who take turns at deviating.</summary>
    public abstract IReadOnlyList<Participant> Cast { get; }

    /// <summary>The procedure's commands, from the catalogue.</summary>
    public abstract IReadOnlyList<Type> Commands { get; }

    /// <summary>Whether the procedure is over and no deposit is still held.</summary>
    public abstract bool IsFinished { get; }

    /// <summary>The participant that has deviated, if any has.</summary>
    public Participant? Deviant { get; private set; }

    public ImmutableList<Step> Steps { get; private set; } = [];

    /// <summary>The last honest step, in the form of <see cref="Move.After"/>.</summary>
    public string Position { get; private set; } = Move.Start;

    public string? LastRefusal { get; protected set; }

    /// <summary>How often in a row nobody had anything to do.</summary>
    public int IdleWaits { get; private set; }

    /// <summary>Everybody who may have a task now.</summary>
    public virtual IReadOnlyList<Participant> Present => Cast;

    /// <summary>The end of a running countdown, or null.</summary>
    public virtual DateTimeOffset? Countdown => null;

    protected abstract TimeSpan TimePerStep { get; }

    /// <summary>The next scheduled moment, if nothing can be expected of anybody before it.</summary>
    protected virtual DateTimeOffset? NextMoment => null;

    public virtual Procedure Copy() => (Procedure)MemberwiseClone();

    /// <summary>The right outcome and the real one, for each lot.</summary>
    public abstract IEnumerable<(Facts Facts, Outcome Outcome)> Results();

    /// <summary>The ids of the alerts that the product has recorded, and of its current warnings.</summary>
    public abstract IEnumerable<string> Alerts();

    /// <summary>The failed checks of the public and restricted archives.</summary>
    public abstract IEnumerable<string> VerifyArchives();

    /// <summary>Whether the catalogue allows the command in the current stage. This only saves time.</summary>
    public virtual bool IsInStage(Type command) => true;

    public bool IsSilent(Participant participant) => participant == Deviant && Now < _silentUntil;

    public bool HasReached(string position) => position == Move.Start
        || (position.Split('#') is [var name, var count] && _counts.GetValueOrDefault(name) >= int.Parse(count, null));

    public bool HasSent<TCommand>() => Steps.Exists(step => step is { IsDeviation: false, Command: TCommand });

    /// <summary>
    /// Sends a command out of turn, and returns whether it was accepted. If the choices name a
    /// <see cref="Move.Changed"/> member, the command is the deviant's own duty with another value there.
    /// </summary>
    public bool Deviate(Participant deviant, Type command, Choices choices)
    {
        LastRefusal = null;
        var built = choices.Made.TryGetValue(Move.Changed, out var member)
            ? ChangeDuty(deviant, command, member, choices)
            : Build(deviant, command, choices);
        if (built is null || !Send(deviant, built))
        {
            return false;
        }

        Deviant = deviant;
        Record(new(deviant, CommandGenerator.NameOf(command), built.Command, IsDeviation: true, Now, built.Lot));
        return true;
    }

    public void FallSilent(Participant deviant, Choices choices)
    {
        (Deviant, _silentUntil) = (deviant, Now.AddDays(choices.Pick("days", 1_000, 1_000, 3, 20, 45)));
        Steps = Steps.Add(new(deviant, Move.Silence, null, IsDeviation: true, Now));
    }

    /// <summary>The deviant leaves its tasks until the night, or until the last seconds of a countdown.</summary>
    public void Delay(Participant deviant, Choices choices)
    {
        var (silentUntil, night) = (_silentUntil, OfficeHours.NightAfter(Now));
        var waitsForCountdown = choices.Pick("until", Move.Night, Move.LastSecond) == Move.LastSecond;
        (Deviant, _silentUntil) = (deviant, DateTimeOffset.MaxValue);
        Steps = Steps.Add(new(deviant, Move.Delay, null, IsDeviation: true, Now));
        while ((waitsForCountdown ? Countdown?.AddSeconds(-2) : night) is { } until && Now < until && Advance(until))
        {
        }

        _silentUntil = silentUntil;
    }

    /// <summary>Takes the next honest step or lets time pass. Returns false once nothing more will happen.</summary>
    /// <param name="limit">A time that no wait may pass.</param>
    public bool Advance(DateTimeOffset? limit = null)
    {
        _end ??= Now + Horizon;
        if ((_staysLate || OfficeHours.Include(Now)) && TakeAnyTurn())
        {
            return true;
        }

        if (IsFinished || Now > _end)
        {
            return false;
        }

        var scheduled = NextMoment;
        _staysLate &= scheduled - Now <= Overtime;
        var next = scheduled ?? Now + Waits[Math.Min(IdleWaits, Waits.Length - 1)];
        next = _staysLate ? next : OfficeHours.From(OfficeHours.Include(Now) ? next : Now);
        (Now, IdleWaits, _turn) = (limit < next ? limit.Value : next, scheduled is null ? IdleWaits + 1 : 0, 0);
        RunPlatform();
        Count(Wait);
        return true;
    }

    /// <summary>The commands that an honest participant would send now, most urgent first.</summary>
    protected abstract IEnumerable<Addressed> DutiesOf(Participant participant);

    /// <summary>The lots that a command can go to, or just null outside tenders.</summary>
    protected virtual LotId?[] Addresses => [null];

    protected abstract ICommandValues ValuesOf(LotId? lot);

    /// <summary>
    /// Adds the facts that the server adds, and sends the command. Returns whether it was accepted and had any effect.
    /// </summary>
    protected abstract bool Send(Participant sender, Addressed command);

    /// <summary>Sends the commands that the server sends by itself.</summary>
    protected abstract void RunPlatform();

    protected static IEnumerable<Addressed> Address(IEnumerable<object?> commands, LotId? lot = null) =>
        commands.OfType<object>().Select(command => new Addressed(command, lot));

    private Addressed? Build(Participant deviant, Type command, Choices choices)
    {
        var lot = choices.Pick("lot", Addresses);
        return new CommandGenerator(ValuesOf(lot), deviant, command, choices).Build() is { } built
            ? new(built, lot) : null;
    }

    private Addressed? ChangeDuty(Participant deviant, Type command, string member, Choices choices)
    {
        var duties = DutiesOf(deviant).Where(one => one.Command.GetType() == command).ToArray();
        if (duties.Length == 0)
        {
            return null;
        }

        var duty = duties[choices.Pick("duty", [.. Enumerable.Range(0, duties.Length)])];
        var changed = new CommandGenerator(ValuesOf(duty.Lot), deviant, command, choices).Change(duty.Command, member);
        return changed is null ? null : duty with { Command = changed };
    }

    private bool TakeAnyTurn()
    {
        var present = Present;
        for (var tried = 0; tried < present.Count; tried++)
        {
            if (TakeTurn(present[_turn++ % present.Count]))
            {
                return true;
            }
        }

        return Array.Find(Participant.StandIns, one => one.Role == Deviant?.Role) is { } standIn && TakeTurn(standIn);
    }

    private bool TakeTurn(Participant participant)
    {
        if (IsSilent(participant) || DutiesOf(participant).FirstOrDefault(one => Send(participant, one)) is not { } duty)
        {
            return false;
        }

        var name = CommandGenerator.NameOf(duty.Command.GetType());
        _staysLate = true;
        Record(new(participant, name, duty.Command, IsDeviation: false, Now, duty.Lot));
        Count(name);
        return true;
    }

    private void Record(Step step)
    {
        (Steps, IdleWaits) = (Steps.Add(step), 0);
        Now += TimePerStep;
        RunPlatform();
    }

    private void Count(string name)
    {
        _counts = _counts.SetItem(name, _counts.GetValueOrDefault(name) + 1);
        Position = $"{name}#{_counts[name]}";
    }
}
