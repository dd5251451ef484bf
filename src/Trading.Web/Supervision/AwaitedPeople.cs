using Trading.Application.Parties;
using Trading.Application.Platform;
using Trading.Application.Tendering.Tasks;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Supervision;

/// <summary>
/// Names the people that a dashboard tile waits for. Members are identified by seat, because the dashboard may be shown
/// on a shared screen.
/// </summary>
internal sealed class AwaitedPeople(IPartyNames names, PageLocalizer texts)
{
    private const int MaxNamedBidders = 2;

    /// <summary>Names the owners of the steps that are ready or, if none is, of those that wait for their time.</summary>
    public async Task<string?> Of(Tender tender, IReadOnlyList<NextStep> steps)
    {
        var named = steps.Where(step => step.Owner != Role.Public).ToArray();
        var awaited = named.Any(step => step.IsReady) ? named.Where(step => step.IsReady) : named;
        List<string> labels = steps.Any(IsResumption) ? [texts["监督部门解除暂停"]] : [];
        foreach (var ofRole in awaited.Where(step => !IsResumption(step)).GroupBy(step => step.Owner))
        {
            labels.Add(await LabelOf(tender, ofRole));
        }

        return labels.Count == 0 ? null : Join(labels);
    }

    /// <summary>Names the first bidders and counts the rest; null if there are none.</summary>
    public async Task<string?> Bidders(PartyId[] bidders)
    {
        if (bidders.Length == 0)
        {
            return null;
        }

        var first = Join(await Task.WhenAll(bidders.Take(MaxNamedBidders).Select(one => names.NameOf(one).AsTask())));
        return bidders.Length <= MaxNamedBidders ? first : texts["{0}等 {1} 家", first, bidders.Length];
    }

    private static bool IsResumption(NextStep step) => step.Command == "lift_stop";

    private async Task<string> LabelOf(Tender tender, IGrouping<Role, NextStep> steps)
    {
        // Only an opening names its bidders. The committee's questions to a bidder stay off the screen.
        var silent = steps.Where(step => step.Command == "release_bid").Select(step => step.Bidder).OfType<PartyId>();
        return steps.Key switch
        {
            Role.Platform => texts["系统处理"],
            Role.Expert => texts["{0} 号评委", Join(steps.Select(step => $"{step.Seat}").Distinct())],
            Role.Custodian => Join(tender.Notice!.Policy.Custodians.Where(one => steps.Any(step => step.Custodian == one.Number)).Select(one => one.Name)),
            Role.Bidder when await Bidders([.. silent]) is { } bidders => bidders,
            _ => texts.Of(TenderDeadlines.RulePackOf(tender).Kind)[RoleLabels.Of(steps.Key)],
        };
    }

    private string Join(IEnumerable<string> labels) => string.Join(texts["、"], labels);
}
