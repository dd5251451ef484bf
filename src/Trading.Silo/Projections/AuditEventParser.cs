using System.Globalization;
using System.Text.Json;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;

namespace Trading.Silo.Projections;

/// <summary>
/// Extracts for the audit history who caused an event, what it affected and its result. Only a fixed list of ids,
/// names, numbers and digests is read; free text and reasons stay in the journal.
/// </summary>
internal static class AuditEventParser
{
    private const string TenderPrefix = TenderGrain.Kind + "-";
    private const string PartyPrefix = "party-";
    private const string RefusalPrefix = "acts-";

    /// <summary>The properties that identify an event's target, in display order.</summary>
    private static readonly string[] TargetProperties =
        ["from", "to", "role", "half", "bidder", "winner", "custodian", "member", "party", "number", "index", "version", "attribution",
         "coefficient", "cause", "door", "way"];

    /// <summary>
    /// For each event type, the JSON property that holds a digest of the event's result. The audit history shows that
    /// digest as the event's "after" value.
    /// </summary>
    private static readonly Dictionary<string, string> ResultDigestProperties = new(StringComparer.Ordinal)
    {
        ["tender_published"] = "documents_sm3",
        ["documents_amended"] = "documents_sm3",
        ["window_shut"] = "text_sm3",
        ["coefficient_drawn"] = "seed",
        ["content_viewed"] = "content",
    };

    public static AuditEventData Read(RecordedEvent @event, JsonElement body)
    {
        var name = @event.Stream.Value;
        if (name.StartsWith(TenderPrefix, StringComparison.Ordinal))
        {
            return OfTender(@event, body, name[TenderPrefix.Length..]);
        }

        if (name.StartsWith(PartyPrefix, StringComparison.Ordinal))
        {
            return OfParty(@event, body, name[PartyPrefix.Length..]);
        }

        if (name.StartsWith(RefusalPrefix, StringComparison.Ordinal))
        {
            return OfRefusal(@event, body, name[RefusalPrefix.Length..]);
        }

        if (IsAccess(name))
        {
            return OfAccess(@event, body);
        }

        return WithActor(new AuditEventData(ActFamily.Other) { About = AboutOf(body), IsSupervised = true }, body);
    }

    /// <summary>Returns the names of tenders, parties and certificate holders that an event introduces.</summary>
    public static IEnumerable<(string Kind, string Id, string Name)> NamesIn(RecordedEvent @event, JsonElement body)
    {
        switch (@event.Type)
        {
            case "tender_registered":
                yield return ("tender", Text(body, "tender")!, Text(body, "name")!);
                yield return ("centre", Text(body, "tender")!, Text(body, "centre") ?? "");
                break;
            case "documents_amended" when body.GetProperty("documents").TryGetProperty("correction", out var correction):
                yield return ("tender", @event.Stream.Value[TenderPrefix.Length..], Text(correction, "name")!);
                break;
            case "party_registered":
                yield return ("party", Text(body, "code")!, Text(body, "name")!);
                yield return Person(body.GetProperty("signing"));
                break;
            case "certificate_added":
                yield return Person(body.GetProperty("certificate"));
                break;
        }
    }

    private static (string Kind, string Id, string Name) Person(JsonElement certificate) =>
        ("person", Text(certificate, "id")!, Text(certificate, "name")!);

    private static AuditEventData OfTender(RecordedEvent @event, JsonElement body, string tender) => WithActor(
        new AuditEventData(ActFamily.Tender)
        {
            IsSupervised = true,
            Tender = tender,
            Lot = Text(body, "lot"),
            About = AboutOf(body),
            After = ResultDigestOf(@event, body),
            Replaces = @event.Type == "documents_amended" ? ["tender_published", "documents_amended"] : null,
        },
        body);

    private static AuditEventData OfParty(RecordedEvent @event, JsonElement body, string party)
    {
        var certificate = CertificateIdOf(body);
        var isRole = @event.Type is "role_granted" or "role_revoked";
        return WithActor(
            new AuditEventData(ActFamily.Party)
            {
                IsSupervised = @event.Visibility == Visibility.Public,
                About = string.Join(' ', new[] { isRole ? Text(body, "role") : Text(body, "office"), FormatProperty(body, "number"), party }.OfType<string>()),
                Before = @event.Type is "certificate_revoked" or "role_granted" or "role_revoked" ? DigestOf(certificate) : DigestOf(Text(body, "former")),
                After = @event.Type is "certificate_revoked" ? null : DigestOf(certificate ?? Text(body, "successor")),
            },
            body);
    }

