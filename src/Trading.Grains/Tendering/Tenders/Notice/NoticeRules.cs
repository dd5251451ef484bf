using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Certificates;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>
/// Rules for a tender's registration (登记), handover between departments (移交), notice (公告) and amendments (澄清修改).
/// </summary>
internal static class NoticeRules
{
    /// <summary>
    /// Validates a notice's content, without its signatures. Runs while a draft is edited and again at publication.
    /// </summary>
    public static Refusal? CheckNotice(
        Tender tender, TenderDocuments documents, PolicyRecord policy, ScheduleRecord schedule, DateTimeOffset at) =>
        (documents.Correction is null ? null : TenderRefusal.TermsMalformed.With("field", "correction"))
        ?? NoticeTermsValidator.CheckTerms(tender, documents, at)
        ?? FairReview.Check(documents, at)
        ?? NoticeTermsValidator.CheckPolicy(tender, documents, policy, at)
        ?? NoticeTermsValidator.CheckSchedule(schedule, at)
        ?? NoticeTermsValidator.CheckOpening(tender, schedule)
        ?? NoticeTermsValidator.CheckTimeLimits(tender, schedule, at);

    /// <summary>
    /// Whether it is too late to amend the tender: the bid deadline has passed, and no suspension or outage allows a
    /// new deadline to be set.
    /// </summary>
    public static bool IsPastAmendment(Tender tender, DateTimeOffset at) =>
        at >= tender.Notice!.Schedule.Deadline && !SuspensionRules.IsDeadlineSuspended(tender) && !TenderOutages.IsDeadlineHeld(tender);

    /// <summary>
    /// Whether bidding has closed for good, so that no amendment can reopen it. The time alone does not tell, because an
    /// outage or a suspension can hold a deadline that has passed.
    /// </summary>
    public static bool HasBiddingClosed(Tender tender, DateTimeOffset now) => now >= tender.Notice?.Schedule.Deadline
        && (IsAnyBidListFrozen(tender) || tender.Lots.Values.All(lot => lot.Stage != LotStage.Bidding));

    /// <summary>Whether a lot has left the bidding stage, other than by ending before the deadline.</summary>
    public static bool IsAnyBidListFrozen(Tender tender) => tender.Lots.Values.Any(lot =>
        lot.Stage > LotStage.Bidding && !(lot.Failed?.At < tender.Notice!.Schedule.Deadline));

    /// <summary>Validates an amendment against the notice in force.</summary>
    public static Refusal? CheckChange(
        Tender tender, Notice notice, TenderDocuments documents, ScheduleRecord schedule, string explanation, DateTimeOffset at) =>
        documents.Correction?.Check(tender.Registration!)
        ?? NoticeTermsValidator.CheckTerms(tender.CorrectedBy(documents), documents, at)
        ?? (FairReview.IsKept(tender, documents) ? null : FairReview.Check(documents, at))
        ?? (NoticeTermsValidator.HasParts(notice.Policy, documents) ? null : TenderRefusal.TermsMalformed.With("field", "is_blind"))
        ?? CheckSafeguards(notice.Documents, documents)
        ?? AmendmentImpact.Check(tender, documents, at)
        ?? (string.IsNullOrWhiteSpace(explanation) ? TenderRefusal.TermsMalformed.With("field", "explanation") : null)
        ?? NoticeTermsValidator.CheckSchedule(schedule, at)
        ?? (schedule.SaleFrom != notice.Schedule.SaleFrom ? TenderRefusal.ScheduleMalformed.With("field", "sale_from") : null)
        ?? NoticeTermsValidator.CheckOpening(tender, schedule)
        ?? CheckAmendmentTimeLimits(tender, notice, documents, schedule, explanation, at)
        ?? (schedule.Number != notice.Schedule.Number + 1 || schedule.Supersedes != notice.ScheduleSm3
            ? TenderRefusal.SupersedesOther
            : schedule.Deadline < notice.Schedule.Deadline || schedule.SaleTo < notice.Schedule.SaleTo
            ? TenderRefusal.DeadlineAdvanced
            : null);

    /// <summary>
    /// Refuses an amendment that switches off a published safeguard, such as mandatory hearings or the review matrix.
    /// An amendment may only add safeguards.
    /// </summary>
    private static Refusal? CheckSafeguards(TenderDocuments published, TenderDocuments amended)
    {
        if (published.RequiresCompleteNotices == true && amended.RequiresCompleteNotices != true)
        {
            return TenderRefusal.TermsMalformed.With("field", "requires_complete_notices");
        }

        if (published.RequiresHearing == true && amended.RequiresHearing != true)
        {
            return TenderRefusal.TermsMalformed.With("field", "requires_hearing");
        }

        if (published.RequiresWinnerConfirmation == true && amended.RequiresWinnerConfirmation != true)
        {
            return TenderRefusal.TermsMalformed.With("field", "requires_winner_confirmation");
        }

        return (from before in published.Lots
            join after in amended.Lots on before.Lot equals after.Lot
            let removed = before.RequiresReviewMatrix == true && after.RequiresReviewMatrix != true
                ? "requires_review_matrix"
                : before.RequiresAlertAnswers == true && after.RequiresAlertAnswers != true ? "requires_alert_answers"
                : null
            where removed is not null
            select TenderRefusal.TermsMalformed.With("lot", after.Lot).With("field", removed)).FirstOrDefault();
    }

