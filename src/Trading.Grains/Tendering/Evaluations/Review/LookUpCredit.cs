using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Records checks of the bidders' public credit records (信用查询). Only the latest check of each bidder is used.
/// </summary>
/// <param name="Answers">
/// The results of the credit checks, entered manually or fetched by the centre's connector.
/// </param>
[Act("查询投标人信用", "Records a public credit check of the opened bidders, from saved pages or the centre's connector.")]
[Within]
[By(Role.Tenderee, Role.Agency, Role.Expert), During(LotStage.Opened, LotStage.Evaluating, LotStage.Evaluated, LotStage.CandidatesPublished)]
public sealed record LookUpCredit(LotId Lot, ImmutableArray<CreditAnswer> Answers) : CommitteeCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        // Caps the time of each credit result at the command's receive time, because a result can arrive while the
        // command is being processed.
        ImmutableArray<CreditAnswer> answers = Answers.IsDefault
            ? []
            : [.. Answers.Select(answer => answer?.At > act.At ? answer with { At = act.At } : answer!)];
        if (CreditCheckRules.RuleOn(act.Tender, act.At) is null)
        {
            return EvaluationRefusal.CreditNotAsked;
        }

        var seat = act.Lot.Stage == LotStage.Evaluating && CreditCheckRules.IsCheckedByCommittee(act.Tender)
            ? MemberCommandContext.SeatOf(act.Lot, act.Actor)
            : null;
        if (seat is not null && MemberCommandContext.Of(act, null, EvaluationStage.Review).Refusal is { } early)
        {
            return early;
        }

        if (seat is not null && MemberActs.WasOverturned(act.Lot.Evaluation!, MemberActs.CreditId(seat)))
        {
            return EvaluationRefusal.ActOverturned;
        }

        if (seat is null && act.Actor.Role == Role.Expert)
        {
            return TenderRefusal.NotCommitteeMember;
        }

        if (answers.IsEmpty
            || answers.Any(answer => answer is null)
            || answers.DistinctBy(answer => answer.Bidder).Count() != answers.Length)
        {
            return EvaluationRefusal.CreditMalformed;
        }

        if (answers.FirstOrDefault(answer => !CreditCheckRules.IsOpened(act.Lot, answer.Bidder)) is { } unknown)
        {
            return EvaluationRefusal.BidUnknown.With("bidder", unknown.Bidder);
        }

        if (answers.FirstOrDefault(answer => FindInvalidField(act.Lot, answer) is not null) is { } wrong)
        {
            return EvaluationRefusal.CreditMalformed
                .With("bidder", wrong.Bidder)
                .With("field", FindInvalidField(act.Lot, wrong));
        }

        return new CreditLookedUp(act.Id, seat?.Number, answers) { At = act.At, By = act.Actor };
    }

    private static string? FindInvalidField(Lot lot, CreditAnswer answer)
    {
        if (answer.At < lot.Openings.First().Begun.At)
        {
            return "at";
        }

        // A check has either a saved page or a reason why there is none, and never both.
        if ((answer.Page is null) == (answer.Missing is null))
        {
            return "page";
        }

        if (answer.Source is not null && !CreditAnswer.IsLine(answer.Source))
        {
            return "source";
        }

        if (answer.Missing is not null && (!CreditAnswer.IsLine(answer.Missing) || !answer.Entries.IsDefaultOrEmpty))
        {
            return "missing";
        }

        if (!Consortium.IsWhole(answer.Bidder, answer.Partners)
            || ConsortiumMembership.PartnersOf(lot, answer.Bidder).Except(answer.Partners ?? []).Any())
        {
            return "partners";
        }

        if (answer.Entries.IsDefault
            || answer.Entries.Length > CreditAnswer.EntryLimit
            || answer.Entries.Any(entry => entry is not { IsValid: true }))
        {
            return "entries";
        }

        return null;
    }
}

/// <summary>
/// The bidders' public credit records were checked. Like the preliminary review, the checks are confidential until the
/// result is published.
/// </summary>
/// <param name="Member">The checking member's seat; null for the tenderee or agency.</param>
[Title("查询投标人信用", "Bidders' credit checked")]
[ReplayCheck("review")]
public sealed record CreditLookedUp(LotId Lot, int? Member, ImmutableArray<CreditAnswer> Answers) : CommitteeEvent(Lot), IReferencesDocuments
{
    public IEnumerable<Digest> ReferencedDocuments() => Answers.Select(answer => answer.Page).OfType<Digest>();

    internal override Lot Evolve(Lot lot) => lot with { Credit = lot.Credit.Add(this) };

    internal override TenderCommand ToCommand(IReplayContext replay) => new LookUpCredit(Lot, Answers);
}
