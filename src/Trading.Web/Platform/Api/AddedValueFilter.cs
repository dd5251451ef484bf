using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using Trading.Grains.Shell;

namespace Trading.Web.Platform.Api;

/// <summary>Removes from a response the <see cref="AddedValues"/> that one client release cannot read.</summary>
internal sealed class AddedValueFilter(Version release)
{
    private static readonly ILookup<Type, AddedValue> ByType = AddedValues.All.ToLookup(value => value.Type);

    private static readonly ConcurrentDictionary<Type, Version?> NewestWithin = new();

    /// <summary>Whether a response of this type can contain a value that the release does not know.</summary>
    public bool Affects(Type type) => NewestWithin.GetOrAdd(type, FindNewestWithin) > release;

    /// <summary>Filters the JSON of a response in place.</summary>
    /// <returns>False if the response as a whole depends on such a value, so that nothing could be omitted.</returns>
    public bool Apply(JsonNode? json, Type type) => Filter(json, type, isIndivisible: false);

    /// <returns>False if the node must be omitted.</returns>
    private bool Filter(JsonNode? json, Type type, bool isIndivisible)
    {
        if (json is null || !Affects(type))
        {
            return true;
        }

        var contract = ContractOf(type);
        isIndivisible |= AddedValues.Indivisible.Contains(contract.Type);
        return json switch
        {
            JsonArray items => FilterItems(items, contract, isIndivisible),
            JsonObject entries when contract.Kind == JsonTypeInfoKind.Dictionary =>
                FilterEntries(entries, contract, isIndivisible),
            JsonObject members => FilterMembers(members, contract, isIndivisible),
            _ => FilterValue(json, contract.Type),
        };
    }

    private bool FilterValue(JsonNode value, Type type)
    {
        // A broader value may be too new for this release as well.
        var name = (string?)value;
        while (FindAdded(type, name) is { } added)
        {
            name = added.Broader;
        }

        if (name is not null && name != (string?)value)
        {
            value.ReplaceWith(name);
        }

        return name is not null;
    }

    private bool FilterItems(JsonArray items, JsonTypeInfo contract, bool isIndivisible)
    {
        var omitted = items.ToArray().Where(item => !Filter(item, contract.ElementType!, isIndivisible)).ToHashSet();
        return items.RemoveAll(omitted.Contains) == 0 || !isIndivisible;
    }

    private bool FilterEntries(JsonObject entries, JsonTypeInfo contract, bool isIndivisible)
    {
        var omitted = entries.ToArray()
            .Where(entry => FindAdded(contract.KeyType!, entry.Key) is not null
                || !Filter(entry.Value, contract.ElementType!, isIndivisible))
            .ToList();
        omitted.ForEach(entry => entries.Remove(entry.Key));
        return omitted.Count == 0 || !isIndivisible;
    }

    private bool FilterMembers(JsonObject members, JsonTypeInfo contract, bool isIndivisible)
    {
        if (contract.PolymorphismOptions is { } family)
        {
            var kind = (string?)members[family.TypeDiscriminatorPropertyName];
            if (FindAdded(contract.Type, kind) is not null)
            {
                return false;
            }

            contract = ContractOf(family.DerivedTypes.First(one => Equals(one.TypeDiscriminator, kind)).DerivedType);
        }

        foreach (var property in contract.Properties)
        {
            if (Filter(members[property.Name], property.PropertyType, isIndivisible))
            {
                continue;
            }

            if (isIndivisible || !property.IsGetNullable)
            {
                return false;
            }

            members.Remove(property.Name);
        }

        return true;
    }

    private AddedValue? FindAdded(Type type, string? name) =>
        ByType[type].FirstOrDefault(value => value.Name == name && value.Since > release);

    private static Version? FindNewestWithin(Type root)
    {
        var seen = new HashSet<Type>();
        var pending = new Stack<Type>([root]);
        while (pending.TryPop(out var type))
        {
            var contract = ContractOf(type);
            if (seen.Add(contract.Type))
            {
                PartsOf(contract).ForEach(pending.Push);
            }
        }

        return seen.SelectMany(type => ByType[type]).Max(value => value.Since);
    }

    private static List<Type> PartsOf(JsonTypeInfo contract) =>
    [
        .. new[] { contract.KeyType, contract.ElementType }.OfType<Type>(),
        .. contract.Properties.Where(property => property.Get is not null).Select(property => property.PropertyType),
        .. contract.PolymorphismOptions?.DerivedTypes.Select(kind => kind.DerivedType) ?? [],
    ];

    private static JsonTypeInfo ContractOf(Type type) =>
        GrainJson.Options.GetTypeInfo(Nullable.GetUnderlyingType(type) ?? type);
}
