using System.Collections.Immutable;
using System.IO.Compression;
using System.Text;
using System.Text.Json;
using Trading.Evaluation;
using Trading.Grains.Evaluations;
using Trading.Grains.Issuing;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Evaluations;
using Trading.Grains.Tests.Issuing;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Tests.Tenders;

/// <summary>
/// A consortium (联合体) seals one bid with an agreement signed by every member, which is validated at the opening.
/// </summary>
public sealed class ConsortiumTests
{
    private static readonly TestPerson Partner = TestParticipants.Make("测试成员公司", TestParticipants.Code(901));

    private static readonly TestPerson Other = TestParticipants.Make("测试另一成员公司", TestParticipants.Code(902));

    private static readonly Lazy<TenderScenario> _works = new(() => Released(TenderStageFixture.Published, 4));

    private static readonly Lazy<TenderScenario> _quoted = new(() => Released(QuotationScenarios.Published(), 4));

    private static readonly Dictionary<string, (Func<FoundAgreement> Agreement, ConsortiumFault Fault, string Article)> _invalidAgreements = new()
    {
        ["no agreement at all"] = (() => FoundAgreement.Of("我们一起投标", _ => true), ConsortiumFault.NoAgreement, "第五十一条（二）"),
        ["of another lot"] = (() => Found(Signed(Record(B(0), Partner) with { Lot = "2" }, B(0), Partner)), ConsortiumFault.NoAgreement, "第五十一条（二）"),
        ["of another tender"] = (() => Found(Signed(Record(B(0), Partner) with { Tender = "X" }, B(0), Partner)), ConsortiumFault.NoAgreement, "第五十一条（二）"),
        ["of another leader"] = (() => Agreed(Partner, B(0)), ConsortiumFault.NoAgreement, "第五十一条（二）"),
        ["a member has not signed"] = (() => Found(Signed(Record(B(0), Partner), B(0))), ConsortiumFault.NotSigned, "第三十一条"),
        ["the leader has not signed"] = (() => Found(Signed(Record(B(0), Partner), Partner)), ConsortiumFault.NotSigned, "第三十一条"),
        ["another company signed for it"] = (() => Found(Signed(Record(B(0), Partner), B(0), Other)), ConsortiumFault.NotSigned, "第三十一条"),
        ["another key signed under its certificate"] = (() => Found(Signed(Record(B(0), Partner), B(0), Partner with { SignKey = Other.SignKey })), ConsortiumFault.NotSigned, "第三十一条"),
        ["signed by a key for encryption"] = (
            () => Found(Signed(Record(B(0), Partner), B(0), Partner with { SignKey = Partner.EncryptKey, Sign = Partner.Encrypt })), ConsortiumFault.NotSigned, "第三十一条"),
        ["a certificate has ended"] = (() => Agreed(TestParticipants.Expired, Partner), ConsortiumFault.NotSigned, "第三十一条"),
        ["no CA vouches for a member"] = (
            () => FoundAgreement.Of(Agreed(B(0), Partner).File, one => one.Id != Partner.Sign.Id), ConsortiumFault.NotSigned, "第三十一条"),
        ["the shares were changed after signing"] = (
            () => FoundAgreement.Of(Agreed(B(0), Partner).File.Replace(" 60\n", " 70\n", StringComparison.Ordinal).Replace(" 40\n", " 30\n", StringComparison.Ordinal), _ => true),
            ConsortiumFault.NotSigned, "第三十一条"),
        ["the tenderee is a member"] = (() => Agreed(B(0), TestParticipants.Tenderee), ConsortiumFault.MemberBarred, "第三十四条"),
    };

    public static TheoryData<string> Wrong => [.. _invalidAgreements.Keys];

    [Fact]
    public void Consortium_members_are_read_out_and_covered_by_the_opening_record()
    {
        var (alone, opened) = (Open(_works.Value), Open(_works.Value, (0, Agreed(B(0), Partner))));

        Assert.Equal([B(0).Party, Partner.Party], ConsortiumMembership.MembersOf(LotOf(opened), B(0).Party).ToArray());
        Assert.Equal([B(1).Party], ConsortiumMembership.MembersOf(LotOf(opened), B(1).Party).ToArray());
        Assert.Equal([60, 40], TenderViews.Of(opened.State)!.Lots[0].Opening!.Rows.Single(row => row.Bidder == B(0).Party).Members!.Value.Select(one => one.Share));
        Assert.Equal(4, Evaluated(opened).Length);
        Assert.NotEqual(OpeningRecordTable.Of(alone.State, LotOf(alone)).ToDigest(), OpeningRecordTable.Of(opened.State, LotOf(opened)).ToDigest());
    }

