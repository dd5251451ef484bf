using System.Collections.Immutable;
using System.Globalization;
using Trading.Client;
using Trading.Client.Messages;
using Trading.Grains.Draws;
using Trading.Grains.Experts;
using Trading.Grains.Law;
using Trading.Grains.Records;
using Trading.Grains.Rounds;
using Trading.Proofs.Draws;

namespace Trading.Demo;

/// <summary>
/// Demonstrates the expert draw (抽取专家): centre, tenderee and supervisor draw the committee a day ahead, and the list
/// stays sealed until the evaluation.
/// </summary>
internal sealed class DemoExpertDraw(DemoTenderContext tender, DemoSchedule schedule)
{
    private const string Pool = "test";

    /// <summary>
    /// The expert pool of a neighbouring region, which shares its experts for cross-region draws (异地抽取).
    /// </summary>
    private const string Neighbour = "test-neighbour";

    /// <summary>The number of experts in the local pool. The rest are in the neighbouring region's.</summary>
    private const int LocalExpertCount = 9;

    /// <summary>The code for construction works (工程施工) in the public classification of expert specialties.</summary>
    private const string Specialty = "A080101";

    private static readonly DrawId Id = DrawId.Create($"{DemoScenario.Tender}-E1");

    public async Task Draw()
    {
        var (cast, narrator) = (tender.Cast, tender.Story);
        narrator.Chapter("抽取专家", "Drawing the experts");
        tender.Clock.JumpTo(schedule.ExpertsDrawn);
        await FillPools();
        await cast.Organisation.Client.OpenDraw(Id, new OpenDrawRequest(
            tender.Id, DemoTenderContext.Lot, Pool, Specialty, DemoParticipants.Seats, Reserve: 4, [], schedule.Evaluation, "测试市测试路 1 号",
            Notifier: cast.Notifier.Encryption.ToPem(), Meetings: new RecentMeetings(3, 30, LastCommittee: true), Lent: [Neighbour]));
        await cast.Supervisor.Client.CountersignDraw(Id);
        await DemoTenderContext.WaitUntil(async () => (await GetDraw()).Stage == DrawStage.Rounds, "the pool to be frozen");
        await narrator.Step(
            $"组织员录入抽取条件，监督人员会签；本地与邻区借出的 {(await GetDraw()).Pool!.Size} 名备选专家冻结成一个摘要，此后无人能增减。",
            "The officer enters the conditions and the supervisor countersigns. The pool of local and shared experts is frozen under one digest, so no expert can be added or removed.");
        await DemoDraw.RunAllRounds(tender, Id.Value, (person, step) => person.Client.Execute(Id, step));
        await DemoTenderContext.WaitUntil(async () => (await GetDraw()).Stage == DrawStage.Sealed, "the list to be sealed");
        var room = await GetDraw();
        if (DrawCore.Draw(DrawRecord.Parse(room.Record!), [.. room.Parties.Select(party => party.Reveal!.Value)])
            != new DrawOutcome(room.Indices, room.Reserves))
        {
            throw new DemoFailedException("the drawn positions cannot be reproduced from the draw record");
        }

        await narrator.Step(
            $"三方各自承诺、递交信封、揭示：抽中第 {FormatPositions(room.Indices)} 号，任何人可以重算。名单已密封给中心与监督部门，此刻没有人知道是谁。",
            $"Three parties commit, submit envelopes and reveal. Positions {FormatPositions(room.Indices)} are drawn, and anyone can recompute them. The list is encrypted to the centre and supervisor, so the names stay secret.");
        narrator.Link(new Uri(tender.Centre, $"draws/{Id}"));
        var (passed, waiting) = await DemoVerification.VerifyArchive(narrator, () => cast.Tenderee.Client.DrawRecord(Id), printChecks: false);
        await narrator.Step(
            $"抽取档案已公布，离线核验：{passed} 项成立，{waiting} 项待启封后核验。",
            $"The draw archive is published and verified offline: {passed} checks passed, and {waiting} must wait until the list is unsealed.");
        await CallExperts();
    }

