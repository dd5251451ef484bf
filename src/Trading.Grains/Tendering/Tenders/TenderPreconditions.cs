using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// The checks that run before every tender command's own logic. The tender and lot must exist, and the role, party and
/// lot stage must be permitted. Centre staff must not act for two departments, and their department must currently be
/// responsible for the tender. Each command declares its roles and stages (<see cref="TenderCommandDefinition"/>).
/// </summary>
internal static class TenderPreconditions
{
    /// <summary>Whether this person may send a command about this lot now.</summary>
    public static bool Allows<TCommand>(Tender tender, Lot lot, Actor actor) where TCommand : LotCommand =>
        TenderCommandDefinition.Of(typeof(TCommand)) is var definition
        && definition.By.Roles.Contains(actor.Role)
        && definition.Stages.Contains(lot.Stage)
        && IsOpenTo(tender, actor)
        && !Mandate.IsMissing(tender, actor, definition)
        && (actor.Role != Role.Organisation || IsResponsibleDepartment(tender, lot, actor, definition))
        && SuspensionRules.FindActive(tender, lot, definition) is null;

    /// <summary>Returns the first refusal that applies regardless of the command's content, or null.</summary>
    public static Refusal? Check(Tender tender, CommandEnvelope<TenderCommand> act)
    {
        var definition = TenderCommandDefinition.Of(act.Command.GetType());
        var lot = act.Command is LotCommand command ? tender.Lots.GetValueOrDefault(command.Lot) : null;
        var isRegistration = act.Command is RegisterTender;
        if (tender.Registration is null && !isRegistration)
        {
            return TenderRefusal.NotRegistered;
        }

        if (tender.Registration is not null && isRegistration)
        {
            return TenderRefusal.AlreadyRegistered;
        }

        if (act.Command is LotCommand && lot is null)
        {
            return TenderRefusal.LotUnknown;
        }

        if (!definition.By.Roles.Contains(act.Actor.Role))
        {
            return TenderRefusal.RoleNotAllowed.With("role", act.Actor.Role);
        }

        if (!IsParty(tender, act.Actor))
        {
            return TenderRefusal.PartyNotAllowed;
        }

        if (Mandate.IsMissing(tender, act.Actor, definition))
        {
            return TenderRefusal.MandateMissing;
        }

        if (tender.Registration is { } registration
            && CentreRefusal.Check(registration.Centre, act.Actor) is { } wrongCentre)
        {
            return wrongCentre;
        }

        if (ActsForTwoDepartments(tender, act.Actor))
        {
            return TenderRefusal.ActedInOtherDepartment;
        }

        if (!IsResponsibleDepartment(tender, lot, act.Actor, definition))
        {
            return TenderRefusal.DeskElsewhere.With("desk", tender.Desk);
        }

        if (ShortlistRules.ExcludesCommand(tender, definition.Command))
        {
            return TenderRefusal.NotOfThisMethod;
        }

        if (lot is not null && definition.IsUntilDeadline)
        {
            return CheckBidding(tender, lot, act);
        }

        if (lot is not null && !definition.Stages.Contains(lot.Stage))
        {
            return TenderRefusal.WrongStage.With(
                "stage", TenderViews.PublicStage(ResponseConfidentialityRules.PublicOf(tender).Lots[lot.Id].Stage));
        }

        if (SuspensionRules.FindActive(tender, lot, definition) is { } stop)
        {
            return SuspensionRules.Refuse(stop);
        }

        return LostHistory.Check(tender, definition.Command, act.ReceivedAt);
    }

    /// <summary>
    /// Checks that the lot accepts bidding commands. After the deadline, every such command is refused as late, so that
    /// the refusal reveals nothing about the lot. A command received in time is also refused as late if the lot has
    /// closed meanwhile, because the list of bids is frozen.
    /// </summary>
    private static Refusal? CheckBidding(Tender tender, Lot lot, CommandEnvelope<TenderCommand> act)
    {
        if (tender.Notice is not { } notice)
        {
            return TenderRefusal.NotPublished;
        }

        if (act.ReceivedAt < notice.Schedule.SaleFrom)
        {
            return TenderRefusal.SaleNotBegun;
        }

        // If the lot was terminated (终止) before the deadline, the refusal may say so, because that fact is public and
        // reveals nothing about bids.
        var failedBeforeDeadline = lot.Failed?.At < notice.Schedule.Deadline;
        if (failedBeforeDeadline && act.ReceivedAt < notice.Schedule.Deadline)
        {
            return TenderRefusal.WrongStage.With("stage", LotStage.Failed);
        }

        // A restored act was received earlier, so its receipt is checked against the deadline instead.
        var isRestored = act.Command is IRestorable { Receipt: not null };
        if (isRestored && lot.Stage == LotStage.Bidding && !tender.LostPeriods.IsEmpty)
        {
            return null;
        }

        var isLate = act.ReceivedAt >= notice.Schedule.Deadline && !SuspensionRules.IsDeadlineSuspended(tender);
        var hasBiddingClosed = lot.Stage > LotStage.Bidding;
        if (isLate || hasBiddingClosed)
        {
            return TenderOutages.LateBid(tender)
                .With("deadline", UtcText.Of(notice.Schedule.Deadline)).With("received_at", UtcText.Of(act.ReceivedAt));
        }

        if (SuspensionRules.FindActive(tender, lot, TenderCommandDefinition.Of(act.Command.GetType())) is { } stop)
        {
            return SuspensionRules.Refuse(stop);
        }

        return null;
    }

    /// <summary>Whether the user may act on this tender at all. If not, the user is offered no actions.</summary>
    internal static bool IsOpenTo(Tender tender, Actor actor) =>
        IsParty(tender, actor) && !ActsForTwoDepartments(tender, actor) && actor.Serves(tender.Registration?.Centre);

    private static bool IsParty(Tender tender, Actor actor) => tender.Registration is not { } registration || actor.Role switch
    {
        Role.Tenderee => actor.Party == registration.Tenderee,
        Role.Agency => actor.Party == registration.Agency,
        Role.Reception or Role.Organisation or Role.Attestation => actor.Party == registration.By.Party,
        Role.Supervisor => TenderAuthorities.Include(tender, actor.Party),
        _ => true,
    };

    private static bool ActsForTwoDepartments(Tender tender, Actor actor) =>
        Tender.IsDepartment(actor.Role)
        && actor.Keys.Any(key => tender.Departments.TryGetValue(key, out var department) && department != actor.Role);

    /// <summary>
    /// Whether the caller's department may send this command now. The organisation department (组织) may act only while
    /// it is responsible for the tender. There is one exception: after handing the tender over to the attestation
    /// department (见证), it may still resume a lot whose award was withdrawn. Only the responsible department may hand
    /// the tender over, and only the attestation department may archive it (归档).
    /// </summary>
    private static bool IsResponsibleDepartment(Tender tender, Lot? lot, Actor actor, TenderCommandDefinition definition) =>
        (actor.Role != Role.Organisation && !definition.By.IsOfDesk) || tender.Desk == actor.Role
        || (actor.Role == Role.Attestation && tender.IsHandedOverForArchiving)
        || (actor.Role == Role.Organisation && lot is { Withdrawals.IsEmpty: false, Stage: < LotStage.Awarded });
}
