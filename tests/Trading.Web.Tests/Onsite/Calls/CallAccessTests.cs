using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Trading.Application.Parties;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Workstations;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Web.Onsite.Calls;
using Trading.Web.Platform.Identity;
using Trading.Web.Tests.Onsite.Recordings;
using Trading.Web.Tests.Onsite.Seats;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Onsite.Calls;

public sealed class CallAccessTests
{
    private static readonly TenderId Id = TenderApiScenario.Id;
    private static readonly LotId Lot = TenderApiScenario.Lot;
    private static readonly CallKey Key = new(Id, Lot);
    private static readonly string LotPath = $"/tenders/{Id}/lots/{Lot}";

    [Fact]
    public async Task Only_present_members_read_bids_and_stay_in_the_call()
    {
        var scenario = await TenderApiScenario.Start(SavedStage.PricesRead);
        await using var host = scenario.Host;
        var bidders = scenario.Bidders;
        var committee = await new AwardApiScenario(scenario).RunToCommittee(bidders[0], "review_bids");

        await AssertPresenceIsNeeded(scenario, committee);
        await AssertOlderClientIsExcused(scenario, committee[3]);
        await AssertOnlyMembersStay(scenario, committee[1], bidders[0]);
    }

    [Fact]
    public void A_call_holds_nine_members_and_two_listeners()
    {
        var calls = new CallRegistry();
        Refusal? Put(int number, int? member)
        {
            var person = new AuthenticatedUser(PartyId.Platform, Digest.OfUtf8($"{number}"));
            var session = new SessionTicket(person, person.Certificate, "cookie", default, default);
            return calls.Put(Key, new($"{number}", "page", session, new($"{number}", member, false, false)));
        }

        Assert.All(Enumerable.Range(1, 11), number => Assert.Null(Put(number, number <= 9 ? number : null)));
        Assert.Equal(EntryControlRefusal.CallFull, Put(12, 10));
        Assert.Equal(EntryControlRefusal.CallFull, Put(12, null));
        Assert.Null(Put(9, 9));
    }

    private static async Task AssertPresenceIsNeeded(TenderApiScenario scenario, IReadOnlyList<TestUser> committee)
    {
        var (host, member) = (scenario.Host, committee[1]);
        var content = (await member.Client.Evaluation(Id, Lot)).Bids[0].Parts[0].Content;
        string[] paths = [$"/api{LotPath}/contents/{content}", $"{LotPath}/viewer", $"{LotPath}/reading"];
        using var seated = await BrowserLikeHttpClient.Of(host, member);
        using var absent = await BrowserLikeHttpClient.Of(host, committee[2]);
        using var supervisor = await BrowserLikeHttpClient.Of(host, scenario.Supervisor);
        Task Expect(HttpStatusCode status, BrowserLikeHttpClient reader) =>
            Assert.AllAsync(paths, async path => Assert.Equal(status, await reader.Get(path)));

        await EvaluationSeatScenario.BookAndCheckIn(scenario, member);
        await Expect(HttpStatusCode.NotFound, absent);
        await Expect(HttpStatusCode.OK, seated);
        await RecordingSteps.AssertRefused("MemberNotPresent", () => committee[2].Client.Evaluation(Id, Lot));
        var wall = await supervisor.Http.GetStringAsync("/supervision");
        Assert.Contains("工位上未见 1、3、4、5 号评委", wall, StringComparison.Ordinal);
        await scenario.Officer.Client.Execute(Id, new ExcusePresence(Lot, 3, "副场网络中断"));
        await Expect(HttpStatusCode.OK, absent);

        var door = new DoorId(null, BeijingDay.Of(host.Clock.GetUtcNow()));
        await scenario.Officer.Client.Execute(door, new DischargePerson(1));
        await Expect(HttpStatusCode.NotFound, seated);
        Assert.Contains("excuse_presence-2", await seated.Http.GetStringAsync(CallSteps.Room), StringComparison.Ordinal);
        await member.Client.Execute(Id, new ExcusePresence(Lot, 2, "我仍在座，被误签退"));
        await Expect(HttpStatusCode.OK, seated);
    }

    private static async Task AssertOlderClientIsExcused(TenderApiScenario scenario, TestUser member)
    {
        using var older = scenario.Host.Client(new OlderLibrary());
        await older.Login(member.Identity);

        Assert.NotEmpty((await older.Evaluation(Id, Lot)).Bids);
        Assert.Contains(
            (await scenario.Supervisor.Client.Evaluation(Id, Lot)).Signs,
            sign => sign is { Rule: "presence_exceptions", Finding.Member: 4 });
    }

    private static async Task AssertOnlyMembersStay(TenderApiScenario scenario, TestUser member, TestUser bidder)
    {
        var host = scenario.Host;
        var reserve = await host.NewParty("测试专家九", "P00000000000000009", PartyKind.Expert, Role.Expert);
        var bureau = await host.NewParty("测试交通局", CentreHost.Code(77), PartyKind.Supervisor, Role.Supervisor);
        foreach (var outsider in new[] { reserve, bidder, scenario.Organiser, scenario.Officer, bureau })
        {
            using var line = await Connect(host, outsider);
            Assert.NotNull(await Join(line));
        }

        using var own = await Connect(host, member);
        using var second = await Connect(host, member);
        using var listener = await Connect(host, scenario.Supervisor);
        Assert.Equal("NotFound", await Join(own, new string('p', 65)));
        Assert.Null(await Join(own));
        Assert.Equal("CallOpenElsewhere", await Join(second, "two"));

        var successor = new CommitteeMember(reserve.Identity.Certificate.Id, reserve.Party, MemberKind.Expert, null);
        await scenario.Organiser.Client.Execute(Id, new ReplaceMember(Lot, 2, successor, ReplacementCause.Unable, "患病"));
        Assert.Null(await Join(listener));
        Assert.True(Assert.Single(host.App.Services.GetRequiredService<CallRegistry>().In(Key)).IsListener);
        Assert.Equal("NotFound", await Join(own));
        using var undeclared = await Connect(host, reserve);
        Assert.Equal("CallClosed", await Join(undeclared));
    }

    private static async Task<SeatHubConnection> Connect(CentreHost host, TestUser user)
    {
        using var client = await BrowserLikeHttpClient.Of(host, user);
        return await SeatHubConnection.Connect(client, CallHub.Path);
    }

    private static Task<string?> Join(SeatHubConnection line, string page = "one") =>
        line.Call("Join", Id.Value, Lot.Value, new { page, is_muted = false, is_recording = false });

    private sealed class OlderLibrary() : DelegatingHandler(new SocketsHttpHandler())
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            request.Headers.UserAgent.Clear();
            request.Headers.UserAgent.ParseAdd("Trading.Client/1.4.0");
            return base.SendAsync(request, cancellationToken);
        }
    }
}
