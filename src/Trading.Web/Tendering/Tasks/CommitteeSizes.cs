using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Web.Tendering.Tasks;

/// <summary>Finds the statutory size of a lot's committee, so that forms propose what the rules accept.</summary>
internal static class CommitteeSizes
{
    public static Limit Of(ISupervisedTenders tenders, TenderView view, LotId lot) =>
        tenders.All.FirstOrDefault(one => one.Id == view.Id) is { Registration: not null } tender
        && TenderViews.LargeCommittee(tender, tender.Lots[lot]) is { } large
            ? large
            : view.Rules.Limit(RuleIds.CommitteeMembers);
}
