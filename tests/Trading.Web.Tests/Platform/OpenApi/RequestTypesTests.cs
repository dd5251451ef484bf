using Trading.Web.Tests.Client;
using Trading.Web.Tests.Manual;

namespace Trading.Web.Tests.Platform.OpenApi;

[Trait(TestTier.Name, TestTier.Quick)]
public sealed class RequestTypesTests
{
    private static readonly string Folder = Path.Combine(GeneratedManualPage.Root, "src", "Trading.Web", "Client", "api");

    [Fact]
    public async Task The_TypeScript_request_types_are_up_to_date()
    {
        var description = Path.GetTempFileName();
        await File.WriteAllBytesAsync(description, (await ApiContract.Served.Description()).Json);
        var (code, types) = await NodeJsProcess.RunAsync(Path.Combine(Folder, "generate.mjs"), description);
        File.Delete(description);

        Assert.True(code == 0, types);
        var path = Path.Combine(Folder, "generated.d.ts");
        if (await File.ReadAllTextAsync(path) != types)
        {
            await File.WriteAllTextAsync(path, types);
            Assert.Fail("Client/api/generated.d.ts was out of date; it was regenerated. Build again, and commit it.");
        }
    }
}
