namespace Trading.Grains.Evaluations;

/// <summary>
/// The rules of a member's presence. A member who is not at a booked seat needs an exception to work. Only a long
/// absence from the evaluation room prompts a replacement, so checking a member out gives no pretext for one.
/// </summary>
internal static class MemberPresenceRules
{
    /// <summary>
    /// Whether a member can neither read bids nor sign. A lost picture or connection never bars anyone, because it may
    /// be the centre's fault.
    /// </summary>
    public static bool IsBarred(Evaluation evaluation, Seat seat) =>
        seat is { Seating: Seating.NotCheckedIn or Seating.CheckedOut or Seating.LeftSeat, ExcusedAt: null }
        && evaluation.Rules.RequiresPresence
        && evaluation.Stage is not (EvaluationStage.Recusal or EvaluationStage.Completed);

    /// <summary>
    /// Whether a member may record their own exception: after today's identity check, so that one officer cannot
    /// remove a member, and during signing, when silence would count as consent.
    /// </summary>
    public static bool MayExcuseSelf(Evaluation evaluation, Seat seat) =>
        seat.Seating != Seating.NotCheckedIn || evaluation.Stage == EvaluationStage.Signing;

    public static MemberPresence? ViewOf(Evaluation evaluation, Seat seat) => seat.Seating is { } seating
        ? new(seating, seat.SeatingSince, IsBarred(evaluation, seat), MayExcuseSelf(evaluation, seat), seat.ExcusedAt)
        : null;

    /// <summary>Adds a member's current presence to the history. A reason starts an exception.</summary>
    public static Evaluation Record(Evaluation evaluation, int member, CommitteeEvent cause, string? reason) =>
        evaluation.UpdateSeat(member, seat => reason is null ? seat : seat with { ExcusedAt = cause.At }) with
        {
            Presence = evaluation.Presence.AddRange(
                from seat in evaluation.Seats
                where seat.Number == member
                select new PresenceEntry(
                    member, seat.Member.Certificate, seat.Seating, seat.AwaySince, reason, cause.At, cause.By)),
        };

    /// <summary>Returns the start of a member's absence; null if the member is present or not needed now.</summary>
    public static DateTimeOffset? AwaySince(Evaluation evaluation, Seat seat) =>
        !IsNeeded(evaluation) || seat.Declared is { HasInterest: true } ? null
        : seat.AwaySince ?? (seat.Places.IsEmpty && seat.Declared is null ? seat.Since : null);

    /// <summary>
    /// Whether any committee member has been absent for so long that the centre's staff should replace the member.
    /// </summary>
    public static bool HasLongAbsence(Evaluation evaluation, DateTimeOffset now) =>
        evaluation.Seats.Any(seat => AwaySince(evaluation, seat) is { } since && now - since >= SeatView.AwayAfter);

    public static bool IsNeeded(Evaluation evaluation) =>
        evaluation.Stage is not (EvaluationStage.PriceOpening or EvaluationStage.LastOffers or EvaluationStage.Completed)
        && !(evaluation.Stage == EvaluationStage.Talks && evaluation.Talks!.AwaitedSuppliers().Any());
}
