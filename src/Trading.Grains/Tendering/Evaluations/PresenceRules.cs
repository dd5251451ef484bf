namespace Trading.Grains.Evaluations;

/// <summary>
/// Who is here. A member who never came is absent from when it was named, one who left from when its room was seen last: the host is to replace it, and the
/// supervisor is warned.
/// </summary>
internal static class PresenceRules
{
    /// <summary>Since when a member is not here; null where it is, or nobody is needed.</summary>
    public static DateTimeOffset? AwaySince(Evaluation evaluation, Seat seat) =>
        !IsNeeded(evaluation) || seat.Declared is { HasInterest: true } ? null
        : seat.AwaySince ?? (seat.Places.IsEmpty && seat.Declared is null ? seat.Since : null);

    /// <summary>Whether the host is to do something about somebody.</summary>
    public static bool IsAnybodyGone(Evaluation evaluation, DateTimeOffset now) =>
        evaluation.Seats.Any(seat => AwaySince(evaluation, seat) is { } since && now - since >= SeatView.AwayAfter);

    public static bool IsNeeded(Evaluation evaluation) =>
        evaluation.Stage is not (EvaluationStage.PriceOpening or EvaluationStage.LastOffers or EvaluationStage.Completed)
        && !(evaluation.Stage == EvaluationStage.Talks && evaluation.Talks!.Awaited().Any());
}
