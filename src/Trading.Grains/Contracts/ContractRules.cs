using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Grains.Contracts;

/// <summary>Checks access to a contract, then applies the command's own rule.</summary>
public sealed class ContractRules : IDecider<Contract, ContractCommand, ContractEvent>
{
    /// <summary>Maximum text length in characters.</summary>
    public const int TextLimit = 2_000;

    private const int LineLimit = 200;

    public static Contract Initial(string key) => new(ContractId.Create(key));

    public static Contract Evolve(Contract state, ContractEvent @event) =>
        @event.Law is { } law ? @event.Evolve(state) with { NotedLaw = law } : @event.Evolve(state);

    /// <summary>
    /// Validates a command and returns its events or a refusal. If the command states a version of the legal rules, two
    /// kinds of change are also recorded. A change to the contract's public details adds an event. A change to the
    /// applicable law is attached to the first event; any event type will do, because nearly all contract events have
    /// the same visibility.
    /// </summary>
    public static Decision<ContractEvent> Decide(Contract state, CommandEnvelope<ContractCommand> act)
    {
        var decision = AuthoriseAndDecide(state, act);
        if (decision is not Decision<ContractEvent>.Accepted { Events: [var first, ..] events } || act.Law is not { Switches.RecordsLaw: true, Note: var now })
        {
            return decision;
        }

        var (after, noted) = (events.Aggregate(state, Evolve), now == state.NotedLaw ? events : events.SetItem(0, first with { Law = now }));
        return ContractFacts.Of(after) is var facts && facts == after.Told ? noted : noted.Add(new ContractTold(facts) { At = act.ReceivedAt, By = act.Actor });
    }

    private static Decision<ContractEvent> AuthoriseAndDecide(Contract state, CommandEnvelope<ContractCommand> act)
    {
        if (!CommandDefinition.Of(act.Command.GetType()).By.Roles.Contains(act.Actor.Role))
        {
            return ContractRefusal.ContractRoleOther.With("role", act.Actor.Role);
        }

        if (act.Command is EnterContract)
        {
            return state.Entered is null ? act.Command.Decide(state, act) : ContractRefusal.ContractEnteredAlready;
        }

        if (state.Entered is null)
        {
            return ContractRefusal.ContractUnknown;
        }

        if (act.Command.IsOfParties && !state.IsParty(act.Actor))
        {
            return ContractRefusal.ContractPartyOther;
        }

        if (CentreRefusal.Check(state.Basis.Centre, act.Actor) is { } wrongCentre)
        {
            return wrongCentre;
        }

        if (state.Ended is not null && !act.Command.IsAfterEnd)
        {
            return ContractRefusal.ContractHasEnded;
        }

        if (act.Command.Performs(state) && CheckPerformance(state, act.Actor) is { } held)
        {
            return held;
        }

        return act.Command.Decide(state, act);
    }

    /// <summary>
    /// Refuses a command that carries out the contract while it is suspended or cancelled. Callers who are neither
    /// parties nor signatories are refused first. They must not learn of a suspension, because the ruling behind it can
    /// be confidential.
    /// </summary>
    private static Refusal? CheckPerformance(Contract state, Actor actor) =>
        !state.IsParty(actor) && !state.Papers.Any(paper => paper.Awaited.Any(signer => signer.Is(actor))) ? ContractRefusal.ContractPartyOther
        : CheckInForce(state);

    /// <summary>Refuses if the contract is cancelled or suspended.</summary>
    internal static Refusal? CheckInForce(Contract state) =>
        state.IsCancelled ? ContractRefusal.ContractCancelled : state.Holds.FirstOrDefault()?.ToRefusal();

    /// <summary>
    /// Whether a text is within the limits and consists of paragraphs that can be shown and signed unchanged.
    /// </summary>
    internal static bool IsText(string? text) =>
        text is { Length: > 0 and <= TextLimit } && text.Split('\n') is { Length: <= RecordLimits.Paragraphs } lines && lines.All(RecordForm.IsParagraph);

    internal static bool IsLine(string? text) => text is { Length: > 0 and <= LineLimit } && RecordForm.IsParagraph(text);

    internal static bool AreFiles(ImmutableArray<ContractFile> files) =>
        !files.IsDefault && files.Length <= ContractFile.Limit && files.All(file => file is not null && IsLine(file.Name) && file.Size > 0)
        && files.DistinctBy(file => file.Digest).Count() == files.Length;

    /// <summary>Whether a date is between the contract's signing and today.</summary>
    internal static bool IsBetweenSigningAndToday(Contract contract, DateOnly day, DateTimeOffset now) =>
        contract.SignedOn is { } signed && day >= signed && day <= BeijingDay.Of(now);

    internal static WorkingCalendar Calendar(CommandEnvelope<ContractCommand> act) => act.Law?.Calendar ?? WorkingCalendar.OfRelease;
}
