using System.Collections.Immutable;
using System.Globalization;
using Trading.Evaluation;
using Trading.Evaluation.Tables;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.National;

/// <summary>
/// Collects the national data exchange messages for one tender or auction. Each message concerns one row of a data set.
/// Later messages for that row have the same key and a higher version.
/// </summary>
/// <param name="subject">The tender's or auction's number, from which every row key is derived.</param>
internal sealed class ExchangeMessageCollector(string subject, ReportingCentre centre)
{
    private readonly List<DataExchangeMessage> _messages = [];

    /// <summary>
    /// For each reported table row, the latest message about it and the lot that it belongs to. Keyed by row key.
    /// </summary>
    private readonly Dictionary<string, (DataExchangeMessage Last, string? Lot)> _rows = [];

    public ImmutableArray<DataExchangeMessage> ToImmutable() => [.. _messages];

    /// <summary>Adds or changes a row.</summary>
    /// <param name="lot">
    /// The lot that the row belongs to; null if the row describes the whole tender or auction.
    /// </param>
    /// <param name="discriminator">Distinguishes rows within a set and lot, such as by bidder; empty for a single row.</param>
    public void Put(string set, LotId? lot, string discriminator, DateTimeOffset at, string title, params ReadOnlySpan<(string Name, string? Value)> values)
    {
        var data = NationalDataStandard.V2.Find(set)!;
        var key = RowKeys.Of(set, subject, lot?.Value ?? "", discriminator);
        var before = _rows.TryGetValue(key, out var row) ? row.Last : null;
        var filled = ImmutableArray.CreateBuilder<KeyValuePair<string, string>>();
        foreach (var (name, value) in values)
        {
            if (!string.IsNullOrWhiteSpace(value))
            {
                filled.Add(new(name, XmlCharacters.RemoveInvalid(value)));
            }
        }

        Add(new DataExchangeMessage(
            data, key, (before?.Version ?? 0) + 1, before is null or { Action: DataRowOperation.Delete } ? DataRowOperation.Add : DataRowOperation.Change, at,
            [
                .. _rows.Values.Where(other =>
                    data.After?.Contains(other.Last.Set.Id) == true
                    && (lot is null || other.Lot is null || other.Lot == lot.Value.Value))
                    .Select(other => other.Last.Key).Order(StringComparer.Ordinal),
            ],
            $"{data.Zh}：{title}", [.. filled, .. BuildCommonFields(data, at)]), lot);
    }

    /// <summary>Adds a delete message for each of the lot's remaining rows in the given data set.</summary>
    public void Delete(string set, LotId lot, DateTimeOffset at)
    {
        foreach (var (last, _) in _rows.Values.Where(row =>
            row.Last.Set.Id == set && row.Lot == lot.Value && row.Last.Action != DataRowOperation.Delete).ToArray())
        {
            Add(ToDeleteMessage(last, at), lot);
        }
    }

    /// <summary>
    /// Adds a delete message for every row of a data set. Use it for data sets whose rows are not tied to a lot.
    /// </summary>
    public void DeleteAll(string set, DateTimeOffset at)
    {
        foreach (var (last, _) in _rows.Values.Where(row => row.Last.Set.Id == set && row.Last.Action != DataRowOperation.Delete).ToArray())
        {
            Add(ToDeleteMessage(last, at), null);
        }
    }

    /// <summary>Formats yuan with two decimals and no group separators.</summary>
    public static string Yuan(Money amount) => string.Create(CultureInfo.InvariantCulture, $"{amount.Fen / 100}.{amount.Fen % 100:00}");

    /// <summary>Formats Beijing time as the standard requires.</summary>
    public static string Time(DateTimeOffset at) => at.ToOffset(BeijingDay.Offset).ToString("yyyyMMddHHmmss", CultureInfo.InvariantCulture);

    /// <summary>Formats a time for use in prose.</summary>
    public static string FormatProseTime(DateTimeOffset at) => at.ToOffset(BeijingDay.Offset).ToString("yyyy年M月d日H时m分", CultureInfo.InvariantCulture);

    private const string Timestamp = "DATA_TIMESTAMP";

    private static DataExchangeMessage ToDeleteMessage(DataExchangeMessage last, DateTimeOffset at) => last with
    {
        Version = last.Version + 1, Action = DataRowOperation.Delete, At = at,
        Values = [.. last.Values.Select(value => value.Key == Timestamp ? new(Timestamp, Time(at)) : value)],
    };

    private void Add(DataExchangeMessage message, LotId? lot)
    {
        _messages.Add(message);
        _rows[message.Key] = (message, lot?.Value);
    }

    private IEnumerable<KeyValuePair<string, string>> BuildCommonFields(NationalDataSet data, DateTimeOffset at) =>
        NationalDataStandard.V2.Common[data.Domain].Select(field => new KeyValuePair<string, string>(
            field.Name,
            field.Name switch
            {
                "PLATFORM_CODE" => centre.Operator,
                "PUB_SERVICE_PLAT_CODE" => centre.Service,
                "TRADE_PLAT" => centre.TradePlatform,
                "PUB_SERVICE_PLAT" => centre.ServicePlatform,
                _ => Time(at),
            }));
}
