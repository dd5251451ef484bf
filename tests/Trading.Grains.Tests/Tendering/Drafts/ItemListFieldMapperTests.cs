using Trading.Grains.Drafts;
using Trading.Grains.Issuing;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Issuing;
using Trading.Grains.Tests.Tenders.Support;
using static Trading.Grains.Tests.Drafts.DraftFixture;

namespace Trading.Grains.Tests.Drafts;

public sealed class ItemListFieldMapperTests
{
    private const string Goods = "procurement-goods";
    private const string Items = "摄像机|120|台|★不低于 400 万像素↵↵▲支持夜视|工业|yes|no\n安装|1.5|月";

    [Fact]
    public void An_item_list_adds_matching_review_requirements_and_a_brand_field_to_the_lot_terms()
    {
        var draft = DraftOf(Goods, ("items", Items), ("list", "|总价|price|\n|质保期|integer|"));
        var terms = DraftContentMapper.Read(draft).Documents.Lots[0];

        Assert.True(DraftChecks.IsComplete(Check(draft)));
        Assert.Equal(["摄像机：★不低于 400 万像素", "不接受进口产品的标的，所投产品不是进口产品"], terms.Review!.Value.Select(one => one.Requirement));
        Assert.Equal(["总价", "质保期", "核心产品品牌"], terms.OpeningList.Fields.Take(3).Select(one => one.Label));
        Assert.Equal("brand", terms.Brand);
        Assert.Equal(
            ["摄像机（核心产品），120 台，所属行业：工业，不接受进口产品\n★不低于 400 万像素\n▲支持夜视", "安装，1.5 月"],
            ProcurementItemRows.Clauses(terms).Select(one => one.Value));
    }

    [Fact]
    public void An_amendment_keeps_the_item_list_and_drops_a_requirement_no_longer_marked_mandatory()
    {
        var amendment = AmendmentOf(DraftOf(Goods, ("items", Items), ("requirements", "response|3.1|★十天内交货")));
        var published = amendment.Started!.Basis!.Documents;

        Assert.Equal(Notice.DigestOf(published), Notice.DigestOf(DraftContentMapper.Read(amendment).Documents));
        Assert.Equal("", amendment["lot/001/review"]);
        Assert.DoesNotContain("supplier", amendment["lot/001/list"], StringComparison.Ordinal);
        var changed = DraftContentMapper.Read(amendment, amendment.Fields.SetItem("lot/001/items", "摄像机|120|台|不低于 400 万像素")).Documents;
        Assert.Equal("★十天内交货", Assert.Single(changed.Lots[0].Review!.Value).Requirement);
    }

    [Theory]
    [InlineData(Goods, "items", "甲|1|台\n乙|一批|台", "第 2 行：数量")]
    [InlineData(Goods, "items", "甲|1", "请填写单位")]
    [InlineData(Goods, "items", "|1|台", "请填写标的名称")]
    [InlineData(Goods, "items", "甲|1|台||||?", "没有读准")]
    [InlineData(Goods, "list", "|总价|price|\n|质保期|text|\n|质保期|text|", "不得重复")]
    [InlineData(Goods, "small_micro", "90", "法定范围")]
    [InlineData(Goods, "full_score", "10", "法定下限")]
    [InlineData("works-comprehensive", "coefficients", "3 1", "由小到大")]
    [InlineData("works-comprehensive", "ceiling_weight", "2", "0 与 1")]
    [InlineData("works-comprehensive", "unbalanced_share", "-1", "百分数")]
    public void Chinese_validation_messages_explain_the_error_without_English_words(string template, string field, string value, string expected)
    {
        var checks = Check(DraftOf(template, (field, value)));

        Assert.Contains(expected, checks.First(one => one.Fields.Contains($"lot/001/{field}")).Chinese, StringComparison.Ordinal);
        Assert.All(checks, one => Assert.DoesNotMatch("[a-z]{3}", one.Chinese));
    }

    [Theory]
    [InlineData(ProcuredItem.MaximumItems, "", true)]
    [InlineData(ProcuredItem.MaximumItems + 1, "", false)]
    [InlineData(200, "★", true)]
    [InlineData(201, "★", false)]
    public void The_numbers_of_items_and_of_mandatory_requirements_are_limited(int count, string mark, bool isValid)
    {
        var rows = string.Join('\n', Enumerable.Range(1, count).Select(number => $"设备{number}|1|台|{mark}全新"));
        Assert.Equal(isValid, DraftContentMapper.Read(DraftOf(Goods, ("items", rows))).Faults.IsEmpty);
    }

