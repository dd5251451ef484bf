using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>Where those come from who are invited.</summary>
public enum InviteeSource
{
    /// <summary>招标人选定: for works, three or more who are able (招标投标法 第十七条).</summary>
    Chosen,

    /// <summary>资格预审合格 or 第一阶段提交了技术建议: the list of the lot that this one follows.</summary>
    Shortlist,

    /// <summary>省级以上财政部门的供应商库 (政府采购货物和服务招标投标管理办法 第十四条).</summary>
    Pool,

    /// <summary>采购人书面推荐, each with its reason (the same article).</summary>
    Recommended,
}

/// <param name="Reason">Why it was recommended or chosen; null where nobody has to say.</param>
/// <param name="Partners">Put in by the platform: the other members of the consortium as which it came onto the list of the lot before; else null.</param>
public sealed record Invitee(PartyId Party, string? Reason = null, ImmutableArray<PartyId>? Partners = null);

/// <summary>Who alone may bid on a lot. The list is secret until the opening, and that there is one is public.</summary>
public sealed record Invitation
{
    /// <summary>Null before the list is made, and wherever it is withheld.</summary>
    public InviteesListed? Listed { get; init; }

    /// <summary>Null before the list is made.</summary>
    public InviteeListClosed? Closed { get; init; }

    public InviteeDraw Draw { get; init; } = new();

    /// <summary>Whether the list is closed, and chance has still to choose from it.</summary>
    public bool AwaitsDraw() => Closed?.Places is not null && Draw.Result is null;

    /// <summary>Whether it is known who is invited, so that the notice can go out.</summary>
    public bool IsReady() => Closed is not null && !AwaitsDraw();

    /// <summary>All of the list, or the first that were drawn; nobody before, and where the list is withheld.</summary>
    public IEnumerable<Invitee> Invited() => Listed switch
    {
        null => [],
        { Take: null } all => all.Parties,
        { Take: { } take, Parties: var parties } => (Draw.Result?.Order ?? []).Where(place => place >= 1 && place <= parties.Length).Take(take).Select(place => parties[place - 1]),
    };
}

/// <summary>
/// 随机抽取受邀供应商 (政府采购货物和服务招标投标管理办法 第十四条). What is drawn in public is an order of numbered places, more than the list has: it tells neither
/// who is on the list, nor how many are, nor how many are invited.
/// </summary>
public sealed record InviteeDraw : LotDraw
{
    /// <summary>The places come in hundreds.</summary>
    public const int Step = 100;

    public InviteesDrawn? Result { get; init; }

    private protected override char Letter => 'C';

    public static InviteeDraw Evolve(InviteeDraw draw, LotEvent step) => Take(draw, step);
}
