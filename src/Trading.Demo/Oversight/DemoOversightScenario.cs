using Trading.Demo.Onsite;
using Trading.Evaluation;
using Trading.Grains.Agencies;
using Trading.Grains.Cards;
using Trading.Grains.Documents;
using Trading.Grains.Duties;
using Trading.Grains.Law;
using Trading.Grains.Pools;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Traders;
using Trading.Proofs.Records;

namespace Trading.Demo.Oversight;

/// <summary>
/// Runs <c>--demo=oversight</c>, which demonstrates rights-and-duties notices, bidders' registered representatives
/// (traders), an auction firm and three months of department performance scores.
/// </summary>
internal static class DemoOversightScenario
{
    /// <summary>
    /// Builds a schedule that starts within the first four days of a month, so that the first tender counts towards the
    /// first month's performance scores.
    /// </summary>
    public static DemoSchedule BuildSchedule(DateOnly? requested, DateOnly today)
    {
        var day = BeijingDay.Of(DemoOnsiteScenario.BuildSchedule(requested, today).Start);
        return DemoSchedule.From(day.Day <= 4 ? day : day.AddDays(1 - day.Day).AddMonths(1));
    }

    public static async Task Run(DemoTenderContext tender, DemoSchedule schedule, DemoUserFactory users, DemoPerson security)
    {
        tender.Clock.AdvanceTo(schedule.Registration);
        var scores = new DemoOfficeScores(tender);
        await Publish(tender, schedule);
        await ReviseNotice(tender);
        var auctioneer = await AdmitFirm(tender, users, security);
        await scores.RegisterTenders();
        await ShareTrader(tender, schedule);
        await scores.Run();

        var (start, end) = AuctionRulePack.Find(DemoAuction.Pack)!.ProposeListingPeriod(tender.Now.AddHours(1), DemoCalendar.Days)!.Value;
        var host = (await auctioneer.Client.AuctionHosts()).Single();
        await new DemoAuction(tender.Cast, tender.Clock, schedule with { ListingFrom = start, ListingTo = end }, tender.Story, tender.Centre)
        {
            Firm = (host, auctioneer),
        }.Run();
        tender.Story.PrintLine(new Uri(tender.Centre, $"auctions/{DemoAuction.Id}/letter").ToString());
        await scores.LeaveDraft();
    }

    private static async Task Publish(DemoTenderContext tender, DemoSchedule schedule)
    {
        var (cast, terms) = (tender.Cast, DemoDocuments.Terms() with { Bond = Money.Zero });
        tender.Story.Chapter("公告与权利义务告知", "A tender and the rights-and-duties notice");
        await DemoNotice.Register(
            tender, "测试道路改造工程", DemoNotice.RulePack, "测试核准文号", new LotPlan(DemoTenderContext.Lot, "施工一标段", DemoDocuments.Estimate));
        var documents = await DemoDocuments.Publish(tender, DemoDocuments.Text(terms, isAmended: false), terms);
        await DemoNotice.Publish(tender, documents, DemoNotice.TimesOf(schedule));
        await DemoNotice.AcceptCustody(tender);
        var alert = await DemoSupervisionAlerts.WaitForAlert(tender, cast.Tenderee, "notice_gaps");
        await cast.Attestation.Client.Execute(alert.Line.Id, new DecideCard(CardOutcome.Upheld, "公告未载明实施时间（测试结论）。"));
        await tender.Story.Step("公告有缺项，提醒经核查属实。", "The tender notice is incomplete, and the alert about it is upheld.");
    }