    [Theory]
    [MemberData(nameof(Wrong))]
    public void An_invalid_consortium_agreement_invalidates_only_the_bid_that_contains_it(string name)
    {
        var (agreement, fault, article) = _invalidAgreements[name];
        var opened = Open(_works.Value, (0, agreement()));

        var invalid = ConsortiumMembership.InvalidityOf(LotOf(opened), B(0).Party)!;
        Assert.Equal(fault, invalid.Fault);
        Assert.Contains(article, invalid.Article, StringComparison.Ordinal);
        Assert.Equal([1, 2, 3], Evaluated(opened));
    }

    [Theory]
    [InlineData(true, 4)]
    [InlineData(null, 4)]
    [InlineData(false, 3)]
    public void Consortia_are_excluded_only_if_the_documents_forbid_them(bool? acceptsConsortia, int evaluated)
    {
        var opened = Open(WithLot(_works.Value, lot => lot with { Terms = lot.Terms! with { TakesConsortia = acceptsConsortia } }), (0, Agreed(B(0), Partner)));

        Assert.Equal(evaluated, Evaluated(opened).Length);
        Assert.Equal(acceptsConsortia == false ? ConsortiumFault.NotAllowed : null, ConsortiumMembership.InvalidityOf(LotOf(opened), B(0).Party)?.Fault);
    }

    [Fact] // The bidders are consortia A+B and A+C, and companies D and E.
    public void In_a_works_tender_two_consortia_that_share_a_member_are_both_invalid_and_the_other_two_bids_are_evaluated()
    {
        var opened = Open(_works.Value, (0, Agreed(B(0), Partner)), (1, Agreed(B(1), Partner)));
        Assert.All(LotOf(opened).Opening!.Verdicts!.Invalid!.Value, one => Assert.Equal((ConsortiumFault.BidsTwice, "招标投标法实施条例 第三十七条", Partner.Party), (one.Fault, one.Article, one.Member)));
        Assert.Equal([2, 3], Evaluated(opened));

        var reviewed = CommitteeScenario.Form(Confirmed(TenderStageFixture.Draw(opened))).DeclareAndElectChair().SubmitReview();
        reviewed.AssertRefused(EvaluationRefusal.CompetitionNotArgued, 1, new CloseReview(TestTenderTerms.Lot, null));
        var result = reviewed.EndReview(new Competition(true, "两家报价相差明显，仍有竞争")).ScoreAll().SubmitReport().ForEachMember((all, n) => all.Sign(n)).Lot.Award.Completed!.Result;

        Assert.Equal(2, result.Ranking.Length);
        Assert.Equal(["招标投标法实施条例 第三十七条", "招标投标法实施条例 第三十七条"], result.Rejections!.Value.Select(one => one.Grounds.Single().Source));
    }

    [Fact] // The bidders are consortia A+B and A+C, and companies D and E.
    public void A_procurement_lot_fails_with_only_two_valid_bids_and_an_excluded_bidder_sees_the_legal_ground()
    {
        var procured = _works.Value with { State = _works.Value.State with { Registration = _works.Value.State.Registration! with { RulePack = "procurement/2026" } } };
        var scenario = Confirmed(TenderStageFixture.Draw(Open(procured, (0, Agreed(B(0), Partner)), (1, Agreed(B(1), Partner))))).WithLegacyTerms();

        scenario.AssertRefused(EvaluationRefusal.QualificationsIncomplete, QuotationScenarios.Tenderee, Qualify(0, 1, 2, 3));
        var end = scenario.When(QuotationScenarios.Tenderee, Qualify(2, 3));
        Assert.Equal(LotStage.Failed, LotOf(end).Stage);
        Assert.Equal("政府采购法实施条例 第二十二条", TenderViews.OwnBids(end.State, TenderStageFixture.BidderActor(0)).Single().Faults.Single().Source);

        CheckQualifications Qualify(params int[] bidders) => new(
            TestTenderTerms.Lot, TestParticipants.Tenderee.SignStatement(new QualificationRecord(TestTenderTerms.Id.Value, TestTenderTerms.Lot.Value, [.. bidders.Select(n => B(n).Party.Value)], [], scenario.Now)), TestParticipants.Tenderee.Pem);
    }

