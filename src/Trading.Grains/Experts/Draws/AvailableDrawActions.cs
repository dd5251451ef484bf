using System.Collections.Immutable;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;

namespace Trading.Grains.Draws;

/// <summary>Determines what a user can do next in a draw of experts.</summary>
internal static class AvailableDrawActions
{
    /// <summary>Returns what the caller can do next in the draw; null if the caller is not a participant.</summary>
    public static DrawActions? Of(Draw draw, Actor actor, DateTimeOffset now)
    {
        if (!actor.Serves(draw.Opened?.Centre))
        {
            return null;
        }

        var party = DrawParties.NumberOf(actor.Role);
        if (party == 0 && actor.Role == Role.Attestation && draw is { Terms: not null, Copy: { } copy, Ended: null, Holds.IsEmpty: true })
        {
            return new DrawActions(null, 0, 0, [], null, null, null)
            {
                Asked = [.. GetAttestationActions(copy)], Letter = draw.Letter?.Header, Rare = copy.IsOver ? [] : ["note_letter"],
            };
        }

        if (draw.Terms is not { } terms || party == 0 || !DrawRules.BelongsToDrawParty(draw, actor))
        {
            return null;
        }

        var holder = DrawKeyShareHolders.Parties.IndexOf(party) + 1;
        if (!draw.Holds.IsEmpty || draw.NeedsMeeting)
        {
            return new DrawActions(null, party, DrawParties.Needed, [], null, null, null)
            {
                Asked = actor.Role == Role.Organisation && draw.NeedsMeeting ? ["move_meeting"] : [],
                Rare = holder > 0 && draw.Stage is DrawStage.Rounds or DrawStage.Sealed && draw.Cancellation?.Keeper != holder ? ["cancel_meeting"] : [],
            };
        }

        var isHolder = draw.Stage == DrawStage.Sealed && holder > 0;
        var recovers = draw.Stage == DrawStage.Sealing && holder > 0 && draw.PoolShares?.Contains(holder) == false;
        return new DrawActions(
            draw.Stage switch
            {
                DrawStage.Countersigning when actor.Role == Role.Supervisor => "countersign_draw",
                DrawStage.Rounds => DrawActions.NameOf(draw.Rounds.NextOf(party, now)),
                DrawStage.Sealing when recovers => "recover_pool",
                DrawStage.Sealed when isHolder && !draw.Halves.ContainsKey(holder) && now >= terms.Meeting - DrawRules.UnsealingTime => "release_half",
                _ => null,
            },
            party, DrawParties.Needed,
            [
                .. DrawParties.Names.Select((name, index) => DrawParticipant.Of(
                    draw.Rounds, name, index + 1, draw.Joined.GetValueOrDefault(index + 1)?.EncryptionCertificate))
            ],
            draw.Rounds.LastStep + DrawRoundRules.Patience,
            isHolder ? draw.Sealed!.Header : recovers ? draw.Escrow!.Header : null,
            isHolder || recovers ? holder : null)
        {
            Option = holder == 0 ? null : GetOptionalAction(draw, actor.Role, holder),
            Asked = [.. GetRequestedActions(draw, actor.Role, party, holder)],
            Letter = isHolder || draw.Stage == DrawStage.Unsealed && holder > 0 ? draw.Letter?.Header : null,
            Also = draw is { Letter: not null, Stage: DrawStage.Sealed or DrawStage.Unsealed } && SealedPrintingRules.MayApprove(draw.Copy, holder)
                ? ["send_to_printer"] : [],
            Rare = holder == 0 ? [] : [.. GetRareActions(draw, actor.Role)],
        };
    }

    private static string? GetOptionalAction(Draw draw, Role role, int holder) => draw.Stage switch
    {
        DrawStage.Countersigning => "refuse_terms",
        DrawStage.Sealed or DrawStage.Unsealed when draw.Sheet is not null || role == Role.Organisation =>
            draw.Reprint?.Keeper == holder ? null : "print_sheet",
        _ => null,
    };

    private static IEnumerable<string> GetAttestationActions(LetterCopy copy)
    {
        if (copy.Last?.Step == LetterStep.Printed)
        {
            yield return "hand_over_letter";
        }

        if (copy.Last?.Step is LetterStep.Printed or LetterStep.HandedOver)
        {
            yield return "open_letter";
        }
    }

    private static IEnumerable<string> GetRequestedActions(Draw draw, Role role, int party, int holder)
    {
        if ((draw.Stage is DrawStage.Freezing or DrawStage.Rounds || draw.Stage == DrawStage.Countersigning && role != Role.Supervisor)
            && !draw.Joined.ContainsKey(party) && !draw.Rounds.Commits.ContainsKey(party))
        {
            yield return "join_draw";
        }

        if (role == Role.Supervisor && draw is { Appointment: not null, Stage: DrawStage.Sealed or DrawStage.Unsealed })
        {
            yield return "agree_to_appointment";
        }

        if (draw is { Cancellation: { } asked, Stage: DrawStage.Rounds or DrawStage.Sealed } && holder > 0 && asked.Keeper != holder)
        {
            yield return "cancel_meeting";
        }
    }

    private static IEnumerable<string> GetRareActions(Draw draw, Role role)
    {
        if (draw.Stage is DrawStage.Sealed or DrawStage.Unsealed && (role == Role.Organisation) == (draw.Appointment is null))
        {
            yield return role == Role.Organisation ? "ask_appointment" : "refuse_appointment";
        }

        if (draw is { Cancellation: null, Stage: DrawStage.Rounds or DrawStage.Sealed })
        {
            yield return "cancel_meeting";
        }
    }
}