    [Fact]
    public void Publication_refuses_an_invalid_list_that_bypassed_the_draft()
    {
        var tender = DraftPreview.Publish(DraftOf(Goods), null, Centre.Id, Now, null)!;
        var documents = tender.Notice!.Documents;
        var invalid = documents with { Lots = [documents.Lots[0] with { Items = [new("甲", 0, "台")] }] };

        Assert.Equal("items", NoticeTermsValidator.CheckTerms(tender, invalid, Now)?.Facts["field"]);
    }

    [Theory]
    [InlineData(100, true)]
    [InlineData(4_000, false)]
    [Trait(TestTier.Name, TestTier.Standard)]
    public void Two_hundred_lots_can_be_submitted_unless_their_terms_are_too_large_to_publish(int characters, bool isComplete)
    {
        var draft = DraftOf(Goods, ("items", $"甲|1|台|{new string('优', characters)}\n乙|1|台|{new string('良', characters)}"));
        var codes = Enumerable.Range(1, DraftFields.MaximumLots).Select(number => $"{number:D3}").ToArray();
        var copies = from code in codes from one in draft.Fields select (one.Key.Replace("001", code, StringComparison.Ordinal), one.Value);
        var checks = Check(draft, [.. copies, ("lots", string.Join(' ', codes))]);

        Assert.Equal((isComplete, !isComplete), (DraftChecks.IsComplete(checks), checks.Any(one => one.Id == "size")));
    }

    [Theory]
    [InlineData("procurement-services", "sme", "服务按承接企业的规模声明", "制造商|产品|交货|品牌")]
    [InlineData("procurement-services", "", "（1 − 企业规模的扣除比例）", "制造商|产品|交货|品牌")]
    [InlineData(Goods, "sme", "货物按制造商的规模声明", "承接企业|企业规模的扣除比例")]
    public void The_notice_and_the_tender_document_use_the_right_wording_for_goods_or_services(string template, string reserved, string expected, string unwanted)
    {
        var tender = DraftPreview.Publish(DraftOf(template, ("reserved", reserved), ("items", "甲|1|项")), null, Centre.Id, Now, null)!;
        tender = tender with { Notice = tender.Notice! with { Documents = tender.Notice.Documents with { IsGenerated = true } } };
        var text = string.Join('|', new TenderDocumentPlan(tender).WithNotice(tender, null, Now, []).Documents.Select(one => one.Text()));

        Assert.Contains(expected, text, StringComparison.Ordinal);
        Assert.DoesNotMatch(unwanted, text);
    }

    [Theory]
    [InlineData("explanation", "", false)]
    [InlineData("explanation", "质保期按三年理解。", true)]
    [InlineData("lot/001/validity_days", "120", true)]
    public void An_amendment_drafted_close_to_the_bid_deadline_requires_a_later_deadline_only_once_it_has_content(string field, string value, bool isTooLate)
    {
        var draft = DraftOf(Goods);
        var (tender, amendment) = (DraftPreview.Publish(draft, null, Centre.Id, Now, null)!, AmendmentOf(draft));
        var checks = DraftChecks.Of(amendment, amendment.Fields.SetItem(field, value), tender, Centre.Id, tender.Notice!.Schedule.Deadline.AddDays(-5));

        Assert.Equal(isTooLate, checks.Any(one => one.Outcome == CheckOutcome.Failed && one.Fields.Contains("deadline")));
        Assert.False(DraftChecks.IsComplete(checks));
    }

    [Fact]
    public void The_description_of_a_deviation_such_as_late_completion_labels_its_field_on_the_bid_summary_form()
    {
        var draft = DraftOf("works-comprehensive", ("ranking", "lowest_evaluated"), ("deviations", "工期每延长一天|0.1||30"));
        var documents = DraftContentMapper.Read(draft).Documents;

        Assert.True(DraftChecks.IsComplete(Check(draft)));
        Assert.Equal("偏差 1：工期每延长一天（无偏差填 0）", documents.Lots[0].OpeningList.Fields[^1].Label);
        Assert.Equal(Notice.DigestOf(documents), Notice.DigestOf(DraftContentMapper.Read(draft, DraftContentMapper.Write(documents, TestTenderTerms.Schedule)).Documents));
    }

    [Fact]
    public void The_services_template_lets_the_committee_score_past_projects()
    {
        var terms = DraftContentMapper.Read(DraftOf("procurement-services")).Documents.Lots[0];
        var record = terms.Evaluation.Marking!.Items[^1];

        Assert.Null(terms.Objective);
        Assert.Equal((Trading.Evaluation.Scoring.ScoreDecider.Committee, 4), (record.DecidedBy, record.Choices!.Value.Length));
    }
}
