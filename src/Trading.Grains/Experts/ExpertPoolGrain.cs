using System.Collections.Immutable;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Experts;

public sealed class ExpertPoolGrain(GrainServices services)
    : DecidingGrain<ExpertPool, ExpertCommand, ExpertEvent, ExpertRules>(services, Kind), IExpertPoolGrain
{
    public const string Kind = "experts";

    public Task<ImmutableArray<PoolMember>> With(string specialty, bool below) =>
        Task.FromResult(MembersWithSpecialty(specialty, below).ToImmutableArray());

    public Task<ImmutableArray<PoolMember>?> LentTo(string region, string specialty, bool below, DateTimeOffset now) =>
        Task.FromResult<ImmutableArray<PoolMember>?>(State.Shares.Any(share => share.To == region && share.IsInForce(now) && share.Covers(specialty))
            ? [.. MembersWithSpecialty(specialty, below).Select(member => member with { LentBy = State.Region })]
            : null);

    public Task<HeldMeeting?> LastMeetingOf(PartyId tenderee, TenderId tender, LotId lot) => Task.FromResult(
        State.Members.Values.SelectMany(member => member.Meetings).Where(one => one.Tenderee == tenderee && !one.IsOf(tender, lot)).MaxBy(one => one.At));

    public Task<InvitedExpert?> Invited(Digest code)
    {
        var member = State.Codes.TryGetValue(code, out var number) ? State.Members.GetValueOrDefault(number) : null;
        return Task.FromResult(member is { Expert: var expert } && (member.BoundAt is not null || Services.Time.GetUtcNow() < member.InvitedUntil)
            ? new InvitedExpert(State.Region, number, expert.Name, expert.Party, member.InvitedUntil ?? member.BoundAt!.Value, member.BoundAt is not null)
            : null);
    }

    public Task<ImmutableArray<Disqualification>> Disqualified(bool withUnits) =>
        Task.FromResult(withUnits ? State.Disqualified : [.. State.Disqualified.Select(one => one with { Unit = null, Told = null })]);

    public Task<DateTimeOffset?> BindsFrom() => Task.FromResult(State.BindsFrom);

    public Task<ExpertIdentity?> IdentityOf(ExpertNumber number, PartyId party) => Task.FromResult(
        State.Members.GetValueOrDefault(number) is { Expert: var expert } member && (expert.Party == party || member.FormerParty == party)
            ? new ExpertIdentity(expert.Party, expert.Certificate, expert.Workplace) : null);

    public Task<ExpertNumber?> NumberOf(PartyId person) =>
        Task.FromResult(State.Members.Values.FirstOrDefault(member => member.Expert.Party == person)?.Expert.Number);

    public Task<ImmutableArray<PoolShare>> Shares() => Task.FromResult(State.Shares);

    public Task<ImmutableArray<Expert>?> AllFor(Actor actor) => Task.FromResult<ImmutableArray<Expert>?>(
        IsPoolStaff(actor)
            ? [
                .. State.Members.Values.Select(member => RedactFor(actor, member.Expert))
                    .OrderBy(expert => expert.Number.Value, StringComparer.Ordinal)
            ]
            : null);

    public Task<ExpertStandingView?> OwnFor(Actor actor)
    {
        var refusals = State.RefusalsOf(actor.Party, Services.Time.GetUtcNow());
        return Task.FromResult(FindOwnEntry(actor) is not { } own ? null : new ExpertStandingView(State.Region, own)
        {
            Refusals = [.. refusals.Select(one => new OwnRefusal(one.Id, one.Meeting))],
        });
    }

    public Task<ImmutableArray<PendingExpertAppeal>> AppealsFor(Actor actor) => Task.FromResult<ImmutableArray<PendingExpertAppeal>>(
        actor.Role != Role.Supervisor ? [] :
        [
            .. from member in State.Members.Values
               from one in member.Assessments
               where one.IsAppealOpen
               orderby one.At
               select new PendingExpertAppeal(member.Expert.Number, member.Expert.Name, one),
        ]);

    public Task<bool> ShowsEvidence(Actor actor, Digest document)
    {
        IEnumerable<PoolMember> shown = actor.Role is Role.Attestation or Role.Supervisor ? State.Members.Values : FindOwnEntry(actor) is { } own ? [own] : [];
        return Task.FromResult(shown.Any(member => member.Assessments.Any(one => one.Evidence == document)
            // Experts may not read a credit report, even their own, because it may also name other experts.
            || (actor.Role != Role.Expert && member.Credit == document)));
    }

    public Task<ExpertPage?> ViewFor(Actor actor, string? words, int page, PoolList list = PoolList.All, int count = ExpertPage.Size)
    {
        if (!IsPoolStaff(actor))
        {
            return Task.FromResult<ExpertPage?>(null);
        }

        var now = Services.Time.GetUtcNow();
        var found = ExpertPoolFilter.Of(State, list, words, now);
        var size = Math.Clamp(count, 1, ExpertRules.EntryLimit);
        var pages = Math.Max(1, (found.Length + size - 1) / size);
        var shown = Math.Clamp(page, 1, pages);
        int Count(PoolList of) => State.Members.Values.Count(member => ExpertPoolFilter.IsListed(of, member, now));
        return Task.FromResult<ExpertPage?>(new ExpertPage(
            [.. found.Skip((shown - 1) * size).Take(size).Select(member => member with { Expert = RedactFor(actor, member.Expert) })],
            found.Length, shown, pages, Count(PoolList.Waiting), Count(PoolList.Due), Count(PoolList.Frequent),
            actor.Role == Role.Attestation ? ExpertPoolFilter.DigestOf(found) : null)
        {
            Unbound = Count(PoolList.Unbound), UnboundShown = found.Count(member => member.BoundAt is null), BindsFrom = State.BindsFrom,
        });
    }

    private IEnumerable<PoolMember> MembersWithSpecialty(string specialty, bool withSubspecialties) => State.Members.Values.Where(member =>
        member.Expert.Specialties.Any(one => withSubspecialties ? one.StartsWith(specialty, StringComparison.Ordinal) : one == specialty))
        .Select(member => member with { BindsFrom = State.BindsFrom });

    private PoolMember? FindOwnEntry(Actor actor) =>
        actor.Role == Role.Expert ? State.Members.Values.FirstOrDefault(member => member.Expert.Party == actor.Party) : null;

    private static bool IsPoolStaff(Actor actor) => actor.Role is Role.Reception or Role.Attestation or Role.Supervisor or Role.Platform;

    /// <summary>
    /// Hides the expert's phone number from everyone except reception staff and the platform. Only a random draw may
    /// determine which experts are called, and when.
    /// </summary>
    private static Expert RedactFor(Actor actor, Expert expert) => actor.Role is Role.Reception or Role.Platform ? expert : expert with { Phone = "" };
}
