using System.Collections.Immutable;
using System.Reflection;
using Trading.Grains.Shell;

namespace Trading.Application.Platform;

/// <summary>
/// The refusals that some assemblies declare. A refusal that was stored or sent between nodes is looked up by its code.
/// </summary>
internal sealed class RefusalCatalog
{
    private const BindingFlags Static = BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic;

    private static readonly Lazy<RefusalCatalog> Rules = new(() => new(typeof(Refusal).Assembly));

    private readonly ILookup<string, RefusalDefinition> _byCode;

    public RefusalCatalog(params Assembly[] assemblies)
    {
        var lists =
            from assembly in assemblies
            from type in assembly.GetTypes()
            from field in type.GetFields(Static)
            where field.FieldType == typeof(RefusalList)
            select (RefusalList)field.GetValue(null)!;
        All = [.. lists.Where(list => !list.IsOnlyForPages).SelectMany(list => list.Definitions)];
        _byCode = All.ToLookup(definition => definition.Refusal.Code, StringComparer.Ordinal);
    }

    /// <summary>The refusals of the business rules.</summary>
    public static RefusalCatalog OfRules => Rules.Value;

    /// <summary>The definitions. Some codes have several, which differ only in their texts.</summary>
    public ImmutableArray<RefusalDefinition> All { get; }

    public RefusalDefinition? Find(string code) => _byCode[code].FirstOrDefault();
}
