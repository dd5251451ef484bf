using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Grains.Evaluations;

/// <summary>
/// The result of checking a committee member's command: the member's seat and parsed signed statement, or the first
/// refusal.
/// </summary>
internal readonly record struct MemberCommandContext<T>(Refusal? Refusal, Seat Seat, T Record) where T : class;

/// <summary>Checks common to all members' commands: membership, signature and stage.</summary>
internal static class MemberCommandContext
{
    /// <summary>Checks a command that has no signed statement.</summary>
    /// <param name="act">The command and its context.</param>
    /// <param name="malformed">
    /// The refusal for invalid input, independent of the state; null if the input is valid.
    /// </param>
    /// <param name="stages">The permitted stages; empty permits all.</param>
    public static MemberCommandContext<object> Of(LotCommandContext act, Refusal? malformed, params ReadOnlySpan<EvaluationStage> stages)
    {
        var seat = SeatOf(act.Lot, act.Actor);
        var refusal = seat is null ? TenderRefusal.NotCommitteeMember
            : CheckPresence(act, seat) ?? malformed ?? StageRefusal(act.Lot.Evaluation!, seat, stages);
        return new(refusal, seat!, act);
    }

    /// <summary>Refuses a text that is not valid in a signed statement.</summary>
    public static Refusal? CheckText(string? text) => EnquiryRules.IsValidText(text) ? null : TenderRefusal.TextMalformed;

    /// <summary>Refuses an unknown seat number.</summary>
    public static Refusal? CheckSeat(Lot lot, int number) =>
        lot.Evaluation?.Seats.Any(seat => seat.Number == number) == true ? null : TenderRefusal.SeatUnknown;

    /// <summary>
    /// Validates a committee member's signed command. The caller must be on the committee, the statement must name this
    /// tender, lot and member, and the evaluation must be at one of the given stages.
    /// </summary>
    public static MemberCommandContext<T> Of<T>(
        LotCommandContext act, SignedText statement, string certificate, Func<string, T> parse, params ReadOnlySpan<EvaluationStage> stages)
        where T : LineRecord
    {
        if (SeatOf(act.Lot, act.Actor) is not { } seat)
        {
            return new(TenderRefusal.NotCommitteeMember, null!, null!);
        }

        var read = SignedStatementVerifier.Read(act.Act, statement, certificate, parse);
        var refusal = CheckPresence(act, seat) ?? read.Refusal
            ?? (FindMismatchedField(read.Record, act.Tender.Id.Value, act.Id.Value, act.Actor) is { } field
                ? TenderRefusal.StatementDiffers.With("field", field) : null)
            ?? StageRefusal(act.Lot.Evaluation!, seat, stages);
        return new(refusal, seat, read.Record);
    }

    /// <summary>Refuses unless the seat is the chair's.</summary>
    public static Refusal? CheckLeader(Evaluation evaluation, Seat seat) =>
        evaluation.Leader is null ? EvaluationRefusal.LeaderMissing
        : evaluation.Leader != seat.Number ? EvaluationRefusal.NotLeader
        : null;

    /// <summary>
    /// Returns the user's seat on the evaluation committee, or null. Both the person and the role must match: experts
    /// act in the expert role, and the tenderee's representatives in the tenderee role.
    /// </summary>
    public static Seat? SeatOf(Lot lot, Actor actor) => lot.Evaluation?.Seats.FirstOrDefault(seat =>
        actor.Is(seat.Member.Certificate) && actor.Role switch
        {
            Role.Expert => seat.Member.Kind == MemberKind.Expert && seat.Member.Party == actor.Party,
            Role.Tenderee => seat.Member.Kind == MemberKind.TendereeRepresentative,
            _ => false,
        });

    /// <summary>An absent member can still withdraw, and write to the committee and the supervisor.</summary>
    private static Refusal? CheckPresence(LotCommandContext act, Seat seat) =>
        MemberPresenceRules.IsBarred(act.Lot.Evaluation!, seat)
        && act.Act.Command is not (DeclareInterest or PostDiscussion) ? EvaluationRefusal.MemberNotPresent : null;

    private static Refusal? StageRefusal(Evaluation evaluation, Seat seat, ReadOnlySpan<EvaluationStage> stages) =>
        stages.IsEmpty || stages.Contains(evaluation.Stage)
            ? seat.Declared is { HasInterest: true } ? EvaluationRefusal.MemberWithdrew : null
            : CheckStagePassed(evaluation, stages) ?? EvaluationRefusal.EvaluationStageOther.With("stage", evaluation.Stage);

    /// <summary>
    /// Returns a "too late" refusal if every stage that permits the command has passed; otherwise null. This happens
    /// when two members send a command at the same time and the first advances the stage.
    /// </summary>
    private static Refusal? CheckStagePassed(Evaluation evaluation, ReadOnlySpan<EvaluationStage> stages)
    {
        foreach (var stage in stages)
        {
            // The review stage is not over until the review is closed, even if the evaluation is at a later stage. In
            // blind scoring (暗标), scoring comes before the review.
            if (stage >= evaluation.Stage || stage == EvaluationStage.Review && evaluation.Review is null)
            {
                return null;
            }
        }

        return EvaluationRefusal.EvaluationStageOther with
        {
            English = "This action is no longer needed, because the evaluation has moved on to its next stage.",
            Chinese = "评标已经进入下一阶段：这一项刚刚已经办理，或者不再需要。",
        };
    }

    private static string? FindMismatchedField(LineRecord record, string tender, string lot, Actor actor)
    {
        var (ofTender, ofLot, member) = record switch
        {
            RecusalRecord one => (one.Tender, one.Lot, one.Member),
            ReviewRecord one => (one.Tender, one.Lot, one.Member),
            MatrixReviewRecord one => (one.Tender, one.Lot, one.Member),
            SheetRecord one => (one.Tender, one.Lot, one.Member),
            MarksRecord one => (one.Tender, one.Lot, one.Member),
            ReportRecord one => (one.Tender, one.Lot, one.Member),
            _ => throw new ArgumentOutOfRangeException(nameof(record), record.GetType().Name, "No record of a member."),
        };
        if (ofTender != tender)
        {
            return "tender";
        }

        if (ofLot != lot)
        {
            return "lot";
        }

        if (member != actor.Certificate)
        {
            return "member";
        }

        return null;
    }
}
