using System.Net;
using AngleSharp.Html.Parser;
using Microsoft.Extensions.DependencyInjection;
using Trading.Grains.Draws;
using Trading.Grains.Experts;
using Trading.Grains.Notifications;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Proofs.Records;
using Trading.Web.Tests.Secrecy;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Experts;

/// <summary>A notifier neither learns the project nor removes an expert unnoticed.</summary>
[Trait(TestTier.Name, TestTier.Extended)]
public sealed class NotifierTests
{
    private static readonly DrawId Id = DrawId.Create("E7K2M9");

    [Fact]
    public async Task No_page_or_route_of_a_sealed_draw_shows_the_project_to_its_notifier()
    {
        var tender = await TenderApiScenario.Start();
        await using var host = tender.Host;
        var notifier = await host.NewStaff("测试通知员", Role.Notifier);
        var draw = new ExpertDrawScenario(tender) { Number = Id, Notifier = notifier };
        await draw.Open();
        await draw.Draw();
        await host.WaitUntilIdle();
        Assert.NotEmpty((await notifier.Client.DrawCalls(Id)).Waiting);

        string[] paths =
        [
            "/desk", "/projects", "/draws", "/api/inbox", "/api/draws", "/me/messages", $"/draws/{Id}", $"/draws/{Id}/calls",
            $"/draws/{Id}/sheet", $"/api/draws/{Id}", $"/api/draws/{Id}/actions", $"/api/draws/{Id}/calls", $"/api/draws/{Id}/record",
        ];
        foreach (var path in paths)
        {
            var (_, body) = await UnrelatedUsers.Read(host, notifier, path);
            Assert.False(body.Contains(TenderApiScenario.Id.Value, StringComparison.Ordinal), path);
            Assert.False(body.Contains(tender.Tenderee.Party.Value, StringComparison.Ordinal), path);
        }
    }

    [Fact]
    public async Task Recorded_refusals_are_confirmed_to_the_experts_and_a_run_or_a_dispute_alerts_the_supervisor()
    {
        var tender = await TenderApiScenario.Start();
        await using var host = tender.Host;
        var people = new List<TestUser>();
        foreach (var expert in ExpertDrawScenario.ExpertsOf(6))
        {
            people.Add(await host.NewParty(expert.Name, expert.Party.Value, PartyKind.Expert, Role.Expert));
            await Subscribe(host, people[^1], $"expert{people.Count}@example.com");
        }

        var notifier = await host.NewStaff("测试通知员", Role.Notifier);
        var draw = new ExpertDrawScenario(tender)
        {
            Number = Id, Notifier = notifier, Conditions = new ExpertDrawScenario(tender).Conditions with { Reserve = 3 },
            PoolExperts = [.. ExpertDrawScenario.ExpertsOf(6).Zip(people, (one, user) => one with { Certificate = user.Identity.Certificate.Id })],
        };
        await draw.Open();
        await draw.Draw();
        await host.WaitUntilIdle();
        foreach (var place in (await notifier.Client.DrawCalls(Id)).Waiting)
        {
            await notifier.Client.Execute(Id, new NoteAnswer(place, SeatAnswer.Declines, "出差"));
        }

        host.Clock.Advance(TimeSpan.FromMinutes(2));
        var told = await Eventually.WaitFor("three messages", async () => await Told(host, people) is { Count: 3 } found ? found : null);
        Assert.Equal(["expert_refusals"], await Alerts(tender));

        var task = Assert.Single(await host.InboxOf(told[0]), item => item.Command == "dispute_refusal");
        var (_, page) = await UnrelatedUsers.Read(host, told[0], "/expert");
        Assert.Contains("dispute_refusal", page, StringComparison.Ordinal);
        Assert.DoesNotContain(TenderApiScenario.Id.Value, page, StringComparison.Ordinal);
        await told[0].Client.Execute(ExpertDrawScenario.Pool, new DisputeRefusal(task.Part!));

        Assert.Equal(["expert_refusal_disputed", "expert_refusals"], await Alerts(tender));
    }

    private static async Task Subscribe(CentreHost host, TestUser person, string address)
    {
        using var browser = await BrowserLikeHttpClient.Of(host, person);
        var page = new HtmlParser().ParseDocument(await browser.Http.GetStringAsync("me/messages"));
        using var form = new FormUrlEncodedContent(new Dictionary<string, string>
        {
            ["__RequestVerificationToken"] = page.QuerySelector("[name=__RequestVerificationToken]")!.GetAttribute("value")!,
            ["channel"] = "Email", ["address"] = address,
        });
        using var answer = await browser.Http.PostAsync("me/messages?handler=Enter", form);
        Assert.Equal(HttpStatusCode.Found, answer.StatusCode);
    }

    private static async Task<List<TestUser>> Told(CentreHost host, IEnumerable<TestUser> people)
    {
        var (messages, told) = (host.App.Services.GetRequiredService<IUserMessageQuery>(), new List<TestUser>());
        foreach (var person in people)
        {
            var sent = await messages.Deliveries(new(person.Party, person.Identity.Certificate.Id, Role.Public), CancellationToken.None);
            if (sent.Any(one => one.Template == "refusal_recorded"))
            {
                told.Add(person);
            }
        }

        return told;
    }

    private static async Task<IEnumerable<string>> Alerts(TenderApiScenario tender)
    {
        await tender.Host.WaitUntilIdle();
        var cards = (await tender.Supervisor.Client.Cards(TenderApiScenario.Id)).Cards;
        return cards.Select(one => one.Row.Id).Where(id => id.StartsWith("expert_refusal", StringComparison.Ordinal)).Order(StringComparer.Ordinal);
    }
}
