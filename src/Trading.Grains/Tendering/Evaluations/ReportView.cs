using System.Collections.Immutable;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Evaluations;

/// <summary>The filed report (评标报告) and each member's response.</summary>
/// <param name="ReportSm3">The SM3 digest of the report, which each member signs.</param>
/// <param name="Voices">Each member's signature, dissent or refusal to sign, in seat order.</param>
public sealed record ReportView(EvaluationReport Report, Digest ReportSm3, DateTimeOffset FiledAt, ImmutableArray<ReportVoice> Voices)
{
    /// <summary>The number of superseded reports (重新评审).</summary>
    public int Former { get; init; }

    /// <summary>
    /// The latest list of members' fees (评审费发放表); null if none is recorded or the viewer may not see fees.
    /// </summary>
    public NotedFees? Fees { get; init; }

    /// <summary>The members who were replaced before the report was filed; null if there are none.</summary>
    public ImmutableArray<ReplacedMember>? FormerMembers { get; init; }

    /// <summary>Whether the viewer may enter fees now.</summary>
    public bool TakesFees { get; init; }

    /// <summary>
    /// Returns the filed report, or null if the caller may not read it. The committee and supervisor can read it once
    /// it is filed. When the evaluation is complete, so can the tenderee and agency (招标投标法 第四十条) and the centre's
    /// departments that handle the next steps.
    /// </summary>
    /// <param name="former">The zero-based index of a superseded report (重新评审); null for the current one.</param>
    internal static ReportView? Of(Tender tender, LotId id, Actor actor, int? former = null)
    {
        // If a re-evaluation has been ordered but has not started, return the previous evaluation's report.
        var known = tender.Lots.GetValueOrDefault(id);
        if ((former ?? (known is { Evaluation: null, Former.IsEmpty: false } ? known.Former.Length - 1 : null)) is { } number)
        {
            return known?.Former.ElementAtOrDefault(number)?.Evaluation is { Report: { } before } one
                && (EvaluationViews.Supervises(tender, actor) || IsRecipient(tender, actor))
                ? Of(before, one, one.Seats) with { Former = known.Former.Length, Fees = FeesOf(tender, one, actor) }
                : null;
        }

        // In a two-envelope evaluation, return the report on the first envelopes until the report on the price
        // envelopes is filed.
        if (tender.Lots.GetValueOrDefault(id) is not { Evaluation: { } evaluation } lot
            || (evaluation.Report ?? evaluation.First?.Report) is not { } filed
            || !EvaluationViews.IsMemberOrSupervisor(tender, lot, actor) && !(evaluation.IsCompleted && IsRecipient(tender, actor)))
        {
            return null;
        }

        return Of(filed, evaluation, evaluation.Report is null ? evaluation.First!.Seats : evaluation.Seats) with
        {
            Former = lot.Former.Length,
            Fees = FeesOf(tender, evaluation, actor),
            TakesFees = IsRecipient(tender, actor) && TenderPreconditions.Allows<NoteFees>(tender, lot, actor),
        };
    }

    private static ReportView Of(ReportFiled filed, Evaluation evaluation, ImmutableArray<Seat> seats)
    {
        var replaced = evaluation.FormerMembers.RemoveAll(one => one.At > filed.At);
        return new(filed.Report, filed.Report.ToDigest(), filed.At, [.. seats.Select(ReportVoice.Of)])
        {
            FormerMembers = replaced.IsEmpty ? null : replaced,
        };
    }

    private static NotedFees? FeesOf(Tender tender, Evaluation evaluation, Actor actor) =>
        evaluation.Fees is { } fees && IsRecipient(tender, actor) ? new NotedFees(fees.At, fees.Fees) : null;

    private static bool IsRecipient(Tender tender, Actor actor) => actor.Role switch
    {
        Role.Organisation or Role.Attestation => actor.Serves(tender.Registration!.Centre),
        Role.Tenderee => actor.Party == tender.Registration!.Tenderee,
        Role.Agency => actor.Party == tender.Registration!.Agency,
        _ => false,
    };
}

/// <summary>Members' fees and when they were recorded.</summary>
public sealed record NotedFees(DateTimeOffset At, ImmutableArray<MemberFee> Fees);

/// <summary>A member's response to the report: a signature with any dissent, or a recorded refusal to sign.</summary>
/// <param name="SignedAt">The time at which the member signed; null if the member has not signed.</param>
/// <param name="Dissent">The dissenting opinion and its reasons (不同意见和理由); empty if the member agrees.</param>
/// <param name="Silence">
/// The note on a refusal to sign, which counts as agreement (评标委员会和评标方法暂行规定 第四十三条), if any.
/// </param>
public sealed record ReportVoice(int Member, DateTimeOffset? SignedAt, ImmutableArray<string> Dissent, string? Silence)
{
    internal static ReportVoice Of(Seat seat) => new(
        seat.Number, seat.Signed?.At, seat.Signed is { } signed ? ReportRecord.Parse(signed.Statement.Text).Dissent : [],
        seat.Silence?.Explanation);
}
