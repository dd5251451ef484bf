using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json.Serialization;
using Trading.Evaluation.Bills;
using Trading.Evaluation.Similarity;

namespace Trading.Evaluation.Clearing;

/// <summary>The severity of a finding. No finding rejects a bid; only the committee can.</summary>
[JsonConverter(typeof(SnakeCaseEnumConverter<Severity>))]
public enum Severity
{
    Yellow,
    Red,
}

/// <summary>The scope within which item codes must be unique.</summary>
[JsonConverter(typeof(SnakeCaseEnumConverter<CodeScope>))]
public enum CodeScope
{
    /// <summary>
    /// Item codes must be unique within each separately priced part of the project (unit works, 单位工程).
    /// </summary>
    Unit,

    /// <summary>Codes must be unique within the whole lot (标段).</summary>
    Section,
}

/// <summary>
/// A cost component of a composite unit price. Percentage charges are calculated on one or more of these components.
/// </summary>
[JsonConverter(typeof(SnakeCaseEnumConverter<PricePart>))]
public enum PricePart
{
    Labour,
    Material,
    Machine,
    Overhead,
}

/// <summary>
/// One kind of finding that a bid checking rule can report, with its severity, legal source and message.
/// </summary>
public sealed record ClearingRule(string Id, string Case, Severity Severity, string Source, string Zh, string En);

/// <summary>The bid checking parameters that tender documents may override. The rule pack holds the defaults.</summary>
/// <param name="LineTolerancePerUnit">
/// The additional tolerance for a line amount, in yuan per unit of its quantity (rule C10).
/// </param>
/// <param name="LineTolerance">The fixed tolerance for each line amount, in yuan (rule C10).</param>
/// <param name="SumTolerance">The tolerance for a sum, in yuan (rule C10).</param>
/// <param name="PriceTolerance">The tolerance for a component of a unit price, in yuan (rule C10).</param>
/// <param name="SafetyMeasures">
/// Keywords that identify, by name, the safety measure fees whose rate bidders may not reduce.
/// </param>
/// <param name="RateBase">The components on which overhead and profit are calculated; if empty, only the rates are checked.</param>
/// <param name="UnitNames">Maps alternative names of units of measurement to their standard names.</param>
/// <param name="Similarity">The thresholds and ignore lists for collusion indicators.</param>
public sealed record ClearingParameters(
    Rational LineTolerancePerUnit,
    Rational LineTolerance,
    Rational SumTolerance,
    Rational PriceTolerance,
    CodeScope CodeScope,
    ImmutableArray<string> SafetyMeasures,
    ImmutableArray<PricePart> RateBase,
    ImmutableSortedDictionary<string, string> UnitNames,
    SimilarityLimits Similarity)
{
    /// <summary>Returns the first validation error, or null.</summary>
    internal string? Fault() =>
        new[] { LineTolerancePerUnit, LineTolerance, SumTolerance, PriceTolerance }.Any(tolerance => tolerance.Sign < 0)
            ? "a tolerance is negative"
            : Similarity.Fault();
}

