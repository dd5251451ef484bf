using Trading.Grains.Drafts;
using Trading.Grains.Law;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using static Trading.Grains.Tests.Drafts.DraftFixture;

namespace Trading.Grains.Tests.Drafts;

/// <summary>
/// The fair competition review (公平竞争审查) is signed as part of the documents and covers only that version of them.
/// </summary>
public sealed class FairReviewTests
{
    private static readonly DateTimeOffset EffectiveFrom = BeijingDay.StartOf(FairCompetitionRulePack.Current.AskedFrom);

    [Fact]
    public void A_fair_competition_review_becomes_invalid_when_the_tender_documents_change()
    {
        (string, string)[] reviewFields = [("fair_result", "passed"), ("fair_by", "测试审查科"), ("fair_day", "2026-03-02")];
        var open = Find(Check(Filled.State, reviewFields), "fair_review");
        Assert.Equal(CheckOutcome.Open, open.Outcome);

        var confirmed = reviewFields.Append((open.Suggestions.Single().Field, open.Suggestions.Single().Value)).ToArray();
        Assert.Equal(CheckOutcome.Passed, Find(Check(Filled.State, confirmed), "fair_review").Outcome);
        Assert.Contains(Check(Filled.State, confirmed), check => check is { Id: "rules", Outcome: CheckOutcome.Passed });

        var early = Find(Check(Filled.State, [.. confirmed, ("fair_day", "2026-03-03")]), "fair_review");
        Assert.Equal((CheckOutcome.Failed, "fair_day"), (early.Outcome, early.Fields.Single()));

        var changed = Check(Filled.State, [.. confirmed, ("lot/001/validity_days", "91")]);
        Assert.Equal(CheckOutcome.Failed, Find(changed, "fair_review").Outcome);
        Assert.Contains(changed, check => check.Id == nameof(TenderRefusal.FairReviewStale));
    }

    [Fact]
    public void An_amendment_keeps_the_review_only_while_it_changes_no_term()
    {
        var unconfirmed = DraftOf(
            "works-comprehensive", ("fair_result", "passed"), ("fair_by", "测试审查科"), ("fair_day", "2026-03-02"));
        var digest = FairReview.DigestOf(DraftContentMapper.Read(unconfirmed).Documents);
        var notice = unconfirmed with { Fields = unconfirmed.Fields.SetItem("fair_of", digest.ToString()) };
        var (tender, amendment) = (DraftPreview.Publish(notice, null, Centre.Id, Now, null)!, AmendmentOf(notice));
        var published = tender.Notice!.Documents;
        TenderDocuments With(string field, string value) =>
            DraftContentMapper.Read(amendment, amendment.Fields.SetItem(field, value)).Documents;
        string? RefusalOf(Tender of, TenderDocuments documents) =>
            NoticeRules.CheckChange(of, of.Notice!, documents, of.Notice!.Schedule, "更正", Now)?.Code;

        var (renamed, stricter) = (With("name", "更正后的项目"), With("lot/001/validity_days", "91"));

        Assert.Equal(published.FairReview, renamed.FairReview);
        var check = DraftFairCompetitionChecks.CheckReview(RulePack.Load("works/2027"), tender, renamed, Now).Single();
        Assert.Equal(CheckOutcome.Passed, check.Outcome);
        Assert.Null(stricter.FairReview!.Documents);
        const string Stale = nameof(TenderRefusal.FairReviewStale);
        Assert.NotEqual(Stale, RefusalOf(tender, renamed));
        Assert.Equal(Stale, RefusalOf(tender, stricter with { FairReview = published.FairReview }));
        Assert.Equal(Stale, RefusalOf(tender, renamed with { FairReview = published.FairReview! with { By = "别的科室" } }));
        Assert.Equal(Stale, RefusalOf(tender with { Law = LawInForce.OfRelease with { Rules = 10 } }, renamed));
    }

    [Fact]
    public void Once_the_fair_competition_rules_apply_a_draft_needs_a_review_but_API_clients_may_omit_it()
    {
        var documents = TenderStageFixture.Published.State.Notice!.Documents;
        var (pack, tender) = (RulePack.Load("works/2027"), TenderStageFixture.Published.State);

        Assert.Equal(CheckOutcome.Note, Assert.Single(DraftFairCompetitionChecks.CheckReview(pack, tender, documents, EffectiveFrom.AddTicks(-1))).Outcome);
        Assert.Equal(CheckOutcome.Open, Assert.Single(DraftFairCompetitionChecks.CheckReview(pack, tender, documents, EffectiveFrom)).Outcome);
        Assert.Null(FairReview.Check(documents, EffectiveFrom));
        Assert.Null(FairReview.Check(documents with { FairReview = new(FairResult.NotBound) }, EffectiveFrom));
    }

    [Fact]
    public void A_review_must_name_its_reviewer_and_its_rules_and_must_not_be_dated_in_the_future()
    {
        var documents = TenderStageFixture.Published.State.Notice!.Documents;
        var review = new FairReview(FairResult.Passed, "测试审查科", FairCompetitionRulePack.Current.Review, BeijingDay.Of(EffectiveFrom), FairReview.DigestOf(documents));

        Assert.Null(FairReview.Check(documents with { FairReview = review }, EffectiveFrom));
        Assert.All(
            new[]
            {
                review with { By = " " }, review with { Rules = null }, review with { Day = null }, review with { Day = BeijingDay.Of(EffectiveFrom).AddDays(1) },
                review with { By = new string('字', FairReview.MaximumText + 1) }, review with { Result = (FairResult)9 }, review with { Result = FairResult.NotBound },
            },
            wrong => Assert.Equal("TermsMalformed", FairReview.Check(documents with { FairReview = wrong }, EffectiveFrom)?.Code));
        Assert.Equal("FairReviewStale", FairReview.Check(documents with { FairReview = review with { Documents = Digest.OfUtf8("other") } }, EffectiveFrom)?.Code);
    }

    [Fact]
    public void A_condition_that_may_restrict_competition_produces_a_note_instead_of_an_error()
    {
        var checks = Check(Filled.State, ("lot/001/marks", "record 本市类似工程业绩|business|100"));
        var hint = checks.Single(check => check.Id == "fair/local_record/lot/001/marks");

        Assert.Equal((CheckOutcome.Note, "lot/001/marks"), (hint.Outcome, hint.Fields.Single()));
        Assert.Contains("本市类似工程业绩", hint.Chinese, StringComparison.Ordinal);
        Assert.Contains("第三十二条（三）", hint.Article, StringComparison.Ordinal);

        var file = Filled.State with { Versions = [.. Filled.State.Versions.Select(one => one with { Excluding = [new("size", "注册资本不低于 5000 万元")] })] };
        Assert.Contains(Check(file), check => check.Id == "fair/size/招标文件.pdf" && check.Chinese.StartsWith("《招标文件.pdf》“注册资本", StringComparison.Ordinal));
    }

    private static DraftCheck Find(IEnumerable<DraftCheck> checks, string id) => checks.First(check => check.Id == id);
}
