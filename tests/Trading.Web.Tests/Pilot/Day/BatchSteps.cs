using Microsoft.Playwright;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Pilot.Day;

/// <summary>Operates the page for the day and the panel that confirms tasks together.</summary>
internal static class BatchSteps
{
    public static async Task OpenToday(this PilotParticipant official)
    {
        await official.GoTo("/desk");
        await official.RunAndWaitForLoad(() => official.Click("main a[href='/today']"));
        await official.Page.Locator("[data-link][data-state=live]").WaitForAsync();
    }

    public static ILocator Ticks(this PilotParticipant official, string command) =>
        official.Page.Locator($"#batch input[data-batch-command={command}]");

    /// <summary>Waits until this many tasks are ready, and confirms them with one press and one dialog.</summary>
    public static async Task ConfirmTogether(this PilotParticipant official, string command, int count)
    {
        await official.Ticks(command).AssertCount(count);
        await official.Browser.SaveScreenshot($"day-ready-{command}");
        await official.Send(command, "[data-confirm-batch]", times: count);
        await official.Page.Locator("[data-confirm-batch]:disabled, [data-left-out] li").AssertCount(0);
    }
}
