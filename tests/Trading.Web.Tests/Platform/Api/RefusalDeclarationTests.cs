using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Trading.Application.Platform;
using Trading.Grains.Shell;
using Trading.Web.Platform.Api;
using Trading.Web.Platform.OpenApi;
using Trading.Web.Tests.Released;

namespace Trading.Web.Tests.Platform.Api;

public sealed partial class RefusalDeclarationTests
{
    private const string TableHead = "| Returned | Instead of | Codes |\n|---|---|---|\n";

    private static readonly RefusalDefinition[] Exceptions =
        [.. DeclaredRefusals.Catalog.All.Where(one => one.Status != (int)one.Kind).DistinctBy(one => one.Refusal.Code)];

    [Fact]
    public void Declarations_of_one_code_agree() => Assert.Empty(DeclaredRefusals.Catalog.All
        .GroupBy(one => one.Refusal.Code)
        .Where(same => same.DistinctBy(one => (one.Kind, one.Status, one.Advice)).Count() > 1)
        .Select(same => same.Key));

    [Fact]
    public void The_server_finds_the_declaration_of_every_refusal_field()
    {
        const BindingFlags flags = BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic;
        Type[] projects = [typeof(Refusal), typeof(Silo.SiloOptions), typeof(ApiRefusals), typeof(RefusalCodes)];
        var codes = projects.SelectMany(project => project.Assembly.GetTypes())
            .Where(type => type != typeof(Grains.Notifications.ContactRefusal))
            .SelectMany(type => type.GetFields(flags)).Where(field => field.FieldType == typeof(Refusal))
            .Select(field => ((Refusal)field.GetValue(null)!).Code).ToList();

        Assert.Contains("UploadUnknown", codes);
        Assert.All(codes, code => Assert.NotNull(DeclaredRefusals.Catalog.Find(code)));
    }

    [Fact]
    public void Only_a_code_that_was_released_with_it_has_another_status_than_its_kind()
    {
        var released = ApiChangesTests.Released("45856621")["components"]!["schemas"]![RefusalCodes.Name]!["x-codes"]!;

        Assert.Contains(Exceptions, one => one is { Refusal.Code: "AuctionUnknown", Kind: RefusalKind.NotFound });
        Assert.All(Exceptions, one =>
            Assert.Contains(one.Refusal.Code, released[$"{one.Status}"]!.AsArray().GetValues<string>()));
    }

    [Fact]
    public void The_API_manual_explains_the_status_of_every_kind()
    {
        var explained = StatusRow().Matches(File.ReadAllText(ManualPath()))
            .SelectMany(row => row.Groups["status"].Captures).Select(status => status.Value);

        Assert.Equal(Enum.GetValues<RefusalKind>().Select(kind => $"{kind:D}"), explained.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void The_API_manual_lists_the_codes_with_another_status()
    {
        var rows =
            from one in Exceptions
            group $"`{one.Refusal.Code}`" by (one.Status, one.Kind) into codes
            orderby codes.Key
            select $"| {codes.Key.Status} | {codes.Key.Kind:D} | {string.Join(", ", codes.Order(StringComparer.Ordinal))} |\n";
        var manual = File.ReadAllText(ManualPath());
        var start = manual.IndexOf(TableHead, StringComparison.Ordinal) + TableHead.Length;
        var end = manual.IndexOf("\n\n", start - 1, StringComparison.Ordinal) + 1;
        Assert.Contains(TableHead, manual, StringComparison.Ordinal);

        var expected = manual[..start] + string.Concat(rows) + manual[end..];
        if (manual != expected)
        {
            File.WriteAllText(ManualPath(), expected);
            Assert.Fail("docs/integration/api.md did not list these codes; it was regenerated. Review and commit it.");
        }
    }

    private static string ManualPath([CallerFilePath] string file = "") =>
        Path.GetFullPath("../../../../../docs/integration/api.md", file);

    [GeneratedRegex(@"^\| ((?<status>\d{3})(, )?)+(or no response)? \| [A-Z]", RegexOptions.Multiline)]
    private static partial Regex StatusRow();
}
