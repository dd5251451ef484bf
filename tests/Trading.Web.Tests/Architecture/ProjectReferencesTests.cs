using System.Xml.Linq;

namespace Trading.Web.Tests.Architecture;

/// <summary>Checks the project files against the references allowed by docs/development/architecture.md.</summary>
[Trait(TestTier.Name, TestTier.Quick)]
public sealed class ProjectReferencesTests
{
    private static readonly string Root = FindRoot();

    public static TheoryData<string, string[]> Allowed => new()
    {
        { "Trading.Proofs", [] },
        { "Trading.Evaluation", [] },
        { "Trading.Parsing", [] },
        { "Trading.Assets", [] },
        { "Trading.Scans", ["Trading.Parsing"] },
        { "Trading.Documents", ["Trading.Proofs"] },
        { "Trading.Grains", ["Trading.Documents", "Trading.Evaluation", "Trading.Parsing", "Trading.Proofs"] },
        { "Trading.Silo", ["Trading.Connectors", "Trading.Grains"] },
        { "Trading.Client", ["Trading.Grains"] },
        { "Trading.Cli", ["Trading.Client", "Trading.Connectors"] },
        { "Trading.Connectors", ["Trading.Proofs"] },
        { "Trading.Demo", ["Trading.Client"] },
        { "Trading.Application", ["Trading.Client"] },
        {
            "Trading.Web",
            ["Trading.Application", "Trading.Assets", "Trading.Client", "Trading.Demo", "Trading.Scans", "Trading.Silo"]
        },
    };

    [Theory]
    [MemberData(nameof(Allowed))]
    public void Each_project_has_exactly_the_allowed_references(string project, string[] references) =>
        Assert.Equal(references, ReferencesOf(project).Order(StringComparer.Ordinal));

    [Fact]
    public void Every_project_is_in_the_table_of_allowed_references() => Assert.Equal(
        Directory.EnumerateFiles(Path.Combine(Root, "src"), "*.csproj", SearchOption.AllDirectories)
            .Select(file => Path.GetFileNameWithoutExtension(file)).Order(StringComparer.Ordinal),
        Allowed.Select(row => row.Data.Item1).Order(StringComparer.Ordinal));

    /// <summary>
    /// Pages, live rooms, the API and identity code reach Trading.Silo only through interfaces. Only the code for host
    /// setup, rebuilds and key changes may reference its stores.
    /// </summary>
    [Fact]
    public void Only_the_composition_root_of_the_web_project_references_the_silo()
    {
        var naming = Directory.EnumerateFiles(Path.Combine(Root, "src", "Trading.Web"), "*.cs", SearchOption.AllDirectories)
            .Where(file => !file.Contains("/node_modules/", StringComparison.Ordinal))
            .Where(file => File.ReadLines(file).Any(line => line.StartsWith("using Trading.Silo", StringComparison.Ordinal)))
            .Select(file => Path.GetRelativePath(Path.Combine(Root, "src", "Trading.Web"), file));
        Assert.Equal(
            ["CentreHostBuilder.cs", "JoinedNodeSetup.cs", "KeyRotationCommand.cs", "NodeLifetime.cs", Path.Combine("Platform", "Telemetry", "TelemetrySetup.cs"), "RebuildCommand.cs", "SettingCatalog.cs", "StandbyNode.cs", "StorageMaintenanceCommand.cs"],
            naming.Order(StringComparer.Ordinal));
    }

    private static IEnumerable<string> ReferencesOf(string project) =>
        XDocument.Load(Path.Combine(Root, "src", project, $"{project}.csproj")).Descendants("ProjectReference")
            .Select(reference => Path.GetFileNameWithoutExtension(reference.Attribute("Include")!.Value));

    private static string FindRoot()
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(folder.FullName, "Trading.sln")))
        {
            folder = folder.Parent ?? throw new DirectoryNotFoundException("Trading.sln is in no folder above the tests.");
        }

        return folder.FullName;
    }
}
