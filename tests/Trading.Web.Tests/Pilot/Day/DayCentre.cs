using System.Collections.Immutable;
using Microsoft.Extensions.DependencyInjection;
using Trading.Cli.Calls;
using Trading.Demo;
using Trading.Grains.Drafts;
using Trading.Grains.Draws;
using Trading.Grains.Experts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Pilot.Day;

/// <summary>
/// A centre after its go-live: three administrators, three officers, a pool of experts and a call service.
/// </summary>
internal sealed class DayCentre(CentreHost host)
{
    public const string Specialty = "A080101";

    public static readonly LotId Lot = LotId.Create("001");

    public static readonly DateTimeOffset FirstDay = new(2027, 1, 4, 1, 30, 0, TimeSpan.Zero);

    private readonly Dictionary<PilotParticipant, TestUser> _users = [];
    private TestUser _callService = null!;

    public CentreHost Host => host;

    public PilotParticipant Reception { get; private set; } = null!;

    public PilotParticipant Organiser { get; private set; } = null!;

    public PilotParticipant Attestor { get; private set; } = null!;

    public PilotParticipant Supervisor { get; private set; } = null!;

    public PilotParticipant[] Officials => [Reception, Organiser, Attestor, Supervisor];

    public TestUser Tenderee { get; private set; } = null!;

    public List<TestUser> Experts { get; } = [];

    /// <summary>The last one has the silent bidder.</summary>
    public List<DayTender> Tenders { get; } = [];

    public DateTimeOffset Deadline { get; set; }

    public DateTimeOffset Meeting => Deadline.AddMinutes(90);

    public DrawRoom[] Draws =>
        [.. Tenders.SelectMany(one => host.App.Services.GetRequiredService<IExpertDrawIndex>().OfTender(one.Id))];

    public static async Task<DayCentre> Create(CentreHost host, SharedBrowserScope browser, int tenders)
    {
        var centre = new DayCentre(host);
        await centre.AppointStaff(browser);
        await centre.FillPool(Math.Max(12, 5 * tenders));
        await centre.PlanBids(tenders);
        return centre;
    }

    /// <summary>Returns an official's keys and certificates.</summary>
    public TestUser UserOf(PilotParticipant official) => _users[official];

    public async Task<LotView> LotOf(DayTender tender) => (await Tenderee.Client.Tender(tender.Id)).Lots.Single();

    /// <summary>Makes one pass of <c>trading call</c>, with a gateway at which every expert accepts.</summary>
    public async Task CallExperts()
    {
        foreach (var draw in Draws)
        {
            var caller = new PendingExpertCaller(
                _callService.Client, draw.Id, _callService.EncryptionKey, new AcceptingGateway());
            Assert.Equal(0, await caller.CallPending(CancellationToken.None));
        }
    }

    private async Task AppointStaff(SharedBrowserScope browser)
    {
        var attestor = await host.NewStaff("测试见证员", Role.Attestation);
        await host.Grant(attestor, [Role.Custodian]);
        Reception = await Seat("测试受理员", await host.NewStaff("测试受理员", Role.Reception));
        Organiser = await Seat("测试组织员", await host.NewStaff("测试组织员", Role.Organisation));
        Attestor = await Seat("测试见证员", attestor);
        Supervisor = await Seat(
            "测试县住建局", await host.NewParty(
                "测试县住建局", CentreHost.Code(5), PartyKind.Supervisor, Role.Supervisor, Role.Custodian));
        _callService = await host.NewStaff("测试语音通知服务", Role.Notifier);
        Tenderee = await host.NewParty("测试县教育局", CentreHost.Code(1), PartyKind.Tenderee, Role.Tenderee, Role.Custodian);
        Tenderee.Client.Role = Role.Tenderee;

        async Task<PilotParticipant> Seat(string name, TestUser user)
        {
            var keys = UserBrowser.ProtectedKeysOf(user, PilotParticipant.Passphrase);
            var official = await PilotParticipant.Create(
                new Credentials(name, user.Party.Value, "", keys), await UserBrowser.Open(browser, host, 1366),
                host.Url);
            _users[official] = user;
            return official;
        }
    }

    private async Task FillPool(int size)
    {
        var (entries, ends) = (ImmutableArray.CreateBuilder<Expert>(), new DateOnly(2028, 1, 1));
        for (var number = 1; number <= size; number++)
        {
            var (name, phone) = ($"测试专家{number}", $"000-{number:D8}");
            var expert = await host.NewParty(name, $"P{number:D17}", PartyKind.Expert, Role.Expert);
            Experts.Add(expert);
            entries.Add(new Expert(
                ExpertNumber.Create($"E{number:D4}"), expert.Party, expert.Identity.Certificate.Id, name, null,
                [Specialty],
                "测试高级工程师", phone, ends, ends));
        }

        var (reception, attestor) = (UserOf(Reception).Client, UserOf(Attestor).Client);
        attestor.Role = Role.Attestation;
        await reception.Execute(DemoSpecialties.List);
        await reception.Execute("main", new EnterExperts(entries.ToImmutable()));
        await attestor.Execute(
            "main", new ApproveExperts([.. entries.Select(one => one.Number)], FirstDay.AddYears(1)));
    }

    /// <summary>Each company bids for up to three tenders, and offers its best price for a different one.</summary>
    private async Task PlanBids(int tenders)
    {
        var bidders = new List<TestUser>();
        for (var number = 1; number <= tenders + 3; number++)
        {
            bidders.Add(await host.NewParty($"测试投标人{number}公司", CentreHost.Code(100 + number), PartyKind.Bidder));
        }

        for (var i = 0; i < tenders; i++)
        {
            DayBid[] bids = [new(bidders[i + 1], 7_920_000 + i), new(bidders[i], 7_600_000 + i),
                new(bidders[i + 2], 7_980_000 + i)];
            DayBid[] silent = i == tenders - 1 ? [new(bidders[^1], 7_650_000, IsSilent: true)] : [];
            Tenders.Add(new DayTender($"测试县第{i + 1}小学教学楼", DraftId.Create($"day{i + 1}"), [.. bids, .. silent]));
        }
    }

    private sealed class AcceptingGateway : IExpertNotifier
    {
        public Task<CallAnswer?> PlaceOrPollCall(ExpertCall call, CancellationToken cancellation) =>
            Task.FromResult<CallAnswer?>(new CallAnswer(SeatAnswer.Accepts, null));
    }
}

internal sealed class DayTender(string name, DraftId draft, DayBid[] bids)
{
    public string Name => name;

    public DraftId Draft => draft;

    public DayBid[] Bids => bids;

    /// <summary>The number that reception gives the tender.</summary>
    public TenderId Id { get; set; }
}

/// <param name="IsSilent">Whether the bidder never decrypts.</param>
internal sealed record DayBid(TestUser Bidder, long Yuan, bool IsSilent = false);
