using System.Collections.Immutable;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Draws;

/// <summary>
/// Rules for printing sealed letters (密封打印) in expert draws and agency selections. The centre and the supervisor
/// approve a numbered copy for the same printing computer, which prints it once. Attestation staff record the copy's
/// printing, handover and opening.
/// </summary>
internal static class SealedPrintingRules
{
    /// <summary>The roles that report on a printout: the printer, and attestation, which voids a failed copy.</summary>
    public static readonly ImmutableArray<Role> Roles = [Role.Printer, Role.Attestation];

    /// <summary>The maximum length of an encrypted key share in base64. A real one is far shorter.</summary>
    private const int EnvelopeLimit = 4_096;

    /// <summary>
    /// Records the centre's or the supervisor's approval to print the sealed letter that lists the drawn experts. The
    /// approval includes the approver's key share for the letter.
    /// </summary>
    public static Decision<DrawEvent> Send(Draw state, CommandEnvelope<DrawCommand> act, SendToPrinter c)
    {
        var holder = HolderOf(act.Actor);
        var isEnvelope = c.Envelope is { Length: > 0 and <= EnvelopeLimit } && StrictBase64.TryDecode(c.Envelope, out _);
        var refusal = state.Letter is null ? DrawRefusal.LetterMissing
            : CheckPrinter(c.Printer) ?? (isEnvelope ? CheckApproval(state.Copy, holder, c.Printer, c.Reason) : DrawRefusal.NamesHalfWrong);
        var (number, reason) = NextCopy(state.Copy, c.Reason);
        return refusal is not null ? refusal
            : new LetterHalfSent(number, holder, c.Printer, reason, c.Envelope) { At = act.ReceivedAt, By = act.Actor };
    }

    public static Decision<DrawEvent> RecordStep(Draw state, CommandEnvelope<DrawCommand> act, int number, LetterStep step, string? text) =>
        CheckStep(state.Copy, number, step, text) is { } refusal ? refusal
        : step == LetterStep.Opened && act.ReceivedAt < state.Terms!.Meeting - DrawRules.UnsealingTime
            ? DrawRefusal.UnsealTooEarly.With("from", UtcText.Of(state.Terms.Meeting - DrawRules.UnsealingTime))
        : new LetterNoted(number, step, NeedsText(step) ? text : null) { At = act.ReceivedAt, By = act.Actor };

    /// <summary>
    /// Returns the caller's number as a key-share holder: 1 for the centre, 2 for the supervisor, or 0 for anyone else.
    /// </summary>
    public static int HolderOf(Actor actor) => KeyShareSealedFile.Keepers.IndexOf(actor.Role) + 1;

    public static bool MayApprove(LetterCopy? copy, int holder) =>
        holder > 0 && (copy is not { IsOver: false } || !copy.Halves.ContainsKey(holder));

    /// <summary>
    /// Returns which numbered copy of the sealed letter the next print approval is for. If that approval starts a
    /// reprint, also returns the given reason for reprinting.
    /// </summary>
    public static (int Number, string? Reason) NextCopy(LetterCopy? copy, string? reason) =>
        copy is { IsOver: true } ? (copy.Number + 1, reason) : (copy?.Number ?? 1, null);

    public static Refusal? CheckPrinter(string printer) =>
        SignedStatementVerifier.ReadCertificate(printer) is not { } certificate ? SignatureRefusal.CertificateMalformed
        : certificate.Usage.HasFlag(CertificateUsage.Encrypt) ? null
        : SignatureRefusal.CertificateUsage.With("expected", CertificateUsage.Encrypt);

    public static Refusal? CheckApproval(LetterCopy? copy, int holder, string printer, string? reason)
    {
        if (!MayApprove(copy, holder))
        {
            return DrawRefusal.LetterSentAlready;
        }

        if (copy is { IsOver: false }
            && SignedStatementVerifier.IdOf(copy.Printer) != SignedStatementVerifier.IdOf(printer))
        {
            return DrawRefusal.LetterPrinterOther;
        }

        if (copy is { IsOver: true } && !DrawRules.IsReason(reason))
        {
            return DrawRefusal.DrawReasonNeeded;
        }

        return null;
    }

    public static Refusal? CheckStep(LetterCopy? copy, int number, LetterStep step, string? text) =>
        copy?.Number != number || !CanMoveTo(copy, step) ? DrawRefusal.LetterStepOther
        : NeedsText(step) && !DrawRules.IsReason(text) ? DrawRefusal.DrawReasonNeeded
        : null;

    public static bool NeedsText(LetterStep step) => step is LetterStep.Failed or LetterStep.HandedOver;

    public static LetterCopy ApplyApproval(LetterCopy? last, LetterCopy approved, int holder, string? envelope)
    {
        var copy = last?.Number == approved.Number ? last : approved;
        return copy with { Halves = copy.Halves.SetItem(holder, envelope ?? "") };
    }

    public static LetterCopy? ApplyStep(LetterCopy? copy, LetterNoted note) => copy?.Number == note.Number ? copy with { Last = note } : copy;

    /// <summary>
    /// Whether the print job for one copy of a sealed letter may move to the given status. It may be marked as failed
    /// even before printing starts. Otherwise an unavailable printing computer would block all further copies.
    /// </summary>
    private static bool CanMoveTo(LetterCopy copy, LetterStep step) => step switch
    {
        LetterStep.Printing => copy is { IsReady: true, Last: null },
        LetterStep.Printed => copy.Last?.Step == LetterStep.Printing,
        LetterStep.Failed => !copy.IsOver,
        LetterStep.HandedOver => copy.Last?.Step == LetterStep.Printed,
        _ => copy.Last?.Step is LetterStep.Printed or LetterStep.HandedOver,
    };
}
