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
        "works+objection A; sign_live_set#1 silence",
        "works+objection A; file_report#1 silence",
        "works+objection member; file_report#1 silence",
        "works+objection supervisor; confirm_opening#1 order_stop",
        "works+objection supervisor; confirm_opening#1 order_stop; confirm_opening#1 silence days=20",
        "works+objection A; release_shares#2 raise_objection",
        "works+objection tenderee; start revoke_mandate",
        "works+objection tenderee; publish_answers#1 request_validity_extension until=150d",
        "works+objection tenderee; sign_contract#2 ask_payment",
        "works+objection tenderee; sign_contract#2 note_security amount=500",
        "works+objection A; sign_contract#2 note_delivery",
        "procurement member; close_review#1 commit_sheet A=none",
        "works host; confirm_opening#2 form_committee ground=some picks_experts=True",
        "works cashier; review_bids#1 assign_payment party=B",
        "works+guarantee A; award_lot#1 silence",
        "works-invited+custody custodian-1; start silence",
        "works-invited+custody A; release_shares#1 silence",
        "negotiation+procured_lowest+pause chair; answer_round#4 propose_change",
        "experts host; note_answer#1 ask_appointment",
        "land A; review_buyer#1 silence",
        "land+guarantee A; review_buyer#1 silence",
        "land cashier; start enter_deposit",
        "land cashier; apply_to_bid#1 return_deposit",
        "land host; start amend_auction changes.listing_end=45d",
        "land host; make_offer#2 pause_auction",
        "land supervisor; make_offer#2 stop_auction",
        "land reception; release_prices#2 review_buyer is_qualified=False",
        "agency+quotes A; release_quotes#2 silence",
        "agency+quotes host; wait#1 silence",
        "agency+quotes B; release_quotes#2 make_complaint",
    ];

    private static readonly (string Reason, string Commands)[] Unreachable =
    [
        ("Sequences begin after the notice, whose terms are the scenario's facts.",
            "register_tender publish_tender announce_auction publish_selection approve_selection open_draw list_invitees "
            + "state_source argue_source object_to_source note_source_approval"),
        ("It follows a lot's failure, and only prepares another tender.", "change_method"),
        ("It tests or renews a key.", "accept_custody ask_custody_test confirm_custodian_key present_certificate"),
        ("It records or publishes what has happened, and no rule reads it.",
            "record_site_visit note_site_attendance note_reevaluation_report publish_supplement publish_arrears "
            + "note_dismissed"),
        ("It prints or hands over a result that is already fixed.",
            "note_selection_letter hand_over_selection_letter send_to_printer open_letter note_letter hand_over_letter"),
        ("Only the platform sends it.",
            "close_entries open_quotes hold_selection resume_selection interrupt_selection end_draw escrow_pool "
            + "freeze_pool hold_draw interrupt_draw note_pool_lost pass_over resume_draw seal_contacts seal_letter "
            + "seal_names unseal_names"),
    ];

    [Fact]
    public void The_generator_gets_every_command_accepted_unless_it_is_listed_with_a_reason()
    {
        Procedure[] states =
            [.. ScenarioTerms.Covering().SelectMany(name => Scenario.Of(name).States), .. Detours.SelectMany(StatesOf)];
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

        // The search changes each member of a command that an honest participant sends.
        return states.Any(state => state.Steps is [.., { IsDeviation: false, Command: var last }] && last?.GetType() == command)
            || moments.Any(state => state.Present.Where(sender => CommandGenerator.Allows(command, sender.Role)).Any(
            sender => state.Copy().Deviate(sender, command, new Choices())
                || Search.TryCommand(state.Copy(), sender, command, random) is not null));
    }
}
