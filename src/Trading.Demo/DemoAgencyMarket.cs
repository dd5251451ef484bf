using System.Collections.Immutable;
using System.Globalization;
using Trading.Grains.Agencies;
using Trading.Grains.Law;
using Trading.Grains.Records;
using Trading.Grains.Selections;
using static Trading.Grains.Selections.SelectionCommand;

namespace Trading.Demo;

/// <summary>
/// Demonstrates the agency market (网上中介超市): agencies join the pool, one is selected by sealed quotes, and the next tender's agency by lottery.
/// </summary>
internal sealed class DemoAgencyMarket(DemoTenderContext tender)
{
    private const string Pool = "test";

    private static readonly SelectionId Quoted = SelectionId.Create("TEST-S1");

    private static readonly SelectionId Drawn = SelectionId.Create("TEST-S2");

    private DemoParticipants Cast => tender.Cast;

    public async Task Run()
    {
        tender.Story.Chapter("网上中介超市", "The agency market");
        await Admit();
        await Quote();
        await Draw();
        await CompleteService();
        foreach (var (id, way, word) in new[] { (Quoted, "竞价", "quotes"), (Drawn, "抽取", "draw") })
        {
            var (passed, _) = await DemoVerification.VerifyArchive(
                tender.Story,
                () => Cast.LateBidder.Client.SelectionRecord(id),
                printChecks: false,
                record => record is SelectionArchive { Selection.Selected: not null });
            await tender.Story.Step(
                $"{way}选取的档案已公布，离线核验：{passed} 项成立。", $"The archive of the selection by {word} is published and verified offline: {passed} checks passed.");
        }
    }

    /// <summary>Admits the agencies after reception's review and five working days of public notice.</summary>
    private async Task Admit()
    {
        foreach (var company in Cast.Bidders)
        {
            await company.Client.Execute(Pool, new ApplyAgency(new Agency(
                company.Party, company.Name, [new AgencyOffer("cost_consulting"), new AgencyOffer("procurement_agency")], 3, "仅供测试")));
            await Cast.Reception.Client.Execute(Pool, new ReviewAgency(company.Party, true));
        }

        tender.Clock.JumpTo(DemoCalendar.First(
            AgencyMarketRulePack.Current.Due("publicity", tender.Now).NotBefore!.Value, TimeSpan.FromHours(9), DemoCalendar.IsWorkingDay));
        await tender.Story.Step(
            $"{Cast.Bidders.Length} 家机构申请入驻中介超市，受理科审核，公示五个工作日后入库。",
            $"{Cast.Bidders.Length} agencies apply to join the market. Reception reviews them, and they enter the pool after five working days of public notice.");
    }

    private async Task Quote()
    {
        await Publish(Quoted, "测试道路工程造价咨询", "cost_consulting", SelectionMode.LowestQuote);
        ImmutableArray<long> prices = [4_150_000, 3_980_000, 4_320_000, 4_010_000];
        foreach (var (company, price) in Cast.Bidders.Zip(prices))
        {
            await company.Client.EnterSelection(Quoted, price, company.Encryption);
        }

        await tender.Story.Step(
            $"业主发布造价咨询需求，{prices.Length} 家机构密封报价；截止前谁报了名、报了多少，谁都看不到。",
            $"The owner needs cost consulting; {prices.Length} agencies seal their quotes. Until the deadline nobody sees who entered or for how much.");
        await Close(Quoted);
        await Cast.Organisation.Client.ReleaseQuotes(Quoted, Cast.Organisation.Locks[0].Key);
        await Cast.Supervisor.Client.ReleaseQuotes(Quoted, Cast.Supervisor.Locks[0].Key);
        var room = await WaitForStage(Quoted, SelectionStage.Selected);
        if (room.Selected!.PriceFen != prices.Min())
        {
            throw new DemoFailedException("the lowest quote was not selected");
        }

        await tender.Story.Step(
            $"截止后中心与监督部门各开一半，报价一并开启：{NameOf(room)}以 {Yuan(room.Selected.PriceFen)} 元中选，比预算节约 {Yuan(room.SavingFen!.Value)} 元。",
            $"After the deadline, the centre and supervisor each release a key share, and all quotes open together. The lowest wins at {Yuan(room.Selected.PriceFen)} yuan, {Yuan(room.SavingFen.Value)} below the budget.");
        tender.Story.Link(new Uri(tender.Centre, $"selections/{Quoted}"));
    }

