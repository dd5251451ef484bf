using Trading.Evaluation;
using Trading.Grains.Contracts;
using Trading.Grains.Shell;

namespace Trading.Grains.National;

/// <summary>
/// Exports a contract as a row of the national data standard when it is signed, and again only if its price changes.
/// </summary>
internal sealed class ContractRowMapper(TenderReportingContext facts, ITenderRowMapper rows)
{
    private readonly Dictionary<LotId, Money> _reportedPrices = [];

    /// <summary>
    /// Reports the lot's contract, with the signing date and price recorded in the tender's events. Does nothing if the
    /// lot has no contract.
    /// </summary>
    public void Report(LotId lot, DateTimeOffset at)
    {
        if (facts.ContractOf(lot) is var (day, price))
        {
            Report(lot, day, price, at);
        }
    }

    /// <summary>Reports a signed contract again if its price has changed since it was last reported.</summary>
    public void ReportChange(ContractTold change)
    {
        if (change.Facts is { Lot: { } lot, SignedOn: { } day }
            && _reportedPrices.ContainsKey(lot)
            && facts.Awards.GetValueOrDefault(lot)?.Winner == change.Facts.Winner)
        {
            Report(lot, day, change.Facts.Price, change.At);
        }
    }

    /// <summary>
    /// Clears the last reported contract price of a lot whose winner was passed over, so that the next contract is
    /// reported as new.
    /// </summary>
    public void Forget(LotId lot) => _reportedPrices.Remove(lot);

    private void Report(LotId lot, DateOnly day, Money price, DateTimeOffset at)
    {
        if (!_reportedPrices.TryGetValue(lot, out var before) || before != price)
        {
            _reportedPrices[lot] = price;
            rows.Sign(lot, day, price, at);
        }
    }
}
