using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Trading.Evaluation.PriceMethods;

namespace Trading.Evaluation.Scoring;

/// <summary>
/// The input of an evaluation: bids, ceiling and draw results. In government procurement, the budget serves as the
/// ceiling if none is set. <see cref="Parse"/> reads it from JSON.
/// </summary>
public sealed record MethodBids
{
    /// <summary>The highest price allowed (最高投标限价), inclusive; null where there is none.</summary>
    [JsonPropertyName("ceiling_yuan"), JsonConverter(typeof(YuanJsonConverter))]
    public Money? Ceiling { get; init; }

    /// <summary>
    /// The breakdown of the price ceiling into named parts, used for below-cost reviews and separately scored prices.
    /// </summary>
    public ImmutableArray<PartPrice> CeilingParts { get; init; } = [];

    /// <summary>The results of the public draws; empty by default.</summary>
    public MethodDraw Drawn { get; init; } = new();

    /// <summary>
    /// Whether domestic products get their price deduction even if no valid non-domestic bid competes. The default is
    /// false. Set it to true to reproduce an evaluation that granted the deduction in that case.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool AlwaysDeductsDomestic { get; init; }

    /// <summary>
    /// Whether bids that were rejected late count in the benchmark of any method, and not only of one with a detailed
    /// review. The default is false.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool KeepsBenchmark { get; init; }

    /// <summary>The values that the committee established for a <see cref="StepMethod"/>; null if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<MethodFigure>? Figures { get; init; }

    /// <summary>The number of bids received, if screening left some out of <see cref="Bids"/>; otherwise null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Received { get; init; }

    /// <summary>
    /// The bids to evaluate, one per bidder. There must be 1 to <see cref="BenchmarkMethod.MaxBids"/>.
    /// </summary>
    public required ImmutableArray<MethodBid> Bids { get; init; }

    /// <summary>Parses and validates the evaluation input from JSON.</summary>
    /// <exception cref="FormatException">
    /// The JSON is malformed or a value is invalid; the message identifies it.
    /// </exception>
    public static MethodBids Parse(string json)
    {
        var bids = EvaluationJson.Read<MethodBids>(json, MaxLength);
        return bids.Faults().FirstOrDefault() is { } fault ? throw new FormatException(fault.ToString()) : bids;
    }

    /// <summary>The maximum length of the JSON text.</summary>
    public const int MaxLength = 16 * 1024 * 1024;

    /// <summary>Returns the validation errors, in bid order.</summary>
    public IEnumerable<MethodFault> Faults() => MethodBidsValidator.Validate(this);
}

/// <summary>The recorded results of the public draws.</summary>
public sealed record MethodDraw
{
    /// <summary>
    /// The drawn coefficient K by which the benchmark price is lowered. It may be omitted if the method publishes only
    /// one coefficient.
    /// </summary>
    public Rational? Coefficient { get; init; }

    /// <summary>The drawn value of each random variable in the method's formula, or null if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<DrawnValue>? Values { get; init; }

    /// <summary>The drawn weight of the price ceiling (w); null unless the method draws it.</summary>
    public Rational? CeilingWeight { get; init; }

    /// <summary>The bidders drawn for the benchmark.</summary>
    public ImmutableArray<string> Bidders { get; init; } = [];

    /// <summary>
    /// All bidders with an opened bid, in a randomly drawn order, as an alternative to <see cref="Bidders"/>. The first
    /// eligible bidders in this order are used for the benchmark.
    /// </summary>
    public ImmutableArray<string> Order { get; init; } = [];

    /// <summary>The tied bidders in draw order, if the law permits a lottery for ties.</summary>
    public ImmutableArray<string> TieOrder { get; init; } = [];
}

/// <summary>An opened bid with the findings of its review.</summary>
public sealed record MethodBid
{
    /// <summary>The bidder's id, 1 to 64 characters.</summary>
    public required string Bidder { get; init; }

    /// <summary>
    /// The price in figures on the bid opening form (开标一览表). It must be positive, or null if the bid was not opened.
    /// </summary>
    [JsonPropertyName("price_yuan"), JsonConverter(typeof(YuanJsonConverter))]
    public Money? Price { get; init; }

    /// <summary>Whether the bid passed the preliminary review; default true.</summary>
    public bool Conforming { get; init; } = true;

    /// <summary>Whether the bid was rejected in the detailed review, and not before; default false.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool RejectedLate { get; init; }

    /// <summary>
    /// The prices stated elsewhere in the bid, such as the amount in words, for arithmetic correction. It is null if
    /// they all match the opening price.
    /// </summary>
    public StatedPrice? Stated { get; init; }

    /// <summary>
    /// The supplier's category for procurement deductions; by default, not a small or micro enterprise.
    /// </summary>
    public SupplierSize Supplier { get; init; }

    /// <summary>Whether domestic products (本国产品) make up at least 80% of the offer's cost; default false.</summary>
    public bool Domestic { get; init; }

    /// <summary>
    /// The bid's quantified deviations from the tender documents, used to calculate its evaluated price.
    /// </summary>
    public ImmutableArray<DeviationCount> Deviations { get; init; } = [];

    /// <summary>
    /// The breakdown of the bid price into named parts, used for below-cost reviews and separately scored prices.
    /// </summary>
    public ImmutableArray<PartPrice> Parts { get; init; } = [];
}

/// <summary>A named component of a price, such as <c>measures</c>, with its amount.</summary>
public sealed record PartPrice(
    string Part, [property: JsonPropertyName("price_yuan"), JsonConverter(typeof(YuanJsonConverter))] Money Price);
