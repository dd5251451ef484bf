using System.Collections.Immutable;

namespace Trading.Grains.Law;

/// <summary>
/// The requirements of the regulation on credit in tendering (招标投标领域信用管理暂行办法) for agencies, experts and credit repair.
/// Bidders' credit checks are defined in <see cref="CreditRulePack"/>.
/// </summary>
/// <param name="Transaction">The kind of tender for which the tendering agency's credit record must be checked.</param>
/// <param name="BarsAgency">The kinds of entry that bar an agency from engagement while they are in force.</param>
/// <param name="AgencyBan">How long a ban from acting as an agency lasts.</param>
public sealed record CreditUseRegulation(
    string Name,
    int Revision,
    DateOnly EffectiveFrom,
    TransactionKind Transaction,
    ImmutableArray<CreditEntryKind> BarsAgency,
    string AgencySource,
    BanDurationRule AgencyBan)
{
    public static CreditUseRegulation Current { get; } = LawJson.Read<CreditUseRegulation>(LawJson.ReadEmbedded("onsite", "credit-use")!);

    /// <summary>All kinds of ban that a supervisor can enter.</summary>
    public static ImmutableArray<BanDurationRule> Bans { get; } = CreditRulePack.Current.Bans.Add(Current.AgencyBan);

    public bool IsInForceAt(DateTimeOffset at) => BeijingDay.Of(at) >= EffectiveFrom;
}
