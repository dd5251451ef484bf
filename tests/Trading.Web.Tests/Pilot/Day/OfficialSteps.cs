using Trading.Grains.Draws;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Pilot.Day;

/// <summary>The officials' steps before and after the openings. They do the tasks that their inboxes require.</summary>
internal sealed class OfficialSteps(DayCentre centre)
{
    private int Count => centre.Tenders.Count;

    public async Task AcceptDrafts()
    {
        var reception = centre.Reception;
        await reception.LogIn();
        await DoEach(reception, "accept_draft", async () =>
        {
            await reception.Send("hand_over", "button[data-register]");
            await reception.Page.Locator("[data-handed-over]").AssertVisible();
        });
        await reception.EndDay();
    }

    public async Task Publish()
    {
        var organiser = centre.Organiser;
        await Task.WhenAll(organiser.LogIn(), centre.Attestor.LogIn(), centre.Supervisor.LogIn());
        await DoEach(organiser, "publish_tender", async () =>
        {
            if (!await organiser.Page.IsVisibleAsync("#publish"))
            {
                await organiser.RunAndWaitForLoad(() => organiser.Click("main a.act:text-is('发布')"));
            }

            await organiser.Send("publish_tender", "button[data-publish]");
        });
        foreach (var custodian in new[] { centre.Attestor, centre.Supervisor })
        {
            await DoEach(custodian, "accept_custody", async () =>
            {
                var card = $"article{new Uri(custodian.Page.Url).Fragment}";
                await custodian.Unlock();
                await custodian.Click($"{card} [data-open]");
                await custodian.Send("accept_custody", $"{card} [data-sign]");
            });
        }

        await Task.WhenAll(centre.Officials.Select(one => one.EndDay()));
    }

    /// <summary>Draws all committees half an hour before the deadline. The pages for the day then stay open.</summary>
    public async Task DrawExperts(CompanySteps companies)
    {
        var (organiser, supervisor) = (centre.Organiser, centre.Supervisor);
        centre.Host.Clock.MoveTo(centre.Deadline.AddMinutes(-30));
        await Task.WhenAll(organiser.LogIn(), centre.Attestor.LogIn(), supervisor.LogIn());
        await DoEach(organiser, "open_draw", () => organiser.Submit("open_draw", "#open button[type=submit]"));
        await Task.WhenAll(organiser.OpenToday(), centre.Attestor.OpenToday(), supervisor.OpenToday());
        await supervisor.Page.Locator("[data-fact=回避单位]:has-text('测试县教育局')").AssertCount(Count);
        await supervisor.CheckPage("day-draws");
        await supervisor.ConfirmTogether("countersign_draw", Count);
        await companies.DrawExperts();
        await centre.CallExperts();
    }

    public async Task FormCommittees()
    {
        var (organiser, supervisor) = (centre.Organiser, centre.Supervisor);
        centre.Host.Clock.MoveTo(centre.Meeting.AddMinutes(-30));
        await centre.CallExperts();
        await Task.WhenAll(
            organiser.ConfirmTogether("release_half", Count), supervisor.ConfirmTogether("release_half", Count));
        await Eventually.WaitFor("the lists of experts", () =>
            Task.FromResult(centre.Draws.All(draw => draw.Stage == DrawStage.Unsealed) ? this : null));
        await AssertSleepIsReported(supervisor);
        await organiser.GoTo("/desk");
        foreach (var tender in centre.Tenders)
        {
            var form = $"#matter-{tender.Id} [data-command=form_committee]";
            await organiser.Send("form_committee", $"{form} [data-do]");
            await organiser.Page.Locator($"{form} [data-done]").AssertVisible();
        }

        await Task.WhenAll(centre.Officials.Select(one => one.EndDay()));
    }

    /// <summary>To a page, a sleep is a jump of the computer's clock between two runs of a timer.</summary>
    private static async Task AssertSleepIsReported(PilotParticipant official)
    {
        var page = official.Page;
        Assert.Contains("awake", await page.EvaluateAsync<string[]>("async () => (await navigator.locks.query()).held.map((one) => one.name)"));
        await page.Locator("[data-slept]").AssertHidden();
        await page.EvaluateAsync("() => { const now = Date.now; Date.now = () => now() + 120_000; }");
        await page.Locator("[data-slept]").AssertVisible();
    }

    /// <summary>Follows the inbox's link to each required task of a kind, and returns to the inbox.</summary>
    private async Task DoEach(PilotParticipant official, string command, Func<Task> onItsPage)
    {
        var link = $".is-counted :is([data-item={command}], [data-command={command}]) a.act";
        for (var done = 0; ; done++)
        {
            await centre.Host.WaitUntilIdle();
            await official.GoTo("/desk");
            if (await official.Page.Locator(link).CountAsync() == 0)
            {
                return;
            }

            Assert.True(done < Count, $"{command} is still required after it was done for every tender.");
            await official.RunAndWaitForLoad(() => official.Click(link));
            await onItsPage();
        }
    }
}
