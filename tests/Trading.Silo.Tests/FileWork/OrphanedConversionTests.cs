using System.Runtime.Versioning;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Trading.Grains.Documents;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Parsing;
using Trading.Silo.FileWork;
using Trading.Silo.FileWork.Child;
using Trading.Silo.Tendering.Evaluations;
using Trading.Silo.Tests.Openings;
using Trading.Silo.Tests.Subscriptions;

namespace Trading.Silo.Tests.FileWork;

[Trait(TestTier.Name, TestTier.Extended)]
[SupportedOSPlatform("linux")]
public sealed class OrphanedConversionTests
{
    [Fact]
    public async Task A_child_that_is_killed_during_a_conversion_leaves_neither_the_converter_nor_the_plaintext()
    {
        using var data = new TestFolder();
        using var bids = new BidOpenerFixture();
        var (child, office, marker) = (new FileWorkChild(TimeProvider.System), data.File("office"), Path.GetRandomFileName());
        Directory.CreateDirectory(data.File("clearing"));
        await File.WriteAllTextAsync(office, $"#!/bin/bash\n: >{marker}\nkill -9 {child.Current.Id}\nsleep 300\nexit\n");
        File.SetUnixFileMode(office, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        await using var services = new ServiceCollection().AddSingleton(new ParserOptions { LibreOffice = office }).BuildServiceProvider();
        var runner = new FileJobRunner(
            services, bids.Files.ForJobs, journal: null!, new SiloOptions { Data = data.Path }, child,
            NullLogger<FileJobRunner>.Instance);
        var word = await bids.Files.Put(DocumentClass.Restricted, PartyId.Platform, new MemoryStream([.. "PK 1"u8]));
        var process = child.Current;

        using var running = runner.Start(new ConvertWordJob(new OpenedPart("all", word.Digest), 0));

        await Assert.ThrowsAsync<ParserUnavailableException>(() => running.Outcome);
        Assert.True(process.HasEnded);
        await EventCountingSubscriber.WaitUntil(() => !Directory.GetDirectories("/proc").Any(one => Runs(one, office)));
        Assert.DoesNotContain(
            Directory.GetDirectories("/dev/shm", "trading-office-*"), folder => File.Exists(Path.Combine(folder, marker)));
    }

    private static bool Runs(string process, string program)
    {
        try
        {
            return File.ReadAllText(Path.Combine(process, "cmdline")).Contains(program, StringComparison.Ordinal);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }
}
