using System.Security.Cryptography;
using Microsoft.Extensions.DependencyInjection;
using Trading.Client;
using Trading.Client.Messages;
using Trading.Grains.Agencies;
using Trading.Grains.Documents;
using Trading.Grains.Draws;
using Trading.Grains.Law;
using Trading.Grains.Rounds;
using Trading.Grains.Selections;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Web.Tests.CommandLine;
using Trading.Web.Tests.Support;
using static Trading.Grains.Selections.SelectionCommand;

namespace Trading.Web.Tests.Agencies;

/// <summary>Agency selections through the API, from publication to rating, with a server restart in between.</summary>
[Trait(TestTier.Name, TestTier.Extended)]
public sealed class SelectionScenarioTests
{
    [Fact]
    public async Task A_form_shows_current_data_while_the_selection_index_lags()
    {
        var subscriptions = new HeldSubscriptions();
        await using var host = await CentreHost.StartNew(subscriptions.AddTo, AgencyMarketScenario.Settings);
        var scenario = new AgencyMarketScenario(host);
        await scenario.CreateParticipants(agencies: 3);
        await scenario.Admit();
        await scenario.Publish(SelectionMode.LowestQuote);
        await scenario.Quote(1, 4_100_000);
        await scenario.Quote(2, 4_200_000);
        await scenario.Quote(3, 4_300_000);
        await scenario.Close();
        await scenario.OpenQuotes();
        using var contract = new MemoryStream("测试合同"u8.ToArray());
        var document = await scenario.Owner.Client.Upload(contract, DocumentClass.Public);
        using var winner = await BrowserLikeHttpClient.Of(host, scenario.Agencies[0]);
        await host.WaitUntilIdle();

        await subscriptions.RunWhileHeld(host, "selections", async () =>
        {
            await scenario.Owner.Client.Execute(AgencyMarketScenario.Id, new RecordContract(document));
            var page = await winner.Http.GetStringAsync($"selections/{AgencyMarketScenario.Id}");

            Assert.Null(host.App.Services.GetRequiredService<ISelectionIndex>().Find(AgencyMarketScenario.Id)!.Value.Room.Contract);
            Assert.Matches($"data-command=\"confirm_contract\"[^>]*{document}", page);
        });
    }

    [Fact]
    public async Task The_agency_with_the_lowest_sealed_quote_wins_and_gets_the_default_rating_if_its_service_is_not_rated()
    {
        await using var host = await CentreHost.StartNew(AgencyMarketScenario.Settings);
        var scenario = new AgencyMarketScenario(host);
        await scenario.CreateParticipants(agencies: 4);
        await scenario.Admit();
        await scenario.Publish(SelectionMode.LowestQuote);
        await scenario.Quote(1, 4_500_000);
        await scenario.Quote(2, 4_100_000);
        await scenario.Quote(3, 3_900_000);
        await scenario.Quote(3, 4_050_000);
        await AssertEntrantsHidden(scenario);
        await AssertInvalidQuotesRefused(scenario);
        await scenario.Close();
        await AgencyMarketScenario.AssertRefused("SelectionStageOther", () => scenario.Quote(4, 1));

        await Assert.ThrowsAsync<CentreNotTrustedException>(() => scenario.KeyHolders[0].Client.ReleaseQuotes(AgencyMarketScenario.Id, scenario.KeyHolders[1].EncryptionKey));
        await scenario.KeyHolders[0].Client.ReleaseQuotes(AgencyMarketScenario.Id, scenario.KeyHolders[0].EncryptionKey);
        Assert.All((await scenario.Room).Entrants, entrant => Assert.Null(entrant.Against));
        Assert.Empty((await scenario.Room).Quotes);
        await host.Restart();
        await scenario.KeyHolders[1].Client.ReleaseQuotes(AgencyMarketScenario.Id, scenario.KeyHolders[1].EncryptionKey);
        var selected = (await scenario.WaitForStage(SelectionStage.Selected)).Selected!;
        Assert.Equal((scenario.Agencies[2].Party, 4_050_000), (selected.Party, selected.PriceFen));

        using var contract = new MemoryStream("测试合同"u8.ToArray());
        var document = await scenario.Owner.Client.Upload(contract, DocumentClass.Public);
        await scenario.Owner.Client.Execute(AgencyMarketScenario.Id, new RecordContract(document));
        await AgencyMarketScenario.AssertRefused("SelectionPartyOther", () => scenario.Agencies[0].Client.Execute(AgencyMarketScenario.Id, new ConfirmContract(document)));
        await scenario.Agencies[2].Client.Execute(AgencyMarketScenario.Id, new ConfirmContract(document));
        await scenario.Agencies[0].Client.Execute(AgencyMarketScenario.Id, new MakeComplaint("程序有误"));
        await scenario.Agencies[2].Client.Execute(AgencyMarketScenario.Id, new ReportService(null));
        host.Clock.MoveTo(AgencyMarketRulePack.Current.Due("rating", host.Clock.GetUtcNow()).NotBefore!.Value);
        Assert.True((await scenario.WaitForStage(SelectionStage.Done)).Rated!.Rating.IsDefault);

        // The undecided complaint must still appear on the supervisor's /desk and /supervision pages after the service
        // has been rated.
        foreach (var dashboard in new[] { "desk", "supervision" })
        {
            await WaitForPageText(host, scenario.KeyHolders[1], dashboard, "处理投诉", isPresent: true);
        }

        await WaitForPageText(host, scenario.KeyHolders[1], "supervision", "等待：监督人", isPresent: true);
        await scenario.KeyHolders[1].Client.Execute(AgencyMarketScenario.Id, new DecideComplaint(1, false, "不属实"));
        foreach (var dashboard in new[] { "desk", "supervision" })
        {
            await WaitForPageText(host, scenario.KeyHolders[1], dashboard, $"/selections/{AgencyMarketScenario.Id}", isPresent: false);
        }

        await AssertArchiveVerifies(host, scenario, "40500.00 yuan, selected from 3 valid quotes");
    }

