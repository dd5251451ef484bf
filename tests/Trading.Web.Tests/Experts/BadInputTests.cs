using System.Net.Http.Headers;
using System.Text;
using Microsoft.Extensions.DependencyInjection;
using Trading.Client;
using Trading.Grains.Draws;
using Trading.Grains.Experts;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Experts;

/// <summary>Invalid input and concurrent changes during an expert draw.</summary>
public sealed class BadInputTests
{
    [Fact]
    public async Task Adding_or_removing_experts_after_the_pool_is_frozen_does_not_affect_the_draw()
    {
        var tender = await TenderApiScenario.Start();
        await using var host = tender.Host;
        var notifier = await host.NewStaff("测试通知员", Role.Notifier);
        var scenario = new ExpertDrawScenario(tender) { Notifier = notifier };
        await scenario.Open();
        var frozen = (await scenario.Room).Pool!;
        foreach (var expert in ExpertDrawScenario.Experts.Skip(2))
        {
            await tender.Officer.Client.Execute(ExpertDrawScenario.Pool, new RemoveExpert(expert.Number, "测试"));
        }

        Expert[] lateEntries =
        [
            .. Enumerable.Range(500, 9).Select(n => ExpertDrawScenario.Experts[0] with
            {
                Number = ExpertNumber.Create($"F{n}"), Party = PartyId.Create($"P{n:D17}"), Certificate = Digest.OfUtf8($"friend {n}"),
            }),
        ];
        await tender.Reception.Client.Execute(ExpertDrawScenario.Pool, new EnterExperts([.. lateEntries]));
        await tender.Officer.Client.Execute(ExpertDrawScenario.Pool, new ApproveExperts([.. lateEntries.Select(one => one.Number)], ExpertDrawScenario.Meeting));

        await scenario.Draw();
        Assert.Equal(frozen, (await scenario.Room).Pool);
        var contacts = CentreClient.OpenContacts(await notifier.Client.DrawCalls(ExpertDrawScenario.Id), notifier.EncryptionKey).Contacts;
        Assert.Subset(ExpertDrawScenario.Experts.Select(expert => expert.Phone).ToHashSet(), contacts.Select(one => one.Phone).ToHashSet());
        host.Clock.MoveTo(ExpertDrawScenario.Meeting);
        await scenario.Release(1);
        await scenario.Release(3);
        await scenario.WaitForStage(DrawStage.Unsealed);
        var names = await tender.Organiser.Client.DrawnNames(ExpertDrawScenario.Id, "测试");
        Assert.Subset(ExpertDrawScenario.Experts.Select(one => one.Number).ToHashSet(), names.Names.Select(name => ExpertEntry.Parse(name.Entry).Number).ToHashSet());
    }

    [Fact]
    public async Task A_drawn_expert_employed_by_a_bidder_is_replaced_once_the_bids_and_expert_names_are_unsealed()
    {
        var tender = await TenderApiScenario.Start(SavedStage.PricesRead);
        await using var host = tender.Host;
        var bidders = tender.Bidders;
        var employed = ExpertDrawScenario.Experts.Select((one, i) => i % 2 == 0 ? one with { Employer = bidders[0].Party } : one).ToList();
        await tender.Reception.Client.Execute(ExpertDrawScenario.Pool, new EnterExperts([.. employed]));
        await tender.Officer.Client.Execute(ExpertDrawScenario.Pool, new ApproveExperts([.. employed.Select(one => one.Number)], ExpertDrawScenario.Meeting.AddYears(1)));
        var meeting = host.Clock.GetUtcNow().AddHours(10);
        var scenario = new ExpertDrawScenario(tender);
        scenario = new ExpertDrawScenario(tender) { Conditions = scenario.Conditions with { Meeting = meeting, Reserve = 9 } };
        (tender.Organiser.Client.Role, tender.Tenderee.Client.Role, tender.Supervisor.Client.Role) = (Role.Organisation, Role.Tenderee, Role.Supervisor);
        await scenario.Begin();
        await scenario.Draw();
        host.Clock.MoveTo(meeting);
        await scenario.Release(1);
        await scenario.Release(3);
        var grain = host.App.Services.GetRequiredService<IGrainFactory>().GetGrain<IDrawGrain>(ExpertDrawScenario.Id.Value);
        await host.WaitUntilIdle();
        var draw = (await grain.Dossier())!;
        var seated = draw.Unsealed!.Names!.Names.Where(name => draw.Seated.Contains(name.Index)).Select(name => ExpertEntry.Parse(name.Entry)).ToList();
        Assert.DoesNotContain(seated, one => one.Employer == bidders[0].Party);
        Assert.Equal(3, seated.Count);
    }

    [Fact]
    public async Task A_secret_of_the_wrong_length_or_one_already_revealed_is_refused()
    {
        var tender = await TenderApiScenario.Start();
        await using var host = tender.Host;
        var scenario = new ExpertDrawScenario(tender);
        await scenario.Open();
        await scenario.Draw();
        var revealed = (await scenario.Room).Parties[2].Reveal!.Value;
        var secondDraw = new ExpertDrawScenario(tender) { Number = DrawId.Create("SZ2026-001-E2") };
        await secondDraw.Begin();

        // In the second draw, the supervisor tries to commit to the secret that was revealed in the first draw.
        var others = new[] { 1, 2 }.ToDictionary(other => other, other => scenario.Parties[other - 1].Encryption);
        var supervisor = tender.Supervisor;
        var old = DrawSecret.Make(secondDraw.Number.Value, 3, others, bytes => revealed.AsSpan().CopyTo(bytes));
        var commit = new CommitSecret(
            supervisor.Identity.Sign(old.Commit(Proofs.Records.DrawRole.Supervisor, host.Clock.GetUtcNow())), supervisor.Identity.Certificate.ToPem(),
            supervisor.Encryption.ToPem());
        Assert.Equal(
            nameof(DrawRefusal.DrawSecretReused),
            (await Assert.ThrowsAsync<CentreRefusedException>(() => supervisor.Client.Execute(secondDraw.Number, commit))).Problem.Code);

        foreach (var wrong in new[] { "aa", new string('a', 62), new string('a', 66), "" })
        {
            Assert.Contains("Malformed", await Post(host, supervisor, secondDraw.Number, "reveal_secret", $$"""{"reveal":"{{wrong}}"}"""), StringComparison.Ordinal);
        }

        await secondDraw.Commit(3);
    }

    private static async Task<string> Post(CentreHost host, TestUser user, DrawId draw, string act, string command)
    {
        using var http = new HttpClient { BaseAddress = host.Url };
        http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", (await user.Client.Login(user.Identity)).Token);
        using var answer = await http.PostAsync(
            $"api/draws/{draw}/acts/{act}",
            new StringContent($$"""{"command_id":"{{Guid.NewGuid():N}}","command":{{command}}}""", Encoding.UTF8, "application/json"));
        Assert.Equal(System.Net.HttpStatusCode.BadRequest, answer.StatusCode);
        return await answer.Content.ReadAsStringAsync();
    }
}
