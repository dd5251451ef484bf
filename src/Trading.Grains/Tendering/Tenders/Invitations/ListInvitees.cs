using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Tenders;

/// <summary>
/// Sets a lot's list of invitees (确定受邀名单). It is allowed once, before the notice, because a second list would allow a
/// second draw. All invitations are sent with the notice.
/// </summary>
/// <param name="Parties">
/// The companies on the list. The server fills them in if they come from the preceding lot's shortlist.
/// </param>
/// <param name="Take">The number of invitees to draw at random from the list; null if all are invited.</param>
/// <param name="Witnesses">The purchaser's staff who watch the draw, by name; null if nothing is drawn.</param>
[Act("确定受邀名单", "Sets the invited bidders or the list to draw them from; the list is secret until the opening.", IsFinal = true)]
[By(Role.Tenderee, Role.Agency), During(LotStage.Registered)]
public sealed record ListInvitees(
    LotId Lot,
    InviteeSource Source,
    ImmutableArray<Invitee>? Parties = null,
    int? Take = null,
    ImmutableArray<string>? Witnesses = null)
    : LotCommand(Lot)
{
    /// <summary>The maximum number of companies on a list of invitees.</summary>
    public const int MaximumInvitees = 1_000;

    /// <summary>The maximum length of the reason for one invitee, in characters.</summary>
    public const int MaximumReason = 300;

    private const int MaximumWitnesses = 20;

    private const int MaximumName = 50;

    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var pack = TenderTimeLimitCalculator.FindRulePack(act.Tender);
        ImmutableArray<Invitee> parties = Parties is { IsDefault: false } named ? named : [];
        var isDrawn = pack.HasLimit(RuleIds.InviteePool);
        if (!InvitationRules.IsNeeded(act.Tender, act.Lot))
        {
            return TenderRefusal.NotOfThisMethod;
        }

        if (act.Lot.Invitation.Closed is not null)
        {
            return TenderRefusal.InviteesListedAlready;
        }

        if (!InvitationRules.SourcesOf(act.Tender, act.Lot).Contains(Source))
        {
            return (TenderRefusal.InviteeSourceOther with { Article = InvitationRules.ArticleOf(act.Tender, act.Lot) })
                .With("source", Source);
        }

        if (CheckParties(act.Tender, parties) is { } malformed)
        {
            return malformed;
        }

        var refusal = isDrawn ? CheckDraw(pack, parties.Length) : CheckWithoutDraw(pack, parties.Length);
        if (refusal is not null)
        {
            return refusal;
        }

        int? places = isDrawn ? (parties.Length + InviteeDraw.Step - 1) / InviteeDraw.Step * InviteeDraw.Step : null;
        return ImmutableArray.Create<TenderEvent>(
            new InviteesListed(act.Id, Source, parties, Take, Witnesses) { At = act.At, By = act.Actor },
            new InviteeListClosed(act.Id, Source, places) { At = act.At, By = act.Actor });
    }

    private Refusal? CheckParties(Tender tender, ImmutableArray<Invitee> parties)
    {
        if (parties.Length > MaximumInvitees)
        {
            return TenderRefusal.InviteesMalformed.With("maximum", MaximumInvitees);
        }

        var (registration, seen) = (tender.Registration!, new HashSet<PartyId>());
        foreach (var (line, one) in parties.Index())
        {
            if (FindInvalidField(one, registration, seen) is { } field)
            {
                return TenderRefusal.InviteesMalformed.With("line", line + 1).With("field", field);
            }
        }

        return null;
    }

    /// <summary>Returns an invitee's first invalid field, or null, and adds its party to <c>seen</c>.</summary>
    private string? FindInvalidField(Invitee? one, TenderRegistered registration, HashSet<PartyId> seen)
    {
        if (one is null || !CreditCode.IsValid(one.Party.Value) || !seen.Add(one.Party))
        {
            return "party";
        }

        var isOrganiser = one.Party == registration.Tenderee
            || one.Party == registration.Agency
            || one.Party == registration.By.Party;
        if (isOrganiser)
        {
            return "party";
        }

        var hasValidReason = one.Reason is null
            ? Source != InviteeSource.Recommended
            : IsLine(one.Reason, MaximumReason);
        if (!hasValidReason)
        {
            return "reason";
        }

        return one.Partners is not null && Source != InviteeSource.Shortlist ? "partners" : null;
    }

    private Refusal? CheckWithoutDraw(RulePack pack, int listed) => Take is not null || Witnesses is not null
        ? TenderRefusal.InviteesNotDrawn with { Article = pack.Article(RuleIds.NoDraws, "政府采购货物和服务招标投标管理办法 第二十一条") }
        : CheckMinimum(pack, listed);

    private Refusal? CheckDraw(RulePack pack, int listed)
    {
        var (take, witnesses) = (Take ?? 0, Witnesses is { IsDefault: false } names ? names : []);
        // By law, the list must contain at least the number of invitees to draw multiplied by a fixed factor. The
        // factor does not apply to a shortlist from prequalification.
        var multiple = Source == InviteeSource.Shortlist ? Rational.One : pack.Limit(RuleIds.InviteePool).AtLeast!.Value;
        return CheckMinimum(pack, take)
            ?? (listed < multiple * take
                ? (TenderRefusal.InviteePoolTooSmall with { Article = pack.Limit(RuleIds.InviteePool).Source })
                    .With("needed", multiple * take)
                    .With("found", listed)
                : witnesses.Length > MaximumWitnesses || !witnesses.All(name => IsLine(name, MaximumName))
                    || !pack.Check(RuleIds.InviteeWitnesses, witnesses.Distinct(StringComparer.Ordinal).Count()).IsKept ? TenderRefusal.InviteeWitnessesMissing
                : null);
    }

    private static Refusal? CheckMinimum(RulePack pack, int invited) =>
        pack.Check(pack.HasLimit(RuleIds.Invitees) ? RuleIds.Invitees : RuleIds.MinimumBidders, invited) is { IsKept: false } few
            ? (TenderRefusal.TooFewInvitees with { Article = few.Article }).With("found", invited) : null;

    private static bool IsLine(string? text, int maxLength) => !string.IsNullOrWhiteSpace(text) && text.Length <= maxLength && !text.Any(char.IsControl);
}

