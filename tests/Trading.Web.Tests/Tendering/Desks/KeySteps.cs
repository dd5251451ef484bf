using Microsoft.Playwright;

namespace Trading.Web.Tests.Desks;

/// <summary>Steps at a key box that may be unlocked already.</summary>
internal static class KeySteps
{
    public static Task KeysSettled(this IPage page) => page.Locator("[data-keys][data-state=restoring]").Counts(0);

    public static Task KeysAre(this IPage page, string state) => page.Locator($"[data-keys][data-state={state}]").Counts(1);

    /// <summary>Enters the passphrase unless the keys are unlocked.</summary>
    public static async Task EnterPassphrase(this IPage page, string passphrase)
    {
        await page.Locator("[data-keys]").Counts(1);
        await page.WaitForLoadStateAsync();
        await page.KeysSettled();
        if (await page.GetAttributeAsync("[data-keys]", "data-state") != "unlocked")
        {
            await page.FillAsync("#passphrase", passphrase);
        }
    }
}
