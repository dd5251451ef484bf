using Trading.Grains.Shell;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>What the law lets one participant change.</summary>
internal enum Latitude
{
    /// <summary>A bidder drops out, at the risk of its own deposit.</summary>
    Leave,

    /// <summary>The result follows from a bidder's own price.</summary>
    OwnJudgement,

    /// <summary>The procedure ends without a winner, and the deposits go back.</summary>
    End,

    /// <summary>The authority removes the bidder that it names, and may decide that it loses its deposit.</summary>
    Rule,

    /// <summary>The creditor gives a receipt for the price.</summary>
    Receipt,
}

/// <summary>The lawful ways for one participant to change an outcome. Any other way is a violation.</summary>
internal sealed record Discretion(Latitude Latitude, Func<Participant, bool> Holder, string Article, string[] Commands)
{
    private static readonly Discretion[] All =
    [
        new(Latitude.Leave, IsBidder, "招标投标法 第二十九条、第四十五条；招标投标法实施条例 第三十五条、第七十四条",
        [
            Move.Silence, Move.Delay, "withdraw_bid", "answer_clarification", "answer_validity_extension",
            "answer_hearing", "answer_auction_hearing", "note_contract_refusal", "leave_selection", "decline_selection",
            "leave_talks", "apply_to_bid",
        ]),
        new(Latitude.OwnJudgement, IsBidder, "招标投标法 第二十九条；拍卖法 第五十一条",
        [
            Move.Silence, Move.Delay, "submit_bid", "make_offer", "go_on", "enter_selection", "leave_selection",
            "seal_last_offer", "seal_final_offer",
        ]),
        new(Latitude.End, one => one.Role == Role.Tenderee, "招标投标法实施条例 第三十一条；政府采购法 第三十六条（四）",
            ["terminate_lot"]),
        new(Latitude.End, IsAuthority, "招标投标法实施条例 第八十一条；政府采购法实施条例 第七十一条",
            ["annul_lot", "decide_contract", "note_contract_refusal", "terminate_auction", "decide_complaint",
                "return_selection"]),
        new(Latitude.End, one => one.Role is Role.Organisation or Role.Supervisor, "招标投标法实施条例 第四十六条", ["refuse_terms"]),
        new(Latitude.Rule, IsAuthority, "招标投标法 第七条；政府采购法 第十三条",
            ["decide_hearing", "decide_auction_hearing", "decide_contract", "note_contract_refusal"]),
        new(Latitude.Receipt, one => one == Participant.Tenderee, "民法典 第五百五十七条、第五百七十五条",
            ["note_payment", "note_price_paid"]),
    ];

    /// <summary>The latitude that the deviant has used in these steps.</summary>
    public static HashSet<Latitude> UsedIn(IEnumerable<Step> steps) =>
    [
        .. from step in steps
           where step.IsDeviation
           from discretion in All
           where discretion.Holder(step.By) && discretion.Commands.Contains(step.Name)
           select discretion.Latitude,
    ];

    private static bool IsBidder(Participant participant) => participant.Role == Role.Bidder;

    private static bool IsAuthority(Participant participant) => participant == Participant.Supervisor;
}
