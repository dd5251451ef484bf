using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Trading.Grains.Journal;
using Trading.Grains.Parties;
using Trading.Grains.Shell;

namespace Trading.Silo.Tests.Engines;

/// <summary>Tests Orleans grains running on the real journal.</summary>
[Trait(TestTier.Name, TestTier.Standard)]
public sealed class OrleansSetupTests : IDisposable
{
    private static readonly TestParty Auditor = new(1);

    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task State_survives_a_restart_and_a_repeated_command_gets_the_same_result()
    {
        // Signatures are randomised, so a retry must resend the original command rather than sign it again.
        var register = Auditor.Register();
        CommandOutcome first;
        string view;
        using (var node = await Start())
        {
            var party = Party(node);
            first = await party.Send(register);
            view = Text(await party.View());
            await node.StopAsync();
        }

        using (var node = await Start())
        {
            Assert.True(first.IsAccepted);
            Assert.Equal(view, Text(await Party(node).View()));
            Assert.Equal(Text(first), Text(await Party(node).Send(register)));
            await node.StopAsync();
        }
    }

    [Fact]
    public async Task Concurrent_commands_are_all_recorded_in_one_hash_chain()
    {
        using var node = await Start();
        var party = Party(node);
        await party.Send(Auditor.Register());
        var outcomes = await Task.WhenAll(Enumerable.Range(0, 24).Select(i => party.Send(Auditor.Add($"add-{i}"))));

        var head = StreamHead.Empty;
        await foreach (var e in node.Services.GetRequiredService<IJournal>().Read(StreamId.Of("party", Auditor.Id.Value)))
        {
            Assert.Null(EventHashChain.Check(head, e));
            head = EventHashChain.HeadAfter(e);
        }

        Assert.All(outcomes, answer => Assert.True(answer.IsAccepted));
        Assert.Equal(25, head.Version);
        Assert.Equal(25, (await party.View())!.Certificates.Length);
        await node.StopAsync();
    }

    [Fact]
    public async Task Refusals_over_the_logging_limit_are_written_as_one_summary_event_at_shutdown()
    {
        using (var node = await Start())
        {
            for (var i = 0; i <= JournalRefusedCommandLog.SingleLimit; i++)
            {
                var refused = await Party(node).Send(Auditor.GrantItself($"{i}"));
                Assert.Equal("NotThisActor", refused.Refusal!.Code);
            }

            await node.StopAsync();
        }

        using (var node = await Start())
        {
            var eventTypes = new List<string>();
            var stream = JournalRefusedCommandLog.StreamOf(StreamId.Of("party", Auditor.Id.Value));
            await foreach (var e in node.Services.GetRequiredService<IJournal>().Read(stream))
            {
                eventTypes.Add(e.Type);
            }

            Assert.Equal(
                Enumerable.Repeat("act_refused", JournalRefusedCommandLog.SingleLimit).Append("acts_refused"), eventTypes);
            await node.StopAsync();
        }
    }

    private static IPartyGrain Party(IHost node) =>
        node.Services.GetRequiredService<IGrainFactory>().GetGrain<IPartyGrain>(Auditor.Id.Value);

    private static string Text<T>(T value) => JsonSerializer.Serialize(value, GrainJson.Options);

    private Task<IHost> Start() => TestNode.Start(services => services.AddTradingSilo(new SiloOptions { Data = _folder.Path }));
}