/// <summary>
/// A versioned set of bid checking rules, with their legal sources, messages and parameters. Each report names its pack. It is immutable: name and
/// revision identify the content.
/// </summary>
public sealed record ClearingPack(
    string Name, int Revision, ClearingParameters Parameters, ImmutableArray<ClearingRule> Rules)
{
    /// <summary>
    /// The citation used instead of articles of GB 50500-2013 when a bill follows GB/T 50500-2024. If null, findings
    /// cite the 2013 standard for all bills.
    /// </summary>
    public string? LaterStandard { get; init; }

    /// <summary>
    /// Whether the committee is also shown the less severe (yellow) signs of collusion, and not only the severe (red)
    /// ones.
    /// </summary>
    public bool HandsNotices { get; init; }

    /// <summary>Whether the committee receives the findings on unbalanced prices (U1 to U4).</summary>
    public bool HandsPrices { get; init; }

    /// <summary>Whether the pictures in bid documents are compared (S12).</summary>
    public bool ReadsPictures { get; init; }

    /// <summary>Whether the result lists the bids whose price needs arithmetic correction.</summary>
    public bool CorrectsPrices { get; init; }

    /// <summary>
    /// Whether rule F9 checks the base and amount of non-competitive fees (fees that bidders may not reduce) as well as
    /// their rate.
    /// </summary>
    public bool ComparesFees { get; init; }

    /// <summary>The version of the parsing rules used to read the bids' files.</summary>
    public ReaderEdition Reader { get; init; }

    /// <summary>
    /// Whether the collusion checks allow for innocent reasons why bids match: chance, the same line of business, or
    /// shared software and networks.
    /// </summary>
    public bool AllowsForChance { get; init; }

    /// <summary>
    /// The cause and remedy text for each kind of reading error. Reports contain these texts, so they are versioned
    /// with the rule pack.
    /// </summary>
    internal ImmutableSortedDictionary<BillFaultKind, BillMessage> Remedies { get; init; } =
        ImmutableSortedDictionary<BillFaultKind, BillMessage>.Empty;

    /// <summary>The reasons for which a report lists checks as not run.</summary>
    internal ImmutableArray<SkippedCheck> SkippedChecks { get; init; } = [];

    /// <summary>The rules that record their own result, each with the values that it compares.</summary>
    internal ImmutableArray<CheckSubject> Checks { get; init; } = [];

    /// <summary>Whether pairs of similar bids that share a bidder are reported as one group.</summary>
    internal bool GroupsSignals { get; init; }

    /// <summary>Name and revision, such as <c>clearing/works-2026@1</c>.</summary>
    [JsonIgnore]
    public string Version => string.Create(CultureInfo.InvariantCulture, $"{Name}@{Revision}");

    private static readonly ClearingPack _seventh = Parse(EvaluationJson.ReadResource("clearing/works-2026.json"));

    private static readonly ClearingPack _eighth = ApplyRevision(_seventh, 8);
    private static readonly ClearingPack _ninth = ApplyRevision(_eighth, 9);
    private static readonly ClearingPack _tenth = ApplyRevision(_ninth, 10);
    private static readonly ClearingPack _eleventh = ApplyRevision(_tenth, 11);
    private static readonly ClearingPack _twelfth = ApplyRevision(_eleventh, 12);

    /// <summary>The current rule pack for construction works.</summary>
    public static ClearingPack Works2026 { get; } = ApplyRevision(_twelfth, 13);

    /// <summary>Earlier revisions, kept to verify published records.</summary>
    private static readonly ImmutableArray<ClearingPack> _earlierRevisions =
        [_twelfth, _eleventh, _tenth, _ninth, _eighth, _seventh,
            .. EarlyRevisions(_seventh with { Revision = 6, HandsPrices = false })];

    /// <summary>Finds a pack by the version in a report; null if this release does not include it.</summary>
    public static ClearingPack? Find(string version) => _earlierRevisions.Prepend(Works2026).FirstOrDefault(pack => pack.Version == version);

    private static ClearingPack ApplyRevision(ClearingPack pack, int revision) =>
        EvaluationJson.Read<BidCheckPackRevision>(EvaluationJson.ReadResource(
            string.Create(CultureInfo.InvariantCulture, $"clearing/works-2026-{revision}.json"))).ApplyTo(pack);

    private static ImmutableArray<ClearingPack> EarlyRevisions(ClearingPack sixth)
    {
        var fourth = sixth with { Revision = 4, ComparesFees = false, Parameters = sixth.Parameters with { SafetyMeasures = ["安全文明施工费"] } };
        return
        [
            sixth,
            sixth with { Revision = 5 }, // no method checked for front-loading at that revision
            fourth,
            fourth with { Revision = 3, ReadsPictures = false, CorrectsPrices = false },
            fourth with { Revision = 2, ReadsPictures = false, CorrectsPrices = false, LaterStandard = null, HandsNotices = false },
        ];
    }

    /// <summary>Returns the rule with the given id and case name.</summary>
    /// <exception cref="ArgumentException">The pack has no such case.</exception>
    public ClearingRule Rule(string id, string @case) =>
        Rules.FirstOrDefault(rule => rule.Id == id && rule.Case == @case)
        ?? throw new ArgumentException($"The pack {Version} has no rule {id}/{@case}.", nameof(id));

    /// <summary>
    /// Parses and validates a rule pack from JSON in the format of the files in <c>Clearing/packs</c>.
    /// </summary>
    /// <exception cref="FormatException">The JSON is malformed, a parameter is invalid, or a case is duplicated.</exception>
    public static ClearingPack Parse(string json)
    {
        var pack = EvaluationJson.Read<ClearingPack>(json);
        if (FindError(pack) is { } error)
        {
            throw new FormatException($"The clearing pack {pack.Name} cannot be used: {error}.");
        }

        return pack;
    }

    private static string? FindError(ClearingPack pack)
    {
        if (pack.Revision < 1)
        {
            return "its revision is not positive";
        }

        if (pack.Parameters.Fault() is { } fault)
        {
            return fault;
        }

        if (pack.Rules.GroupBy(rule => (rule.Id, rule.Case)).FirstOrDefault(same => same.Count() > 1) is { } duplicate)
        {
            return $"the rule {duplicate.Key.Id}/{duplicate.Key.Case} is there twice";
        }

        if (pack.Rules.Any(rule => rule.Source.Length == 0 || rule.Zh.Length == 0 || rule.En.Length == 0))
        {
            return "a rule lacks its article or a sentence";
        }

        return null;
    }
}

