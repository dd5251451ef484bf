using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Experts;

/// <summary>
/// Removes an expert from the pool (退出、除名). Bans and disqualifications are penalties that the authority imposes, not
/// the centre.
/// </summary>
/// <param name="Removal">The kind of removal; null means <see cref="Experts.Removal.Left"/>.</param>
/// <param name="Until">The end of a ban; otherwise null.</param>
[Act("专家除名",
    "Removes an expert; a banned or disqualified expert cannot be re-entered while the sanction lasts.",
    IsFinal = true)]
[By(Role.Attestation, Role.Supervisor)]
public sealed record RemoveExpert(ExpertNumber Number, string Reason, Removal? Removal = null, DateTimeOffset? Until = null) : ExpertCommand
{
    internal override Decision<ExpertEvent> Decide(ExpertPool pool, CommandEnvelope<ExpertCommand> act)
    {
        var refusal = Removal is Experts.Removal.Banned or Experts.Removal.Disqualified && act.Actor.Role != Role.Supervisor ? ExpertRules.WrongRoleRefusal(act)
            : ExpertRules.Check(pool, Number, Reason)
                ?? ((Removal == Experts.Removal.Banned) != Until.HasValue ? ExpertRefusal.TimeMalformed
                    : Until is { } until ? ExpertRules.CheckTime(act, until)
                    : null);
        if (refusal is not null)
        {
            return refusal;
        }

        var expert = pool.Members[Number].Expert;
        var removed = new ExpertRemoved(Number, Reason, Removal ?? Experts.Removal.Left, Until, expert.Party) { At = act.ReceivedAt, By = act.Actor };
        return Removal != Experts.Removal.Disqualified || !CreditUseRegulation.Current.IsInForceAt(act.ReceivedAt)
            ? removed
            : ImmutableArray.Create<ExpertEvent>(
                removed,
                new ExpertDisqualified(
                    pool.Disqualified.Length + 1, Number, expert.Name, Reason,
                    expert.Workplace) { At = act.ReceivedAt, By = act.Actor });
    }
}

/// <summary>An expert's disqualification and its reason were made public (招标投标领域信用管理暂行办法 第十二条).</summary>
/// <param name="Notice">The number of the public notice within this pool.</param>
/// <param name="Workplace">The employer to notify; private and erasable.</param>
[Title("公告专家出库", "Expert's disqualification published")]
public sealed record ExpertDisqualified(int Notice, ExpertNumber Number, string Name, string Reason, [property: Private] string? Workplace = null) : ExpertEvent
{
    internal override ExpertPool Evolve(ExpertPool pool) =>
        pool with { Disqualified = pool.Disqualified.Add(new Disqualification(Notice, Number, Name, Reason, At) { Unit = Workplace }) };
}

/// <summary>An expert left or was removed from the pool (退出、除名).</summary>
/// <param name="Removal">
/// The kind of removal. Null in older events that did not record it, in which case the expert may return.
/// </param>
/// <param name="Until">When the ban ends; null for other kinds of removal.</param>
/// <param name="Person">
/// The expert's party id, stored so that a ban still applies after their personal details are erased. Null if it was
/// not stored.
/// </param>
[Title("专家除名", "Expert removed")]
[Visible(Visibility.Restricted)]
public sealed record ExpertRemoved(
    ExpertNumber Number, string Reason, Removal? Removal = null, DateTimeOffset? Until = null, PartyId? Person = null) : ExpertEvent
{
    /// <summary>
    /// Removes the expert and keeps their history in <c>Former</c>. Older events lack the <c>Removal</c> field. For
    /// those, no history is kept, so the person may rejoin as a new expert.
    /// </summary>
    internal override ExpertPool Evolve(ExpertPool pool) => pool with
    {
        Members = pool.Members.Remove(Number),
        Former = this is { Removal: { } removal, Person: { } person } && pool.Members.TryGetValue(Number, out var member)
            ? pool.Former.SetItem(person, new FormerPoolMember(member, removal, Until)) : pool.Former,
    };
}
