using Trading.Grains.Acts;
using Trading.Web.Platform.Resources;
using Trading.Web.Supervision.Audit;

namespace Trading.Web.Tests.Supervision;

[Trait(TestTier.Name, TestTier.Quick)]
public sealed class AuditLabelsTests
{
    [Theory]
    [InlineData("failure_decided", "91000000000000102F bidder", "91000000000000102F 投标人原因，视为撤销")]
    [InlineData("role_granted", "audit_administrator 91000000000000102F", "审计管理员 91000000000000102F")]
    [InlineData("act_refused", "bidder", "bidder")]
    public void Roles_and_attributions_are_shown_as_labels_only_in_events_that_have_them(string type, string about, string expected)
    {
        var row = new ActRow(
            1, DateTimeOffset.UnixEpoch, ActFamily.Tender, type, null, null, null, null, null, null, null, null, about, ActRow.Done,
            1, default, default, null, null, new AuditEntrySource("tender-T", 1));

        Assert.Equal(expected, AuditLabels.ObjectOf(row, new PageLocalizer(Language.Chinese)));
    }

    [Fact]
    public void No_two_event_types_share_a_title_in_the_search_filter()
    {
        var titles = AuditTrailTitles.Types.Select(AuditTrailTitles.Of).ToList();

        Assert.Distinct(titles.Select(title => title.Chinese));
        Assert.Distinct(titles.Select(title => title.English));
    }
}