    private static string? CertificateIdOf(JsonElement body)
    {
        if (body.TryGetProperty("certificate", out var value))
        {
            return value.ValueKind == JsonValueKind.Object ? Text(value, "id") : value.GetString();
        }

        return body.TryGetProperty("signing", out var signing) ? Text(signing, "id") : null;
    }

    private static AuditEventData OfRefusal(RecordedEvent @event, JsonElement body, string targetStream)
    {
        var tender = targetStream.StartsWith(TenderPrefix, StringComparison.Ordinal) ? targetStream[TenderPrefix.Length..] : null;
        var entry = new AuditEventData(ActFamily.Refusal) { IsSupervised = tender is not null, Tender = tender };
        if (@event.Type == "act_refused")
        {
            return entry with
            {
                Role = RoleOf(Text(body, "role")),
                About = Text(body, "command_type") ?? "",
                Result = Text(body, "refusal") ?? "",
            };
        }

        var counts = body.GetProperty("counts").EnumerateArray().Where(one => Text(one, "role") != "expert").ToArray();
        return entry with
        {
            About = string.Join(' ', counts.Select(one => $"{Text(one, "refusal")}×{one.GetProperty("count").GetInt64()}")),
            Result = counts is [var only] ? Text(only, "refusal")! : "Several",
            Times = Math.Max(1, counts.Sum(one => one.GetProperty("count").GetInt64())),
        };
    }

    private static AuditEventData OfAccess(RecordedEvent @event, JsonElement body) => new(ActFamily.Access)
    {
        Tender = Text(body, "tender"),
        Lot = Text(body, "lot"),
        Party = Text(body, "party"),
        Certificate = Text(body, "certificate"),
        Role = RoleOf(Text(body, "role")),
        About = @event.Type == "access_counted"
            ? string.Join(' ', body.GetProperty("counts").EnumerateArray()
                .Select(one => $"{Text(one, "refusal") ?? Text(one, "type")}×{one.GetProperty("count").GetInt64()}"))
            : string.Join(' ', new[] { Text(body, "door"), Text(body, "way"), Text(body, "reason") }.OfType<string>())
                + (body.TryGetProperty("duties_version", out var duties) ? $" duties@{duties}" : ""),
        Result = Text(body, "refusal") ?? (body.TryGetProperty("fault", out _) ? "JournalDamaged" : ActRow.Done),
        Times = @event.Type == "access_counted"
            ? body.GetProperty("counts").EnumerateArray().Sum(one => one.GetProperty("count").GetInt64())
            : 1,
        After = ResultDigestOf(@event, body),
    };

    private static bool IsAccess(string stream) =>
        stream.StartsWith($"{JournalAccessHistory.Kind}-", StringComparison.Ordinal)
        || stream.StartsWith(JournalAccessHistory.Committee, StringComparison.Ordinal);

    private static AuditEventData WithActor(AuditEventData entry, JsonElement body) =>
        !body.TryGetProperty("by", out var by) || by.ValueKind != JsonValueKind.Object ? entry : entry with
        {
            Party = Text(by, "party"),
            Certificate = RoleOf(Text(by, "role")) == Role.Platform ? null : Text(by, "certificate"),
            Role = RoleOf(Text(by, "role")),
        };

    private static string AboutOf(JsonElement body) => string.Join(' ', TargetProperties.Select(name => FormatProperty(body, name)).OfType<string>());

    private static string? FormatProperty(JsonElement body, string name) => name switch
    {
        "custodian" or "member" or "number" or "index" => Number(body, name) is { } number ? $"#{number}" : null,
        "coefficient" when Text(body, name) is not null && body.TryGetProperty("values", out var values) =>
            string.Join(' ', values.EnumerateArray().Select(drawn => $"{Text(drawn, "name")}={Text(drawn, "value")}")),
        "version" => Number(body, name) is { } version ? $"v{version}" : null,
        _ => Text(body, name),
    };

    private static Digest? ResultDigestOf(RecordedEvent @event, JsonElement body) =>
        ResultDigestProperties.TryGetValue(@event.Type, out var property) ? DigestOf(Text(body, property)) : null;

    private static Digest? DigestOf(string? text) => Digest.TryParse(text, out var digest) ? digest : null;

    private static Role? RoleOf(string? name) =>
        Enum.TryParse<Role>(name?.Replace("_", "", StringComparison.Ordinal), ignoreCase: true, out var role) ? role : null;

    private static string? Number(JsonElement body, string name) =>
        body.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.Number
            ? value.GetInt64().ToString(CultureInfo.InvariantCulture)
            : null;

    private static string? Text(JsonElement body, string name) =>
        body.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.String ? value.GetString() : null;
}