    /// <summary>
    /// Has the notifier phone the drawn experts without seeing their names. One expert declines, and the first reserve
    /// takes the seat.
    /// </summary>
    private async Task CallExperts()
    {
        var notifier = tender.Cast.Notifier;
        await DemoTenderContext.WaitUntil(async () => (await GetDraw()).Calls is not null, "the phone numbers to be encrypted to the notifier");
        var calls = await notifier.Client.DrawCalls(Id);
        var contacts = CentreClient.OpenContacts(calls, notifier.Locks[0].Key).Contacts;
        await notifier.Client.Execute(Id, new NoteAnswer(calls.Waiting[0], SeatAnswer.Declines, "当日另有评审任务"));
        while ((await notifier.Client.DrawCalls(Id)).Waiting is [var place, ..])
        {
            await notifier.Client.Execute(Id, new NoteAnswer(place, SeatAnswer.Accepts));
        }

        var count = (await GetDraw()).Calls!;
        await tender.Story.Step(
            $"通知员逐个打电话，只说时间和地点：{contacts.Length} 个号码都没有姓名；{count.Called} 人接到通知，{count.Absent} 人不能来，由候补依次递补，{count.Accepted} 人参加。",
            $"The notifier sees phone numbers but no names, and gives only the time and place. Of {count.Called} experts called, {count.Absent} cannot attend. Reserves are called in order, and {count.Accepted} experts accept.");
    }

    /// <summary>Verifies the draw's restricted archive, which names the drawn experts once the list is unsealed.</summary>
    public async Task Verify()
    {
        var narrator = tender.Story;
        var (passed, waiting) = await DemoVerification.VerifyArchive(
            narrator,
            () => tender.Cast.Auditor.Client.DrawRecord(Id, "核验抽取（测试）"),
            printChecks: true,
            record => record is ExpertDrawArchive { IsUnsealed: true });
        if (waiting > 0)
        {
            throw new DemoFailedException($"{waiting} checks of the draw are still pending");
        }

        await narrator.Step($"受限抽取档案：{passed} 项核验成立，含名单。", $"The draw's restricted archive: {passed} checks passed, including those of the names.");
    }

    /// <summary>Unseals the list at its scheduled time and puts the drawn experts on the committee.</summary>
    public async Task<DemoTenderContext> Unseal()
    {
        var cast = tender.Cast;
        await DemoTenderContext.ExpectRefusal("UnsealTooEarly", () => cast.Supervisor.Client.ReleaseNames(Id, cast.Supervisor.Locks[0].Key));
        tender.Clock.JumpTo(schedule.Evaluation);
        await cast.Supervisor.Client.ReleaseNames(Id, cast.Supervisor.Locks[0].Key);
        await cast.Organisation.Client.ReleaseNames(Id, cast.Organisation.Locks[0].Key);
        await DemoTenderContext.WaitUntil(async () => (await GetDraw()).Stage == DrawStage.Unsealed, "the list to be opened");
        var names = await cast.Organisation.Client.DrawnNames(Id, "组建评标委员会（测试）");
        var calls = await cast.Notifier.Client.DrawCalls(Id);
        var drawn = names.Names.Where(name => calls.Accepted.Contains(name.Index)).Select(name => ExpertEntry.Parse(name.Entry)).ToList();
        await tender.Story.Step(
            $"评标时间到，监督部门与中心各开一半，名单启封：{string.Join("、", drawn.Select(expert => expert.Name))}。提前启封被拒绝。",
            "When the evaluation begins, the supervisor and centre each release a key share to unseal the list. An earlier attempt was refused.");
        return tender with
        {
            Cast = cast with
            {
                Committee = [.. drawn.Select(expert => cast.Experts.Single(person => person.Party == expert.Party)), cast.Committee[^1]],
            },
        };
    }

    private async Task FillPools()
    {
        var cast = tender.Cast;
        await cast.Reception.Client.Execute(DemoSpecialties.List);
        var ends = BeijingDay.Of(tender.Now).AddYears(1);
        ImmutableArray<Expert> experts =
        [
            .. cast.Experts.Select((person, i) => new Expert(
                ExpertNumber.Create(string.Create(CultureInfo.InvariantCulture, $"E{i + 1:D4}")), person.Party, person.Certificate.Id, person.Name, null,
                [Specialty], "测试高级工程师", "000-00000000", ends, ends)),
        ];
        foreach (var (pool, entered) in new[] { (Pool, experts[..LocalExpertCount]), (Neighbour, experts[LocalExpertCount..]) })
        {
            await cast.Reception.Client.Execute(pool, new EnterExperts(entered));
            await cast.Attestation.Client.Execute(
                pool, new ApproveExperts([.. entered.Select(expert => expert.Number)], tender.Now.AddYears(1)));
        }

        await cast.Attestation.Client.Execute(Neighbour, new OfferShare(Pool, [Specialty], tender.Now, tender.Now.AddMonths(6)));
        await cast.Reception.Client.Execute(Neighbour, new AgreeToShare(1));
    }

    private Task<DrawRoom> GetDraw() => tender.Cast.Tenderee.Client.Draw(Id);

    private static string FormatPositions(ImmutableArray<int> places) =>
        string.Join("、", places.Select(place => place.ToString(CultureInfo.InvariantCulture)));
}
