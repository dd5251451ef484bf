using Trading.Evaluation.Clearing;
using static Trading.Evaluation.Tests.Clearing.TextBillFixture;

namespace Trading.Evaluation.Tests.Clearing;

/// <summary>A highway bill's codes do not have the 12 digits of GB 50500, which is no fault of its bidders.</summary>
public sealed class CopiedIrregularityTests
{
    private const string Name = "改性沥青混凝土（厚60mm）";

    private static readonly string Highway = Sheet(
        "子目号|子目名称|单位|数量|单价|合价;202-1|清理现场|m2|100|{5}|{500};"
        + $"311-2|{Name}|m2|200|{{90}}|{{18000}};|合计||||{{18500}}");

    [Theory]
    [InlineData(Name)]
    [InlineData("改性沥青混凝土（厚 60mm）")]
    [InlineData("改性沥青混凝土(厚60mm)")]
    [InlineData("改性沥青混凝土（厚60mm）。")]
    public void The_tenders_own_code_is_excused_however_the_name_is_spaced_or_punctuated(string name) =>
        Assert.Empty(RedFindings(CheckWith(Name, name)));

    [Fact]
    public void A_changed_name_is_reported_but_its_code_is_not()
    {
        var findings = CheckWith(Name, "普通沥青混凝土（厚60mm）").Bids[0].Findings;

        Assert.Contains(findings, one => one.Rule == "F5");
        Assert.DoesNotContain(findings, one => one.Rule == "F1");
    }

    [Fact]
    public void An_irregular_code_that_the_tender_lacks_is_reported() => Assert.Contains(
        CheckWith("311-2", "311-9").Bids[0].Findings, one => one is { Rule: "F1", Found: "311-9" });

    [Fact]
    public void The_previous_revision_still_gives_the_finding_that_its_archives_record() => Assert.Contains(
        CheckWith(Name, "改性沥青混凝土（厚 60mm）", ClearingPack.Find("clearing/works-2026@12")).Bids[0].Findings,
        one => one is { Rule: "F1", Severity: Severity.Red });

    private static ClearedLot CheckWith(string printed, string written, ClearingPack? pack = null) => Check(
        Unpriced(Highway), Priced(Highway.Replace(printed, written, StringComparison.Ordinal)), Money.FromYuan(18_500),
        pack: pack);
}
