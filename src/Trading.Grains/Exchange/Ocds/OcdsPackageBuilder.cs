using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Trading.Grains.Shell;

namespace Trading.Grains.Ocds;

/// <summary>
/// Builds Open Contracting Data Standard release packages and record packages. A record includes the compiled release
/// of one contracting process (OCDS 1.1, Merging).
/// </summary>
public static class OcdsPackageBuilder
{
    private const string Version = "1.1";

    /// <summary>The URL of the OCDS extension that describes bids and their prices.</summary>
    private const string BidExtensionUrl = "https://raw.githubusercontent.com/open-contracting-extensions/ocds_bid_extension/master/extension.json";

    /// <summary>Builds an OCDS release package from one page of releases.</summary>
    /// <param name="next">Address of the next page; null on the last.</param>
    public static JsonObject Package(OcdsPublisher publisher, string uri, IReadOnlyCollection<OcdsRelease> releases, DateTimeOffset now, string? next = null)
    {
        var package = CreatePackageHeader(publisher, uri, releases, now);
        package["releases"] = new JsonArray([.. releases.Select(release => release.Json.DeepClone())]);
        if (next is not null)
        {
            package["links"] = new JsonObject { ["next"] = next };
        }

        return package;
    }

    /// <summary>Builds a process's record package: its releases and their compiled release.</summary>
    public static JsonObject RecordPackage(OcdsPublisher publisher, string uri, ImmutableArray<OcdsRelease> releases)
    {
        var package = CreatePackageHeader(publisher, uri, releases, releases[^1].Date);
        package["records"] = new JsonArray(new JsonObject
        {
            ["ocid"] = releases[0].Ocid,
            ["releases"] = new JsonArray([.. releases.Select(release => release.Json.DeepClone())]),
            ["compiledRelease"] = Compile(releases),
        });
        return package;
    }

    /// <summary>Merges releases. The latest value of each field wins, and array items are merged by id.</summary>
    public static JsonObject Compile(ImmutableArray<OcdsRelease> releases)
    {
        var compiled = releases.Aggregate(new JsonObject(), (merged, release) => Merge(merged, release.Json));
        (compiled["id"], compiled["tag"]) = ($"{releases[0].Ocid}-{compiled["date"]}", new JsonArray("compiled"));
        return compiled;
    }

    private static JsonObject Merge(JsonObject before, JsonObject after)
    {
        foreach (var (name, value) in after)
        {
            before[name] = (before[name], value) switch
            {
                (JsonObject old, JsonObject changed) => Merge(old, changed).DeepClone(),
                (JsonArray old, JsonArray changed) when old.Concat(changed).All(entry => IdOf(entry) is not null) => Merge(old, changed).DeepClone(),
                _ => value?.DeepClone(),
            };
        }

        return before;
    }

    private static JsonArray Merge(JsonArray before, JsonArray after)
    {
        foreach (var entry in after.Cast<JsonObject>())
        {
            if (before.Cast<JsonObject>().FirstOrDefault(old => IdOf(old) == IdOf(entry)) is { } old)
            {
                Merge(old, entry);
            }
            else
            {
                before.Add(entry.DeepClone());
            }
        }

        return before;
    }

    private static string? IdOf(JsonNode? entry) => entry is JsonObject one ? one["id"]?.ToString() : null;

    private static JsonObject CreatePackageHeader(OcdsPublisher publisher, string uri, IReadOnlyCollection<OcdsRelease> releases, DateTimeOffset at) => new()
    {
        ["uri"] = uri, ["version"] = Version, ["extensions"] = new JsonArray(BidExtensionUrl),
        ["publishedDate"] = UtcText.Of(releases.Count == 0 ? at : releases.Max(release => release.Date)),
        ["publisher"] = new JsonObject { ["name"] = publisher.Name, ["uid"] = publisher.Party.Value, ["uri"] = publisher.Site },
    };
}
