using Microsoft.Extensions.DependencyInjection;
using Trading.Client;
using Trading.Demo;
using Trading.Grains.Evaluations;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Proofs.Records;
using Trading.Silo.Subscriptions;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Application;

/// <summary>
/// Tests that a command which needs a read model returns 503 while that model lags behind the journal, and gives the
/// right result once the model has caught up.
/// </summary>
public sealed class StaleReadModelTests
{
    private const string CompanyReadModel = "views.db";

    private readonly HeldSubscriptions _subscriptions = new();

    [Fact]
    public async Task Stale_company_ownership_data_delays_committee_formation_and_bid_checking_but_not_bids_or_the_opening()
    {
        await using var host = await CentreHost.StartNew(_subscriptions.AddTo);
        var (scenario, parent) = (new TenderApiScenario(host), PartyId.Create(CentreHost.Code(700)));
        var people = new List<TestUser>();
        for (var number = 1; number <= 4; number++)
        {
            people.Add(await host.NewParty($"测试专家{number}", $"P{number:D17}", PartyKind.Expert, Role.Expert));
        }

        var bidders = await ActionFormBrowserTests.RunToBids(scenario);
        var members = DemoCommittee.ChooseMembers([.. people.Append(scenario.Tenderee).Select(one => one.Identity)], scenario.Tenderee.Party);
        Task Form() => scenario.Organiser.Client.FormCommittee(
            scenario.Tender, TenderApiScenario.Lot, members.SetItem(0, members[0] with { Employer = parent }),
            scenario.Officer.Encryption, scenario.Supervisor.Encryption, "测试：直接确定");

        await _subscriptions.RunWhileHeld(host, CompanyReadModel, async () =>
        {
            foreach (var bidder in bidders.Take(2))
            {
                await bidder.Client.Execute(bidder.Party, new StateControl([parent], $"测试负责人{bidder.Party}"));
            }

            bidders.Add(await scenario.NewBidder(4));
            await (await scenario.Seal(bidders[3], BidPackage.Of(4))).Submit();
            await scenario.Open(bidders);
            await new AwardApiScenario(scenario).Confirm(bidders[0]);

            await AssertRefused("TryAgain", Form());
            Assert.Null(await scenario.Supervisor.Client.Clearing(scenario.Tender, TenderApiScenario.Lot));

            // The refused command must not remain pending, because a pending command would stop the tender's other lots
            // from closing.
            Assert.False(host.App.Services.GetRequiredService<ICommandSequencer>().IsOutstanding($"tender-{scenario.Tender}", DateTimeOffset.MaxValue));
        });

        await AssertRefused("CommitteeConflict", Form());
        await host.WaitUntilIdle();
        var checks = await scenario.Supervisor.Client.Clearing(scenario.Tender, TenderApiScenario.Lot);
        Assert.NotNull(checks);
        Assert.Contains(checks.Report.Signals, signal => signal.Rule == "S14");
    }

    [Fact]
    public async Task A_credit_check_is_refused_and_records_nothing_while_the_company_read_model_lags()
    {
        var scenario = await TenderApiScenario.Start(SavedStage.PricesRead, _subscriptions.AddTo);
        await using var host = scenario.Host;
        var bidders = scenario.Bidders;
        var committee = await new AwardApiScenario(scenario).RunToCommittee(bidders[0], "review_bids");
        host.Clock.MoveTo(new DateTimeOffset(2027, 1, 4, 2, 0, 0, TimeSpan.Zero));
        var (reception, member) = (await host.NewStaff("测试名单受理员", Role.Reception), await host.LogIn(committee[0]));
        Task Check() => member.Client.LookUpCredit(scenario.Tender, TenderApiScenario.Lot, null, [bidders[1].Party]);
        async Task<CreditAnswer?> Recorded() =>
            (await member.Client.Mine(scenario.Tender)).Credit.Single().Bidders.Single(one => one.Bidder == bidders[1].Party).Answer;

        await _subscriptions.RunWhileHeld(host, CompanyReadModel, async () =>
        {
            await CreditLookupScenarioTests.LoadList(reception, "defaulters", "2027-01-04", bidders[1].Party.Value);
            await CreditLookupScenarioTests.LoadList(reception, "tender_bans", "2027-01-04", CentreHost.Code(899));

            await AssertRefused("TryAgain", Check());
            Assert.Null(await Recorded());
        });

        await Check();
        Assert.Equal(CreditEntryKind.Defaulter, Assert.Single((await Recorded())!.Entries).Kind);
    }

    [Fact]
    public async Task A_command_returns_only_after_the_read_models_reflect_its_change()
    {
        await using var host = await CentreHost.StartNew(_subscriptions.AddTo);
        var company = await host.NewParty("测试公司", CentreHost.Code(1), PartyKind.Bidder);
        var (services, parent) = (host.App.Services, PartyId.Create(CentreHost.Code(700)));
        await host.WaitUntilIdle();
        services.GetRequiredService<SubscriptionRuntime>().QueryTimeout = TimeSpan.FromMinutes(2);
        var journal = services.GetRequiredService<IJournal>();
        var stream = StreamId.Of("party", company.Party.Value);
        var before = await journal.Head(stream);

        _subscriptions.Hold(CompanyReadModel);
        var command = company.Client.Execute(company.Party, new StateControl([parent], "测试负责人"));
        await journal.Tail(0).FirstAsync(recorded => recorded.Stream == stream && recorded.Version > before.Version);
        using var visitor = BrowserLikeHttpClient.Of(host);
        await visitor.Get("api/notices");
        Assert.False(command.IsCompleted);

        _subscriptions.Release();
        await command;
        Assert.Contains(parent, services.GetRequiredService<IPartyIndex>().ControllersOf(company.Party));
    }

    [Fact]
    public async Task While_read_models_lag_a_bid_is_accepted_at_once_and_only_its_senders_next_read_waits()
    {
        var scenario = await TenderApiScenario.Start(SavedStage.BidsSubmitted, _subscriptions.AddTo);
        await using var host = scenario.Host;
        var rival = scenario.Bidders[0];
        var bidder = await scenario.NewBidder(4);
        var bid = await scenario.Seal(bidder, BidPackage.Of(4));
        await host.WaitUntilIdle();
        await rival.Client.Registration(rival.Party);
        host.App.Services.GetRequiredService<SubscriptionRuntime>().QueryTimeout = TimeSpan.FromMinutes(2);

        _subscriptions.Hold(name: null);
        await bid.Submit();
        var read = bidder.Client.Registration(bidder.Party);
        await rival.Client.Registration(rival.Party);
        Assert.Single((await bidder.Client.Mine(scenario.Tender)).OwnBids);
        Assert.False(read.IsCompleted);

        _subscriptions.Release();
        await read;
    }

    private static async Task AssertRefused(string code, Task command) =>
        Assert.Equal(code, (await Assert.ThrowsAsync<CentreRefusedException>(() => command)).Problem.Code);
}
