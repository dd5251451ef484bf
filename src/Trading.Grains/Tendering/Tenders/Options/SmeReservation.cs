using System.Collections.Immutable;
using System.Text.Json;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>The firms that a lot is reserved for.</summary>
public enum ReservedFor
{
    /// <summary>Medium, small and micro firms (中小企业).</summary>
    Sme,

    /// <summary>Small and micro firms (小微企业).</summary>
    SmallMicro,
}

/// <summary>
/// Reserves a lot for small and medium enterprises (中小企业预留). In a reserved lot, company size is a condition for
/// bidding, and small firms get no price preference (财库〔2020〕46号).
/// </summary>
/// <param name="Firms">The firms that qualify.</param>
/// <param name="SharePercent">
/// The percentage of the contract that a larger bidder must give to qualifying small or medium firms, as consortium
/// members or subcontractors; null if the whole lot is reserved.
/// </param>
public sealed record SmeReservation(ReservedFor Firms, int? SharePercent = null)
{
    public const string Source = "财库〔2020〕46号";
    public const string SizeField = "firm_size";
    public const string ShareField = "sme_share";

    internal const string QualificationArticle = Source + " 第八条";

    /// <summary>
    /// Returns the declared company sizes that qualify for the reserved lot. Prison enterprises and welfare employers
    /// of disabled people count as small firms.
    /// </summary>
    public ImmutableArray<string> Sizes() =>
        [.. Firms == ReservedFor.Sme ? ["中型企业"] : Array.Empty<string>(), "小型企业", "微型企业", "监狱企业", "残疾人福利性单位"];

    internal string Name => Firms == ReservedFor.Sme ? "中小企业" : "小微企业";

    internal IEnumerable<OpeningListField> Fields()
    {
        yield return new(SizeField, "企业规模声明", OpeningListFieldKind.Text, 16);
        if (SharePercent is not null)
        {
            yield return new(ShareField, $"{Name}承担的合同份额（%）", OpeningListFieldKind.Integer, 100);
        }
    }

    /// <summary>
    /// Returns the bidders whose size declaration is unclear: it does not qualify them for this reserved lot, but does
    /// not say "large" (大型企业) or "medium" (中型企业) either. Returns null if there are none.
    /// </summary>
    internal ImmutableArray<PartyId>? Unclear(IEnumerable<BidVerdict> verdicts) => verdicts
        .Where(one => one is { IsOpened: true, OpeningList: { } list } && FaultOf(list) is not null
            && list.GetProperty(SizeField).GetString()!.Trim() is not ("大型企业" or "中型企业"))
        .Select(one => one.Bidder).ToImmutableArray() is { IsEmpty: false } found ? found : null;

    /// <summary>
    /// Checks a bid's declared company size and contract share against the lot's reservation for smaller enterprises.
    /// Returns the reason for disqualifying the bid, in Chinese, or null if it qualifies.
    /// </summary>
    internal string? FaultOf(JsonElement list)
    {
        var declaredSize = list.GetProperty(SizeField).GetString()!.Trim();
        if (Sizes().Contains(declaredSize))
        {
            return null;
        }

        if (SharePercent is null)
        {
            return $"本标段专门面向{Name}，投标人没有声明属于{Name}";
        }

        if (list.GetProperty(ShareField).GetInt64() < SharePercent)
        {
            return $"{Name}承担的合同份额不足 {SharePercent}%";
        }

        return null;
    }
}
