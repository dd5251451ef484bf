using System.Collections.Immutable;
using Microsoft.Extensions.DependencyInjection;
using Trading.Grains.Draws;
using Trading.Grains.Experts;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Venues;
using Trading.Grains.Workstations;
using Trading.Proofs.Records;
using Trading.Web.Tests.Experts;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Onsite.Seats;

/// <summary>
/// Sets up the morning of an evaluation in 2027. Five of ten experts have been drawn and have accepted, the centre has
/// five seats, and the list of drawn experts is still sealed.
/// </summary>
internal sealed class EvaluationSeatScenario(TenderApiScenario tender, ExpertDrawScenario draw, ImmutableArray<TestUser> pool)
{
    public const string Room = "评标一室 <b>";

    public static readonly DateTimeOffset MeetingTime = new(2027, 3, 23, 9, 0, 0, TimeSpan.FromHours(8));

    public static readonly DoorId Door = new(null, new DateOnly(2027, 3, 23));

    public static readonly ImmutableArray<string> SeatCodes = ["A-1", "A-2", "A-3", "A-4", "A-5"];

    public TenderApiScenario Tender => tender;

    public CentreHost Host => tender.Host;

    public ImmutableArray<TestUser> Pool => pool;

    public ExpertDrawScenario Draw => draw;

    public static async Task<EvaluationSeatScenario> Start(params string[] settings)
    {
        var host = await CentreHost.StartFromData(Directory.CreateTempSubdirectory("trading-web-").FullName, MeetingTime.AddDays(-22).ToUniversalTime(), settings);
        var tender = new TenderApiScenario(host) { Day = MeetingTime.AddDays(-21).AddHours(-2).ToUniversalTime() };
        await tender.Publish();
        MoveTo(host, MeetingTime.AddHours(-20));
        foreach (var number in new[] { 1, 2, 3 })
        {
            await (await tender.Seal(await tender.NewBidder(number), 1, 900_000_000, [1])).Submit();
        }

        var pool = ImmutableArray.CreateBuilder<TestUser>();
        foreach (var expert in ExpertDrawScenario.Experts.Take(10))
        {
            pool.Add(await host.NewParty(expert.Name, expert.Party.Value, PartyKind.Expert, Role.Expert));
        }

        ImmutableArray<Expert> listed = [.. ExpertDrawScenario.Experts.Zip(pool, (expert, person) => expert with { Certificate = person.Identity.Certificate.Id })];
        await tender.Reception.Client.Execute(ExpertDrawScenario.Pool, new EnterExperts(listed));
        await tender.Officer.Client.Execute(ExpertDrawScenario.Pool, new ApproveExperts([.. listed.Select(expert => expert.Number)], MeetingTime.AddYears(1).ToUniversalTime()));
        var notifier = await host.NewStaff("测试通知员", Role.Notifier);
        var draw = new ExpertDrawScenario(tender)
        {
            Notifier = notifier, Conditions = new ExpertDrawScenario(tender).Conditions with { Take = 5, Meeting = MeetingTime.ToUniversalTime(), Place = "测试交易中心门厅" },
        };
        (tender.Organiser.Client.Role, tender.Supervisor.Client.Role) = (Role.Organisation, Role.Supervisor);
        await draw.Begin();
        await draw.Draw();
        await draw.WaitForRoom("the calls", room => room.Calls is not null);
        while ((await notifier.Client.DrawCalls(ExpertDrawScenario.Id)).Waiting is [var place, ..])
        {
            await notifier.Client.Execute(ExpertDrawScenario.Id, new NoteAnswer(place, SeatAnswer.Accepts));
        }

        await AddSeats(tender);
        MoveTo(host, MeetingTime.AddMinutes(-10));
        return new EvaluationSeatScenario(tender, draw, pool.ToImmutable());
    }

    /// <summary>
    /// Books seats for the next two hours for the committee of the given tender scenario, and checks members in.
    /// </summary>
    public static async Task BookAndCheckIn(TenderApiScenario scenario, params IEnumerable<TestUser> members)
    {
        var now = scenario.Host.Clock.GetUtcNow();
        await AddSeats(scenario);
        await scenario.Organiser.Client.Execute(new BookSeats(SeatCodes, now, now.AddHours(2), scenario.Tender, TenderApiScenario.Lot));
        foreach (var member in members)
        {
            await scenario.Officer.Client.Admit(new DoorId(null, BeijingDay.Of(now)), ArrivalOf(member));
        }
    }

    public Task Book() => tender.Organiser.Client.Execute(new BookSeats(SeatCodes, MeetingTime.AddMinutes(-30), MeetingTime.AddHours(4), TenderApiScenario.Id, TenderApiScenario.Lot));

    /// <summary>Unseals the list of drawn experts and returns them in the order of the check-in list.</summary>
    public async Task<TestUser[]> Unseal()
    {
        await draw.Release(1);
        await draw.Release(3);
        await draw.WaitForStage(DrawStage.Unsealed);
        var group = await Eventually.WaitFor("the names", async () => await GetCheckInGroup() is { People.IsEmpty: false } open ? open : null);
        return [.. group.People.Select(one => pool.Single(expert => expert.Party == one.Party))];
    }

    public async Task<DoorGroup> GetCheckInGroup() => (await tender.Officer.Client.DoorList(Door)).Groups.Single();

    public static Arrival ArrivalOf(TestUser person) => new(1, person.Identity.Certificate.Id, CheckInKind.Seen);

    public Task Admit(Arrival arrival) => tender.Officer.Client.Admit(Door, arrival);

    public T Get<T>() where T : notnull => Host.App.Services.GetRequiredService<T>();

    public void MoveTo(DateTimeOffset at) => MoveTo(Host, at);

    private static async Task AddSeats(TenderApiScenario tender)
    {
        await tender.Organiser.Client.Execute(new AddVenue(Room));
        foreach (var code in SeatCodes)
        {
            await tender.Organiser.Client.Execute(new AddSeat(code, Room, "评标区"));
        }
    }

    private static void MoveTo(CentreHost host, DateTimeOffset at) => host.Clock.MoveTo(at.ToUniversalTime());
}