    [Fact]
    public async Task An_agency_draw_survives_a_restart_and_the_next_agency_replaces_one_that_declines()
    {
        await using var host = await CentreHost.StartNew(AgencyMarketScenario.Settings);
        var scenario = new AgencyMarketScenario(host);
        await scenario.CreateParticipants(agencies: 3);
        await scenario.Admit();
        await scenario.Publish(SelectionMode.Draw);
        foreach (var agency in scenario.Agencies)
        {
            await agency.Client.EnterSelection(AgencyMarketScenario.Id, new());
        }

        await scenario.Agencies[0].Client.Execute(AgencyMarketScenario.Id, new LeaveSelection());
        await scenario.Agencies[0].Client.EnterSelection(AgencyMarketScenario.Id, new());
        await scenario.Close();
        await scenario.Commit(1);
        await scenario.Commit(2);
        await host.Restart();
        await scenario.Commit(3);
        await scenario.FinishRounds();
        var first = (await scenario.WaitForStage(SelectionStage.Selected)).Selected!.Party;
        var waiting = (await scenario.Room).Waiting;
        await WaitForPageText(host, scenario.Owner, "draws", "共 1 次抽取", isPresent: true);
        await scenario.Agencies.Single(agency => agency.Party == first).Client.Execute(AgencyMarketScenario.Id, new DeclineSelection("人手不足"));
        var second = await scenario.WaitForStage(room => room.Selected is { } now && now.Party != first);
        Assert.Equal((waiting[0], first), (second.Selected!.Party, Assert.Single(second.Declined)));
        var credit = AgencyMarketRulePack.Current.Credit;
        await host.WaitUntilIdle();
        Assert.Equal(credit.Full - credit.Declined, (await Member(scenario, first)).Credit(host.Clock.GetUtcNow()));

        // The second agency does not confirm the contract in time, so the project owner replaces it with the next
        // agency in line at the same price.
        using var contract = new MemoryStream("测试合同"u8.ToArray());
        await scenario.Owner.Client.Execute(AgencyMarketScenario.Id, new RecordContract(await scenario.Owner.Client.Upload(contract, DocumentClass.Public)));
        await AgencyMarketScenario.AssertRefused("ContractNotDue", () => scenario.Owner.Client.Execute(AgencyMarketScenario.Id, new PassOverAgency("逾期未确认合同")));
        host.Clock.MoveTo(AgencyMarketRulePack.Current.Due("contract", host.Clock.GetUtcNow()).NotBefore!.Value);
        await scenario.Owner.Client.Execute(AgencyMarketScenario.Id, new PassOverAgency("逾期未确认合同"));
        Assert.Equal(waiting[1], (await scenario.WaitForStage(room => room.Declined.Length == 2)).Selected!.Party);
        await host.WaitUntilIdle();
        Assert.Equal(credit.Full - credit.Declined, (await Member(scenario, waiting[0])).Credit(host.Clock.GetUtcNow()));
        Assert.True(await DetectsReusedSecret(host, scenario));
        await AssertArchiveVerifies(host, scenario, "positions");
    }

