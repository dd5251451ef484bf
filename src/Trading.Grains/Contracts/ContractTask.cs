using Trading.Evaluation;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Grains.Contracts;

/// <summary>A suggested next action on a contract. The command is still validated when it is submitted.</summary>
/// <param name="Number">
/// The number of the document, bond, delivery or payment that the task concerns, or the year of the arrears to publish.
/// Null for other tasks.
/// </param>
/// <param name="Text">The text to sign, or null.</param>
public sealed record ContractTask(string Command, int? Number, string? Text, DateOnly? Due, string? Article)
{
    internal static IEnumerable<ContractTask> Of(Contract contract, Actor actor, WorkingCalendar calendar, DateTimeOffset now)
    {
        var isHeld = !contract.Holds.IsEmpty;
        if (contract.IsAuthority(actor) && contract.Holds.FirstOrDefault(hold => hold.NeedsDecision) is { } undecided)
        {
            yield return new("decide_contract", null, null, null, undecided.Article);
        }

        foreach (var paper in contract.Papers.Where(paper =>
            (!isHeld || paper.Paper is TerminationPaper) && paper.Awaited.Any(signer => signer.Is(actor))))
        {
            yield return new(
                "sign_paper", paper.Number,
                new ContractPaperRecord(contract.Id.Value, paper.Paper.Kind, paper.Number, paper.Paper.ToDigest(), now)
                    .ToText(),
                null, null);
        }

        if (actor.Role == Role.Attestation && contract is { Basis.WinnerPays: true, SignedOn: not null, Certificate: null, Ended: not { IsTerminated: true } }
            && contract.Payables.All(one => one.Open == Money.Zero))
        {
            yield return new("issue_certificate", null, null, null, ContractRefusal.CertificateNotDue.Article);
        }

        foreach (var one in contract.Deliveries.Where(one => contract.Ended is null && !isHeld && one.Awaits(contract, actor)))
        {
            yield return new("answer_delivery", one.Noted.Number, null, null, null);
        }

        foreach (var payable in isHeld ? [] : ClaimsToAnswer(contract, actor, now))
        {
            yield return new("answer_payment", payable.Number, null, null, null);
        }

        if (!contract.IsParty(actor) || actor.Role == Role.Bidder)
        {
            yield break;
        }

        if (contract.SignedOn is null && contract.Papers.All(one => !one.IsOpen))
        {
            var due = contract.Basis.Law.DueWhere(ContractRuleIds.Contract, contract.Entered!.At, calendar);
            yield return new("draft_paper", null, null, due?.LastDay, due?.Article);
        }

        if (PaymentArrears.FindUndisclosed(contract, calendar, now) is var (year, _, until))
        {
            yield return new("publish_arrears", year, null, until.LastDay, until.Article);
        }

        foreach (var paper in contract.Unpublished)
        {
            var due = contract.PublicationDue(paper, calendar);
            yield return new("publish_supplement", paper.Number, null, due?.LastDay, due?.Article);
        }

        foreach (var one in isHeld ? [] : contract.Unpaid)
        {
            var due = new[] { one.Due(contract, calendar), one.InvoiceDue(contract, calendar) }.MinBy(limit => limit?.Day);
            yield return new("note_payment", one.Number, null, due?.Day, due?.Article);
        }

        foreach (var held in contract.Securities.Where(one =>
            one.Released is null && (contract.IsCancelled || one.Until <= BeijingDay.Of(now).AddDays(10))))
        {
            yield return new("release_security", held.Number, null, held.Until, null);
        }
    }

    private static IEnumerable<Payable> ClaimsToAnswer(Contract contract, Actor actor, DateTimeOffset now) =>
        contract.IsAuthority(actor) ? contract.AwaitingRuling(now) : contract.Unpaid.Where(payable =>
            contract.IsPayee(actor) && payable.PendingClaims.Any(claim => claim.Status == ClaimStatus.Unanswered));
}
