using Trading.Grains.Tenders;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Pilot.Day;

/// <summary>
/// Runs all openings from the officials' pages for the day, and records which tenders each action concerned.
/// </summary>
internal sealed class OpeningSteps(DayCentre centre, CompanySteps companies)
{
    private readonly Dictionary<PilotParticipant, List<DayTender[]>> _actions =
        centre.Officials.ToDictionary(one => one, _ => new List<DayTender[]>());

    private PilotParticipant[] Custodians => [centre.Attestor, centre.Supervisor];

    private DayTender Troubled => centre.Tenders[^1];

    private string TroubledRoom => $"/tenders/{Troubled.Id}/lots/{DayCentre.Lot}/room";

    private string TroubledRow => $".today-row[data-key='{TroubledRoom}']";

    public List<DayTender[]> ActionsOf(PilotParticipant official) => _actions[official];

    public async Task Run()
    {
        var before = centre.Officials.ToDictionary(one => one, one => one.Actions);
        DayTender[] all = [.. centre.Tenders];
        centre.Host.Clock.MoveTo(centre.Deadline);
        await ConfirmTogether(Custodians, "sign_live_set", all);
        await ChooseKeyHolderOnce();
        await ConfirmTogether([centre.Organiser], "begin_opening", all);
        await companies.Decrypt(..2);

        await centre.Host.Restart();
        await ConfirmTogether(Custodians, "reopen_session", all);
        await centre.Organiser.Page.ReloadAsync();
        await companies.Decrypt(2..);
        await UnlockAgain(centre.Organiser);

        await companies.DrawCoefficients(all[..^1]);
        await centre.Attestor.Page.Locator("[data-read-out]:has-text('7,600,000.00 元')").AssertCount(1);
        await ConfirmTogether([centre.Organiser, centre.Attestor], "confirm_opening", all[..^1]);
        Assert.Equal(LotStage.BidderRelease, (await centre.LotOf(Troubled)).Stage);
        await OpenWithoutSilentBidder();

        foreach (var tender in all)
        {
            Assert.Equal(LotStage.Evaluating, (await centre.LotOf(tender)).Stage);
        }

        Assert.All(centre.Officials, one => Assert.Equal(one.Actions - before[one], _actions[one].Count));
    }

    private async Task ChooseKeyHolderOnce()
    {
        const string Shared = "#batch-attestation_certificate";
        var host = centre.Organiser;
        await host.Ticks("begin_opening").AssertCount(centre.Tenders.Count);
        var holder = await host.Page.InputValueAsync(Shared);
        var unchosen = host.Page.Locator("[data-name=attestation_certificate] option[value='']:checked");
        await host.Page.SelectOptionAsync(Shared, "");
        await unchosen.AssertCount(centre.Tenders.Count);
        await host.Select(Shared, holder);
        await unchosen.AssertCount(0);
    }

    /// <summary>
    /// A page that is loaded after a restart has no key. It asks once, and then runs the steps of all lots.
    /// </summary>
    private static async Task UnlockAgain(PilotParticipant host)
    {
        await host.Page.Locator("[data-needs-key]").AssertVisible();
        await host.CheckPage("day-locked");
        await host.Unlock();
        await host.Click("[data-unlock]");
        await host.Page.Locator("[data-needs-key]").AssertHidden();
    }

    private async Task OpenWithoutSilentBidder()
    {
        var organiser = centre.Organiser;
        await organiser.Page.Locator(TroubledRow).AssertContainsText("等待 1 家投标人解密");
        centre.Host.Clock.MoveTo((await centre.LotOf(Troubled)).Opening!.WindowEnds.AddSeconds(1));
        foreach (var official in new[] { organiser, centre.Supervisor })
        {
            var form = $"{TroubledRow} [data-command=decide_failure]";
            await official.Click($"{form} [data-name=bidder] input");
            await official.Click($"{form} [data-name=attribution] [value=bidder]");
            await official.Fill(($"{form} textarea", "电话确认，投标人自行放弃解密。"));
            await DecideAlone(official, "decide_failure", "有投标人没有解密");
        }

        foreach (var custodian in Custodians)
        {
            await custodian.Page.Locator($"{TroubledRow} [data-command=sign_window_shut]")
                .AssertContainsText("有 1 家投标人没有解密");
            await DecideAlone(custodian, "sign_window_shut", "有投标人没有解密");
        }

        await companies.DrawCoefficients(Troubled);
        await DecideAlone(organiser, "confirm_opening", "有投标文件未开启");
        await centre.Attestor.CheckPage("day-warning");
        await centre.Attestor.Browser.CheckAccessibility();
        await DecideAlone(centre.Attestor, "confirm_opening", "有投标文件未开启");
    }

    /// <summary>
    /// Checks that the task is not in the batch, says why and links to its room. Then does it on its own card.
    /// </summary>
    private async Task DecideAlone(PilotParticipant official, string command, string warning)
    {
        var (page, card) = (official.Page, $"[data-command={command}]:not(.is-done)");
        await page.Locator($"{TroubledRow} [data-cards] > details[open]:has({card}) [data-warning]")
            .AssertContainsText(warning);
        await page.Locator($"{TroubledRow} a[href='{TroubledRoom}']").AssertVisible();
        await official.Ticks(command).AssertCount(0);
        await official.Browser.SaveScreenshot($"day-alone-{command}");
        await official.Send(command, $"{TroubledRow} {card} [data-do]");
        _actions[official].Add([Troubled]);
    }

    private Task ConfirmTogether(PilotParticipant[] officials, string command, DayTender[] tenders) =>
        Task.WhenAll(officials.Select(async official =>
        {
            await official.ConfirmTogether(command, tenders.Length);
            _actions[official].Add(tenders);
        }));
}
