using System.Collections.Immutable;
using System.Text;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Web.Supervision.Audit;

namespace Trading.Web.Tests.Supervision;

[Trait(TestTier.Name, TestTier.Quick)]
public sealed class AuditHistoryExportTests
{
    [Theory]
    [InlineData("=1+1", "\"'=1+1\"")]
    [InlineData("+1", "\"'+1\"")]
    [InlineData("-1", "\"'-1\"")]
    [InlineData("@SUM(A1)", "\"'@SUM(A1)\"")]
    [InlineData(" =1", "\"' =1\"")]
    [InlineData("\t=1", "\"'\t=1\"")]
    [InlineData("＝1", "\"'＝1\"")]
    [InlineData("测试\"公司\"", "\"测试\"\"公司\"\"\"")]
    [InlineData("a,b", "\"a,b\"")]
    [InlineData("2026-03-02", "\"2026-03-02\"")]
    [InlineData("", "\"\"")]
    [InlineData(null, "\"\"")]
    public void Cells_are_escaped_against_formulas_and_row_breaks(string? value, string cell) => Assert.Equal(cell, AuditHistoryExport.Cell(value));

    [Fact]
    public void The_CSV_starts_with_a_byte_order_mark_and_notes_truncation()
    {
        var bytes = AuditHistoryExport.Csv([Row(1), Row(2)], isComplete: false);
        Assert.Equal([0xEF, 0xBB, 0xBF], bytes.Take(3));
        var lines = Encoding.UTF8.GetString(bytes).Split("\r\n", StringSplitOptions.RemoveEmptyEntries);
        Assert.Equal(4, lines.Length);
        Assert.Contains("只含前 2 行", lines[3], StringComparison.Ordinal);
        Assert.Equal(3, Encoding.UTF8.GetString(AuditHistoryExport.Csv([Row(1), Row(2)], isComplete: true)).Split("\r\n", StringSplitOptions.RemoveEmptyEntries).Length);
    }

    [Theory]
    [InlineData(AuditHistoryReader.ExportLimit - 1, true)]
    [InlineData(AuditHistoryReader.ExportLimit, true)]
    [InlineData(AuditHistoryReader.ExportLimit + 1, false)]
    public void An_export_is_truncated_only_if_more_rows_match_than_the_limit(int matches, bool isComplete)
    {
        var reader = new AuditHistoryReader(new FakeAuditTrail(matches), history: null!, TimeProvider.System);
        var export = reader.Export(new AuditTrailQuery(AuditTrailScope.Supervision), AuditTrailScope.Supervision);
        Assert.Equal((Math.Min(matches, AuditHistoryReader.ExportLimit), isComplete), (export.Rows.Length, export.IsComplete));
    }

    private static ActRow Row(long number) => new(
        number, DateTimeOffset.UnixEpoch, ActFamily.Access, "login_refused", null, null, null, null, null, null, "=cmd", Role.Public, "x", "LoginSignatureInvalid",
        1, default, default, null, null, new AuditEntrySource("access-unknown", number));

    private sealed class FakeAuditTrail(int matches) : IAuditTrail
    {
        public ActPage Find(AuditTrailQuery query)
        {
            var remaining = (int)(query.Before?.Number ?? matches);
            var rows = Enumerable.Range(1, Math.Min(remaining, query.Count)).Select(offset => Row(remaining - offset)).ToImmutableArray();
            return new ActPage(
                rows, Math.Min(matches, AuditTrailQuery.CountedHits), matches <= AuditTrailQuery.CountedHits, remaining > rows.Length ? rows[^1].Place : null);
        }

        public ImmutableArray<RefusalFrequency> Refusals(DateTimeOffset since, int count) => throw new NotSupportedException();
    }
}
