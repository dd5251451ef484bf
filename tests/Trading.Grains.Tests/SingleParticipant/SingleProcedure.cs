using Trading.Grains.Shell;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>A procedure without lots, which supplies the values of its own commands.</summary>
internal abstract class SingleProcedure : Procedure, ICommandValues
{
    public virtual IReadOnlyList<long> Amounts => [];

    public abstract object? BuildSpecial(Participant sender, Type command, Choices choices);

    public virtual string? StatementOf(Participant sender, string command, Choices choices) => null;

    public abstract object[]? PoolOf(Type type, string member);

    public sealed override IEnumerable<(Facts, Outcome)> Results() => [(ReadFacts(), ReadOutcome())];

    protected abstract Facts ReadFacts();

    protected abstract Outcome ReadOutcome();

    protected abstract IEnumerable<object?> CommandsOf(Participant participant);

    protected abstract bool SendCommand(Participant sender, object command);

    protected sealed override IEnumerable<Addressed> DutiesOf(Participant participant) => Address(CommandsOf(participant));

    protected sealed override ICommandValues ValuesOf(LotId? lot) => this;

    protected sealed override bool Send(Participant sender, Addressed command) => SendCommand(sender, command.Command);

    protected object? Routine(Participant sender, string command) => CommandGenerator.Routine(this, Commands, sender, command);
}
