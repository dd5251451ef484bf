using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>The source of a lot's invitees.</summary>
public enum InviteeSource
{
    /// <summary>Chosen by the tenderee (招标人选定): for works, three or more capable firms (招标投标法 第十七条).</summary>
    Chosen,

    /// <summary>
    /// The firms shortlisted in an earlier procedure: those that prequalified (资格预审合格), or those that submitted a
    /// technical proposal in the first stage of a two-stage tender (第一阶段提交了技术建议).
    /// </summary>
    Shortlist,

    /// <summary>
    /// The supplier pool (供应商库) of a finance department at provincial level or above (政府采购货物和服务招标投标管理办法 第十四条).
    /// </summary>
    Pool,

    /// <summary>
    /// Recommended in writing by the purchaser (采购人书面推荐), each with a reason (政府采购货物和服务招标投标管理办法 第十四条).
    /// </summary>
    Recommended,
}

/// <summary>A company on a lot's list of invitees.</summary>
/// <param name="Reason">The reason why the company was selected; null if no reason is required.</param>
/// <param name="Partners">
/// The consortium partners with which the company was shortlisted in the earlier stage, such as prequalification; null
/// if there are none. Set by the server.
/// </param>
public sealed record Invitee(PartyId Party, string? Reason = null, ImmutableArray<PartyId>? Partners = null);

/// <summary>
/// The invitees of a restricted lot. The list's existence is public, but its content is secret until the opening.
/// </summary>
public sealed record Invitation
{
    /// <summary>The list of invitees; null before it is made, and in views that may not show it.</summary>
    public InviteesListed? Listed { get; init; }

    /// <summary>The public event that made the list of invitees final; null while the list can still change.</summary>
    public InviteeListClosed? Closed { get; init; }

    public InviteeDraw Draw { get; init; } = new();

    /// <summary>Each invitee's latest reply; empty in views that may not show the list of invitees.</summary>
    public ImmutableDictionary<PartyId, InvitationReply> Replies { get; init; } = ImmutableDictionary<PartyId, InvitationReply>.Empty;

    /// <summary>
    /// Whether the list of possible invitees is final, but the random draw that picks from it has no result yet.
    /// </summary>
    public bool AwaitsDraw() => Closed?.Places is not null && Draw.Result is null;

    /// <summary>Whether the invitees are determined, so that the notice can be published.</summary>
    public bool IsReady() => Closed is not null && !AwaitsDraw();

    /// <summary>
    /// Returns the invited companies: the whole list or, if invitees are drawn at random, those drawn first. Empty
    /// until they are determined, and in views that may not show the list.
    /// </summary>
    public IEnumerable<Invitee> Invited() => Listed switch
    {
        null => [],
        { Take: null } all => all.Parties,
        { Take: { } take, Parties: var parties } =>
            (Draw.Result?.Order ?? [])
                .Where(place => place >= 1 && place <= parties.Length)
                .Take(take)
                .Select(place => parties[place - 1]),
    };
}

/// <summary>
/// The random draw of invited suppliers (随机抽取受邀供应商, 政府采购货物和服务招标投标管理办法 第十四条). The draw is public, so it shuffles only
/// position numbers in the supplier list, with extra unused numbers added. It therefore reveals neither the names, nor
/// the list's length, nor how many are invited.
/// </summary>
public sealed record InviteeDraw : LotDraw
{
    /// <summary>
    /// The list of possible invitees is padded with unused positions to a multiple of this value, so that the public
    /// draw does not reveal its length.
    /// </summary>
    public const int Step = 100;

    public InviteesDrawn? Result { get; init; }

    private protected override char Letter => 'C';

    public static InviteeDraw Evolve(InviteeDraw draw, LotEvent step) => Take(draw, step);
}
