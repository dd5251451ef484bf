using System.Collections.Immutable;
using System.Text.Json;
using Trading.Evaluation;
using Trading.Grains.Particulars;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Trades;
using Trading.Proofs.Records;

namespace Trading.Grains.National;

/// <summary>
/// Accumulates a tender's data as its events are replayed, so that the report rows for each event can be built.
/// </summary>
internal sealed class TenderReportingContext(TenderExportData tender, TenderRegistered registered)
{
    private const string NoneText = "无";

    private readonly Dictionary<(LotId, PartyId), DateTimeOffset> _submittedAt = [];

    /// <summary>
    /// The signing date and price of each lot's contract. Either may be known first. The price comes from the draft
    /// contract, which can be recorded before signing or after a contract was signed on paper.
    /// </summary>
    private readonly Dictionary<LotId, (DateOnly? Day, Money? Price)> _contracts = [];
    private readonly Dictionary<LotId, string?> _contractRates = [];

    /// <summary>
    /// Staff can enter the project details several times. This counts how many of those entries the replay has applied
    /// so far.
    /// </summary>
    private int _appliedParticulars;

    public TenderRegistered Registered { get; private set; } = registered;

    /// <summary>The current project details entered by staff; null before any are entered.</summary>
    public ProjectParticulars? Particulars => _appliedParticulars == 0 ? null : tender.Particulars[_appliedParticulars - 1].Particulars;

    /// <summary>The tender documents as last amended; null until the tender notice is published.</summary>
    public TenderDocuments? Documents { get; private set; }

    public ScheduleRecord? Schedule { get; private set; }

    public Dictionary<LotId, DateTimeOffset> Openings { get; } = [];

    /// <summary>The latest opening result of each bid.</summary>
    public Dictionary<LotId, ImmutableArray<BidVerdict>> Verdicts { get; } = [];

    public Dictionary<LotId, LotAwarded> Awards { get; } = [];

    /// <summary>
    /// Applies and yields each new version of the project details that staff entered up to the given time. Yields
    /// nothing until the tender notice is published. The notice itself uses the latest version entered by then or, if
    /// there is none, the first version entered afterwards.
    /// </summary>
    public IEnumerable<ParticularsStated> ApplyParticularsUntil(DateTimeOffset at)
    {
        while (Documents is not null && _appliedParticulars < tender.Particulars.Length && tender.Particulars[_appliedParticulars].At <= at)
        {
            yield return tender.Particulars[_appliedParticulars++];
        }
    }

    public void Apply(TenderEvent @event)
    {
        switch (@event)
        {
            case TenderPublished e:
                (Documents, Schedule) = (e.Documents, ScheduleRecord.Parse(e.Schedule.Text));
                _appliedParticulars = Math.Min(tender.Particulars.Length, Math.Max(1, tender.Particulars.Count(stated => stated.At <= e.At)));
                break;
            case DocumentsAmended e:
                Registered = Registered.CorrectedBy(e.Documents);
                (Documents, Schedule) = (e.Documents, ScheduleRecord.Parse(e.Schedule.Text));
                break;
            case BidSubmitted e:
                _submittedAt[(e.Lot, e.Bidder)] = e.At;
                break;
            case BidReplaced e:
                _submittedAt[(e.Lot, e.Bidder)] = e.At;
                break;
            case OpeningBegan e:
                Openings[e.Lot] = e.At;
                break;
            case BidsOpened e:
                Verdicts[e.Lot] = e.Verdicts;
                break;
            case LotAwarded e:
                Awards[e.Lot] = e;
                _contracts.Remove(e.Lot);
                _contractRates.Remove(e.Lot);
                break;
            case ContractDrafted e:
                _contracts[e.Lot] = _contracts.GetValueOrDefault(e.Lot) with { Price = e.Terms.Price };
                _contractRates[e.Lot] = e.Terms.Items.FirstOrDefault(item => item.Name == Pricing.RateField)?.Text;
                break;
            case ContractNoted e:
                _contracts[e.Lot] = _contracts.GetValueOrDefault(e.Lot) with { Day = e.Day };
                break;
        }
    }

