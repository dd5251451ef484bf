using System.Collections.Immutable;

namespace Trading.Web.Records;

/// <summary>A group of archive verification checks that cover one stage of the procedure, in order.</summary>
/// <param name="Title">The group's Chinese title, which is also its localization key.</param>
internal sealed record ArchiveCheckGroup(string Title, ImmutableArray<ArchiveChecklistItem> Checks);

/// <summary>
/// Groups an archive's checks (核验项目的分组), because six groups are easier to read than sixty rows. Numbers and descriptions match the
/// CLI's.
/// </summary>
internal static class ArchiveCheckGroups
{
    /// <summary>
    /// The title of the first group of checks for every kind of archive. The group covers the ZIP file, hash chain and
    /// public log, plus any check that is in no other group.
    /// </summary>
    private const string CommonGroupTitle = "档案与公开日志";

    /// <summary>
    /// For each kind of archive, the groups of checks that follow the common first group. Each has a title and the
    /// space-separated ids of its checks.
    /// </summary>
    internal static readonly Dictionary<string, (string Title, string Ids)[]> GroupsByKind = new()
    {
        ["tender"] =
        [
            ("登记、公告与答疑", "registration hand-overs notice documents enquiries single-source invitations"),
            ("投标与截止", "submissions withdrawals deadline versions-rise live-set live-set-signed custody"),
            ("开标与解密", "three-bids opening-began releases window window-closed window-shut shares verdicts verdicts-complete sealed-files opened-again "
                + "releases-match draw-acts coefficient objections opening-confirmed failures-proved consortia"),
            ("评标",
                "qualifications price-scores ranking sheets-counted committee-seats review closed-sheets blind-order report objective-marks clearing second-envelopes talks"),
            ("定标与归档", "candidates ties award-signed award shortlist contract closed"),
            ("投诉与暂停", "stops rulings"),
        ],
        ["draw"] =
        [
            ("条件与备选名单", "conditions pool-frozen pool-size excluded widening"),
            ("三方抽取", "commitments envelopes reveals seed drawn-places"),
            ("名单与通知", "sealed-list halves names distinct opened-again calls sheets employers"),
        ],
        ["selection"] =
        [
            ("公告与报名", "terms entries entrants"),
            ("抽取、报价与中选", "rounds drawn released quotes-opened-again ranking selected letter failed"),
            ("合同、评价与投诉", "contract complaints"),
        ],
        ["auction"] =
        [
            ("公告与竞买资格", "notice admissions"),
            ("报价", "signatures offers time end-countersigned"),
            ("结果与成交确认", "lottery result letter sealed prices-opened-again"),
        ],
        ["contract"] =
        [
            ("合同文书与担保", "entered papers securities"),
            ("交付、付款与终结", "deliveries payments end"),
        ],
        ["framework"] =
        [
            ("协议条件与入围", "terms applications agreements exits"),
            ("第二阶段与汇总", "offers call-offs orders stops summary"),
        ],
    };

    /// <summary>
    /// Groups the verification checks for one kind of archive by stage of the procedure. Each check is in exactly one
    /// group.
    /// </summary>
    public static IEnumerable<ArchiveCheckGroup> Of(ArchiveChecklist kind)
    {
        var others = GroupsByKind[kind.Subject];
        var byTitle = kind.Checks.ToLookup(check =>
            check.Number <= CommonCheckCount
                ? CommonGroupTitle
                : others.FirstOrDefault(one => one.Ids.Split(' ').Contains(check.Id)).Title ?? CommonGroupTitle);
        return others.Select(one => one.Title).Prepend(CommonGroupTitle).Select(title => new ArchiveCheckGroup(title, [.. byTitle[title]]));
    }

    /// <summary>
    /// The number of initial checks that all kinds of archive share. They are recognised by number, because check ids
    /// are not unique across kinds of archive.
    /// </summary>
    private const int CommonCheckCount = 12;
}
