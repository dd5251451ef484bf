using System.Collections.Immutable;
using Trading.Application.Experts;
using Trading.Application.Parties;
using Trading.Grains.Draws;
using Trading.Grains.Evaluations;
using Trading.Grains.Experts;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Web.Draws;
using Trading.Web.Identity;

namespace Trading.Web.Tasks;

/// <summary>Who may be named to a committee: the experts whom its draws seat, the other registered ones, and the tenderee's people.</summary>
internal sealed class CommitteePeople(
    People people, IRegisteredExperts experts, SeatedNow seats, IDraws draws, DrawnNamesAccess access, Visitors visitors, IHttpContextAccessor accessor, TimeProvider clock)
{
    /// <param name="role">In which the visitor names them; the names of an opened list are for some roles alone.</param>
    /// <param name="reason">What the visitor is about to do: looking at drawn names is recorded with it.</param>
    public async Task<ImmutableArray<CommitteeChoice>> Of(TenderView tender, LotId lot, Role role, string reason, CancellationToken cancellation)
    {
        var found = ImmutableArray.CreateBuilder<CommitteeChoice>();
        if (DrawnNamesAccess.Roles.Contains(role))
        {
            found.AddRange(await Drawn(tender.Id, lot, role, reason));
        }

        foreach (var expert in experts.All.Except(found.Select(one => one.Party)).ToArray())
        {
            found.AddRange(await In(expert, Role.Expert, MemberKind.Expert, cancellation));
        }

        found.AddRange(await In(tender.Tenderee, Role.Tenderee, MemberKind.TendereeRepresentative, cancellation));
        return [.. found.OrderBy(one => one.Kind).ThenByDescending(one => one.IsDrawn).ThenBy(one => one.Name, StringComparer.Ordinal)];
    }

    /// <summary>重新评审: the same people, chosen already, or everybody but those.</summary>
    public static ImmutableArray<CommitteeChoice> After(FormerCommittee? former, ImmutableArray<CommitteeChoice> choices) => former is null ? choices
        : former.IsNew ? choices.RemoveAll(one => former.Members.Any(member => member.Certificate == one.Certificate))
        : [
            .. from one in choices
               from member in former.Members
               where member.Certificate == one.Certificate
               select one with { IsDrawn = true, Employer = member.Employer },
        ];

    public ImmutableArray<CommitteeDraw> DrawsOf(TenderId tender, LotId lot) => [.. draws.Binding(tender, lot)];

    /// <summary>Whom the opened lists seat; a list that is sealed is not even asked for, so nothing is recorded of it.</summary>
    private async Task<IEnumerable<CommitteeChoice>> Drawn(TenderId tender, LotId lot, Role role, string reason)
    {
        var seated = new List<CommitteeChoice>();
        foreach (var room in draws.OfTender(tender).Where(room => room.Stage == DrawStage.Unsealed && room.Terms.Lot == lot))
        {
            var draw = await access.Enter(accessor.HttpContext!, (await visitors.Find())!.Person, role, room.Id, DrawSigns.Door, reason);
            foreach (var one in await seats.Of(draw))
            {
                seated.Add(new CommitteeChoice(one.Name, one.Party, one.Certificate, MemberKind.Expert)
                {
                    IsDrawn = true, Employer = one.Employer, Unbound = await seats.CanLogIn(one, accessor.HttpContext!.RequestAborted) ? null : one.Number,
                });
            }
        }

        return seated.DistinctBy(one => one.Party);
    }

    private async Task<IEnumerable<CommitteeChoice>> In(PartyId party, Role role, MemberKind kind, CancellationToken cancellation) =>
        (await people.View(party, cancellation))?.Certificates
            .Where(one => one.RevokedAt is null && one.Roles.Contains(role) && one.NotAfter > clock.GetUtcNow())
            .Select(one => new CommitteeChoice(one.Name, party, one.Id, kind)) ?? [];
}

/// <summary>A person who may be named to a committee: an expert, or one of the tenderee's people.</summary>
internal sealed record CommitteeChoice(string Name, PartyId Party, Digest Certificate, MemberKind Kind)
{
    /// <summary>Whether a draw of this committee seats the expert.</summary>
    public bool IsDrawn { get; init; }

    /// <summary>工作单位, as the pool has it; null of who was not drawn, and of who has none.</summary>
    public PartyId? Employer { get; init; }

    /// <summary>专家编号 of who was drawn and has bound no certificate: it cannot log in yet. Null of everybody else.</summary>
    public ExpertNumber? Unbound { get; init; }
}