    /// <summary>
    /// Returns the date and price of a lot's contract; null until it is signed. The price comes from the draft contract
    /// or, if no draft was recorded, from the award.
    /// </summary>
    public (DateOnly Day, Money Price)? ContractOf(LotId lot) =>
        _contracts.GetValueOrDefault(lot) is { Day: { } day, Price: var price } && Awards.TryGetValue(lot, out var award) ? (day, price ?? award.Price) : null;

    /// <summary>
    /// Returns how many times the lot has been tendered (招标次数), capped at 9 because the standard's field has one digit.
    /// </summary>
    public int AttemptNumberOf(LotId lot) => Math.Min(9, tender.Turns.GetValueOrDefault(lot, 1));

    public LotPlan PlanOf(LotId lot) => Registered.Lots.First(plan => plan.Id == lot);

    public LotTerms TermsOf(LotId lot) => Documents!.Lots.First(terms => terms.Lot == lot);

    public DateTimeOffset SubmittedAt(LotId lot, PartyId bidder) => _submittedAt.GetValueOrDefault((lot, bidder), Schedule!.Deadline);

    public string NameOf(PartyId party, DateTimeOffset at) => tender.NameOf(party, at);

    /// <summary>
    /// Returns the price announced at the bid opening; null if the bid or its price envelope was not opened.
    /// </summary>
    public Money? PriceOf(LotId lot, BidVerdict verdict) =>
        ValueOf(lot, verdict, field => field.Kind == OpeningListFieldKind.Price)
            is { Value: { ValueKind: JsonValueKind.Number } fen }
            ? new Money(fen.GetInt64())
            : null;

    public string? RateOf(LotId lot, Money price) => BidPriceFormatter.Rate(TermsOf(lot), price);

    /// <summary>
    /// For a lot priced as a percentage rate, returns the bid's rate as announced at the opening. It is returned even
    /// if it does not agree with the amount that the bid states.
    /// </summary>
    public string? RateOf(LotId lot, BidVerdict verdict) =>
        FormatRate(lot, ValueOf(lot, verdict, field => field.Name == Pricing.RateField)?.Value.ToString());

    public string? ContractRateOf(LotId lot) => FormatRate(lot, _contractRates.GetValueOrDefault(lot)) ?? RateOf(lot, Awards[lot].Price);

    /// <summary>Returns the lot's optional terms, each on a new line.</summary>
    public string OptionsOf(LotId lot) => string.Concat(OptionalTermDescriptions.Of(Documents!, TermsOf(lot)).Select(one => $"\n{one.Zh}"));

    private string? FormatRate(LotId lot, string? percent) =>
        percent is not null && TermsOf(lot).Pricing is { } pricing && pricing.IsRate() ? $"{BidPriceFormatter.NameOf(pricing.Form)} {percent}%" : null;

    /// <summary>Returns the bidder's project manager, if the opening list has that field.</summary>
    public string ManagerOf(LotId lot, BidVerdict verdict) =>
        ValueOf(
            lot,
            verdict,
            field =>
                field.Kind == OpeningListFieldKind.Text
                && (field.Label.Contains("负责人", StringComparison.Ordinal)
                    || field.Label.Contains("经理", StringComparison.Ordinal)))
            is { Value: { ValueKind: JsonValueKind.String } name } && name.GetString() is { Length: > 0 } text ? text : NoneText;

    /// <summary>Returns the duration (工期、服务期、交货期) with its label from the tender documents.</summary>
    public string? DurationOf(LotId lot, BidVerdict verdict) =>
        ValueOf(lot, verdict, field => field.Label.Contains('期')) is { Field: { } field, Value: { } value } ? $"{field.Label}：{value}" : null;

    private (OpeningListField Field, JsonElement Value)? ValueOf(LotId lot, BidVerdict verdict, Func<OpeningListField, bool> predicate) =>
        verdict.OpeningList is { } list
        && TermsOf(lot).OpeningList.Fields.FirstOrDefault(predicate) is { } field
        && list.TryGetProperty(field.Name, out var value)
            ? (field, value)
            : null;
}