    /// <summary>
    /// Checks an amendment's statutory time limits. An amendment must normally be published a minimum time before the
    /// bid deadline. Minor amendments are exempt, as are those that only reschedule after a suspension or outage. If
    /// the deadline passed during a suspension, the new one must give bidders back the days that they had left. The bid
    /// preparation period is not rechecked, because it runs from the first issue of the documents.
    /// </summary>
    private static Refusal? CheckAmendmentTimeLimits(
        Tender tender, Notice notice, TenderDocuments documents, ScheduleRecord schedule, string explanation, DateTimeOffset at)
    {
        var isAfterSuspension = at >= notice.Schedule.Deadline && SuspensionRules.IsDeadlineSuspended(tender);
        var isAfterOutage = TenderOutages.IsDeadlineHeld(tender);

        var needsNoNoticePeriod = isAfterSuspension || isAfterOutage
            ? MinorAmendments.KeepsTerms(tender, documents)
            : MinorAmendments.IsMinor(tender, documents, schedule, explanation);
        var period = TenderTimeLimitCalculator.FindRulePack(tender).Check(RuleIds.Clarification, at, schedule.Deadline, tender.Law.Calendar);
        return isAfterSuspension && schedule.Deadline < SuspensionRules.EarliestDeadline(tender, at)
            ? TenderRefusal.DeadlineAfterStop.With("not_before", UtcText.Of(SuspensionRules.EarliestDeadline(tender, at)))
            : isAfterOutage && TenderOutages.CheckExtension(tender, schedule.Deadline, at) is { } tooEarly ? tooEarly
            : (needsNoNoticePeriod && period.Outcome == ClockOutcome.TooEarly
                ? null
                : TenderTimeLimitCalculator.Refuse(period, TenderRefusal.ClarificationTooLate))
            ?? NoticeTermsValidator.CheckObjections(tender, schedule, at);
    }

    /// <summary>
    /// Checks that each statement is signed by the trading centre and by the tenderee or its mandated agency, and by
    /// nobody else.
    /// </summary>
    /// <param name="successors">The credit codes of the tenderee's successors, or null.</param>
    public static Refusal? CheckSigners(
        Tender tender, CommandEnvelope<TenderCommand> act, TenderDocuments documents, ImmutableArray<PartyId>? successors, ImmutableArray<string> pems,
        params ReadOnlySpan<SignedText?> texts)
    {
        if (pems.IsDefaultOrEmpty || pems.Length > RecordLimits.Signatures)
        {
            return TenderRefusal.CertificateMalformed;
        }

        PartyId[] parties = [tender.Registration!.By.Party, tender.Registration.Tenderee];
        bool IsOf(Certificate certificate, PartyId party) => party.Value == certificate.CreditCode
            || (party == parties[1] && successors?.Any(one => one.Value == certificate.CreditCode) == true);
        var certificates = pems.Select(SignedStatementVerifier.ReadCertificate).ToArray();
        if (certificates.Any(certificate => certificate is null))
        {
            return TenderRefusal.CertificateMalformed;
        }

        if (tender.Registration.Agency is { } agency && certificates.Any(one => one!.CreditCode == agency.Value)
            && agency != parties[0] && !certificates.Any(one => IsOf(one!, parties[1])))
        {
            if (!Mandate.Grants(tender, MandatePower.Notice))
            {
                return TenderRefusal.MandateMissing;
            }

            if (AwardDelegation.Changes(tender.Notice?.Documents, documents))
            {
                return TermsRefusal.DelegationNeedsTenderee;
            }

            (parties[1], successors) = (agency, null);
        }

        foreach (var certificate in certificates)
        {
            var holder = parties.FirstOrDefault(party => IsOf(certificate!, party), parties[0]);
            if (SignedStatementVerifier.CheckHolder(
                certificate!, holder, CertificateUsage.Sign, act.ReceivedAt,
                holder == parties[1] ? successors : null) is { } refusal)
            {
                return refusal;
            }
        }

        foreach (var text in texts)
        {
            var signers = text is null || text.Signatures.IsDefault ? [] : text.Signatures
                .Select(signature => certificates.FirstOrDefault(certificate => certificate!.Id == signature.Certificate)).ToArray();
            if (signers.Any(signer => signer is null) || parties.Any(party => !signers.Any(signer => IsOf(signer!, party))))
            {
                return TenderRefusal.SignatureMissing;
            }
        }

        foreach (var text in texts)
        {
            if (text!.Check(certificates.Select(certificate => certificate!.PublicKey), parties.Length) is not null)
            {
                return TenderRefusal.SignatureInvalid;
            }
        }

        return null;
    }
}
