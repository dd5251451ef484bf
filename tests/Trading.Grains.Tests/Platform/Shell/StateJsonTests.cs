using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Trading.Grains.Auctions;
using Trading.Grains.Draws;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Auctions;
using Trading.Grains.Tests.Records;
using Trading.Grains.Tests.Tenders.Support;

namespace Trading.Grains.Tests.Shell;

/// <summary>
/// A state restored from a snapshot must be complete and behave like the state built from the events.
/// </summary>
[Trait(TestTier.Name, TestTier.Standard)]
public sealed class StateJsonTests
{
    [Fact]
    public void Snapshots_include_every_member_of_every_state()
    {
        var missing = new List<string>();
        var seen = new HashSet<Type>();
        foreach (var grain in typeof(GrainJson).Assembly.GetTypes().Where(type => !type.IsAbstract && type.IsSubclassOf(typeof(Grain))))
        {
            Visit(grain.BaseType!.GenericTypeArguments[0]);
        }

        Assert.True(seen.Count > 300);
        Assert.True(missing.Count == 0, string.Join(' ', missing));

        void Visit(Type type)
        {
            if (!seen.Add(type))
            {
                return;
            }

            var info = StateJson.Options.GetTypeInfo(type);
            foreach (var part in new[] { info.ElementType, info.KeyType }.OfType<Type>()
                .Concat(info.PolymorphismOptions?.DerivedTypes.Select(member => member.DerivedType) ?? [])
                .Concat(info.Properties.Select(property => property.PropertyType)))
            {
                Visit(part);
            }

            if (info.Kind != JsonTypeInfoKind.Object || type.IsAbstract)
            {
                return;
            }

            var written = info.Properties.Select(property => ((MemberInfo)property.AttributeProvider!).Name).ToHashSet();
            for (var part = type; part is not null && part != typeof(object); part = part.BaseType)
            {
                missing.AddRange(part.GetFields(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly)
                    .Select(PropertyNameOf)
                    .Where(name => !written.Contains(name) && !MayBeOmitted(part, name))
                    .Select(name => $"{part.Name}.{name}"));
            }
        }
    }

    [Fact]
    public void A_tender_restored_from_a_snapshot_produces_the_same_events_for_every_command() => AssertSameDecisions(TenderStageFixture.Recorded.Acts, TenderRules.Decide);

    [Fact]
    public void A_draw_restored_from_a_snapshot_produces_the_same_events_for_every_command() => AssertSameDecisions(DrawArchiveFixture.Called.Story.Acts, DrawRules.Decide);

    [Fact]
    public void An_auction_restored_from_a_snapshot_produces_the_same_events_for_every_command() => AssertSameDecisions(
        new[] { AuctionArchiveFixture.Sold, AuctionArchiveFixture.Lottery, AuctionArchiveFixture.Reserved }.SelectMany(scene => scene.Story.Acts), AuctionRules.Decide);

    [Fact]
    public void Restoring_an_auction_snapshot_keeps_only_the_newest_offers_of_a_long_history()
    {
        var top = default(AcceptedOffer);
        for (var i = 0; i < 2 * OfferHistoryJsonConverter.MaxOffers; i++)
        {
            top = new AcceptedOffer(top, new OfferAccepted(1, new Trading.Evaluation.Money(i), null, null, null) { At = AuctionFixture.Noon, By = Actor.Platform });
        }

        var restored = RoundTrip(new Auction(AuctionId.Create("A1")) { Top = top }).Top!;
        Assert.Equal(top!.Down().Take(OfferHistoryJsonConverter.MaxOffers).Select(OfferView.Of), restored.Down().Select(OfferView.Of));
    }

    /// <summary>Returns the name of the property that a field backs, or else the field's own name.</summary>
    private static string PropertyNameOf(FieldInfo field)
    {
        if (field.IsDefined(typeof(CompilerGeneratedAttribute)))
        {
            return field.Name.TrimStart('<').Split('>')[0];
        }

        return (field.DeclaringType, field.Name) == (typeof(SealedPart), "_header") ? nameof(SealedPart.Header) : field.Name;
    }

    /// <summary>
    /// Returns whether a snapshot may omit the member. The applicable law may be omitted because it is set again for
    /// each command, and derived values because they are recomputed.
    /// </summary>
    private static bool MayBeOmitted(Type type, string name) =>
        type.GetProperty(name) is { } property && (property.IsDefined(typeof(JsonIgnoreAttribute)) || (type, name) == (typeof(Notice), nameof(Notice.PolicySm3)));

    private static void AssertSameDecisions<TState, TCommand, TEvent>(
        IEnumerable<(TState Before, CommandEnvelope<TCommand> Act)> steps, Func<TState, CommandEnvelope<TCommand>, Decision<TEvent>> decide)
        where TEvent : class
    {
        foreach (var (before, command) in steps)
        {
            Assert.Equal(EventsAsJson(decide(before, command)), EventsAsJson(decide(RoundTrip(before), command)));
        }
    }

    private static string EventsAsJson<TEvent>(Decision<TEvent> decision) where TEvent : class => string.Join('\n', Assert.IsType<Decision<TEvent>.Accepted>(decision).Events
        .Select(e => JsonSerializer.Serialize(e, GrainJson.Options)));

    private static TState RoundTrip<TState>(TState state) =>
        JsonSerializer.Deserialize<TState>(JsonSerializer.Serialize(state, StateJson.Options), StateJson.Options)!;
}
