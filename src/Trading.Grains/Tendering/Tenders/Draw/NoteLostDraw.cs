using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Evaluation.PriceMethods;
using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// States the result that was published in an opening that was then lost. It takes effect only if the supervisor keeps
/// it, so nobody can choose a coefficient alone. A later statement replaces only the sender's own.
/// </summary>
/// <param name="Values">The coefficient, such as <c>3%</c>, or all values of a formula, such as <c>K = 0.98, Q = 0.3</c>.</param>
[Act("登记丢失前抽取的系数", "States the coefficient that was published in an opening that the centre then lost.")]
[Within(TenderPhase.Opening)]
[By(Role.Organisation, Role.Tenderee), During(LotStage.Opened)]
public sealed record NoteLostDraw(LotId Lot, string Values) : LotCommand(Lot)
{
    private const int MaxLength = 500;

    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        if (!LostDrawRules.MayBeNoted(act.Tender, act.Lot))
        {
            return TenderRefusal.NoLostDraw;
        }

        if (Values is not { Length: > 0 and <= MaxLength })
        {
            return TenderRefusal.LostDrawImpossible;
        }

        var draws = act.Terms.Evaluation.Draws;
        if (draws.IsEmpty)
        {
            return DrawnValue.TryParseList($"K={Values}", out var only) && only is [{ Value: var coefficient }]
                && act.Terms.Coefficients.Contains(coefficient)
                ? new LostDrawNoted(act.Id, coefficient, null) { At = act.At, By = act.Actor }
                : TenderRefusal.LostDrawImpossible;
        }

        if (!DrawnValue.TryParseList(Values, out var stated) || stated.Length != draws.Length)
        {
            return TenderRefusal.LostDrawImpossible;
        }

        ImmutableArray<DrawnValue> values =
            [.. draws.SelectMany(draw => stated.Where(one => one.Name == draw.Name && draw.Allows(one.Value)))];
        return values.Length == draws.Length
            ? new LostDrawNoted(act.Id, Rational.Zero, values) { At = act.At, By = act.Actor }
            : TenderRefusal.LostDrawImpossible;
    }
}

/// <param name="Coefficient">It is 0 if prices are scored by a formula, whose coefficients are in <c>Values</c>.</param>
[Title("登记丢失前抽取的系数", "Coefficient of a lost opening stated")]
[ReplayCheck("draw-acts")]
public sealed record LostDrawNoted(LotId Lot, Rational Coefficient, ImmutableArray<DrawnValue>? Values) : LotEvent(Lot)
{
    internal string Describe() => LostDrawRules.Describe(Coefficient, Values);

    internal override Lot Evolve(Lot lot) =>
        lot.InOpening(this, opening => opening with { Draw = AddTo(opening.Draw) });

    private CoefficientDraw AddTo(CoefficientDraw draw)
    {
        var other = Array.Find([draw.Earlier, draw.Disputed], one => one is not null && one.By.Role != By.Role);
        return draw with { Earlier = this, Disputed = other };
    }

    internal override TenderCommand ToCommand(IReplayContext replay) => new NoteLostDraw(Lot, Describe());
}
