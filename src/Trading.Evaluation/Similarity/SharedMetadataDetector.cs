using System.Collections.Immutable;
using System.Globalization;

namespace Trading.Evaluation.Similarity;

/// <summary>
/// Finds metadata that different bids share (collusion rules S1 to S7, S12 to S14 and S17). Ignores values that come
/// from the tender's own files or are on the rule pack's ignore lists.
/// </summary>
/// <param name="brands">Each bid's brand, if known. Dealers of one manufacturer submit the same documents.</param>
internal sealed class SharedMetadataDetector(
    ImmutableArray<ImmutableArray<PackageFact>> bids, ImmutableArray<PackageFact> tender, CollusionIndicatorCollector indicators, OfferedBrands brands)
{
    /// <summary>
    /// The prefix of public bodies' unified social credit codes. A public body is ignored as a shared controller,
    /// because state control alone does not make companies related (公司法 第二百六十五条).
    /// </summary>
    private const string PublicBodyPrefix = "11";

    private readonly HashSet<(FactKind, string, DateTimeOffset?)> _tender =
        [.. tender.Select(fact => (fact.Kind, Key(fact), fact.Kind == FactKind.Created ? fact.At : null))];

    public void Check()
    {
        var stated = bids.SelectMany((facts, bidder) => facts.Where(IsSignificant).Select(fact => (Bidder: bidder, Fact: fact)))
            .ToImmutableArray();
        var shared = stated.Where(one => one.Fact.Kind != FactKind.Created)
            .GroupBy(one => (Rule: Rule(one.Fact.Kind), Value: Key(one.Fact)))
            .Where(same => same.Select(one => one.Bidder).Distinct().Count() > 1)
            .ToLookup(same => same.Key.Rule);
        foreach (var same in shared.SelectMany(rule => rule).Where(same => same.Key.Rule is not ("S2" or "S5")))
        {
            if (same.Key.Rule == "S1" && indicators.AllowsForChance)
            {
                ReportMacAddress([.. same], [.. shared["S2"].Concat(shared["S3"]).Select(other => other.Select(one => one.Bidder).ToHashSet())]);
                continue;
            }

            indicators.Add(same.Key.Rule, CaseOf([.. same]), same.Select(one => one.Bidder), evidence: [same.First().Fact.Value]);
        }

        ReportHardware([.. shared["S2"].SelectMany(same => same)]);
        foreach (var same in shared["S5"])
        {
            ReportAddress([.. same]);
        }

        ReportCreationTimes([.. stated.Where(one => one.Fact.Kind == FactKind.Created)]);
    }

    public static string Rule(FactKind kind) => kind switch
    {
        FactKind.NetworkCard => "S1",
        FactKind.Processor or FactKind.MainBoard or FactKind.Disk => "S2",
        FactKind.SoftwareKey => "S3",
        FactKind.FileId or FactKind.Author or FactKind.SavedBy or FactKind.Company or FactKind.Created => "S4",
        FactKind.Address or FactKind.Wireless => "S5",
        FactKind.Contact or FactKind.Phone or FactKind.Email or FactKind.Agent => "S6",
        FactKind.BondAccount or FactKind.GuaranteeAccount => "S7",
        FactKind.Image or FactKind.Camera or FactKind.BrochureImage => "S12",
        FactKind.ProjectLeader or FactKind.Staff or FactKind.InsuranceUnit => "S13",
        FactKind.Controller or FactKind.Head or FactKind.Shareholder => "S14",
        FactKind.Browser => "S17",
        _ => throw new ArgumentOutOfRangeException(nameof(kind), kind, "A fact has one of the kinds."),
    };

    private static string Key(PackageFact fact) => fact.Value.Trim().ToUpperInvariant();

    private bool IsSignificant(PackageFact fact) =>
        !_tender.Contains((fact.Kind, Key(fact), fact.Kind == FactKind.Created ? fact.At : null))
        && !indicators.Limits.Ignores(fact)
        && !(indicators.AllowsForChance && fact.Kind == FactKind.Controller && fact.Value.StartsWith(PublicBodyPrefix, StringComparison.Ordinal));

    private string CaseOf(ImmutableArray<(int Bidder, PackageFact Fact)> same)
    {
        var kind = same.Min(one => one.Fact.Kind);
        if (!indicators.AllowsForChance)
        {
            return EvaluationJson.EnumName(kind);
        }

        if (same.Any(one => one.Fact.Kind == FactKind.BrochureImage))
        {
            return "common_material";
        }

        var concernsPictures = kind is FactKind.Image or FactKind.Camera;
        if (concernsPictures && brands.HaveSameBrand(same.Select(one => one.Bidder)))
        {
            return OfferedBrands.Case;
        }

        var isControlledByBidder = kind == FactKind.Controller && indicators.IsBidder(same[0].Fact.Value);
        if (isControlledByBidder)
        {
            return "holding";
        }

        return EvaluationJson.EnumName(kind);
    }

    /// <summary>
    /// Reports a shared MAC address. Cheap network cards can have duplicate addresses, so the address identifies a
    /// computer only if other hardware or a dongle also matches. Without such a match, a locally administered address
    /// is ignored.
    /// </summary>
    /// <param name="others">The groups of bidders that share other hardware or a software dongle.</param>
    private void ReportMacAddress(ImmutableArray<(int Bidder, PackageFact Fact)> same, ImmutableArray<HashSet<int>> others)
    {
        var all = same.Select(one => one.Bidder).ToHashSet();
        var corroborated = others.Select(other => other.Intersect(all).ToArray()).Where(both => both.Length > 1).SelectMany(both => both).ToHashSet();
        if (corroborated.Count > 0)
        {
            indicators.Add("S1", "network_card", corroborated, evidence: [same[0].Fact.Value]);
        }

        if (corroborated.Count < all.Count && !same.Any(one => IsLocallyAdministered(one.Fact)))
        {
            indicators.Add("S1", "alone", all, evidence: [same[0].Fact.Value]);
        }
    }

    /// <summary>
    /// Whether a MAC address is locally administered, that is, its second hex digit is 2, 6, A or E. If the address was
    /// hashed, its prefix is read from <c>Maker</c>.
    /// </summary>
    private static bool IsLocallyAdministered(PackageFact card) =>
        (card.Maker ?? card.Value).Trim() is [_, '2' or '6' or 'a' or 'A' or 'e' or 'E', ':' or '-', ..];

    // Reports pairs of bids that share hardware ids (collusion rule S2). The severity depends on how many kinds of id
    // match. One match may be chance, because some ids are really model numbers, but two matches seldom are.
    private void ReportHardware(ImmutableArray<(int Bidder, PackageFact Fact)> shared)
    {
        var parts = shared.ToLookup(one => one.Bidder, one => (one.Fact.Kind, Key(one.Fact)));
        foreach (var (one, other) in Pairs(shared))
        {
            var values = parts[one].Intersect(parts[other]).ToImmutableArray();
            var kinds = values.Select(value => value.Kind).Distinct().Count();
            if (kinds > 0)
            {
                indicators.AddPair("S2", kinds >= indicators.Limits.HardwareFrom ? "several" : "one", one, other,
                    Text(indicators.Limits.HardwareFrom), Text(kinds), values.Select(value => value.Item2));
            }
        }
    }

    private void ReportAddress(ImmutableArray<(int Bidder, PackageFact Fact)> same)
    {
        var near = PairsCloseInTime(same, indicators.Limits.AddressSeconds).SelectMany(pair => new[] { pair.One, pair.Other }).ToHashSet();
        var all = same.Select(one => one.Bidder).ToHashSet();
        if (near.Count > 0)
        {
            indicators.Add("S5", "address_time", near, $"{indicators.Limits.AddressSeconds} s", evidence: [same[0].Fact.Value]);
        }

        if (near.Count < all.Count)
        {
            indicators.Add("S5", "address", all, evidence: [same[0].Fact.Value]);
        }
    }

    private void ReportCreationTimes(ImmutableArray<(int Bidder, PackageFact Fact)> files)
    {
        foreach (var (one, other, seconds) in PairsCloseInTime(files, indicators.Limits.CreatedSeconds))
        {
            indicators.AddPair("S4", "created", one, other, $"{indicators.Limits.CreatedSeconds} s", $"{Text(seconds)} s");
        }
    }

    private static IEnumerable<(int One, int Other, int Seconds)> PairsCloseInTime(
        ImmutableArray<(int Bidder, PackageFact Fact)> facts, int seconds)
    {
        var times = facts.Where(one => one.Fact.At is not null).GroupBy(one => one.Bidder, one => one.Fact.At!.Value.UtcTicks)
            .ToDictionary(bidder => bidder.Key, bidder => bidder.ToArray());
        foreach (var (one, other) in Pairs(facts.RemoveAll(one => one.Fact.At is null)))
        {
            var gap = times[one].Min(left => times[other].Min(right => Math.Abs(left - right)));
            if (gap <= seconds * TimeSpan.TicksPerSecond)
            {
                yield return (one, other, (int)(gap / TimeSpan.TicksPerSecond));
            }
        }
    }

    private static IEnumerable<(int One, int Other)> Pairs(ImmutableArray<(int Bidder, PackageFact Fact)> facts)
    {
        var bidders = facts.Select(fact => fact.Bidder).Distinct().Order().ToArray();
        return bidders.SelectMany((one, i) => bidders.Skip(i + 1).Select(other => (one, other)));
    }

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);
}