    [Fact]
    public void If_a_consortium_member_also_bids_alone_its_own_bid_and_the_consortiums_bid_are_invalid() => Assert.Equal([2, 3], Evaluated(Open(_works.Value, (0, Agreed(B(0), B(1))))));

    [Fact]
    public void A_consortium_bid_is_invalid_if_a_member_also_bid_alone_even_if_that_bid_cannot_be_decrypted()
    {
        var verdicts = TenderStageFixture.Verdicts(_works.Value);
        var opened = _works.Value.When(Actor.Platform, verdicts with
        {
            Verdicts = [.. verdicts.Verdicts.Select(one => one.Bidder == B(0).Party ? one with { Agreement = Agreed(B(0), B(1)) }
                : one.Bidder == B(1).Party ? one with { Cause = DecryptionFailureAttribution.FileMalformed, Attribution = Attribution.Bidder, OpeningList = null } : one)],
        });

        Assert.Equal([2, 3], Evaluated(opened));
    }

    [Fact]
    public void Listing_a_rival_as_a_member_or_copying_its_agreement_does_not_invalidate_the_rivals_bid()
    {
        Assert.Equal([1, 2, 3], Evaluated(Open(_works.Value, (0, Found(Signed(Record(B(0), B(1)), B(0)))))));
        Assert.Equal([1, 2, 3], Evaluated(Open(_works.Value, (0, Agreed(B(1), Partner)), (1, Agreed(B(1), Partner)))));
    }

    [Fact]
    public void An_opening_result_that_contains_a_malformed_consortium_agreement_is_refused()
    {
        var verdicts = TenderStageFixture.Verdicts(_works.Value);
        _works.Value.AssertRefused(
            TenderRefusal.VerdictNotByRule, Actor.Platform, verdicts with { Verdicts = verdicts.Verdicts.SetItem(0, verdicts.Verdicts[0] with { Agreement = new("words") }) });
    }

    [Fact]
    public void An_employee_of_a_consortium_member_or_its_corporate_group_cannot_join_the_committee()
    {
        var scenario = Confirmed(TenderStageFixture.Draw(Open(_works.Value, (0, Agreed(B(0), Partner)))));
        FormCommittee Form(CommitteeMember first) => CommitteeFixture.Form(CommitteeFixture.Members.SetItem(0, first));

        scenario.AssertRefused(TenderRefusal.CommitteeConflict, TenderStageFixture.Host, Form(CommitteeFixture.Members[0] with { Employer = Partner.Party }));
        scenario.AssertRefused(TenderRefusal.CommitteeConflict, TenderStageFixture.Host, Form(CommitteeFixture.Members[0] with { Employer = Other.Party, Group = [Partner.Party] }));
        Assert.NotEmpty(scenario.Then(TenderStageFixture.Host, Form(CommitteeFixture.Members[0] with { Employer = Other.Party })));
    }

    [Fact]
    public void A_credit_check_must_cover_every_member()
    {
        var scenario = Open(_works.Value, (0, Agreed(B(0), Partner))).At(TestTenderTerms.Beijing(2027, 1, 4, 10, 0));
        var answer = new CreditAnswer(B(0).Party, scenario.Now, null, Digest.OfUtf8("page"), []);

        Assert.Equal([Partner.Party], CreditCheckRules.ViewsFor(scenario.State, QuotationScenarios.Tenderee, scenario.Now).Single().Bidders.Single(one => one.Bidder == B(0).Party).Agreed.ToArray());
        scenario.AssertRefused(EvaluationRefusal.CreditMalformed, QuotationScenarios.Tenderee, new LookUpCredit(TestTenderTerms.Lot, [answer]));
        Assert.Single(scenario.Then(QuotationScenarios.Tenderee, new LookUpCredit(TestTenderTerms.Lot, [answer with { Partners = [Partner.Party] }])));
    }

