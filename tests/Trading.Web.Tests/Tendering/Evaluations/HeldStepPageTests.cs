using System.Net;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Tests.Deposits;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Evaluations;

public sealed class HeldStepPageTests
{
    private static readonly TenderId Id = TenderApiScenario.Id;
    private static readonly LotId Lot = TenderApiScenario.Lot;
    private static readonly string LotPath = $"/tenders/{Id}/lots/{Lot}";

    [Fact]
    public async Task A_first_bid_without_a_deposit_waits_for_the_supervisor_who_sees_both_rankings()
    {
        var scenario = await TenderApiScenario.Start(SavedStage.PricesRead);
        await using var host = scenario.Host;
        await new DepositLedgerScenario(scenario).Open();
        var committee = await new AwardApiScenario(scenario).RunToCommittee(scenario.Bidders[0]);
        await AwardApiScenario.SimulateCommittee(committee).Finish(
            async () => await scenario.Supervisor.Client.FindTask(Id, Lot, "answer_hold") is not null);

        Assert.Contains("答复待核事项", await Read(host, scenario.Supervisor, "/desk"), StringComparison.Ordinal);
        Assert.Matches(
            "(?s)有效投标保证金.*评标报告的排序.*第 1 名.*没有这一行为时的排序.*第 1 名.*answer_hold",
            await Read(host, scenario.Supervisor, $"{LotPath}/trouble"));
        Assert.DoesNotContain("data-hold", await Read(host, scenario.Tenderee, $"{LotPath}/trouble"), StringComparison.Ordinal);

        await scenario.Supervisor.Client.Execute(Id, new AnswerHold(Lot, 1, IsApproved: true, "银行确认已按时到账"));

        Assert.Null((await scenario.Tenderee.Client.FindTask(Id, Lot, "publish_candidates"))!.Wait);
    }

    [Fact]
    public async Task A_members_motion_is_shown_to_the_others_with_a_form_to_join_it()
    {
        var scenario = await TenderApiScenario.Start(SavedStage.PricesRead);
        await using var host = scenario.Host;
        var committee = await new AwardApiScenario(scenario).RunToCommittee(scenario.Bidders[0], "review_bids");
        var act = (await committee[1].Client.Evaluation(Id, Lot)).Overturnable!.Value.Single().Act;

        await committee[1].Client.Execute(Id, new SupportMotion(Lot, act.Id, "组长拖延评审"));

        Assert.Matches(
            "(?s)第 2 号评委同意，须有 3 名.*组长拖延评审.*support_motion",
            await Read(host, committee[2], $"{LotPath}/evaluation"));
    }

    private static async Task<string> Read(CentreHost host, TestUser user, string path)
    {
        await host.WaitUntilIdle();
        using var client = await BrowserLikeHttpClient.Of(host, user);
        return WebUtility.HtmlDecode(await client.Http.GetStringAsync(path));
    }
}
