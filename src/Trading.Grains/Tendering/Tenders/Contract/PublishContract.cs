using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Tenders;

/// <summary>Publishes the signed contract (合同公告), except state and trade secrets (政府采购法实施条例 第五十条).</summary>
/// <param name="Files">The contract files to publish. At least one is required.</param>
/// <param name="Withheld">
/// A description of the content left out of the published files, with the legal basis; null if nothing is left out.
/// </param>
[Act("公告合同", "Publishes the signed contract, without secrets.", IsFinal = true)]
[By(Role.Tenderee, Role.Agency), During(LotStage.Awarded)]
public sealed record PublishContract(LotId Lot, ImmutableArray<PublishedFile> Files, string? Withheld = null) : LotCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        if (!ContractTerms.AreValidFiles(Files))
        {
            return TenderRefusal.ContractMalformed.With("field", "files");
        }

        if (Withheld is not null && !EnquiryRules.IsValidText(Withheld))
        {
            return TenderRefusal.ContractMalformed.With("field", "withheld");
        }

        if (!ContractSigningRules.IsOnFile(act.Lot))
        {
            return TenderRefusal.ContractNotSigned;
        }

        if (act.Lot.Award.Signing!.Published is not null)
        {
            return TenderRefusal.NotedAlready;
        }

        return new ContractPublished(act.Id, Files, Withheld) { At = act.At, By = act.Actor };
    }
}

/// <summary>The signed contract was published (合同公告).</summary>
[Title("公告合同", "Contract published")]
[ReplayCheck("contract")]
public sealed record ContractPublished(LotId Lot, ImmutableArray<PublishedFile> Files, string? Withheld = null) : LotEvent(Lot), IReferencesDocuments
{
    public IEnumerable<Digest> ReferencedDocuments() => Files.Select(file => file.Digest);

    internal override Lot Evolve(Lot lot) => lot.Award.Signing is not { } signing ? lot
        : lot with { Award = lot.Award with { Signing = signing with { Published = this } } };

    internal override TenderCommand ToCommand(IReplayContext replay) => new PublishContract(Lot, Files, Withheld);
}
