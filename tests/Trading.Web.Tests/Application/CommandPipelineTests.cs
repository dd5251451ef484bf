using Microsoft.Extensions.DependencyInjection;
using Trading.Application.Pipeline;
using Trading.Evaluation;
using Trading.Grains.Evaluations;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Application;

/// <summary>Tests the pipeline's guarantees with tender registration, whose handler queries a read model.</summary>
public sealed class CommandPipelineTests(SharedHosts hosts) : IClassFixture<SharedHosts>
{
    internal static readonly RegisterTender Registration = new(
        "测试项目", new PartyId(CentreHost.Code(1)), null, "works/2026", true, "测试批文",
        [new LotPlan(new LotId("1"), "一标段", new Money(100_000_000))]);

    private readonly string _key = $"T-{Guid.NewGuid():N}"[..18];

    private StreamId TenderStream => StreamId.Of("tender", _key);

    [Fact]
    public async Task A_retried_command_returns_the_stored_outcome_without_running_its_handler_again()
    {
        var host = await Centre();
        var original = await Register(host, Registration);

        // Make the read models lag, so that the handler would throw if the retry ran it again.
        await host.WhileReadModelsLag(async () =>
        {
            var retry = await Register(host, Registration);
            Assert.Equal(Assert.Single(original.Answer.Events), Assert.Single(retry.Answer.Events));
            Assert.Null(retry.Command);
        });

        Assert.Single(await Recorded(host));
    }

    [Fact]
    public async Task A_command_id_reused_with_another_body_is_refused()
    {
        var host = await Centre();
        await Register(host, Registration);

        Assert.Equal("CommandIdReused", await UseCaseHost.RefusalOf(Register(host, Registration with { Name = "另一测试项目" })));
        Assert.Single(await Recorded(host));
    }

    [Fact]
    public async Task A_command_records_nothing_while_its_read_model_lags_and_can_be_resent_later()
    {
        var host = await Centre();

        await host.WhileReadModelsLag(async () =>
        {
            await Assert.ThrowsAsync<ReadModelBehindException>(() => Register(host, Registration));
            Assert.False(host.Services.GetRequiredService<ICommandSequencer>().IsOutstanding(TenderStream.Value, DateTimeOffset.MaxValue));
        });

        await host.WaitUntilIdle();
        Assert.Empty(await Recorded(host));
        await Register(host, Registration);
        Assert.Single(await Recorded(host));
    }

    [Fact]
    public async Task A_handler_overwrites_a_credit_check_sent_by_the_client()
    {
        var host = await Centre();
        var claimed = new CreditAnswer(new PartyId(CentreHost.Code(2)), CentreHost.Start, "client-source", null, []);

        var result = await Register(host, Registration with { AgencyCredit = claimed });

        Assert.Null(Assert.IsType<RegisterTender>(result.Command).AgencyCredit);
        Assert.DoesNotContain("client-source", Assert.Single(await Recorded(host)).Body, StringComparison.Ordinal);
    }

    private async Task<UseCaseHost> Centre()
    {
        var host = await hosts.Get(() => UseCaseHost.Start());
        await host.WaitUntilIdle();
        return host;
    }

    /// <summary>Sends a registration, always with the same command id.</summary>
    private Task<CommandResult> Register(UseCaseHost host, RegisterTender request) =>
        host.Send(_key, host.Staff(Role.Reception), request, CommandId.Create($"register-{_key}"));

    private async Task<List<RecordedEvent>> Recorded(UseCaseHost host) =>
        await host.Services.GetRequiredService<IJournal>().Read(TenderStream).ToListAsync();
}