/// <summary>
/// The list of invitees was recorded. Before the bid opening, only the tenderee, agency and supervisor can see it
/// (招标投标法 第二十二条).
/// </summary>
/// <param name="Parties">The listed companies. A draw refers to them by their 1-based position in this list.</param>
[Title("确定受邀名单", "Invitees listed")]
[Visible(Visibility.AtOpening)]
[ReplayCheck("invitations")]
public sealed record InviteesListed(
    LotId Lot,
    InviteeSource Source,
    ImmutableArray<Invitee> Parties,
    int? Take = null,
    ImmutableArray<string>? Witnesses = null)
    : LotEvent(Lot)
{
    internal override Lot Evolve(Lot lot) => lot with { Invitation = lot.Invitation with { Listed = this } };

    internal override TenderCommand ToCommand(IReplayContext replay) => new ListInvitees(Lot, Source, Parties, Take, Witnesses);
}

/// <summary>The list of invitees became final. Any random draw from the list takes place afterwards.</summary>
/// <param name="Places">
/// The number of positions that the draw shuffles. It includes dummy positions that hide how many companies are listed.
/// Null if all listed companies are invited.
/// </param>
[Title("受邀名单锁定", "List of invitees closed")]
[ReplayCheck("invitations")]
public sealed record InviteeListClosed(LotId Lot, InviteeSource Source, int? Places = null) : LotEvent(Lot)
{
    internal override Lot Evolve(Lot lot) => lot with { Invitation = lot.Invitation with { Closed = this } };
}

/// <summary>The invitees were drawn from the list.</summary>
/// <param name="Order">
/// All positions of the list in the order drawn, including the empty positions that pad the list. The companies at
/// these positions are invited in turn until there are enough.
/// </param>
[Title("抽取受邀供应商", "Invitees drawn")]
[ReplayCheck("invitations")]
public sealed record InviteesDrawn(LotId Lot, Digest Seed, ImmutableArray<int> Order) : LotEvent(Lot)
{
    internal override Lot Evolve(Lot lot) => lot with { Invitation = lot.Invitation with { Draw = lot.Invitation.Draw with { Result = this } } };
}