    [Fact]
    public async Task A_selection_with_only_two_entrants_fails_with_TOO_FEW_AGENCIES()
    {
        await using var host = await CentreHost.StartNew(AgencyMarketScenario.Settings);
        var scenario = new AgencyMarketScenario(host);
        await scenario.CreateParticipants(agencies: 2);
        await scenario.Admit();
        await scenario.Publish(SelectionMode.MeanQuote);
        await scenario.Quote(1, 4_500_000);
        await scenario.Quote(2, 4_100_000);
        host.Clock.MoveTo((await scenario.Room).Terms.Deadline);
        Assert.Equal("TOO_FEW_AGENCIES", (await scenario.WaitForStage(SelectionStage.Failed)).Failed!.Cause);
    }

    /// <summary>
    /// Returns true if the reuse detector flags a draw secret already revealed in this selection and does not flag a
    /// fresh secret.
    /// </summary>
    private static async Task<bool> DetectsReusedSecret(CentreHost host, AgencyMarketScenario scenario)
    {
        var shown = (await scenario.Room).Parties[2].Reveal!.Value;
        var others = new Dictionary<int, Certificate> { [1] = scenario.KeyHolders[0].Encryption, [2] = scenario.Owner.Encryption };
        var services = host.App.Services;
        bool IsReused(DrawSecret secret, string number) => DrawSecretReuseDetector.IsReused(
            services.GetRequiredService<IExpertDrawIndex>().Rounds.Concat(services.GetRequiredService<ISelectionIndex>().Rounds), number,
            scenario.KeyHolders[1].Identity.Sign(secret.Commit(DrawRole.Supervisor, host.Clock.GetUtcNow())));
        return IsReused(DrawSecret.Make("OTHER-1", 3, others, bytes => shown.AsSpan().CopyTo(bytes)), "OTHER-1")
            && !IsReused(DrawSecret.Make("OTHER-1", 3, others, RandomNumberGenerator.Fill), "OTHER-1");
    }

    /// <summary>Before the deadline, entrants are hidden from the public, competitors and key-share holders.</summary>
    private static async Task AssertEntrantsHidden(AgencyMarketScenario scenario)
    {
        foreach (var one in new[] { scenario.Agencies[3], scenario.KeyHolders[0], scenario.Owner })
        {
            var room = await one.Client.Selection(AgencyMarketScenario.Id);
            Assert.True(room.Entrants.IsEmpty && room.Quotes.IsEmpty && room.Waiting.IsEmpty);
            var actions = await one.Client.SelectionActions(AgencyMarketScenario.Id);
            Assert.True(actions.Headers.IsEmpty && !actions.HasEntered);
        }

        Assert.True((await scenario.Agencies[0].Client.SelectionActions(AgencyMarketScenario.Id)).HasEntered);
    }

    private static async Task AssertInvalidQuotesRefused(AgencyMarketScenario scenario)
    {
        var agency = scenario.Agencies[3];
        Task Send(string? quote) => agency.Client.EnterSelection(AgencyMarketScenario.Id, new EnterSelectionRequest(agency.Identity.Certificate.ToPem(), quote));
        foreach (var quote in new[] { null, "", "no base64", Convert.ToBase64String("bidseal/1 of nothing"u8), Convert.ToBase64String(new byte[100_000]) })
        {
            await AgencyMarketScenario.AssertRefused("QuoteWrong", () => Send(quote));
        }
    }

    private static async Task WaitForPageText(CentreHost host, TestUser user, string page, string text, bool isPresent)
    {
        using var http = new HttpClient { BaseAddress = host.Url };
        http.DefaultRequestHeaders.Authorization = new("Bearer", (await user.Client.Login(user.Identity)).Token);
        await Eventually.WaitFor($"{text} on {page}: {isPresent}", async () =>
            (await http.GetStringAsync(page)).Contains(text, StringComparison.Ordinal) == isPresent ? page : null);
    }

    private static async Task<AgencyMember> Member(AgencyMarketScenario scenario, PartyId party) =>
        (await scenario.Owner.Client.Agencies(AgencyMarketScenario.Pool)).Single(member => member.Party == party);

    private static async Task AssertArchiveVerifies(CentreHost host, AgencyMarketScenario scenario, string expectedOutput)
    {
        var stage = (await scenario.Room).Stage;
        using var cli = new CliTestUser(host.Url.ToString(), host.Clock);
        var record = await scenario.WaitForArchive(selection => selection.Stage == stage);
        using var visiting = BrowserLikeHttpClient.Of(host);
        Assert.Contains($"href=\"/selections/{AgencyMarketScenario.Id}\"", await visiting.Http.GetStringAsync($"records?digest={Digest.Of(record)}"), StringComparison.Ordinal);
        await File.WriteAllBytesAsync(cli.PathOf("selection.zip"), record);
        await cli.AssertSucceeds("verify", cli.PathOf("selection.zip"));
        Assert.Contains(" 0 failed", cli.Out, StringComparison.Ordinal);
        Assert.Contains(expectedOutput, cli.Out, StringComparison.Ordinal);
    }
}
