namespace Trading.Grains.Tenders;

/// <summary>
/// Where a lot stands. The stages follow each other in this order; <see cref="Failed"/> and <see cref="Shortlisted"/> are ends of their own.
/// </summary>
public enum LotStage
{
    /// <summary>登记: from <c>tender_registered</c> on; nothing is published yet.</summary>
    Registered,

    /// <summary>公告、投标: from <c>tender_published</c> to the deadline; bids are taken from the first day of the sale on.</summary>
    Bidding,

    /// <summary>截止: from <c>bidding_closed</c> on; the live set waits for the custodians' signatures, the opening time and the host.</summary>
    Closed,

    /// <summary>投标人解密: from <c>opening_began</c> on, until the window is over and nobody is undecided.</summary>
    BidderRelease,

    /// <summary>解密截止: from <c>window_closed</c> on; the custodians sign which bidders released.</summary>
    WindowShutting,

    /// <summary>保管人解封: from <c>window_shut</c> on, until enough custodians released.</summary>
    CustodianRelease,

    /// <summary>
    /// 唱标、异议: from <c>bids_opened</c> on, until the coefficient is drawn, objections are answered, and host and attestation confirmed
    /// (<c>opening_confirmed</c>).
    /// </summary>
    Opened,

    /// <summary>
    /// 评标: until every member's word on the report is there; also after <c>reevaluation_ordered</c> and <c>result_withdrawn</c>. With two
    /// openings the first report leads back to the bidders' release.
    /// </summary>
    Evaluating,

    /// <summary>评标完成: from <c>evaluation_completed</c> on; the publicity has not begun.</summary>
    Evaluated,

    /// <summary>候选人公示: from <c>candidates_published</c> on, until the tenderee awards.</summary>
    CandidatesPublished,

    /// <summary>中标: from <c>lot_awarded</c> on; the contract is signed, and attestation closes the record.</summary>
    Awarded,

    /// <summary>归档: from <c>record_closed</c> on; the record is published.</summary>
    RecordClosed,

    /// <summary>流标: from <c>lot_failed</c> on; a new tender follows.</summary>
    Failed,

    /// <summary>
    /// 名单已确定: from <c>shortlist_notified</c> on, where a lot ends with a list and not with an award: a prequalification, the first of two stages, the entry to a
    /// framework agreement. Attestation closes the record.
    /// </summary>
    Shortlisted,
}