/// <summary>A pack revision, expressed as the rules that it replaces or adds.</summary>
/// <param name="From">The number of the revision that these changes apply to.</param>
/// <param name="Reader">
/// The version of the bill-parsing behaviour to use; null to keep the previous revision's version.
/// </param>
internal sealed record BidCheckPackRevision(int From, int Revision, ImmutableArray<ClearingRule> Rules, ReaderEdition? Reader = null)
{
    /// <summary>The rules that this revision adds, as opposed to the existing rules that it replaces.</summary>
    public ImmutableArray<ClearingRule> Added { get; init; } = [];

    /// <summary>Additional metadata values that collusion detection ignores, by kind of metadata.</summary>
    public ImmutableSortedDictionary<FactKind, ImmutableArray<string>> Ignored { get; init; } =
        ImmutableSortedDictionary<FactKind, ImmutableArray<string>>.Empty;

    /// <inheritdoc cref="ClearingPack.Remedies"/>
    public ImmutableSortedDictionary<BillFaultKind, BillMessage>? Remedies { get; init; }

    /// <inheritdoc cref="ClearingPack.SkippedChecks"/>
    public ImmutableArray<SkippedCheck>? SkippedChecks { get; init; }

    /// <inheritdoc cref="ClearingPack.Checks"/>
    public ImmutableArray<CheckSubject>? Checks { get; init; }

    /// <inheritdoc cref="ClearingPack.AllowsForChance"/>
    public bool AllowsForChance { get; init; }

    /// <inheritdoc cref="ClearingPack.GroupsSignals"/>
    public bool GroupsSignals { get; init; }

    /// <exception cref="FormatException">The change is for another revision, replaces a missing rule or adds an existing one.</exception>
    public ClearingPack ApplyTo(ClearingPack pack) =>
        pack.Revision == From && Rules.All(rule => IsIn(pack, rule)) && !Added.Any(rule => IsIn(pack, rule))
            ? pack with
            {
                Revision = Revision,
                Reader = Reader ?? pack.Reader,
                AllowsForChance = AllowsForChance,
                GroupsSignals = GroupsSignals || pack.GroupsSignals,
                Remedies = pack.Remedies.SetItems(Remedies ?? pack.Remedies),
                Checks = Checks ?? pack.Checks,
                SkippedChecks = [.. pack.SkippedChecks, .. SkippedChecks ?? []],
                Rules =
                [
                    .. pack.Rules.Select(rule => Rules.FirstOrDefault(one => (one.Id, one.Case) == (rule.Id, rule.Case)) ?? rule), .. Added,
                ],
                Parameters = Ignored.IsEmpty ? pack.Parameters : pack.Parameters with { Similarity = pack.Parameters.Similarity.Ignoring(Ignored) },
            }
            : throw new FormatException($"Revision {Revision} of {pack.Name} does not change revision {pack.Revision}.");

    private static bool IsIn(ClearingPack pack, ClearingRule rule) => pack.Rules.Any(one => (one.Id, one.Case) == (rule.Id, rule.Case));
}
