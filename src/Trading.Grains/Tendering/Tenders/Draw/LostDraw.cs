using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Evaluation.PriceMethods;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>Both results of a draw that was repeated because the first opening was lost.</summary>
/// <param name="Earlier">The values that were published first; null if nobody has stated any.</param>
/// <param name="Repeated">The values of the repeated draw; null until it is held.</param>
/// <param name="KeepsEarlier">The supervisor's decision; null until it has decided.</param>
public sealed record LostDrawView(string? Earlier, string? Repeated, bool? KeepsEarlier, string? Reason)
{
    /// <summary>The other party's different statement, until the supervisor has decided; otherwise null.</summary>
    public string? Disputed { get; init; }

    internal static LostDrawView? Of(CoefficientDraw? draw) => draw is null or { Earlier: null, Decided: null } ? null : new(
        draw.Earlier?.Describe(),
        draw.Drawn is { } drawn ? LostDrawRules.Describe(drawn.Coefficient, drawn.Values) : null,
        draw.Decided?.KeepsEarlier,
        draw.Decided?.Reason)
    {
        Disputed = draw.Decided is null && draw.Disputed?.Describe() is var other && other != draw.Earlier?.Describe() ? other : null,
    };
}

/// <summary>The rules for a coefficient that may have been drawn and published in an opening that was then lost.</summary>
internal static class LostDrawRules
{
    public static bool IsUndecided(Tender tender, Lot lot) => MayBeNoted(tender, lot)
        && (lot.Opening!.Draw.Earlier is not null || LostHistory.MayHaveLostOpening(tender, lot.Opening.Draw.Result?.At));

    /// <summary>A machine that was rolled back shows only an ordinary outage, so any outage may hide a draw.</summary>
    public static bool MayBeNoted(Tender tender, Lot lot) =>
        lot is { Stage: LotStage.Opened, Opening.Draw: { Decided: null } draw }
        && tender.Outages?.Any(one => one.Until > tender.Notice!.Schedule.Opening && !(draw.Result?.At <= one.Since)) == true
        && BenchmarkDrawInputs.IsDrawn(lot)
        && (lot.Terms!.Coefficients.Length > 1 || !lot.Terms.Evaluation.Draws.IsEmpty);

    public static bool IsKept(Lot lot) => lot.Opening?.Draw.Decided?.KeepsEarlier == true;

    /// <summary>
    /// A released client cannot decide, so the opening waits only once somebody has stated an earlier result. Pages
    /// wait in any case.
    /// </summary>
    public static bool HoldsOpening(Tender tender, Lot lot) => lot.Opening?.Draw.Earlier is not null && IsUndecided(tender, lot);

    public static string Describe(Rational coefficient, ImmutableArray<DrawnValue>? values) =>
        values is { } drawn ? DrawnValue.Join(drawn) : $"{coefficient * 100}%";

    public static IEnumerable<OpenTask> TasksOf(Tender tender, Lot lot, Role role)
    {
        if (!MayBeNoted(tender, lot))
        {
            return [];
        }

        var draw = lot.Opening!.Draw;
        return role switch
        {
            Role.Organisation or Role.Tenderee =>
                [new OpenTask(lot.Id, "note_lost_draw", null, null, null) { IsOptional = true }],
            Role.Supervisor when draw.Result is not null && IsUndecided(tender, lot) =>
                [new OpenTask(lot.Id, "decide_lost_draw", null, null, null)],
            _ => [],
        };
    }
}
