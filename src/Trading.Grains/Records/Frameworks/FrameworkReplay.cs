using Trading.Grains.Frameworks;
using Trading.Grains.Shell;

namespace Trading.Grains.Records;

/// <summary>Replays a framework agreement's commands.</summary>
internal sealed class FrameworkReplay(FrameworkArchive record)
    : CommandReplay<Framework, FrameworkEvent>(record, record.Acts, FrameworkRules.Initial(record.Id))
{
    protected override Framework Evolve(Framework state, FrameworkEvent @event) => FrameworkRules.Evolve(state, @event);

    /// <summary>
    /// A public archive omits suppliers' applications, but an admission cannot be replayed without one. This method
    /// first rebuilds and applies the application, using the data and the supplier's signature in the admission event.
    /// </summary>
    protected override Framework StateBefore(Framework state, FrameworkEvent first, int at)
    {
        if (Record.Manifest.Restricted || first is not EntrantAdmitted { Asked: var application } admitted)
        {
            return state;
        }

        var decision = FrameworkRules.Decide(
            state,
            new CommandEnvelope<FrameworkCommand>(
                ReplayCommandId,
                application.By,
                application.At,
                new ApplyToFramework(admitted.Agreement, application.Signed)));
        return decision is Decision<FrameworkEvent>.Accepted { Events: [var applied] } ? applied.Evolve(state)
            : throw new CheckFailedException(
                "a supplier was admitted to the framework agreement, but its application should have been refused: "
                + $"{(decision as Decision<FrameworkEvent>.Refused)?.Refusal.Code}");
    }

    protected override Decision<FrameworkEvent>? Decide(Framework before, FrameworkEvent first, int at) => first.ToCommand() is { } command
        ? FrameworkRules.Decide(
            before,
            new CommandEnvelope<FrameworkCommand>(
                ReplayCommandId, first.By, first.At, command) { Law = LawAt(at, before.NotedLaw) })
        : null;

    protected override Step HandleWithheld(Framework state, ArchivedEventHeader line) => new(state with { Events = state.Events + 1 }, 1, null);
}
