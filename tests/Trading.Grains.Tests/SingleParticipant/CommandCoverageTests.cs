using Trading.Grains.Shell;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>
/// Keeps the generator honest: it must get every command accepted that is not listed here with a reason.
/// </summary>
[Trait(TestTier.Name, TestTier.Standard)]
public sealed class CommandCoverageTests
{
    /// <summary>Deviations that lead to states which no honest run reaches.</summary>
    private static readonly string[] Detours =
    [
        "works A; sign_live_set#1 silence",
        "works A; file_report#1 silence",
        "works member; file_report#1 silence",
        "works supervisor; confirm_opening#1 order_stop",
        "works supervisor; confirm_opening#1 order_stop; confirm_opening#1 silence days=20",
        "works A; release_shares#2 raise_objection",
        "works tenderee; start revoke_mandate",
        "works tenderee; start announce_site_visit begins=6d",
        "works tenderee; publish_answers#1 request_validity_extension until=150d",
        "works tenderee; sign_contract#2 ask_payment",
        "works tenderee; sign_contract#2 note_security amount=500",
        "works A; sign_contract#2 note_delivery",
        "procurement member; close_review#1 commit_sheet A=0",
        "land A; review_buyer#1 silence",
        "land cashier; start enter_deposit",
        "land cashier; apply_to_bid#1 return_deposit",
        "land host; start amend_auction changes.listing_end=45d",
        "land host; make_offer#2 pause_auction",
        "land supervisor; make_offer#2 stop_auction",
        "land reception; release_prices#2 review_buyer is_qualified=False",
        "quotes A; release_quotes#2 silence",
        "quotes host; wait#1 silence",
        "quotes B; release_quotes#2 make_complaint",
    ];

    private static readonly (string Reason, string Commands)[] Unreachable =
    [
        ("Sequences begin after the notice, whose terms are the scenario's facts.",
            "register_tender publish_tender announce_auction publish_selection approve_selection"),
        ("It needs the signatures of both the tenderee and the centre, or follows a command that does.",
            "amend_documents confirm_amendment confirm_custodian_key"),
        ("It needs two custodians or the platform to fail, which one participant cannot bring about.",
            "close_shares decide_custody hand_in_secret keep_deadline decide_lost_period announce_tender_resumption "
            + "announce_selection_resumption note_lost_draw decide_lost_draw"),
        ("It needs real files, key shares or a renewed certificate.",
            "accept_custody ask_custody_test hand_in_copy cover_page present_certificate"),
        ("The scenarios are open tenders, without invitations, a single source, negotiations or a shortlist.",
            "list_invitees answer_invitation state_source argue_source object_to_source note_source_approval change_method "
            + "open_round answer_round propose_change decide_change leave_talks call_last_offers seal_last_offer "
            + "close_last_offers release_last_offer open_last_offers determine_shortlist"),
        ("The scenarios have no award panel, demonstration, second envelope, tie or drawn coefficient.",
            "form_award_panel declare_panel_interest seal_ballot release_ballot sign_decision_report "
            + "invite_demonstrations confirm_demonstration record_demonstration call_opening "
            + "commit_draw hand_in_draw_envelope reveal_draw recover_draw_reveal"),
        ("The scenarios' methods ask for no figure. StepMethodEvaluationTests shows that a minority establishes none.",
            "enter_figures"),
        ("The scenarios book no seats. MemberPresenceTests shows who can record an exception.",
            "excuse_presence"),
        ("The sales have no price ceiling and no joint bids, and the selections no shortlist.",
            "draw_lots seal_final_offer join_bid choose_agency"),
        ("Every deposit is one transfer with an exact time.",
            "claim_guarantee answer_claim extend_guarantee revoke_guarantee confirm_hour explain_line"),
        ("The scenarios take place within 2026, before credit checks are required and arrears fall due.",
            "look_up_credit publish_arrears"),
        ("It records a result that a re-evaluation or both parties have changed, which honest participants prevent.",
            "note_reevaluation_report publish_supplement"),
        ("It follows a printout that both the centre and the supervisor have asked for.",
            "note_selection_letter hand_over_selection_letter"),
        ("Only the platform sends it.",
            "close_entries open_quotes hold_selection resume_selection interrupt_selection"),
    ];

    [Fact]
    public void The_generator_gets_every_command_accepted_unless_it_is_listed_with_a_reason()
    {
        Procedure[] states =
            [.. Scenario.Names.SelectMany(name => Scenario.Of(name).States), .. Detours.SelectMany(StatesOf)];
        var listed = Unreachable.SelectMany(one => one.Commands.Split(' ')).ToList();
        var commands = states.Select(state => state.Commands).Distinct().SelectMany(all => all).Distinct()
            .Where(IsOfPeople).ToList();

        var missed = commands.Where(
            command => !listed.Contains(CommandGenerator.NameOf(command)) && !IsEverAccepted(command, states)).ToList();

        Assert.True(missed is [], $"Never accepted: {string.Join(' ', missed.Select(CommandGenerator.NameOf))}");
        Assert.Empty(listed.Except(commands.Select(CommandGenerator.NameOf)));
    }

    private static bool IsOfPeople(Type command) =>
        Enum.GetValues<Role>().Any(role => role != Role.Platform && CommandGenerator.Allows(command, role));

    private static IEnumerable<Procedure> StatesOf(string detour)
    {
        var sequence = Sequence.Parse(detour);
        var run = Scenario.Of(sequence.Scenario).Play(sequence);
        Assert.True(run.Steps.Count(step => step.IsDeviation) == sequence.Moves.Count, $"Refused: {detour}");
        do
        {
            yield return run.Copy();
        }
        while (run.Advance());
    }

    private static bool IsEverAccepted(Type command, Procedure[] states)
    {
        var random = new Random(1);
        var moments = states.Where(state => state.Commands.Contains(command) && state.IsInStage(command)).ToArray();
        random.Shuffle(moments);
        return moments.Any(state => state.Present.Where(sender => CommandGenerator.Allows(command, sender.Role)).Any(
            sender => state.Copy().Deviate(sender, command, new Choices())
                || Search.TryCommand(state.Copy(), sender, command, random) is not null));
    }
}
