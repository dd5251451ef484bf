using System.Diagnostics;
using System.Net;
using System.Net.Http.Headers;
using System.Text.RegularExpressions;

namespace Trading.Demo;

/// <summary>Demonstrates messages (通知): bidders enter an address on their page and read their messages from the built-in outbox.</summary>
internal static partial class DemoMessages
{
    private const string Page = "me/messages";

    private static readonly TimeSpan MessageTimeout = TimeSpan.FromMinutes(2);

    public static async Task Subscribe(DemoTenderContext tender)
    {
        foreach (var (index, bidder) in tender.Cast.Bidders.Take(3).Index())
        {
            await bidder.Client.Follow(tender.Id);
            using var browser = await Open(tender, bidder);
            using var form = new FormUrlEncodedContent(new Dictionary<string, string>
            {
                ["channel"] = "Email",
                ["address"] = $"bidder{index + 1}@example.com",
                ["__RequestVerificationToken"] = Token().Match(await browser.GetStringAsync(Page)).Groups[1].Value,
            });
            using var response = await browser.PostAsync($"{Page}?handler=Enter", form);
            if (response.StatusCode != HttpStatusCode.Found)
            {
                throw new DemoFailedException($"Saving the address of {bidder.Name} returned HTTP {(int)response.StatusCode}.");
            }
        }

        await tender.Story.Step(
            "三家公司关注项目并留下邮箱。开标之前，所有关注者同批收到同样的消息，与是否投标无关。",
            "Three companies follow the tender and enter a contact address. Before the opening, all followers get the same messages in one batch, whether or not they have bid.");
    }

    public static async Task Show(DemoTenderContext tender)
    {
        var bidder = tender.Cast.Bidders[0];
        using var browser = await Open(tender, bidder);
        var began = Stopwatch.GetTimestamp();
        var messages = await Read(browser);
        // Wait for the award message, but accept a confirmation code instead. With a real mail server, the code is the
        // only message that an unconfirmed address receives.
        while (!messages.Exists(message => message.Template is "awarded" or "code"))
        {
            await Task.Delay(
                Stopwatch.GetElapsedTime(began) < MessageTimeout
                    ? 250
                    : throw new DemoFailedException($"{bidder.Name} was not notified of the award."));
            messages = await Read(browser);
        }

        await tender.Story.Step($"发件箱里有给{bidder.Name}的 {messages.Count} 条消息。", $"The outbox holds {messages.Count} messages for the first bidder.");
        messages.ForEach(message => tender.Story.PrintLine(message.Subject));
        tender.Story.PrintLine(new Uri(tender.Centre, $"outbox?tender={tender.Id}").ToString());
    }

    private static async Task<List<(string Template, string Subject)>> Read(HttpClient browser) =>
        [
            .. Message()
                .Matches(await browser.GetStringAsync(Page))
                .Reverse()
                .Select(found => (found.Groups[1].Value, WebUtility.HtmlDecode(found.Groups[2].Value)))
        ];

    private static async Task<HttpClient> Open(DemoTenderContext tender, DemoPerson person)
    {
        var login = await person.Client.Login(person.Identity);
        var browser = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = false }) { BaseAddress = tender.Centre };
        browser.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", login.Token);
        return browser;
    }

    [GeneratedRegex("name=\"__RequestVerificationToken\" type=\"hidden\" value=\"([^\"]+)\"")]
    private static partial Regex Token();

    [GeneratedRegex("<li data-template=\"([a-z_]+)\">\\s*<h3[^>]*>([^<]*)")]
    private static partial Regex Message();
}
