using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// Base type of tender commands. Each command has its own file, in the folder of its phase, which holds its labels,
/// permitted roles and stages, decision logic and events. The decision logic verifies each signed statement against the
/// certificate that the statement names.
/// </summary>
public abstract record TenderCommand
{
    private protected TenderCommand()
    {
    }

    /// <summary>
    /// Returns the command's events or a refusal. Called after the checks common to all commands have passed. If
    /// several refusals apply, the one declared first in <see cref="TenderRefusal"/> is returned.
    /// </summary>
    internal abstract Decision<TenderEvent> Decide(Tender tender, CommandEnvelope<TenderCommand> act);
}

/// <summary>A command about one lot.</summary>
public abstract record LotCommand(LotId Lot) : TenderCommand
{
    internal sealed override Decision<TenderEvent> Decide(Tender tender, CommandEnvelope<TenderCommand> act) =>
        Decide(new LotCommandContext(tender, tender.Lots[Lot], act));

    /// <inheritdoc cref="TenderCommand.Decide"/>
    internal abstract Decision<TenderEvent> Decide(LotCommandContext act);
}
