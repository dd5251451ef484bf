using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using Trading.Evaluation;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;

namespace Trading.Web.Platform.OpenApi;

/// <summary>The schemas of scalar values. They are declared here because JSON converters expose no schema.</summary>
internal static class ScalarSchemas
{
    /// <summary>Returns the schema of a primitive type; null for any other type.</summary>
    public static JsonObject? OfPrimitive(Type type)
    {
        if (type == typeof(string) || type == typeof(char) || type == typeof(Uri))
        {
            return new() { ["type"] = "string" };
        }

        if (type == typeof(bool))
        {
            return new() { ["type"] = "boolean" };
        }

        if (type == typeof(int) || type == typeof(short) || type == typeof(ushort) || type == typeof(byte))
        {
            return Formatted("integer", "int32");
        }

        if (type == typeof(long) || type == typeof(uint) || type == typeof(ulong))
        {
            return Formatted("integer", "int64");
        }

        if (type == typeof(byte[]) || type == typeof(ReadOnlyMemory<byte>))
        {
            return Formatted("string", "byte");
        }

        if (type == typeof(Guid))
        {
            return Formatted("string", "uuid");
        }

        if (type == typeof(JsonElement) || type == typeof(object) || type.IsAssignableTo(typeof(JsonNode)))
        {
            return [];
        }

        return null;
    }

    /// <summary>Returns the name and schema of a money, time, digest or id type; null for any other type.</summary>
    public static (string Name, JsonObject Schema)? OfNamedType(Type type, XmlComments comments)
    {
        if (type == typeof(Money))
        {
            return ("Money", new JsonObject
            {
                ["type"] = "integer", ["format"] = "int64", ["minimum"] = -Money.MaxFen, ["maximum"] = Money.MaxFen,
                ["description"] = "An amount in fen (分): 100 is one yuan.",
            });
        }

        // Describe times with a pattern instead of the date-time format. With that format, generated clients would send
        // an offset or seven fractional digits, which the server refuses.
        if (type == typeof(DateTimeOffset))
        {
            return Text(
                "Time", @"^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}\.[0-9]{3}Z$",
                "A moment in UTC, always with three digits of milliseconds: 2026-11-20T01:02:03.456Z. No other form is read.");
        }

        if (type == typeof(DateOnly))
        {
            return ("Day", new JsonObject
            {
                ["type"] = "string", ["format"] = "date", ["description"] = "A day in Beijing: 2026-11-20.",
            });
        }

        if (type == typeof(TimeOnly))
        {
            return Text(
                "TimeOfDay",
                @"^[0-9]{1,2}:[0-9]{2}(:[0-9]{2}(\.[0-9]{1,7})?)?$",
                "A time of day in Beijing: 09:30:00.");
        }

        if (type == typeof(TimeSpan))
        {
            return Text(
                "Duration",
                @"^-?([0-9]+\.)?[0-9]{1,2}:[0-9]{2}(:[0-9]{2}(\.[0-9]{1,7})?)?$",
                "A length of time, [days.]hours:minutes:seconds: 00:05:00.");
        }

        if (type == typeof(decimal))
        {
            return Text(
                "DecimalText",
                @"^-?[0-9]+(\.[0-9]+)?$",
                "An exact number as text. A request needs the shortest: 0.95, not 0.950; a clearing's prices keep their zeros.");
        }

        if (type == typeof(Rational))
        {
            return Text("Rational", "^[-+]?[0-9./]+$", "An exact number as a decimal or a fraction: 0.02, 2/3.");
        }

        if (type == typeof(Digest))
        {
            return Text("Digest", "^[0-9a-f]{64}$", "An SM3 digest: 64 lower-case hex digits.");
        }

        if (type == typeof(Certificate))
        {
            return Text("CertificatePem", "-----BEGIN CERTIFICATE-----", "One X.509 certificate as PEM.");
        }

        if (IsTextId(type))
        {
            return Text(
                type.Name,
                type.Name == "DealCode"
                    ? "^[A-Z][0-9]{2}-[0-9A-Z]{18}-[0-9]{8}-[0-9]{6}-[0-9A-Z*]$"
                    : "^[A-Za-z0-9._-]+$",
                comments.Of(type));
        }

        return null;
    }

    /// <summary>Returns the schema of a member that has its own converter for amounts in yuan; null for any other member.</summary>
    public static (string Name, JsonObject Schema)? OfNamedType(JsonPropertyInfo member) =>
        member.CustomConverter is not null && member.Name.EndsWith("_yuan", StringComparison.Ordinal)
            ? Text("Yuan", @"^-?[0-9,]+(\.[0-9]{1,2})?$", "An amount in yuan as text, with at most two decimals: 9100000.50.")
            : null;

    public static bool IsTextId(Type type) =>
        type.IsValueType && type.GetInterfaces().Any(one => one.IsGenericType && one.GetGenericTypeDefinition() == typeof(ITextId<>));

    public static JsonObject Formatted(string type, string format) => new() { ["type"] = type, ["format"] = format };

    private static (string, JsonObject) Text(string name, string pattern, string? description) =>
        (name, new JsonObject { ["type"] = "string", ["pattern"] = pattern, ["description"] = description ?? name });
}
