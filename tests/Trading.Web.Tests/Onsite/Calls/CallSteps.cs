using Microsoft.Playwright;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Onsite.Calls;

internal static class CallSteps
{
    public static readonly string Room = $"/tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}/evaluation";

    /// <summary>Starts a Chromium with a fake camera, and a fake microphone that beeps.</summary>
    public static Task<IBrowser> LaunchWithDevices(this IPlaywright playwright) => playwright.Chromium.LaunchAsync(new()
    {
        ExecutablePath = ChromiumLauncher.Path,
        Args =
        [
            "--headless", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage",
            "--use-fake-device-for-media-stream", "--use-fake-ui-for-media-stream",
            "--allow-loopback-in-peer-connection", "--disable-features=WebRtcHideLocalIpsWithMdns",
        ],
    });

    /// <summary>Opens the evaluation room at 1366×768 and joins its call, over loopback routes only.</summary>
    public static async Task<UserBrowser> JoinCall(
        this SharedBrowserScope browser, CentreHost host, TestUser person, bool isRelayed = false)
    {
        var user = await UserBrowser.Open(browser, host);
        await user.Page.SetViewportSizeAsync(1366, 768);
        await user.Page.AddInitScriptAsync($$"""
            window.links = [];
            // All participants share this computer's processor.
            if (navigator.mediaDevices) {
              const open = navigator.mediaDevices.getUserMedia.bind(navigator.mediaDevices);
              navigator.mediaDevices.getUserMedia = ({ video }) => open({
                video: { ...video, frameRate: 2 },
                audio: { echoCancellation: false, noiseSuppression: false, autoGainControl: false },
              });
            }
            window.RTCPeerConnection = class extends RTCPeerConnection {
              constructor(settings) {
                super({ ...settings, iceTransportPolicy: '{{(isRelayed ? "relay" : "all")}}' });
                window.links.push(this);
              }
              async addIceCandidate(one) {
                if (one.candidate.split(' ')[4] === '127.0.0.1') await super.addIceCandidate(one);
              }
            };
            """);
        await user.LogInAndOpen(UserBrowser.KeysOf(person), Room);
        await user.Page.ClickAsync("[data-join]");
        return user;
    }

    /// <summary>Waits for audible sound and pictures from exactly this many, and returns the kinds of route.</summary>
    public static Task<string[]> Hears(this UserBrowser user, int count) => Eventually.WaitFor(
        $"{count} voices", async () => await user.Page.EvaluateAsync<string[]>("""
            async () => (await Promise.all(links.filter((one) => one.connectionState !== 'closed').map(async (link) => {
              const stats = await link.getStats();
              const has = (name) => [...stats.values()].some((one) => one.type === 'inbound-rtp' && one[name] > 0);
              const transport = [...stats.values()].find((one) => one.type === 'transport');
              const route = stats.get(stats.get(transport?.selectedCandidatePairId)?.localCandidateId);
              return has('totalAudioEnergy') && has('framesDecoded') ? [route?.relayProtocol ? 'relay' : 'direct'] : [];
            }))).flat()
            """) is var routes && routes.Length == count ? routes : null);
}
