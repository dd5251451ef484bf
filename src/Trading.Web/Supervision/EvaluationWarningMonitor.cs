using System.Collections.Immutable;
using Trading.Grains.Evaluations;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Grains.Supervision;
using Trading.Grains.Tenders;

namespace Trading.Web.Supervision;

/// <summary>
/// Collects warning signs in evaluations and deposits for the supervisor. This data is not public, so every request reads it from the
/// grains.
/// </summary>
internal sealed class EvaluationWarningMonitor(ISupervisedTenders tenders, IGrainFactory grains)
{
    public async Task<ImmutableDictionary<TenderId, ImmutableArray<EvaluationSign>>> FindEvaluationWarnings()
    {
        var found = ImmutableDictionary.CreateBuilder<TenderId, ImmutableArray<EvaluationSign>>();
        foreach (var tender in tenders.All.Where(tender =>
            tender.LotsInOrder.Any(lot => lot.Stage is >= LotStage.Opened and not LotStage.RecordClosed)))
        {
            found[tender.Id] = await grains.GetGrain<ITenderGrain>(tender.Id.Value).EvaluationSigns();
        }

        return found.ToImmutable();
    }

    /// <summary>
    /// Returns the warning signs in the ledgers of lots past their deadline: pending payments, and guarantees that expire too early.
    /// </summary>
    public async Task<ImmutableDictionary<(TenderId Tender, LotId Lot), LotDepositIndicators>> FindDepositWarnings()
    {
        var found = ImmutableDictionary.CreateBuilder<(TenderId, LotId), LotDepositIndicators>();
        foreach (var tender in tenders.All)
        {
            foreach (var lot in tender.LotsInOrder.Where(lot => lot.Terms?.Bond > Evaluation.Money.Zero && lot.Stage >= LotStage.BidderRelease))
            {
                var ledger = grains.GetGrain<ILedgerGrain>(ILedgerGrain.KeyOf(tender.Id, lot.Id));
                var (bonds, state) = (await grains.GetGrain<ITenderGrain>(tender.Id.Value).BondsOf(lot.Id), await ledger.Read());
                var ends = bonds?.Bonds is { } known ? await ledger.GuaranteeEnds([.. known.Where(bond => bond.IsNeeded).Select(bond => bond.Bidder)]) : null;
                var doubled = state.Sharing is null ? []
                    : (await grains.GetGrain<IDepositAccountGrain>(IDepositAccountGrain.KeyOf(state.Account!)).Read()).DoubleBookings;
                found[(tender.Id, lot.Id)] = new LotDepositIndicators(await ledger.WaitsSince(), ends)
                {
                    IsWinnerUnsecured = LotDeposits.IsWinnerUnsecured(lot, state),
                    IsWinnerUnchecked = LotDeposits.IsWinnerUnchecked(lot, state),
                    UnprovenForfeitures = state.UnprovenForfeitures,
                    ConvertedAt = DepositConversions.LastOf(state),
                    AccountReplacedAt = state.AccountReplacedAt,
                    DoubleBookings = doubled.Where(one => one.OtherThan(state.Key) is not null).DistinctBy(one => one.Payment).Count(),
                    UnfoundedForfeitures = bonds is null ? 0 : ForfeitureRules.FindUnfounded(bonds, state).Count(),
                };
            }
        }

        return found.ToImmutable();
    }
}