    private static async Task ReviseNotice(DemoTenderContext tender)
    {
        var (reception, bidder) = (tender.Cast.Reception.Client, tender.Cast.Bidders[0]);
        var notices = await reception.Duties();
        var items = notices.Lists.Single(list => list.Audience == DutyAudience.Bidder).Items
            .Add(new DutyItem(DutyKind.Duty, "开标时按时在线解密投标文件。", "电子招标投标办法 第三十条"));
        await reception.ReviseDuties(new ReviseDuties(DutyAudience.Bidder, notices.Version, items, "增加在线解密的义务（测试）。"));
        bidder.Client.DutiesVersion = (await bidder.Client.Duties()).Version;
        await bidder.Client.Login(bidder.Identity);
        await tender.Story.Step(
            "受理科修订告知清单，投标人登录时一并确认；已发布的项目仍显示原版本。",
            "Reception revises the bidders' rights and duties. A bidder acknowledges them by logging in; the tender keeps its version.");
        tender.Story.PrintLine(new Uri(tender.Centre, $"duties?tender={tender.Id}").ToString());
    }

    private static async Task<DemoPerson> AdmitFirm(DemoTenderContext tender, DemoUserFactory users, DemoPerson security)
    {
        var firm = await users.Register(PartyKind.Agency, "测试拍卖公司", DemoCreditCodes.Of(60));
        var auctioneer = await users.AddPerson(firm, security, "测试拍卖师", Role.Agency);
        var until = BeijingDay.Of(tender.Now).AddYears(1);
        using var scan = new MemoryStream("拍卖经营批准证书（仅供测试）"u8.ToArray());
        var offer = new AgencyOffer(Auctioneer.Service, "测试拍卖许可 001", until, await firm.Client.Upload(scan, DocumentClass.Public));
        await firm.Client.Execute("test", new ApplyAgency(new Agency(firm.Party, firm.Name, [offer], 3, "仅供测试")
        {
            Auctioneers = [new Auctioneer(auctioneer.Name, "测试执业证 001", until, auctioneer.Certificate.Id)],
        }));
        await tender.Cast.Reception.Client.Execute("test", new ReviewAgency(firm.Party, true));
        await tender.Story.Step("拍卖机构连同拍卖师申请入驻中介机构库，审核通过。", "An auction firm and its auctioneer join the agency pool.");
        return auctioneer;
    }

    private static async Task ShareTrader(DemoTenderContext tender, DemoSchedule schedule)
    {
        tender.Story.Chapter("交易员", "Registered traders");
        tender.Clock.AdvanceTo(schedule.LastBids);
        var bidders = tender.Cast.Bidders[..3];
        foreach (var (index, bidder) in bidders.Index())
        {
            await bidder.Client.ChangeTraders(new RegisterTrader("测试交易员", "TEST0001", [TraderScope.Bidding], BeijingDay.Of(tender.Now).AddYears(1)));
            if (index == 0)
            {
                await bidder.Client.ChangeTraders(new RemoveTrader(1));
            }

            var bid = await DemoBid.Seal(bidder, await tender.Policy(), 92.5m + (index * index), 1, tender.Entropy, bidder.EncryptionCertificates);
            await bidder.Client.Submit(tender.Id, DemoTenderContext.Lot, bid.Files, bidder.EncryptionCertificates);
        }

        await tender.Story.Step(
            "一名交易员从投标人1 离职，同时为投标人2 和 3 办理投标。开标前不作比对。",
            "A trader leaves bidder 1 and acts for both bidders 2 and 3. Nothing is compared before the opening.");
        tender.Clock.JumpTo(schedule.Deadline);
        await DemoOpening.RunWithoutIncidents(tender, bidders);
        var alert = await DemoSupervisionAlerts.WaitForAlert(tender, tender.Cast.Supervisor, "same_agent");
        if (!alert.Concerns.ToHashSet().SetEquals(bidders.Skip(1).Select(bidder => bidder.Party)))
        {
            throw new DemoFailedException("the shared trader was not attributed to bidders 2 and 3");
        }

        await tender.Story.Step($"开标后提示投标人2 和 3：{alert.Fact.Chinese}", $"After the opening, bidders 2 and 3 are flagged: {alert.Fact.English}");
        tender.Story.PrintLine(new Uri(tender.Centre, $"cards/{alert.Line.Id}").ToString());
    }
}
