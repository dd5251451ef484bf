using Trading.Grains.Evaluations;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>The tasks of a bid opening, from the custodians' signatures to the confirmed opening record.</summary>
internal static class OpeningTasks
{
    public static OpenTask NewOpeningTime(Lot lot) => new(lot.Id, "call_opening", null, null, TenderRefusal.DeadlineSuspended.Article);

    public static OpenTask BeginOpening(Tender tender, Lot lot) =>
        new(lot.Id, "begin_opening", null, lot.Called?.Opening ?? tender.Notice!.Schedule.Opening, "招标投标法 第三十四条");

    public static IEnumerable<OpenTask> OfCustodian(Tender tender, Lot lot, Actor actor)
    {
        if (tender.Notice?.CustodianOf(actor) is not { } custodian)
        {
            yield break;
        }

        if (lot.Stage == LotStage.Closed && !lot.LiveSetSignatures.ContainsKey(custodian.Number))
        {
            var due = TenderPauses.OpeningDue(tender, tender.Notice.Schedule.Opening);
            yield return new(lot.Id, "sign_live_set", lot.Closed?.LiveSet, due, "招标投标法 第三十四条");
        }

        if (lot.Stage == LotStage.WindowShutting && !lot.Opening!.ShutSignatures.ContainsKey(custodian.Number))
        {
            yield return new(lot.Id, "sign_window_shut", lot.Opening.Closed?.Text, null, null);
        }

        if (lot.Stage == LotStage.CustodianRelease
            && lot.Opening!.Shares.GetValueOrDefault(custodian.Number)?.Checks.All(check => check.Cause is null) != true)
        {
            yield return new(lot.Id, "release_shares", null, null, null);
        }
    }

    /// <summary>
    /// Returns the tasks of an agency that is authorised to host the bid opening. It gets the same opening tasks as the
    /// centre's staff, except those that only the centre may perform.
    /// </summary>
    public static IEnumerable<OpenTask> OfAgencyHost(Tender tender, Lot lot, Actor actor, DateTimeOffset now) =>
        actor.Role != Role.Agency || !Mandate.Grants(tender, MandatePower.Opening) ? []
        : OfHost(tender, lot, actor, now).Concat(OfConfirmation(tender, lot, actor, now))
            .Where(task => TenderCommandDefinition.Find(task.Command)?.Power == MandatePower.Opening);

    public static IEnumerable<OpenTask> OfHost(Tender tender, Lot lot, Actor actor, DateTimeOffset now)
    {
        if (SuspensionRules.NeedsNewOpeningTime(tender, lot))
        {
            yield return NewOpeningTime(lot);
        }
        else if (lot.Stage == LotStage.Closed && EnquiryRules.CheckNotPaused(tender, lot: null) is null
            && AbsentCustodianRules.IsQuorum(tender.Notice!, lot, lot.LiveSetSignatures.Count))
        {
            yield return BeginOpening(tender, lot).OptionalIf(IsLeftToAgency(tender, actor));
        }

        if (lot is { Stage: LotStage.Evaluating, AwaitsSecondOpening: true } && EnquiryRules.CheckNotPaused(tender, lot: null) is null)
        {
            yield return new OpenTask(lot.Id, "call_opening", null, null, "docs/concepts/procedure.md 双信封").OptionalIf(lot.Called is not null);
            if (lot.Called is { } called && !SuspensionRules.NeedsNewOpeningTime(tender, lot))
            {
                yield return new OpenTask(
                    lot.Id, "begin_opening", null, called.Opening, "docs/concepts/procedure.md 双信封")
                    .OptionalIf(IsLeftToAgency(tender, actor));
            }
        }

        if (lot is { Stage: LotStage.BidderRelease, Opening: { IsExtended: false } window } && now < window.WindowEnds
            && !Outages.PausedClock.IsStopped(window.WindowEnds) && tender.Notice!.Policy.Remedies.Contains(Remedy.ExtendOnce))
        {
            yield return new(lot.Id, "extend_window", null, window.WindowEnds, "电子招标投标办法 第三十一条") { IsOptional = true };
        }

        if (lot.Stage == LotStage.BidderRelease)
        {
            yield return new(lot.Id, "close_window", null, lot.Opening!.WindowEnds, "电子招标投标办法 第三十条");
        }

        if (lot is { Stage: LotStage.CustodianRelease, Opening: { SharesClosed: null } opening }
            && AbsentCustodianRules.IsQuorum(tender.Notice!, lot, opening.Shares.Count)
            && lot.BidsInOpening.Any(bid => DecryptionFailureAttribution.LacksShares(tender, lot, bid))
            && (lot.Opening!.SuspendedAt ?? now) >= OpeningVerdictRules.WaitEnds(tender.Notice!, lot))
        {
            yield return new(lot.Id, "close_shares", null, null, "电子招标投标办法 第三十一条");
        }

        foreach (var task in OfDecryptionFailures(lot, actor, now).Concat(OfObjections(lot))
            .Concat(EvaluationTasks.OfHost(tender, lot, now)).Concat(ResultTasks.OfPublisher(tender, lot, actor, now)))
        {
            yield return task;
        }
    }

