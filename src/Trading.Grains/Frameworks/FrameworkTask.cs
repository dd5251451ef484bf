using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Frameworks;

/// <summary>
/// An action offered to a user under a framework agreement. It is only a suggestion: the command can still be refused.
/// </summary>
/// <param name="Command">The command's JSON name.</param>
/// <param name="IsDuty">Whether the action is required rather than optional.</param>
public sealed record FrameworkTask(string Command, bool IsDuty)
{
    /// <summary>The supplier concerned, or null.</summary>
    public PartyId? Supplier { get; init; }

    /// <summary>The call-off concerned, or null.</summary>
    public int? Number { get; init; }

    /// <summary>
    /// The digest of the content that the user signs in this task. Null if nothing is signed, or if the user has yet to
    /// write the content.
    /// </summary>
    public Digest? Signs { get; init; }

    /// <summary>The deadline, exclusive, or null.</summary>
    public DateTimeOffset? Due { get; init; }

    public string? Article { get; init; }

    /// <summary>
    /// Returns the actions available to a user, given the user's role, the agreement's stage and any suspension.
    /// </summary>
    public static IEnumerable<FrameworkTask> Of(Framework framework, Actor actor, WorkingCalendar calendar, DateTimeOffset now)
    {
        var builder = new FrameworkTaskBuilder(framework, actor, calendar, now);
        return (actor.Serves(framework.Begun!.Centre)
            ? builder.OfOrganiser().Concat(builder.OfSupplier()).Concat(builder.OfCallOffs()).Concat(builder.OfOthers())
            : []).OfType<FrameworkTask>();
    }

    private sealed class FrameworkTaskBuilder(Framework framework, Actor actor, WorkingCalendar calendar, DateTimeOffset now)
    {
        private static readonly FrameworkTask RequiredTask = new("", IsDuty: true);
        private static readonly FrameworkTask OptionalTask = new("", IsDuty: false);

        public IEnumerable<FrameworkTask?> OfOrganiser()
        {
            if (!framework.IsOrganiser(actor))
            {
                yield break;
            }

            foreach (var one in framework.Suppliers.Values.Where(one =>
                one.Applied is not null || one.Leaving is not null)
                .OrderBy(one => one.Party.Value, StringComparer.Ordinal))
            {
                if (one.Applied is { } applied)
                {
                    var due = one.Unsigned is { } since ? Due(FrameworkRuleIds.Signature, since)
                        : framework.IsOpen ? Due(FrameworkRuleIds.Review, applied.At) : null;
                    yield return Task<AdmitEntrant>(RequiredTask with { Supplier = one.Party, Signs = applied.Agreement.ToDigest() }, due);
                    yield return Task<RefuseEntrant>(OptionalTask with { Supplier = one.Party });
                }

                yield return one.Leaving is null ? null : Task<AnswerExit>(RequiredTask with { Supplier = one.Party });
            }

            yield return NoteAgreementsFiled.Unfiled(framework).Min(one => (DateTimeOffset?)one.At) is { } signed
                ? Task<NoteAgreementsFiled>(RequiredTask, Due(FrameworkRuleIds.Filing, signed), blockedBySuspension: false) : null;
            yield return framework.Open.Values.Any(one => one.Award is null) ? null
                : Task<SummariseFramework>(RequiredTask, Due(FrameworkRuleIds.Summary, BeijingDay.StartOf(framework.Terms.Until)));
            yield return framework.Terms.Items.Any(item => framework.IsShortOf(item.Id)) ? Task<SupplementFramework>(OptionalTask) : null;
            yield return RemoveEntrant.Removable(framework).Any() ? Task<RemoveEntrant>(OptionalTask, blockedBySuspension: false) : null;
        }

        public IEnumerable<FrameworkTask?> OfSupplier()
        {
            var own = framework.Suppliers.GetValueOrDefault(actor.Party);
            if (actor.Role != Role.Bidder || actor.Party == framework.Begun!.Organiser || ApplyToFramework.IsBarred(framework, own))
            {
                yield break;
            }

            yield return own?.Applied is not null || (own is null && !framework.IsOpen) ? null
                : Task<ApplyToFramework>(
                    own?.Unsigned is null ? OptionalTask : RequiredTask,
                    own?.Unsigned is { } since ? Due(FrameworkRuleIds.Signature, since) : null,
                    blockedBySuspension: false);
            yield return own is { IsIn: true, Leaving: null } ? Task<LeaveFramework>(OptionalTask, blockedBySuspension: false) : null;
        }

        public IEnumerable<FrameworkTask?> OfCallOffs()
        {
            foreach (var one in framework.Open.Values.OrderBy(one => one.Number))
            {
                if (one is { Award: null, Round: { } round } && now < round.Until && round.Invited.Any(invited => invited.Supplier == actor.Party)
                    && framework.LineOf(actor.Party, one.Item) is not null)
                {
                    yield return Task<OfferInRound>((round.Leading(framework, one.Item)?.Supplier == actor.Party
                        ? OptionalTask
                        : RequiredTask) with { Number = one.Number, Due = round.Until });
                }

                if (SignCallOff.IsSide(one, actor))
                {
                    yield return one.Award is { } award && SignCallOff.Check(framework, one, actor) is null
                        ? Task<SignCallOff>(
                            RequiredTask with { Number = one.Number, Signs = one.OrderOf(framework)!.ToDigest() },
                            Due(FrameworkRuleIds.Contract, award.At))
                        : null;

                    // A call-off awarded to a supplier that has since been removed can only be cancelled.
                    var isStuck = actor.Role == Role.Tenderee && one.Award is { } stuck && framework.Suppliers[stuck.Supplier].Gone?.Ground is not null;
                    yield return Task<EndCallOff>((isStuck ? RequiredTask : OptionalTask) with { Number = one.Number });
                }
            }
        }

        public IEnumerable<FrameworkTask?> OfOthers()
        {
            if (framework.IsPurchaser(actor))
            {
                yield return !framework.Suppliers.Values.Any(one => one is { Admitted: not null, Gone: null }) ? null
                    : framework.Terms.Way == CallOffWay.SecondRound ? Task<OpenSecondRound>(OptionalTask) : Task<PlaceCallOff>(OptionalTask);
                yield return framework.Terms.MayBuyOutside ? Task<BuyOutside>(OptionalTask) : null;
            }

            yield return framework.Stop?.By.Party == actor.Party
                ? Task<ResumeFramework>(OptionalTask, blockedBySuspension: false)
                : Task<StopFramework>(OptionalTask);
        }

        private ClockCheck Due(string timeLimitId, DateTimeOffset start) => framework.Due(timeLimitId, start, calendar, now);

        private FrameworkTask? Task<TCommand>(FrameworkTask task, ClockCheck? due = null, bool blockedBySuspension = true) where TCommand : FrameworkCommand =>
            CommandDefinition.Of(typeof(TCommand)) is var act
            && act.By.Roles.Contains(actor.Role)
            && act.IsAllowedIn(framework.StageAt(now))
            && !(blockedBySuspension && framework.Stop is not null)
                ? task with { Command = act.Name, Due = due?.Before ?? task.Due, Article = due?.Article } : null;
    }
}
