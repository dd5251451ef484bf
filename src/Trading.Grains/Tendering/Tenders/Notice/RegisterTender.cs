using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>The reception department registers a tender (项目登记).</summary>
/// <param name="Name">Name of the project.</param>
/// <param name="Tenderee">The tenderee (招标人).</param>
/// <param name="Agency">The tendering agency (招标代理机构); null if the tenderee acts itself.</param>
/// <param name="RulePack">
/// The rule pack, such as <c>works/2026</c>. The tender gets the current pack of that kind.
/// </param>
/// <param name="StateControlled">
/// Whether state funds hold a controlling or dominant position in the project (国有资金占控股或者主导地位), so that the first-ranked
/// candidate wins (实施条例 第五十五条).
/// </param>
/// <param name="Approval">The reference of the project's approval (立项核准).</param>
/// <param name="Lots">The tender's lots. At least one is required.</param>
/// <param name="Centre">
/// The trading centre that owns the tender, which never changes; null means the installation's first centre.
/// </param>
/// <param name="AgencyCredit">Always set by the server: the agency's public credit check; null if not required.</param>
[Act("项目登记", "Registers a tender.")]
[By(Role.Reception)]
public sealed record RegisterTender(
    string Name, PartyId Tenderee, PartyId? Agency, string RulePack, bool StateControlled, string Approval,
    ImmutableArray<LotPlan> Lots, CentreId? Centre = null, CreditAnswer? AgencyCredit = null) : TenderCommand
{
    private const int MaxTextLength = 300;

    internal override Decision<TenderEvent> Decide(Tender tender, CommandEnvelope<TenderCommand> act)
    {
        if (CentreRefusal.Check(Centre, act.Actor) is { } wrongCentre)
        {
            return wrongCentre;
        }

        if (!IsValidText(Name) || !IsValidText(Approval) || !CreditCode.IsValid(Tenderee.Value))
        {
            return TenderRefusal.NameMissing;
        }

        var isAgencyInvalid = Agency is { } agency && (!CreditCode.IsValid(agency.Value) || agency == Tenderee);
        if (isAgencyInvalid)
        {
            return TenderRefusal.NameMissing;
        }

        if (TenderTimeLimitCalculator.FindRulePack(RulePack, act.ReceivedAt, tender.Law.Rules) is not { } packInForce)
        {
            return TenderRefusal.PackUnknown.With("pack", RulePack).With("known", RulePacks.Names);
        }

        var ban = AgencyCredit?.Entries.FirstOrDefault(entry =>
            CreditUseRegulation.Current.BarsAgency.Contains(entry.Kind) && entry.RunsOn(BeijingDay.Of(act.ReceivedAt)));
        if (ban is not null)
        {
            return TenderRefusal.AgencyNotToBeEngaged.With("entry", ban.Reference);
        }

        if (Lots.IsDefaultOrEmpty || Lots.Length > RecordLimits.Lots || Lots.Any(plan => plan is null))
        {
            return TenderRefusal.LotsMalformed;
        }

        var hasDuplicateIds = Lots.DistinctBy(plan => plan.Id).Count() != Lots.Length;
        if (hasDuplicateIds || !Lots.All(IsValidPlan))
        {
            return TenderRefusal.LotsMalformed;
        }

        if (Lots.Any(plan => plan.Estimate.Fen <= 0))
        {
            return TenderRefusal.EstimateMissing;
        }

        var namedPack = RulePacks.Find(RulePack)!;
        var refusal = InvitationRules.CheckFollowUpTender(namedPack, Lots)
            ?? ProcurementMethodApproval.CheckFollowUpTender(namedPack, Lots);
        if (refusal is not null)
        {
            return refusal;
        }

        return new TenderRegistered(
            tender.Id, Name, Tenderee, Agency, packInForce.Name, StateControlled, Approval, Lots, Centre, AgencyCredit)
        {
            At = act.ReceivedAt,
            By = act.Actor,
        };
    }

    private static bool IsValidPlan(LotPlan plan) =>
        IsValidText(plan.Name)
        && (plan.Category is not { } category || Enum.IsDefined(category))
        && (plan.Class is null || TransactionClass.Find(plan.Class) is not null)
        && plan.Follows is not { Failures: < 1 };

    internal static bool IsValidText(string? text) => !string.IsNullOrWhiteSpace(text) && text.Length <= MaxTextLength;
}

[Title("项目登记", "Tender registered")]
[ReplayCheck("registration")]
public sealed record TenderRegistered(
    TenderId Tender, string Name, PartyId Tenderee, PartyId? Agency, string RulePack, bool StateControlled, string Approval,
    ImmutableArray<LotPlan> Lots, CentreId? Centre = null, CreditAnswer? AgencyCredit = null) : TenderEvent, IReferencesDocuments
{
    public IEnumerable<Digest> ReferencedDocuments() => AgencyCredit?.Page is { } file ? [file] : [];

    /// <summary>
    /// Returns the registration with the corrected project details from an amendment's documents. Returns it unchanged
    /// if the documents contain no correction.
    /// </summary>
    public TenderRegistered CorrectedBy(TenderDocuments documents) => documents.Correction is not { } correction ? this
        : this with { Name = correction.Name, Approval = correction.Approval, StateControlled = correction.StateControlled, Lots = correction.Lots };

    internal override Tender Evolve(Tender tender) => tender.Register(this);

    internal override TenderCommand ToCommand(IReplayContext replay) =>
        new RegisterTender(Name, Tenderee, Agency, RulePack, StateControlled, Approval, Lots, Centre, AgencyCredit);
}
