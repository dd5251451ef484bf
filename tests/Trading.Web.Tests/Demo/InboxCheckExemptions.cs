namespace Trading.Web.Tests.Demo;

/// <summary>
/// Lists of commands exempt from the inbox checks of <see cref="InboxConsistencyMonitor"/>, each with its reason. Do
/// not exempt a command that another user is waiting for: give it an inbox task instead.
/// </summary>
internal static class InboxCheckExemptions
{
    /// <summary>
    /// Commands that users send on their own initiative. The system cannot anticipate them, so they need no inbox task.
    /// </summary>
    public static readonly HashSet<string> UserInitiated =
    [
        // Commands for joining or leaving, or for responding to a public notice.
        "add_certificate", "follow_tender", "apply_to_bid", "apply_agency", "enter_selection", "apply_to_framework", "leave_framework",

        // Commands that start a purchase or sale. Tender registration and amendment are included because the demos use
        // no drafts. Signing auction terms is included because the announcement page does it in the same step.
        "publish_plan", "register_tender", "amend_documents", "announce_auction", "sign_terms by Organisation", "publish_selection", "begin_framework", "place_call_off",
        "open_second_round", "buy_outside",

        // Questions, objections and interventions.
        "ask_question", "object_to_documents", "object_to_source", "raise_objection", "object_to_result", "lodge_complaint", "order_stop", "stop_framework",
        "remove_entrant", "ask_clarification", "open_hearing",

        // Commands that record something that happened outside the system.
        "enter_specialties", "enter_experts", "offer_share", "note_security", "draft_paper", "ask_payment",

        // On-site commands: staff set up a room, report an observation or request a recording, and a committee member
        // locks a phone away or leaves.
        "add_venue", "add_seat", "appoint_keepers", "note_conduct", "propose_stop", "request_playback", "play_piece", "lock_device", "discharge_person",
    ];

    /// <summary>
    /// Tasks for supervision alerts and dossiers. From 2027 every tender produces them, but only the on-site demo
    /// handles them.
    /// </summary>
    private static readonly string[] OnSiteTasks = ["answer_card", "confirm_card", "report_clue", "respond_to_card", "make_volume", "countersign_volume"];

    /// <summary>
    /// Inbox tasks that may still be open when the main demo ends: reporting the auction's
    /// data, recording the selected agency's contract, and the tenderee's written report, which no demo submits.
    /// </summary>
    public static readonly HashSet<string> LeftByTheMainDemo = ["state_fields", "record_contract", "note_written_report", .. OnSiteTasks];

    /// <summary>
    /// Inbox tasks that the procurement methods demo may leave open. It skips key custody proofs, data reporting and
    /// contracts, because the main demo covers them. It also skips expert reviews that fall due after a year, and
    /// the tenderee's written report.
    /// </summary>
    public static readonly HashSet<string> LeftByMethodsDemo =
        ["accept_custody", "state_particulars", "draft_contract", "note_written_report", "approve_experts due", .. OnSiteTasks];

    /// <summary>
    /// Inbox tasks that the on-site demo may leave open. Its scripted users never open the evaluation seat's page,
    /// score fast enough to raise alerts, and report nothing to the national platform or the supervisory authority.
    /// </summary>
    public static readonly HashSet<string> LeftOnSite = ["open_seat", "inspect_seat", "confirm_card", "state_particulars", "state_fields", "note_written_report"];

    /// <summary>
    /// Commands that may be sent several times for one inbox task (such as once per finding or question), so the task
    /// may remain listed after one succeeds.
    /// </summary>
    public static readonly HashSet<string> Repeated = ["answer_finding", "ask_clarification", "decide_correction", "load_credit_list", "note_answer"];

    /// <summary>
    /// Refusal codes caused only by invalid input, such as a wrong time, name or amount. The inbox may rightly offer a
    /// command that is refused with one of these codes.
    /// </summary>
    public static readonly HashSet<string> InvalidInputCodes = ["PreparationTooShort", "InviteePoolTooSmall", "InstalmentTooSmall", "AboveAgreedPrice"];
}
