using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Frameworks;

/// <summary>The method of choosing the supplier for a call-off (确定第二阶段成交供应商的方式; 第110号令 32).</summary>
public enum CallOffWay
{
    /// <summary>The purchaser selects an admitted supplier directly (直接选定).</summary>
    Direct,

    /// <summary>The admitted suppliers compete on price in a second round (二次竞价).</summary>
    SecondRound,

    /// <summary>The admitted suppliers take turns in shortlist order (顺序轮候).</summary>
    Rotation,
}

/// <summary>A product or service that purchasers order at a unit price under a framework agreement (采购包).</summary>
/// <param name="Id">The item's id. In a closed agreement it is the id of the tender's lot.</param>
/// <param name="Need">The requirements (采购需求), in one line.</param>
/// <param name="Ceiling">The maximum unit price (最高限制单价); in an open agreement, the fixed price (付费标准).</param>
public sealed record FrameworkItem(LotId Id, string Name, string Unit, string Need, Money Ceiling);

/// <summary>The immutable terms common to all of an agreement's suppliers (第110号令 11).</summary>
/// <param name="Ground">
/// The id of the legal ground for using a framework agreement (<see cref="FrameworkGround"/>).
/// </param>
/// <param name="Plan">
/// The number under which the finance department approved or filed the procurement plan (article 8).
/// </param>
/// <param name="From">First day of the term.</param>
/// <param name="Until">The last day of the agreement's term.</param>
/// <param name="Largest">小额: the maximum total of a call-off.</param>
/// <param name="Scope">The purchasers and regions covered, as text.</param>
/// <param name="Document">The digest of the public document that contains the agreement and contract texts.</param>
/// <param name="Purchasers">The eligible purchasers; null for all.</param>
/// <param name="LongerBecause">The justification for an unusually long term, or null.</param>
public sealed record FrameworkTerms(
    string Name, bool IsOfGoods, string Ground, string Plan, DateOnly From, DateOnly Until, CallOffWay Way,
    bool MayBuyOutside, Money Largest, string Scope, string Contact,
    Digest Document, ImmutableArray<FrameworkItem> Items, ImmutableArray<PartyId>? Purchasers = null, string? LongerBecause = null)
{
    public FrameworkItem? Item(LotId id) => Items.FirstOrDefault(item => item.Id == id);

    /// <summary>Validates the terms of a new agreement. Returns a refusal or null.</summary>
    internal Refusal? Check(FrameworkPack pack, bool isOpen, DateOnly today)
    {
        if (FindInvalidField(today) is { } field)
        {
            return FrameworkRefusal.FrameworkMalformed.With("field", field);
        }

        var termRule = IsOfGoods ? FrameworkRuleIds.TermOfGoods : FrameworkRuleIds.TermOfServices;
        var months = (int)pack.Limit(termRule).AtMost!.Value.Floor();
        if (!pack.Grounds.Any(ground => ground.Id == Ground && ground.IsOpen == isOpen))
        {
            return FrameworkRefusal.FrameworkGroundUnknown;
        }

        if (Until >= From.AddMonths(months) && LongerBecause is null)
        {
            return FrameworkRefusal.FrameworkTermTooLong.With(
                "latest", FrameworkRules.FormatDate(From.AddMonths(months).AddDays(-1)));
        }

        if (isOpen && Way != CallOffWay.Direct)
        {
            return FrameworkRefusal.OpenFrameworkIsDirect;
        }

        if (MayBuyOutside && (isOpen || !IsOfGoods))
        {
            return FrameworkRefusal.OutsideNotAllowed;
        }

        return null;
    }

    private string? FindInvalidField(DateOnly today)
    {
        if (!FrameworkRules.IsLine(Name))
        {
            return "name";
        }

        if (!FrameworkRules.IsLine(Plan))
        {
            return "plan";
        }

        if (From < today || From > today.AddYears(1))
        {
            return "from";
        }

        if (Until < From || Until >= From.AddYears(FrameworkLimits.Years))
        {
            return "until";
        }

        if (!Enum.IsDefined(Way))
        {
            return "way";
        }

        if (!FrameworkRules.IsPrice(Largest))
        {
            return "largest";
        }

        if (!FrameworkRules.IsLine(Scope))
        {
            return "scope";
        }

        if (!FrameworkRules.IsLine(Contact))
        {
            return "contact";
        }

        if (Document == default)
        {
            return "document";
        }

        if (Items.IsDefaultOrEmpty
            || Items.Length > FrameworkLimits.Items
            || !Items.All(IsValidItem)
            || Items.DistinctBy(item => item.Id).Count() < Items.Length)
        {
            return "items";
        }

        if (Items.Any(item => item.Ceiling > Largest))
        {
            return "largest";
        }

        if (Purchasers is { } named
            && (named.IsDefaultOrEmpty
                || named.Length > FrameworkLimits.Purchasers
                || !named.All(one => CreditCode.IsValid(one.Value))))
        {
            return "purchasers";
        }

        if (LongerBecause is not null && !FrameworkRules.IsLine(LongerBecause))
        {
            return "longer_because";
        }

        return null;
    }

    private static bool IsValidItem(FrameworkItem? item) => item is { Id.Value: not null, Unit.Length: <= FrameworkLimits.Unit }
        && FrameworkRules.IsLine(item.Name) && FrameworkRules.IsLine(item.Unit) && FrameworkRules.IsLine(item.Need) && FrameworkRules.IsPrice(item.Ceiling);
}
