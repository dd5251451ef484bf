using System.Reflection;
using System.Text.Json.Nodes;
using Trading.Application.Platform;
using Trading.Grains.Documents;
using Trading.Grains.Shell;
using Trading.Web.Platform.Api;

namespace Trading.Web.Platform.OpenApi;

/// <summary>
/// The schema of refusal codes. It lists them without declaring an enum, so that older clients can still parse problems with new codes.
/// </summary>
internal static class RefusalCodes
{
    public const string Name = "RefusalCode";

    private const BindingFlags Static = BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic;

    public static JsonObject Schema() => new()
    {
        ["type"] = "string",
        ["description"] =
            "A stable code that identifies why the request was refused. Later releases add codes: treat one that you do not know by its status. x-codes lists today's by status.",
        ["x-codes"] = new JsonObject(All().Distinct().Order(StringComparer.Ordinal).GroupBy(RefusalStatusCodes.Of).OrderBy(same => same.Key)
            .Select(same => KeyValuePair.Create($"{same.Key}", (JsonNode?)OpenApiSchemaBuilder.StringArray(same)))),
    };

    /// <summary>Finds the static refusal fields by reflection.</summary>
    internal static IEnumerable<Refusal> Declared() => Types().SelectMany(type => type.GetFields(Static))
        .Where(field => field.FieldType == typeof(Refusal)).Select(field => field.GetValue(null)).OfType<Refusal>();

    /// <summary>Finds the factory methods of <see cref="ApiRefusals"/> and the document store, each named after its code.</summary>
    internal static IEnumerable<MethodInfo> Factories() => Types().Where(type => type == typeof(ApiRefusals) || type.Name == "DocumentRefusals")
        .SelectMany(type => type.GetMethods(BindingFlags.Static | BindingFlags.Public))
        .Where(method => method.ReturnType == typeof(Refusal) || method.ReturnType == typeof(DocumentRefusedException));

    private static IEnumerable<string> All() => Declared().Select(refusal => refusal.Code).Concat(Factories().Select(method => method.Name));

    private static IEnumerable<Type> Types() =>
        new[] { typeof(Refusal).Assembly, Assembly.Load("Trading.Silo"), typeof(ApiRefusals).Assembly, typeof(RefusalCodes).Assembly }
            .SelectMany(assembly => assembly.GetTypes()).Where(type => !type.ContainsGenericParameters);
}
