namespace Trading.Proofs.Records;

/// <summary>Of what a record can be.</summary>
public enum RecordSubject
{
    /// <summary>招标项目.</summary>
    Tender,

    /// <summary>专家抽取, for a tender.</summary>
    Draw,

    /// <summary>中介服务选取.</summary>
    Selection,

    /// <summary>挂牌与限时竞价.</summary>
    Auction,

    /// <summary>合同履行.</summary>
    Contract,

    /// <summary>框架协议.</summary>
    Framework,
}

/// <summary>What a record is of.</summary>
/// <param name="Project">The number of the tender, of the selection, of the auction, of the contract, or of the framework agreement.</param>
/// <param name="Draw">The draw's number; null in a record of anything else.</param>
public sealed record RecordHead(RecordSubject Subject, string Project, string? Draw = null);