    [Fact]
    public void Without_a_public_opening_only_the_committee_sees_the_members_of_a_losing_consortium()
    {
        var opened = Confirmed(Open(_quoted.Value, (0, Agreed(B(0), Partner)), (1, Agreed(B(1), Other))));
        var committee = CommitteeScenario.Form(opened, 3);
        string SerialiseView(Actor actor) => JsonSerializer.Serialize(ConfidentialOpeningViews.Of(committee.Play.State, actor), GrainJson.Options);

        Assert.Contains(Other.Party.Value, SerialiseView(committee.MemberActor(1)), StringComparison.Ordinal);
        Assert.All([TenderStageFixture.Host, TenderStageFixture.CustodianActor(1), TenderStageFixture.BidderActor(0), TestParticipants.Supervisor.As(Role.Supervisor)], actor => Assert.DoesNotContain(Other.Party.Value, SerialiseView(actor), StringComparison.Ordinal));

        var published = Published(opened);
        var publicEvents = published.Events.Where(one => EventCodec<TenderEvent>.Instance.Encode(one).Visibility == Visibility.Public).ToArray();
        Assert.DoesNotContain(Other.Party.Value, JsonSerializer.Serialize(publicEvents, GrainJson.Options), StringComparison.Ordinal);
        Assert.Equal(
            [B(0).Party, Partner.Party],
            TenderViews.Of(publicEvents.Aggregate(Tender.Initial(TestTenderTerms.Id.Value), Tender.Evolve))!.Lots[0].Result!.Consortia.Single().Members.Select(one => one.Party));
    }

    [Fact]
    public void A_contract_with_a_winning_consortium_must_list_the_same_members_as_its_bid()
    {
        var published = Published(Confirmed(Open(_quoted.Value, (0, Agreed(B(0), Partner)))));
        var awarded = published.When(QuotationScenarios.Tenderee, TenderStageFixture.Award(published));
        var rows = ContractRow.Of(LotOf(awarded));
        DraftContract Draft(string? members) => new(TestTenderTerms.Lot, new ContractTerms(
            LotOf(awarded).Award.Awarded!.Price,
            [.. from row in rows.Skip(1) let text = row.Name == ConsortiumMembership.ContractRow ? members : "按采购文件" where text is not null select new ContractItem(row.Name, text)],
            [new PublishedFile("合同.pdf", Digest.OfUtf8("合同"), 1, "application/pdf")], [new ContractDifference(ConsortiumMembership.ContractRow, "协商一致")]));

        var members = rows.Single(row => row.Name == ConsortiumMembership.ContractRow).Bid;
        Assert.Equal($"{B(0).Sign.CommonName}（{B(0).Party}，牵头人）60%；测试成员公司（{Partner.Party}）40%", members);
        awarded.AssertRefused(TenderRefusal.ContractMalformed, QuotationScenarios.Tenderee, Draft(null));
        awarded.AssertRefused(TenderRefusal.ContractMalformed, QuotationScenarios.Tenderee, Draft("另一家公司"));
        Assert.Single(awarded.Then(QuotationScenarios.Tenderee, Draft(members)));
    }

    [Fact]
    public async Task The_agreement_is_stored_in_the_opening_list_JSON_but_left_out_of_the_parsed_fields()
    {
        var file = Agreed(B(0), Partner).File;
        var list = SealedConsortiumAgreement.AddTo(TestBids.OpeningList(1), file);

        Assert.Equal(CanonicalJson.Write(TestBids.OpeningList(1)), CanonicalJson.Write(OpeningListJsonParser.Read(TestTenderTerms.OpeningList, list).List!.Value));
        Assert.Equal(file, await SealedConsortiumAgreement.ReadFrom("summary", new MemoryStream(list)));
        Assert.Equal(file, await SealedConsortiumAgreement.ReadFrom("summary", new MemoryStream([0xFF, 0xFE, .. Encoding.Unicode.GetBytes(Encoding.UTF8.GetString(list))])));
        Assert.Null(await SealedConsortiumAgreement.ReadFrom("summary", new MemoryStream(CanonicalJson.Write(TestBids.OpeningList(1)))));
        Assert.Equal(SealedConsortiumAgreement.Name, OpeningListJsonParser.Read(TestTenderTerms.OpeningList, """{"price_fen":1,"days":3,"manager":"甲","consortium/1":7}"""u8).Fault);
    }

