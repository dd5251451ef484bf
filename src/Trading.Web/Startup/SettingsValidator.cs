using System.ComponentModel;
using System.Net;
using Trading.Grains.Settings;
using Trading.Proofs.Log;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Startup;

/// <summary>Finds misspelt settings and values of the wrong type, which configuration binding ignores or crashes on.</summary>
internal static class SettingsValidator
{
    private static readonly Dictionary<string, Type> Types = new(
        SettingCatalog.All.Select(setting => KeyValuePair.Create(setting.Name, setting.Property.PropertyType)),
        StringComparer.OrdinalIgnoreCase)
    {
        ["Engine:Address"] = typeof(IPAddress),
        ["Engine:Port"] = typeof(ushort),
    };

    private static readonly HashSet<string> OwnSections = new(Types.Keys.Select(SectionOf), StringComparer.OrdinalIgnoreCase);

    /// <summary>Top-level keys that ASP.NET Core, the generic host and Orleans read.</summary>
    private static readonly HashSet<string> FrameworkSections = new(
        [
            .. typeof(WebHostDefaults).GetFields().Select(field => field.GetValue(null)).OfType<string>(),
            "AllowedHosts", "Authentication", "ConnectionStrings", "DataProtection", "ForwardedHeaders_Enabled",
            "hostBuilder", "https_port", "Kestrel", "Logging", "Metrics", "Orleans", "servicesStartConcurrently",
            "servicesStopConcurrently", "startupTimeoutSeconds",
        ],
        StringComparer.OrdinalIgnoreCase);

    public static IEnumerable<string> Names => Types.Keys;

    public static bool IsKnown(string key) => Types.ContainsKey(CatalogName(key))
        || FrameworkSections.Contains(SectionOf(key)) || key.StartsWith("OTEL_", StringComparison.OrdinalIgnoreCase);

    /// <summary>
    /// Returns one message per error. The environment holds unrelated variables too, so an unknown key is an error only
    /// if it is in one of the centre's sections or resembles a setting.
    /// </summary>
    public static IEnumerable<string> Validate(IConfiguration configuration)
    {
        foreach (var (key, value) in configuration.AsEnumerable().Where(one => one.Value is not null))
        {
            var name = CatalogName(key);
            if (Types.TryGetValue(name, out var type))
            {
                if (!IsValid(type, value!))
                {
                    yield return $"Invalid value '{value}' for {key}: expected {Describe(Nullable.GetUnderlyingType(type) ?? type)}.";
                }
                else if (name.Equals("Log:BatchSize", StringComparison.OrdinalIgnoreCase)
                    && configuration.GetValue<int>(key) is < 1 or > LogLimits.BatchLeaves)
                {
                    yield return $"Invalid value '{value}' for {key}: expected a number from 1 to {LogLimits.BatchLeaves}.";
                }
            }
            else if (key.Contains(':', StringComparison.Ordinal) && !IsKnown(key)
                && (OwnSections.Contains(SectionOf(key)) || SpellingSuggester.Nearest(name, Names) is not null))
            {
                yield return $"Unknown setting {key}.{SpellingSuggester.Suggest(name, Names)}";
            }
        }
    }

    private static bool IsValid(Type type, string value)
    {
        if (type == typeof(IPAddress))
        {
            return IPAddress.TryParse(value, out _);
        }

        // Reject a duration without a colon, because .NET would read a bare "60" as 60 days.
        var isDuration = (Nullable.GetUnderlyingType(type) ?? type) == typeof(TimeSpan);
        if (isDuration && value is not ("" or "0") && !value.Contains(':', StringComparison.Ordinal))
        {
            return false;
        }

        try
        {
            TypeDescriptor.GetConverter(type).ConvertFromInvariantString(value);
            return true;
        }
        catch (Exception e) when (e is FormatException or ArgumentException or OverflowException)
        {
            return false;
        }
    }

    private static string Describe(Type type)
    {
        if (type == typeof(bool))
        {
            return "true or false";
        }

        if (type == typeof(TimeSpan))
        {
            return "a duration as [days.]hours:minutes:seconds, such as 00:01:00";
        }

        if (type == typeof(IPAddress))
        {
            return "an IP address";
        }

        if (type == typeof(Uri))
        {
            return "a URL";
        }

        if (type == typeof(ushort))
        {
            return "a port from 0 to 65535";
        }

        if (type.IsEnum)
        {
            return $"one of {string.Join(", ", Enum.GetNames(type))}";
        }

        if (type == typeof(int) || type == typeof(long))
        {
            return "a whole number";
        }

        return $"a value of type {type.Name}";
    }

    private static string SectionOf(string key) => key.Split(':')[0];

    private static string CatalogName(string key) =>
        key.Split(':') is [var section, _, var name] && section.Equals(AdditionalCentreOptions.Section, StringComparison.OrdinalIgnoreCase)
            ? $"{AdditionalCentreOptions.Section}:DIVISION:{name}" : key;
}
