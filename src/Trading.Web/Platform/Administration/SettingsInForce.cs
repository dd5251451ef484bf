using System.Collections.Immutable;
using System.Globalization;
using System.Reflection;
using Trading.Proofs.Primitives;

namespace Trading.Web.Administration;

/// <summary>The settings a centre was started with: what they are called, what holds, and where that was said.</summary>
internal sealed class SettingsInForce(IConfiguration configuration)
{
    /// <summary>Folders, keys and passwords of the machine: whether they are set is shown, where they point to is not.</summary>
    private static readonly string[] Hidden =
    [
        "Centre:Data", "Centre:Database", "Centre:KeyFolder", "Centre:Issuers", "Issuing:Templates", "Documents:Place", "Documents:Access", "Telemetry:MetricsToken", "Credit:Token",
        "Messages:SmtpUser", "Messages:SmtpPassword", "Messages:Gateway", "Messages:GatewaySecret", "Seats:RelaySecret", "Assist:Token",
        "Engine:Certificate", "Engine:Key", "Engine:Issuers", "Exchange:Token",
        "Messages:SmtpIssuers", "Messages:SmsKeyId", "Messages:SmsSecret", "Messages:WeComSecret", "Revocations:Folder", "Backups:Folder",
    ];

    private readonly List<SettingRow> _rows = [];

    public ImmutableArray<SettingRow> Rows => [.. _rows];

    /// <summary>Adds the properties of one section, each with its value and the one it has by itself.</summary>
    public SettingsInForce With<T>(string section, T inForce, T byItself) where T : notnull
    {
        foreach (var property in typeof(T).GetProperties(BindingFlags.Public | BindingFlags.Instance)
                     .Where(one => one.GetIndexParameters().Length == 0 && one.Name != "EqualityContract" && one.CanWrite))
        {
            var name = $"{section}:{property.Name}";
            if (_rows.Any(row => row.Name == name))
            {
                // The pages read some of the centre's settings too.
                continue;
            }

            var isHidden = Hidden.Contains(name);
            _rows.Add(new SettingRow(
                section, name,
                isHidden ? null : TextOf(property.GetValue(inForce)),
                isHidden ? null : TextOf(property.GetValue(byItself)),
                SourceOf(name)));
        }

        return this;
    }

    private static string TextOf(object? value) => value switch
    {
        null => "—",
        string { Length: 0 } => "—",
        Digest digest => digest.ToString(),
        IFormattable formattable => formattable.ToString(null, CultureInfo.InvariantCulture),
        _ => $"{value}",
    };

    /// <summary>The last source that names it wins, as in the configuration itself.</summary>
    private SettingSource SourceOf(string name)
    {
        var providers = configuration is IConfigurationRoot root ? root.Providers.Reverse() : [];
        var provider = providers.FirstOrDefault(one => one.TryGet(name, out _));
        return provider is null ? SettingSource.Built
            : provider.GetType().Name.StartsWith("CommandLine", StringComparison.Ordinal) ? SettingSource.CommandLine
            : provider.GetType().Name.StartsWith("Environment", StringComparison.Ordinal) ? SettingSource.Environment
            : SettingSource.File;
    }
}

/// <param name="Value">Null where it is not shown.</param>
/// <param name="ByItself">What holds where nobody says otherwise; null where it is not shown.</param>
internal sealed record SettingRow(string Section, string Name, string? Value, string? ByItself, SettingSource Source)
{
    public bool IsChanged => Value != ByItself;
}

/// <summary>Where a setting was said.</summary>
internal enum SettingSource
{
    /// <summary>Nowhere: it holds by itself.</summary>
    Built,
    File,
    Environment,
    CommandLine,
}