    [Theory]
    [InlineData("协议", "资格/联合体.CONSORTIUM", "投标函.pdf")]
    [InlineData(null, "投标函.pdf", "__MACOSX/._联合体.consortium")]
    [InlineData("", "甲.consortium", "乙.consortium")]
    public async Task In_two_envelope_bidding_the_consortium_agreement_must_be_a_single_file_in_the_first_envelope(string? found, params string[] names)
    {
        using var package = new MemoryStream();
        using (var zip = new ZipArchive(package, ZipArchiveMode.Create, leaveOpen: true))
        {
            foreach (var name in names)
            {
                using var entry = zip.CreateEntry(name).Open();
                entry.Write("协议"u8);
            }
        }

        Assert.Equal(found, await SealedConsortiumAgreement.ReadFrom("technical", package));
        Assert.Equal("qualify", SealedConsortiumAgreement.PartOf(TestTenderTerms.LotTerms with { IsBlind = true }, ["technical", "qualify"]));
    }

    [Theory]
    [InlineData(true, 50, 50)]
    [InlineData(false, 50, 49)]
    [InlineData(false, 100)]
    [InlineData(false, 100, 0)]
    [InlineData(true, 10, 10, 10, 10, 10, 10, 10, 10, 10, 10)]
    [InlineData(false, 10, 10, 10, 10, 10, 10, 10, 10, 10, 5, 5)]
    public void An_agreement_needs_two_to_ten_members_whose_shares_total_100_percent(bool isAgreement, params int[] shares)
    {
        var record = Record(B(0), Partner) with { Members = [.. shares.Select((share, n) => new AgreedMember(TestParticipants.Code(n).Value, "测试公司", share, "-----BEGIN CERTIFICATE-----"))] };

        Assert.Equal(isAgreement, Xunit.Record.Exception(record.ToText) is not RecordException);
        Assert.True(!isAgreement || ConsortiumAgreement.TryRead(Signed(record, Partner).ToFile().ReplaceLineEndings("\r\n"), out _));
    }

    /// <summary>The first bidder passed prequalification in a consortium with the fifth.</summary>
    [Theory]
    [InlineData(4, null, new int[0])]
    [InlineData(3, null, new[] { 0 })]
    [InlineData(null, null, new[] { 0 })]
    [InlineData(4, 3, new[] { 1 })]
    public void A_bid_is_invalid_if_its_consortium_members_changed_after_prequalification(int? withFirst, int? withSecond, int[] invalid)
    {
        var listed = ShortlistScenarios.Registered("works/2026", Grains.Law.ProcurementMethod.Prequalification)
            .When(ShortlistScenarios.Tenderee, new ListInvitees(TestTenderTerms.Lot, InviteeSource.Shortlist, [new(B(0).Party, Partners: [B(4).Party]), new(B(1).Party), new(B(2).Party)]));
        var released = Released(ShortlistScenarios.Published(listed, TestTenderTerms.LotTerms with { Bond = Money.Zero }), 3);

        var lot = LotOf(Open(released, [.. new[] { withFirst, withSecond }.Index().Where(one => one.Item is not null).Select(one => (one.Index, Agreed(B(one.Index), B(one.Item!.Value))))]));

        Assert.Equal(invalid.Select(n => new InvalidBid(B(n).Party, ConsortiumFault.MembersChanged, "招标投标法实施条例 第三十七条")), lot.Opening!.Verdicts!.Invalid ?? []);
    }

    [Fact]
    public void Consortium_members_must_complain_jointly_in_government_procurement_but_not_in_a_works_tender()
    {
        static PartyId? RequiredPartner(TenderScenario released, TestPerson complainant) => ComplaintMatter.Of(
            Open(released, (0, Agreed(B(0), Partner))).State, TestTenderTerms.Lot, ComplaintSubject.Result, null, complainant.Party)!.Partners?.Single();

        Assert.Equal([Partner.Party, B(0).Party, null], new[] { B(0), Partner, B(1) }.Select(one => RequiredPartner(_quoted.Value, one)));
        Assert.Null(RequiredPartner(_works.Value, B(0)));
    }

    [Fact]
    public void The_award_letter_names_every_member()
    {
        var published = Published(Confirmed(Open(_quoted.Value, (0, Agreed(B(0), Partner)))));
        var letter = published.When(QuotationScenarios.Tenderee, TenderStageFixture.Award(published)).Text(IssuedKind.AwardLetter);

        Assert.Contains($"（{B(0).Party}，联合体牵头人）、测试成员公司（{Partner.Party}，联合体成员）", letter, StringComparison.Ordinal);
        Assert.Contains("连带责任（政府采购法 第二十四条）", letter, StringComparison.Ordinal);
    }