    private static bool IsLeftToAgency(Tender tender, Actor actor) =>
        actor.Role == Role.Organisation && Mandate.Grants(tender, MandatePower.Opening);

    /// <summary>The task is optional for a role that has given its opinions and awaits the other's.</summary>
    public static IEnumerable<OpenTask> OfDecryptionFailures(Lot lot, Actor actor, DateTimeOffset now)
    {
        var undecided = lot.Stage == LotStage.BidderRelease ? DecryptionWindowRules.UndecidedFailures(lot, now).ToArray() : [];
        var hasAnswered = undecided.All(release => release.Proposals.Keys.SequenceEqual([actor.Role]));
        return undecided is [] ? [] : [new OpenTask(lot.Id, "decide_failure", null, null, "电子招标投标办法 第三十一条").OptionalIf(hasAnswered)];
    }

    public static IEnumerable<OpenTask> OfObjections(Lot lot) =>
        lot.Opening is { } opening && lot.Stage <= LotStage.Opened && opening.Objections.Any(one => one.Answered is null)
            ? [new(lot.Id, "answer_objection", null, null, "招标投标法实施条例 第四十四条")]
            : [];

    public static IEnumerable<OpenTask> OfDraw(Tender tender, Lot lot, Actor actor, DateTimeOffset now)
    {
        if (LotDrawRules.Of(tender, lot) is not { } draw)
        {
            return [];
        }

        var command = draw.Rounds.NextOf(DrawParties.NumberOf(actor.Role), now);
        return command is null ? [] :
        [
            new OpenTask(lot.Id, command, null, null, $"docs/spec/sealing.md D.2 {draw.IdOf(tender.Id, lot.Id)}")
                .OptionalIf(draw.Rounds.IsEarlyRecovery(command, now)),
        ];
    }

    public static IEnumerable<OpenTask> OfConfirmation(Tender tender, Lot lot, Actor actor, DateTimeOffset now)
    {
        if (lot.Stage != LotStage.Opened
            || OpeningConfirmationRules.NeedsDraw(lot)
            || (actor.Role == Role.Bidder && !ProcurementMethodDefinition.Of(tender).HasPublicOpening)
            || lot.Opening!.Objections.Any(one => one.Answered is null))
        {
            return [];
        }

        var recordDigest = OpeningViewCache.Of(lot).GetRecordDigest(tender, lot);
        if (OpeningConfirmationRules.HasConfirmed(lot.Opening, recordDigest, actor))
        {
            return [];
        }

        Role[] office = actor.Role == Role.Attestation ? [Role.Attestation] : [Role.Organisation, Role.Agency];
        var isOptional = actor.Role == Role.Bidder || IsLeftToAgency(tender, actor) || TenderViews.HasConfirmedOpening(tender, lot, office);
        var text = new OpeningRecord(tender.Id.Value, lot.Id.Value, recordDigest, now).ToText();
        return [new OpenTask(lot.Id, "confirm_opening", text, null, null).OptionalIf(isOptional)];
    }
}
