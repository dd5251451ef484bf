using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Feeds;

/// <summary>What a party asks of its subscriptions; each command stands beside the event that it makes.</summary>
public abstract record SubscriptionCommand
{
    private protected SubscriptionCommand()
    {
    }

    /// <summary>What is asked for is so already.</summary>
    private protected static Decision<SubscriptionEvent> Nothing => ImmutableArray<SubscriptionEvent>.Empty;

    /// <summary>What the rules say of it once it is the party's own, refusals in the order of <see cref="FeedRefusal"/>.</summary>
    internal abstract Decision<SubscriptionEvent> Decide(Subscriptions subscriptions, Act<SubscriptionCommand> act);
}

/// <summary>What happened to a party's subscriptions; all of it is restricted, and in no record. The JSON of each is for ever: golden files pin it.</summary>
public abstract record SubscriptionEvent : IActEvent
{
    private protected SubscriptionEvent()
    {
    }

    /// <summary>When the act was received.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>In whose name, with which certificate and in which role it was done.</summary>
    public required Actor By { get; init; }

    /// <summary>The subscriptions after it. Total: it is taken in every state, and never throws.</summary>
    internal abstract Subscriptions Evolve(Subscriptions subscriptions);
}