    private static TestPerson B(int bidder) => TestParticipants.Bidders[bidder];

    private static Lot LotOf(TenderScenario scenario) => scenario.State.Lots[TestTenderTerms.Lot];

    private static int[] Evaluated(TenderScenario scenario) =>
        [.. EvaluatedBidSelector.BeforeCommittee(scenario.State, LotOf(scenario)).Select(bid => Enumerable.Range(0, 5).Single(n => B(n).Party == bid.Bidder)).Order()];

    private static ConsortiumRecord Record(TestPerson leader, TestPerson member) => new(
        TestTenderTerms.Id.Value, TestTenderTerms.Lot.Value, [new(leader.Party.Value, leader.Sign.CommonName, 60, "道路"), new(member.Party.Value, member.Sign.CommonName, 40, "照明")], TestTenderTerms.SaleFrom);

    private static ConsortiumAgreement Signed(ConsortiumRecord record, params ImmutableArray<TestPerson> signers) =>
        signers.Aggregate(ConsortiumAgreement.Of(record), (agreement, one) => agreement.With(one.SignKey, one.Sign));

    private static FoundAgreement Found(ConsortiumAgreement agreement) => FoundAgreement.Of(agreement.ToFile(), _ => true);

    private static FoundAgreement Agreed(TestPerson leader, TestPerson member) => Found(Signed(Record(leader, member), leader, member));

    private static TenderScenario WithLot(TenderScenario scenario, Func<Lot, Lot> change) => scenario with { State = scenario.State with { Lots = scenario.State.Lots.SetItem(TestTenderTerms.Lot, change(LotOf(scenario))) } };

    /// <summary>
    /// Builds a scenario with the given number of bids, ready for decryption: every bidder and enough custodians have
    /// released their key shares.
    /// </summary>
    private static TenderScenario Released(TenderScenario published, int bidders)
    {
        var begun = TenderStageFixture.Begin(TenderStageFixture.Close(QuotationScenarios.Submitted(published, bidders)));
        var windowClosed = TenderStageFixture.AfterWindowClosed(Enumerable.Range(0, bidders).Aggregate(begun, (scenario, n) => scenario.When(TenderStageFixture.BidderActor(n), TenderStageFixture.Release(scenario, n))).When(TenderStageFixture.Host, new CloseWindow(TestTenderTerms.Lot)));
        return windowClosed.When(TenderStageFixture.CustodianActor(1), TenderStageFixture.ReleaseShares(windowClosed, 1)).When(TenderStageFixture.CustodianActor(3), TenderStageFixture.ReleaseShares(windowClosed, 3));
    }

    /// <summary>Opens the bids with the given consortium agreements. The first bidder is the cheapest.</summary>
    private static TenderScenario Open(TenderScenario released, params (int Bidder, FoundAgreement Found)[] agreements)
    {
        var verdicts = TenderStageFixture.Verdicts(released);
        return released.When(Actor.Platform, verdicts with
        {
            Verdicts =
            [
                .. verdicts.Verdicts.Select((verdict, n) => verdict with
                {
                    Agreement = agreements.FirstOrDefault(one => B(one.Bidder).Party == verdict.Bidder).Found,
                    OpeningList = ProcurementMethodDefinition.Of(released.State).HasPublicOpening ? verdict.OpeningList
                        : JsonSerializer.SerializeToElement(new { price_fen = Money.FromYuan(5_000_000 + n).Fen, days = 30, manager = "测试经理", supplier = 0, domestic = 1 }),
                }),
            ],
        });
    }

    private static TenderScenario Confirmed(TenderScenario opened) =>
        opened.When(TenderStageFixture.Host, TenderStageFixture.ConfirmBy(opened, TestParticipants.Host)).When(TestParticipants.Officer.As(Role.Attestation), TenderStageFixture.ConfirmBy(opened, TestParticipants.Officer));

    private static TenderScenario Published(TenderScenario confirmed) => QuotationScenarios.Evaluated(confirmed).PublishResult(QuotationScenarios.Tenderee, QuotationScenarios.PublicNoticeEnd);
}
