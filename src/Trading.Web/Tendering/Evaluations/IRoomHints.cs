using System.Collections.Immutable;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;

namespace Trading.Web.Evaluations;

/// <summary>提示: what the centre tells a committee of bidders (公共资源交易中心招标投标现场管理暂行办法 第二十九条).</summary>
internal interface IRoomHints
{
    /// <summary>Those that this room shows to who is in it, in the language of the page.</summary>
    Task<ImmutableArray<RoomHint>> Of(TenderId tender, EvaluationView room, Role role, CancellationToken cancellation);
}

/// <param name="Page">Address of the registry's page that it rests on; null where there is none.</param>
internal sealed record RoomHint(string Fact, string Place, string Article, DateTimeOffset At, string? Page, bool IsLowPrice, ImmutableArray<RoomHintBidder> Bidders)
{
    /// <summary>Whether it is a statutory sign of collusion (招标投标法实施条例 第四十条).</summary>
    public bool IsStatutory { get; init; }

    /// <summary>Whether no official has verified the sign yet.</summary>
    public bool IsUnverified { get; init; }

    /// <summary>The address of the evidence; null if there is none that this viewer may open.</summary>
    public string? Evidence { get; init; }
}

/// <param name="Question">Prepared for the leader; null where there is none.</param>
/// <param name="Asked">Null until the bidder was asked.</param>
internal sealed record RoomHintBidder(PartyId Bidder, string? Question, AskedClarification? Asked);
