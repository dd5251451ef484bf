using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Pools;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Agencies;

/// <summary>
/// The admission and credit rules of the agency pool. Reception staff (受理) review applications. Attestation staff (见证)
/// and supervisors deduct credit points, and a low credit score suspends an agency automatically.
/// </summary>
public sealed class AgencyRules : IDecider<AgencyPool, AgencyCommand, AgencyEvent>
{
    /// <summary>Suspension cause: credit fell below the minimum.</summary>
    public const string CreditLow = "CREDIT_LOW";

    /// <summary>Suspension cause: too many bad ratings within a year.</summary>
    public const string RatedBadly = "RATED_BADLY";

    /// <summary>Deduction cause: the agency declined a service it was selected for.</summary>
    public const string OrderDeclined = "ORDER_DECLINED";

    /// <summary>Removal cause: too many automatic suspensions within a year.</summary>
    public const string RuledOutAgain = "SUSPENDED_AGAIN";

    public static AgencyPool Initial(string key) => new(key);

    public static AgencyPool Evolve(AgencyPool state, AgencyEvent @event) => @event.Evolve(state);

    public static Decision<AgencyEvent> Decide(AgencyPool state, CommandEnvelope<AgencyCommand> act) =>
        CommandDefinition.Of(act.Command.GetType()).By.Roles.Contains(act.Actor.Role)
            ? act.Command.Decide(state, act)
            : AgencyRefusal.NotThisRole.With("role", act.Actor.Role);

    /// <summary>
    /// Returns the legal article that forbids local authorities to score the providers of a service, or null if scoring
    /// is allowed.
    /// </summary>
    internal static string? FindScoringBan(string service, CommandEnvelope<AgencyCommand> act) =>
        AgencyMarketRulePack.Current.FindService(service)?.ScoringBanArticle(act.ReceivedAt);

    internal static AgencyAssessed CreateAssessedEvent(
        AgencyPool state,
        CommandEnvelope<AgencyCommand> act,
        PartyId party,
        int points,
        string reason,
        Digest? evidence) =>
        new(party, state.Find(party)!.Assessments.Length + 1, points, reason, evidence) { At = act.ReceivedAt, By = act.Actor };

    /// <summary>
    /// Adds an event that suspends the agency if the given events leave it with too low a credit score or too many bad
    /// ratings. After too many such suspensions, also removes the agency from the pool.
    /// </summary>
    internal static Decision<AgencyEvent> WithSuspension(
        AgencyPool state, CommandEnvelope<AgencyCommand> act, PartyId party, ImmutableArray<AgencyEvent> events)
    {
        var (now, rule) = (act.ReceivedAt, AgencyMarketRulePack.Current.Credit);
        var after = events.Aggregate(state, Evolve);
        var member = after.Find(party)!;
        var cause = member.Credit(now) < rule.Least ? CreditLow
            : member.BadRatings(now) > state.Find(party)!.BadRatings(now) && member.BadRatings(now) >= rule.BadRatings ? RatedBadly
            : null;
        var until = now.AddMonths(rule.SuspendedMonths);
        if (cause is null || member.AutomaticSuspension(now)?.Until >= until || member.Removed is not null)
        {
            return events;
        }

        var suspended = new AgencySuspended(party, until, cause) { At = now, By = act.Actor, KeepsManual = member.SuspendedUntil >= until ? true : null };
        return suspended.Evolve(after).Find(party)!.SuspensionsByRule(now) < rule.RemovingSuspensions
            ? events.Add(suspended) : events.Add(suspended).Add(CreateRemovedEvent(act, party, RuledOutAgain));
    }

    internal static AgencyRemoved CreateRemovedEvent(CommandEnvelope<AgencyCommand> act, PartyId party, string reason) =>
        new(party, reason, act.ReceivedAt.AddMonths(AgencyMarketRulePack.Current.Credit.RemovedMonths)) { At = act.ReceivedAt, By = act.Actor };

    /// <summary>
    /// Returns an official's reason as it is stored. A reason that equals a cause code is put in quotation marks, so that
    /// the rules do not treat the official's sanction as an automatic one.
    /// </summary>
    internal static string EscapeReason(string reason) => reason is CreditLow or RatedBadly or OrderDeclined or RuledOutAgain ? $"“{reason}”" : reason;

    internal static Assessment? Find(AgencyPool state, PartyId party, int assessment) =>
        state.Find(party)!.Assessments.FirstOrDefault(one => one.Number == assessment);

    internal static Refusal? Check(AgencyPool state, PartyId party, string? reason) =>
        state.Find(party) is null ? AgencyRefusal.AgencyUnknown : Agency.IsLine(reason, Agency.TextLimit) ? null : AgencyRefusal.ReasonNeeded;
}
