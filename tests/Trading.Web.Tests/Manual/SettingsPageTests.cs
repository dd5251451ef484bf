using System.Text;
using Trading.Web.Platform.Administration;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Tests.Manual;

/// <summary>Generates docs/reference/settings.md: each setting's default, its label on the administrator's page and its doc comment.</summary>
[Trait(TestTier.Name, TestTier.Quick)]
public sealed class SettingsPageTests
{
    private const string Head = """
        # Settings

        Settings are read from `appsettings.json` beside the program, then environment variables (`Centre__TestCa=false`), then
        the command line (`--Centre:TestCa=false`). Later sources override earlier ones. `/admin/system` shows each effective
        value and its source, hiding paths and keys. Durations are `[days.]hh:mm:ss`. A test generates this page.

        | Framework setting | Default | Description |
        |---|---|---|
        | `Urls` (`--urls`) | `http://localhost:5080` | where the centre listens |
        | `Engine:Address`, `Engine:Port` | none | where [other nodes](../operations/failover.md#several-nodes) reach this one; if only one is set, the other defaults to loopback or 11111 |
        | `OTEL_…` | none | [metrics and traces](../operations/monitoring.md) |
        | `Logging:…`, `Kestrel:…` | – | as in every ASP.NET Core application |

        """;

    [Fact]
    public void The_manual_has_every_setting_with_its_value_and_meaning()
    {
        var english = new PageLocalizer(Language.English);
        var settings = SettingCatalog.All;
        Assert.Equal(SettingDescriptions.All.Count(), settings.Length);

        var page = new StringBuilder(Head.ReplaceLineEndings("\n"));
        foreach (var section in settings.GroupBy(setting => setting.Section))
        {
            page.Append($"\n## {section.Key}\n\n| Setting | Default | 中文 | Description |\n|---|---|---|---|\n");
            foreach (var (_, name, property, value) in section)
            {
                var words = SettingDescriptions.Of(name)!;
                page.Append($"| `{name}` | {TextOf(name, value)} | {words} | {(XmlDocCommentReader.Of(property) ?? english[words]).TrimEnd('.')} |\n");
            }
        }

        GeneratedManualPage.AssertUpToDate("reference/settings.md", page.ToString());
    }

    private static string TextOf(string name, object? value) =>
        name == "Lease:Machine" ? "the machine's name"
        : value is null or "" ? "none"
        : FormattableString.Invariant($"`{(value is bool isOn ? isOn ? "true" : "false" : value)}`");
}
