using Trading.Evaluation;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Tests.Tenders.Support;

/// <summary>Publishes results with the content that the terms require of their notice.</summary>
internal static class ResultNoticeSteps
{
    private static readonly ContactPlace Office = new("测试路 1 号", "000-00000001");

    public static ResultNotice CompleteNotice { get; } =
        new(Office, Office, "测试路 2 号", [new("办公椅", null, "40 把", new Money(38_000))], "本公司属于中小企业。")
        {
            AgencyFee = "定额 3,000 元", OtherAddresses = "均在测试路 3 号",
        };

    public static TenderScenario PublishResult(this TenderScenario scenario, Actor publisher, DateTimeOffset until) =>
        scenario.When(publisher, scenario.ResultPublication(until));

    public static PublishCandidates ResultPublication(this TenderScenario scenario, DateTimeOffset until)
    {
        var publication = new PublishCandidates(scenario.Lot, until);
        if (scenario.State.Notice!.Documents.RequiresCompleteNotices != true)
        {
            return publication;
        }

        if (TenderTimeLimitCalculator.FindRulePack(scenario.State).IsProcurement)
        {
            return publication with { Notice = CompleteNotice };
        }

        var ranking = scenario.State.Lots[scenario.Lot].Award.Completed?.Result.Ranking ?? [];
        return publication with { Details = [.. ranking.Select(place => DetailsOf(new PartyId(place.Bid.Bidder)))] };
    }

    /// <summary>What an award must state if it goes to another bidder than the published notice describes.</summary>
    public static ResultNotice? RenewedNotice(this TenderScenario scenario) =>
        scenario.State.Notice!.Documents.RequiresCompleteNotices == true ? CompleteNotice : null;

    private static CandidateDetails DetailsOf(PartyId candidate) =>
        new(candidate, "合格", "300 日历天", "测试经理", "一级建造师 测 1 号", "市政公用工程施工总承包二级");
}
