using Trading.Grains.Dossiers;
using Trading.Grains.Evaluations;
using Trading.Grains.KeptPapers;
using Trading.Grains.Shell;
using Trading.Grains.Tests.Support;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using Story = Trading.Grains.Tests.Support.DeciderScenario<
    Trading.Grains.KeptPapers.PaperFolder, Trading.Grains.KeptPapers.KeptPaperCommand, Trading.Grains.KeptPapers.DocumentFilingEvent, Trading.Grains.KeptPapers.DocumentFilingRules>;

namespace Trading.Grains.Tests.KeptPapers;

/// <summary>
/// Tests the rules for documents that staff file by hand, such as scans of paper originals (公共资源交易中心招标投标现场管理暂行办法
/// 第十九条至第二十一条).
/// </summary>
public sealed class DocumentFilingRulesTests
{
    private static readonly DateOnly Today = new(2027, 3, 1);
    private static readonly Actor Officer = TestParticipants.Officer.As(Role.Attestation);
    private static readonly Actor Reception = TestParticipants.Reception.As(Role.Reception);
    private static readonly Story Empty = Story.Initial("T1");
    private static readonly Story Planned = Empty.When(By(Reception, FileDocument(KeptKind.Plan)));

    [Fact]
    public void Tender_plans_and_advance_documents_are_public_and_other_filings_are_limited_to_staff_and_supervisors()
    {
        var folder = Enum.GetValues<KeptKind>().Aggregate(Empty, (scenario, kind) => scenario.When(By(Officer, FileDocument(kind)))).State;

        Assert.Equal([KeptKind.Plan, KeptKind.EarlyDocuments], VisibleKinds());
        Assert.Equal(VisibleKinds(), VisibleKinds(TestParticipants.Bidders[0].As(Role.Bidder)));
        Assert.Equal(VisibleKinds(), VisibleKinds(Officer with { Centre = CentreId.Create("350181") }));
        Assert.Equal([KeptKind.Plan, KeptKind.EarlyDocuments, KeptKind.Approval, KeptKind.Notice, KeptKind.Documents], VisibleKinds(Reception));
        Assert.Equal(Enum.GetValues<KeptKind>(), VisibleKinds(TestParticipants.Supervisor.As(Role.Supervisor)));

        KeptKind[] VisibleKinds(params Actor[] actors) => [.. folder.ShownTo(actors).Select(one => one.Paper.Kind)];
    }

    [Fact]
    public void Documents_that_name_bidders_are_refused_before_the_opening()
    {
        var (one, two) = (LotId.Create("1"), LotId.Create("2"));
        var bid = FileDocument(KeptKind.Bid) with { Lots = [new PaperLot(one, IsOpened: true), new PaperLot(two, IsOpened: false)] };

        Empty.When(By(Officer, bid with { Paper = bid.Paper with { Lot = one } }));
        Empty.AssertRefused(By(Officer, bid with { Paper = bid.Paper with { Lot = two } }), DocumentFilingRefusal.KeptPaperBeforeOpening);
        Empty.AssertRefused(By(Officer, bid), DocumentFilingRefusal.KeptPaperBeforeOpening);
        Empty.AssertRefused(By(Officer, bid with { Paper = bid.Paper with { Lot = LotId.Create("3") } }), DocumentFilingRefusal.KeptPaperLotUnknown);

        // In a tender run on paper, documents that name bidders can be filed only after the opening record has been
        // filed.
        Empty.AssertRefused(By(Officer, FileDocument(KeptKind.Guarantee)), DocumentFilingRefusal.KeptPaperBeforeOpening);
        Empty.When(By(Officer, FileDocument(KeptKind.Opening))).When(By(Officer, FileDocument(KeptKind.Guarantee)));
    }

