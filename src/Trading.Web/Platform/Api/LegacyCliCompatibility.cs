using System.Collections.Frozen;
using System.Text.Json.Nodes;

namespace Trading.Web.Platform.Api;

/// <summary>
/// Trims responses for the first release of the <c>trading</c> CLI, which rejects unknown JSON members and is still installed on bidders'
/// and custodians' computers (docs/integration/api.md).
/// </summary>
internal static class LegacyCliCompatibility
{
    private const string Any = "*";

    /// <summary>
    /// The JSON members that the first CLI release knows, grouped by type name. Each member maps to the name of its own
    /// type, or to null if it is not an object. The entry with an empty type name maps each API operation to its
    /// response type.
    /// </summary>
    private static readonly Lazy<FrozenDictionary<string, FrozenDictionary<string, string?>>> KnownMembers = new(Read);

    /// <summary>
    /// Whether a request comes from the first CLI release, which sends the role header but neither User-Agent nor
    /// Accept. Every other known client sends one of the two.
    /// </summary>
    public static bool IsLegacyCli(HttpRequest request) =>
        request.Headers is { Accept.Count: 0, UserAgent.Count: 0 } headers && headers.ContainsKey(ApiRouteMapper.RoleHeader);

    /// <summary>Whether a request has the headers of a .NET client library before version 1.4.</summary>
    public static bool IsLegacyLibrary(HttpRequest request) =>
        request.Headers is { Accept: ["*/*"], UserAgent.Count: 0 };

    /// <summary>Removes the members that the CLI does not know from the response of an operation that it uses.</summary>
    public static void TrimResponse(JsonNode? json, ApiEndpoint endpoint)
    {
        if (KnownMembers.Value[""].GetValueOrDefault(endpoint.Name) is { } type)
        {
            RemoveUnknown(json, type);
        }
    }

    /// <summary>Removes the members that the named type did not have in the first release.</summary>
    public static void RemoveUnknown(JsonNode? json, string type) => KeepOnly(json, KnownMembers.Value[type]);

    private static void KeepOnly(JsonNode? json, FrozenDictionary<string, string?> members)
    {
        foreach (var item in json as JsonArray ?? [])
        {
            KeepOnly(item, members);
        }

        foreach (var (name, value) in (json as JsonObject)?.ToArray() ?? [])
        {
            if (!members.TryGetValue(name, out var type) && !members.TryGetValue(Any, out type))
            {
                json!.AsObject().Remove(name);
            }
            else if (type is not null)
            {
                KeepOnly(value, KnownMembers.Value[type]);
            }
        }
    }

    private static FrozenDictionary<string, FrozenDictionary<string, string?>> Read()
    {
        using var file = new StreamReader(typeof(LegacyCliCompatibility).Assembly.GetManifestResourceStream("first-release-tool.txt")!);
        return file.ReadToEnd().Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries).Where(line => line[0] != '#').Select(line => line.Split(' '))
            .SelectMany(words => words is [var operation] ? [(Type: "", Member: operation)] : words[1..].Select(member => (Type: words[0], Member: member)))
            .GroupBy(one => one.Type, one => one.Member.Split('='))
            .ToFrozenDictionary(type => type.Key, type => type.ToFrozenDictionary(member => member[0], member => member.ElementAtOrDefault(1)));
    }
}
