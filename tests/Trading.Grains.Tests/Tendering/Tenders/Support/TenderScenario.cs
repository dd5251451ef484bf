using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Tests.Tenders.Support;

/// <summary>
/// A given-when-then scenario for a tender. It is immutable, so tests can share it and continue it differently.
/// </summary>
internal sealed record TenderScenario(Tender State, DateTimeOffset Now, ImmutableArray<TenderEvent> Events)
{
    /// <summary>The commands accepted so far, each paired with the tender's state before that command.</summary>
    public ImmutableArray<(Tender Before, CommandEnvelope<TenderCommand> Act)> Acts { get; init; } = [];

    /// <summary>The lot on which the helpers for openings, committees and negotiations act.</summary>
    public LotId Lot { get; init; } = TestTenderTerms.Lot;

    /// <summary>
    /// The law in force that is passed with each command and recorded in the event stream. If null, no law is recorded.
    /// </summary>
    public LawInForce? Law { get; init; }

    public static readonly TenderScenario Empty = new(Tender.Initial(TestTenderTerms.Id.Value), TestTenderTerms.Registered, []);

    public TenderScenario At(DateTimeOffset now) => this with { Now = now };

    public TenderScenario After(TimeSpan time) => this with { Now = Now + time };

    /// <summary>Continues as if the tender had been published without safeguards. The earlier events stay as they are.</summary>
    public TenderScenario WithLegacyTerms() => this with
    {
        State = State with
        {
            Notice = State.Notice! with { Documents = State.Notice.Documents.WithLegacyTerms() },
            Lots = State.Lots.SetItems(State.Lots.Select(lot =>
                KeyValuePair.Create(lot.Key, lot.Value with { Terms = lot.Value.Terms?.WithLegacyTerms() }))),
        },
    };

    /// <summary>Asserts that the command is accepted, and returns the scenario with its events applied.</summary>
    public TenderScenario When(Actor actor, TenderCommand command)
    {
        switch (Decide(actor, command))
        {
            case Decision<TenderEvent>.Accepted accepted:
                return this with
                {
                    State = accepted.Events.Aggregate(State, Tender.Evolve),
                    Events = Events.AddRange(accepted.Events),
                    Acts = Acts.Add((State, new CommandEnvelope<TenderCommand>(new CommandId("c"), actor, Now, command) { Law = Law })),
                };
            case Decision<TenderEvent>.Refused refused:
                throw new Xunit.Sdk.XunitException(
                    $"{command.GetType().Name} was refused: {refused.Refusal.Code} {string.Join(' ', refused.Refusal.Facts)}");
            default:
                throw new InvalidOperationException();
        }
    }

    public ImmutableArray<TenderEvent> Then(Actor actor, TenderCommand command) =>
        Assert.IsType<Decision<TenderEvent>.Accepted>(Decide(actor, command)).Events;

    public void AssertRefused(Refusal refusal, Actor actor, TenderCommand command) =>
        Assert.Equal(refusal.Code, (Decide(actor, command) as Decision<TenderEvent>.Refused)?.Refusal.Code);

    public Decision<TenderEvent> Decide(Actor actor, TenderCommand command) =>
        TenderRules.Decide(State, new CommandEnvelope<TenderCommand>(new CommandId("c"), actor, Now, command) { Law = Law });
}