    [Fact]
    public void Invalid_filings_are_refused_with_a_specific_code()
    {
        var scan = FileDocument(KeptKind.Notice);
        Empty.AssertRefused(By(TestParticipants.Tenderee.As(Role.Tenderee), scan), DocumentFilingRefusal.KeptPaperRoleOther);
        Empty.AssertRefused(By(Reception, FileDocument(KeptKind.Contract)), DocumentFilingRefusal.KeptPaperRoleOther);
        Planned.AssertRefused(By(Officer with { Centre = CentreId.Create("350181") }, scan with { Centre = CentreId.Create("350181") }), CentreRefusal.CentreElsewhere);
        Assert.Equal(
            ["project", "title", "compared_by", "place"],
            new[]
            {
                scan with { Project = null }, scan with { Paper = scan.Paper with { Title = new string('长', PaperFolder.LineCharacters + 1) } },
                scan with { Paper = scan.Paper with { Original = new(" ", "档案室") } }, scan with { Paper = scan.Paper with { Original = new("测试见证员", "一\n二") } },
            }.Select(wrong => Empty.AssertRefused(By(Officer, wrong), DocumentFilingRefusal.KeptPaperTextWrong).Facts["field"]));
        Empty.AssertRefused(By(Officer, scan with { Paper = scan.Paper with { Dated = Today.AddDays(1) } }), DocumentFilingRefusal.KeptPaperDayAhead);
        Empty.AssertRefused(By(Officer, scan with { Extension = "bin" }), DocumentFilingRefusal.KeptPaperFileUnknown);
        Planned.AssertRefused(By(Officer, FileDocument(KeptKind.Plan)), DocumentFilingRefusal.KeptPaperTwice);
        new Story(Planned.State with { Papers = [.. Enumerable.Repeat(Planned.State.Papers[0], PaperFolder.MostPapers)] }, [])
            .AssertRefused(By(Officer, scan), DocumentFilingRefusal.TooManyKeptPapers);
        Assert.Equal("测试道路工程", Planned.When(By(Officer, scan with { Project = null })).State.Project);
    }

    [Fact]
    public void A_withdrawn_document_is_hidden_from_the_public_but_retained()
    {
        var withdrawn = Planned.When(By(Reception, new StrikePaper(1, "传错了文件")));

        Assert.Empty(withdrawn.State.ShownTo([]));
        Assert.Equal("传错了文件", Assert.Single(withdrawn.State.ShownTo([Officer])).Withdrawn!.Reason);
        withdrawn.AssertRefused(By(Reception, new StrikePaper(1, "重复")), DocumentFilingRefusal.KeptPaperUnknown);
        Planned.AssertRefused(By(Reception, new StrikePaper(1, "")), DocumentFilingRefusal.KeptPaperTextWrong);
        Assert.Equal(2, withdrawn.When(By(Reception, FileDocument(KeptKind.Plan))).State.Papers[^1].Number);
    }

    [Theory]
    [InlineData(null, "立项批复", false)]
    [InlineData("查询接口没有答复", "立项批复", true)]
    [InlineData("查询接口没有答复", "代理机构信用查询", false)]
    public void A_dossier_lacks_an_unchecked_agencys_credit_report_until_it_is_filed(
        string? failure, string title, bool isMissing)
    {
        var (scenario, agency) = (TenderScenario.Empty, TestParticipants.Stranger.Party);
        var answer = new CreditAnswer(agency, scenario.Now, null, null, [], failure);
        var registration = TestTenderTerms.Registration with { Agency = agency, AgencyCredit = answer };
        var tender = scenario.When(Reception, registration).State;
        var collector = new DossierDocumentCollector(tender, tender.Lots.Keys.First(), new Dictionary<PartyId, string>());
        var filing = FileDocument(KeptKind.Approval);

        ExternalDocumentFiler.AddManuallyFiled(
            collector, Empty.When(By(Reception, filing with { Paper = filing.Paper with { Title = title } })).State.Papers);

        Assert.Equal(isMissing, collector.Missing.Contains(DossierGaps.AgencyCredit));
    }

    [Fact]
    public void Stored_events_stay_readable()
    {
        GoldenFiles.Write("kept", Planned.When(By(Reception, new StrikePaper(1, "传错了文件"))).Events);
        GoldenFiles.Check<DocumentFilingEvent>("kept");
    }

    private static KeepPaper FileDocument(KeptKind kind) =>
        new(new PaperEntry(kind, "测试资料", Digest.OfUtf8($"{kind}"), Today, Original: new("测试见证员", "档案室 3 号柜")), "测试道路工程", "pdf", Centre: null, Lots: null);

    private static CommandEnvelope<KeptPaperCommand> By(Actor actor, KeptPaperCommand command) => new(CommandId.Create("act"), actor, TestTenderTerms.Beijing(2027, 3, 1, 9, 0), command);
}
