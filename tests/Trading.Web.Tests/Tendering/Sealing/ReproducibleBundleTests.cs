using System.Diagnostics;
using System.Runtime.CompilerServices;
using Trading.Web.Platform.Components;
using Trading.Web.Tests.Client;

namespace Trading.Web.Tests.Tendering.Sealing;

/// <summary>The shipped scripts are reproducible: a build in another folder gives the same bytes.</summary>
[Trait(TestTier.Name, TestTier.Extended)]
public sealed class ReproducibleBundleTests
{
    [NodeFact]
    public async Task The_same_source_builds_the_same_bytes_in_another_folder()
    {
        var root = Directory.CreateTempSubdirectory("trading-bundle-");
        var folder = root.CreateSubdirectory("Trading.Web");
        try
        {
            var web = Web();
            // Copy the Certificates folder too, because the scripts import the same credit code rules file that the C#
            // library embeds.
            Copy(Path.Combine(web, "../Trading.Proofs/Certificates"), Path.Combine(root.FullName, "Trading.Proofs/Certificates"));
            foreach (var part in Directory.EnumerateDirectories(web).Select(Path.GetFileName).Except(["node_modules", "wwwroot", "Lint"]))
            {
                Copy(Path.Combine(web, part!), Path.Combine(folder.FullName, part!));
            }

            foreach (var file in new[] { "package.json", "tsconfig.json" })
            {
                File.Copy(Path.Combine(web, file), Path.Combine(folder.FullName, file));
            }

            // Copy the compressed files so that the bundler skips compression, which is slow and is not compared.
            var dist = Directory.CreateDirectory(Path.Combine(folder.FullName, "wwwroot/dist")).FullName;
            foreach (var compressed in Directory.EnumerateFiles(Path.Combine(web, "wwwroot/dist"), "*.br"))
            {
                File.Copy(compressed, Path.Combine(dist, Path.GetFileName(compressed)));
            }

            Directory.CreateSymbolicLink(Path.Combine(folder.FullName, "node_modules"), Path.Combine(web, "node_modules"));
            using var node = Process.Start(new ProcessStartInfo("node", ["Client/bundle.mjs"]) { WorkingDirectory = folder.FullName })!;
            await node.WaitForExitAsync();
            Assert.Equal(0, node.ExitCode);

            var assets = ClientAssets.Shipped;
            Assert.True(assets.Modules.Count() > 10);
            foreach (var module in assets.Modules)
            {
                var again = await File.ReadAllBytesAsync(Path.Combine(dist, module.Asset.File));
                Assert.Equal(module.Sm3, Proofs.Primitives.Digest.Of(again));
            }
        }
        finally
        {
            root.Delete(recursive: true);
        }
    }

    private static void Copy(string from, string to)
    {
        foreach (var file in Directory.EnumerateFiles(from, "*", SearchOption.AllDirectories))
        {
            var copy = Path.Combine(to, Path.GetRelativePath(from, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }
    }

    private static string Web([CallerFilePath] string here = "") =>
        Path.GetFullPath(Path.Combine(Path.GetDirectoryName(here)!, "../../../../src/Trading.Web"));
}
