using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>
/// The tenderee or its agency drafts the contract (拟定合同). A draft can be replaced until both parties sign.
/// </summary>
[Act("拟定合同", "Drafts the contract: its main terms, compared with the awarded bid, and its text.")]
[Within(TenderPhase.Contract)]
[By(Role.Tenderee, Role.Agency), During(LotStage.Awarded)]
public sealed record DraftContract(LotId Lot, ContractTerms Terms) : LotCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var signing = act.Lot.Award.Signing;
        var number = (signing?.Draft.Number ?? 0) + 1;
        if (Terms?.FindInvalidField() is { } field)
        {
            return TenderRefusal.ContractMalformed.With("field", field);
        }

        if (signing?.IsSigned == true)
        {
            return TenderRefusal.NotedAlready;
        }

        if (number > RecordLimits.ContractDrafts)
        {
            return TenderRefusal.TooManyDrafts;
        }

        if (AwardLifecycle.Check(act, AwardStep.Draft) is { } blocked)
        {
            return blocked;
        }

        if (Compare(act.Lot, TenderTimeLimitCalculator.FindRulePack(act.Tender)) is { } mismatch)
        {
            return mismatch;
        }

        // Only the contract price is checked against the budget, because it caps all payments, whatever
        // quantities are later ordered at the agreed rates.
        if (BudgetRules.CheckContract(act, Terms!.Price) is { } overBudget)
        {
            return overBudget;
        }

        return new ContractDrafted(act.Id, number, Terms!) { At = act.At, By = act.Actor };
    }

    /// <summary>
    /// Compares the draft contract's terms with the winning bid. Every expected term must have a value, no unknown term
    /// may appear, and each difference from the bid needs a reason.
    /// </summary>
    private Refusal? Compare(Lot lot, RulePack pack)
    {
        var rows = ContractRow.Of(lot, lot.Award.Awarded!, Terms);
        var names = rows.Select(row => row.Name).ToHashSet(StringComparer.Ordinal);
        if (rows.FirstOrDefault(row => row.Contract is null) is { } missing)
        {
            return TenderRefusal.ContractMalformed.With("field", missing.Name);
        }

        if (Terms.Items.FirstOrDefault(item => item.Name == StandardContractTerms.Price || !names.Contains(item.Name))
            is { } unknown)
        {
            return TenderRefusal.ContractMalformed.With("field", unknown.Name);
        }

        if ((Terms.Differences ?? []).FirstOrDefault(one => !names.Contains(one.Item)) is { } unmatched)
        {
            return TenderRefusal.ContractMalformed.With("field", unmatched.Item);
        }

        // The contract must name the same consortium members as the winning bid. Unlike other terms, this one
        // cannot differ even if a reason is given.
        if (rows.Any(row => row is { Name: ConsortiumMembership.ContractRow, Differs: true }))
        {
            return (TenderRefusal.ContractMalformed with { Article = pack.Article("招标投标法 第三十一条", "政府采购法 第二十四条") })
                .With("field", ConsortiumMembership.ContractRow);
        }

        if (rows.FirstOrDefault(row => row is { Differs: true, Reason: null }) is { } differs)
        {
            return TenderRefusal.DifferenceUnexplained.With("field", differs.Name)
                .With("bid", differs.Bid)
                .With("contract", differs.Contract);
        }

        return null;
    }
}

/// <summary>
/// A contract draft (合同草案) was recorded. Its comparison with the winning bid is now public, with the reason for each
/// difference.
/// </summary>
/// <param name="Number">
/// The draft's number, starting at 1. A signature applies only to the draft with that number.
/// </param>
[Title("拟定合同", "Contract drafted")]
[ReplayCheck("contract")]
public sealed record ContractDrafted(LotId Lot, int Number, ContractTerms Terms) : LotEvent(Lot), IReferencesDocuments
{
    public IEnumerable<Digest> ReferencedDocuments() => Terms.Files.Select(file => file.Digest);

    internal override Lot Evolve(Lot lot) => lot with
    {
        Award = lot.Award with { Signing = new ContractSigning { Draft = this, HasWinnerSigned = lot.Award.Signing?.HasWinnerSigned == true } },
    };

    internal override TenderCommand ToCommand(IReplayContext replay) => new DraftContract(Lot, Terms);
}
