using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>Decides whether the coefficient of a lost opening or that of the repeated draw counts.</summary>
/// <param name="Earlier">One of the earlier results as the opening shows them; null if nobody has stated one.</param>
/// <param name="Reason">The public reason, in up to 2,000 characters.</param>
[Act("决定采用哪一次抽取的系数", "Decides whether the coefficient of a lost opening or that of the repeated draw counts.",
    IsFinal = true)]
[Within(TenderPhase.Opening)]
[By(Role.Supervisor), During(LotStage.Opened)]
public sealed record DecideLostDraw(LotId Lot, bool KeepsEarlier, string Reason, string? Earlier = null) : LotCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var draw = act.Opening.Draw;
        var isAsStated = Earlier is null
            ? draw.Earlier is null && !KeepsEarlier
            : Earlier == draw.Earlier?.Describe() || Earlier == draw.Disputed?.Describe();
        if (!LostDrawRules.IsUndecided(act.Tender, act.Lot) || draw.Result is null || !isAsStated)
        {
            return TenderRefusal.NoLostDraw;
        }

        if (!DecryptionWindowRules.IsValidReason(Reason))
        {
            return TenderRefusal.ReasonMissing;
        }

        return new LostDrawDecided(act.Id, KeepsEarlier, Reason, Earlier) { At = act.At, By = act.Actor };
    }
}

[Title("决定采用哪一次抽取的系数", "Coefficient decided after a lost opening")]
[ReplayCheck("draw-acts")]
public sealed record LostDrawDecided(LotId Lot, bool KeepsEarlier, string Reason, string? Earlier) : LotEvent(Lot)
{
    internal override Lot Evolve(Lot lot) =>
        lot.InOpening(this, opening => opening with { Draw = Apply(Choose(opening.Draw)) with { Decided = this } });

    internal override TenderCommand ToCommand(IReplayContext replay) => new DecideLostDraw(Lot, KeepsEarlier, Reason, Earlier);

    private CoefficientDraw Choose(CoefficientDraw draw) =>
        Earlier == draw.Earlier?.Describe() ? draw : draw with { Earlier = draw.Disputed, Disputed = draw.Earlier };

    private CoefficientDraw Apply(CoefficientDraw draw) => KeepsEarlier && draw is { Result: { } result, Earlier: { } earlier }
        ? draw with { Replaced = result, Result = result with { Coefficient = earlier.Coefficient, Values = earlier.Values } }
        : draw;
}
