using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>How an opening goes on that waits for custodians who do not come.</summary>
public enum CustodyWay
{
    /// <summary>投标人密封记录: bidders prove T by their own seal records, and no custodian is waited for.</summary>
    SealRecords,

    /// <summary>保管人接替: the custodian's successor is confirmed, and the time runs once more.</summary>
    Successor,

    /// <summary>重新招标: the lot fails, by nobody's fault among its bidders.</summary>
    Retender,
}

/// <summary>保管人缺席: what host and supervisor said of custodians who did not come.</summary>
public sealed record CustodyGap
{
    /// <summary>The last word of host and supervisor each.</summary>
    public ImmutableDictionary<Role, CustodyProposed> Proposals { get; init; } = ImmutableDictionary<Role, CustodyProposed>.Empty;

    /// <summary>What they agreed on, in its order.</summary>
    public ImmutableArray<CustodyDecided> Decided { get; init; } = [];

    /// <summary>Since when bidders' seal records stand in for custodians; null where these are needed.</summary>
    public DateTimeOffset? WaivedAt => Decided.FirstOrDefault(one => one.Way == CustodyWay.SealRecords)?.At;
}

/// <summary>A wait for custodians as anybody may see it.</summary>
/// <param name="Since">Since when they are missing.</param>
/// <param name="Until">From when on host and supervisor decide how it goes on.</param>
/// <param name="Source">Where the time comes from: the documents, or the platform's default.</param>
public sealed record CustodyWait(DateTimeOffset Since, DateTimeOffset Until, string Source);

/// <summary>No opening waits for ever: after the documents' time, or the platform's, host and supervisor decide how it goes on.</summary>
internal static class CustodyGapRules
{
    /// <summary>Where the documents name no time.</summary>
    public const int DefaultMinutes = 120;

    /// <summary>What documents may name.</summary>
    public const int LeastMinutes = 30;

    /// <inheritdoc cref="LeastMinutes"/>
    public const int MostMinutes = 7 * 24 * 60;

    /// <summary>Whether the quorum is there, or nobody waits for it any more.</summary>
    public static bool IsQuorum(Notice notice, Lot lot, int count) => WindowRules.IsQuorum(notice, count) || lot.Gap.WaivedAt is not null;

    /// <summary>The wait that runs now; null where no custodian is missing.</summary>
    public static CustodyWait? Of(Tender tender, Lot lot)
    {
        if (tender.Notice is not { } notice || Since(notice, lot) is not { } since)
        {
            return null;
        }

        var minutes = notice.Documents.CustodyWaitMinutes ?? DefaultMinutes;
        var again = lot.Gap.Decided.LastOrDefault(one => one.Way == CustodyWay.Successor)?.At;
        var from = again > since ? again.Value : since;
        return new CustodyWait(
            since, lot.Gap.WaivedAt is null ? TenderOutages.Extend(lot, from, from.AddMinutes(minutes)) : since,
            notice.Documents.CustodyWaitMinutes is null ? EvaluationLaw.PlatformDefault : "招标文件");
    }

    private static DateTimeOffset? Since(Notice notice, Lot lot) => lot switch
    {
        { Stage: LotStage.Closed, Closed: { } closed } when !IsQuorum(notice, lot, lot.LiveSetSignatures.Count) =>
            (lot.Called?.Opening ?? notice.Schedule.Opening) is var opening && opening > closed.At ? opening : closed.At,
        { Stage: LotStage.WindowShutting, Opening.Closed: { } shutting } => shutting.At,
        { Stage: LotStage.CustodianRelease, Opening: { Shut: { } shut, SharesClosed: null } opening }
            when !IsQuorum(notice, lot, opening.Shares.Count) && VerdictRules.Released(lot).Any() => shut.At,
        _ => null,
    };
}