    private async Task Draw()
    {
        await Publish(Drawn, "测试学校项目招标代理", "procurement_agency", SelectionMode.Draw);
        foreach (var company in Cast.Bidders.Take(5))
        {
            await company.Client.EnterSelection(Drawn, new());
        }

        await Close(Drawn);
        await DemoDraw.RunAllRounds(tender, (await GetSelection(Drawn)).DrawNumber, (person, step) => person.Client.Execute(Drawn, step));
        var first = await WaitForStage(Drawn, SelectionStage.Selected);
        await SelectedAgency(first).Client.Execute(Drawn, new DeclineSelection("项目负责人另有任务"));
        var room = await GetSelection(Drawn);
        await tender.Story.Step(
            $"下一个项目的招标代理机构由中心、业主、监督三方抽取：抽中{NameOf(first)}；该机构放弃，扣信用分，第一候补{NameOf(room)}递补。",
            "The centre, owner and supervisor draw the agency for the next tender. The first agency declines and loses credit points, and the first reserve replaces it.");
        tender.Story.Link(new Uri(tender.Centre, $"selections/{Drawn}"));
    }

    private async Task CompleteService()
    {
        using var contract = new MemoryStream("测试服务合同，仅供测试"u8.ToArray());
        var document = await Cast.Tenderee.Client.Upload(contract, Grains.Documents.DocumentClass.Public);
        var agency = SelectedAgency(await GetSelection(Quoted));
        await Cast.Tenderee.Client.Execute(Quoted, new RecordContract(document));
        await agency.Client.Execute(Quoted, new ConfirmContract(document));
        await agency.Client.Execute(Quoted, new ReportService("成果文件已提交"));
        await Cast.Tenderee.Client.Execute(Quoted, new RateService(new AgencyRating(5, 4, 5, "按期完成")));
        await tender.Story.Step("合同登记并经机构确认，服务完成，业主评价公开。", "The contract is recorded and confirmed, the service is completed, and its rating is published.");
    }

    private async Task Publish(SelectionId id, string name, string service, SelectionMode mode)
    {
        var deadline = AgencyMarketRulePack.Current.Due("entry", tender.Now).NotBefore!.Value.AddHours(17).ToUniversalTime();
        var terms = new SelectionTerms(name, Pool, service, mode, BudgetFen: 4_800_000, deadline, "按委托方要求完成，二十日内提交成果。", []);
        await Cast.Tenderee.Client.Execute(id, new PublishSelection(terms));
        foreach (var approver in new[] { Cast.Organisation, Cast.Supervisor })
        {
            await approver.Client.ApproveSelection(id, terms.HasQuotes ? approver.Encryption : null);
        }
    }

    private async Task Close(SelectionId id)
    {
        tender.Clock.JumpTo((await GetSelection(id)).Deadline);
        await DemoTenderContext.WaitUntil(async () => !(await GetSelection(id)).Entrants.IsEmpty, "the entries to be closed");
    }

    private async Task<SelectionRoom> WaitForStage(SelectionId id, SelectionStage stage)
    {
        await DemoTenderContext.WaitUntil(async () => (await GetSelection(id)).Stage == stage, $"the selection to become {stage}");
        return await GetSelection(id);
    }

    private Task<SelectionRoom> GetSelection(SelectionId id) => Cast.Tenderee.Client.Selection(id);

    private DemoPerson SelectedAgency(SelectionRoom room) => Cast.Bidders.Single(one => one.Party == room.Selected!.Party);

    private string NameOf(SelectionRoom room) => SelectedAgency(room).Name;

    private static string Yuan(long fen) => (fen / 100m).ToString("N0", CultureInfo.InvariantCulture);
}
