using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// Records a supplementary justification (补充论证) of a single-source procurement. It is made after the public notice
/// period and answers all pending objections (政府采购非招标采购方式管理办法 第四十条).
/// </summary>
/// <param name="IsUpheld">
/// Whether any objection is upheld, in which case another procurement method must be used.
/// </param>
/// <param name="Conclusion">The answer to the objectors.</param>
[Act("补充论证", "Records how experts judged the objections to a single source; where one is upheld, nothing is bought from it.", IsFinal = true)]
[By(Role.Tenderee, Role.Agency), During(LotStage.Registered)]
public sealed record ArgueSource(LotId Lot, bool IsUpheld, string Conclusion, ImmutableArray<SourceOpinion>? Opinions = null) : LotCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        if (SingleSourceRules.CheckStated(act) is { } unstated)
        {
            return unstated;
        }

        var source = act.Tender.Sources[act.Id];
        if (!EnquiryRules.IsValidText(Conclusion))
        {
            return SingleSourceRefusal.SourceMalformed.With("field", "conclusion");
        }

        if (!SourceOpinion.AreValid(Opinions))
        {
            return SingleSourceRefusal.SourceMalformed.With("field", "opinions");
        }

        if (Opinions is null)
        {
            return SingleSourceRefusal.SourceOpinionsMissing;
        }

        var refusal = source.StageAt(act.At) switch
        {
            SourceStage.Objected => null,
            SourceStage.Publicity => SingleSourceRules.CheckPendingStep(source, act.At),
            _ => SingleSourceRefusal.SourceNotObjected,
        };
        if (refusal is not null)
        {
            return refusal;
        }

        return new SourceArgued(act.Id, source.Objections.Length, IsUpheld, Conclusion, Opinions.Value)
        {
            At = act.At,
            By = act.Actor,
        };
    }
}

/// <summary>
/// A further justification for buying from a single supplier (补充论证) was recorded in response to objections.
/// </summary>
/// <param name="Objections">The number of the last objection that this justification answers.</param>
[Title("补充论证", "Single source justification supplemented")]
[ReplayCheck("single-source")]
public sealed record SourceArgued(LotId Lot, int Objections, bool IsUpheld, string Conclusion, ImmutableArray<SourceOpinion> Opinions) : SourceEvent(Lot)
{
    internal override Source? Evolve(Source? source) => source is null ? null : source with { Arguments = source.Arguments.Add(this) };

    internal override TenderCommand ToCommand(IReplayContext replay) => new ArgueSource(Lot, IsUpheld, Conclusion, Opinions);
}
