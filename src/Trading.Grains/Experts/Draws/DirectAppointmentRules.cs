using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Records;

namespace Trading.Grains.Draws;

/// <summary>
/// Rules for appointing experts directly instead of drawing them (直接确定). This needs a statutory ground and the
/// supervisor's approval.
/// </summary>
internal static class DirectAppointmentRules
{
    /// <summary>
    /// Direct appointment is allowed only on statutory grounds (招标投标法实施条例 第四十六条、第四十七条).
    /// </summary>
    public static Decision<DrawEvent> Request(Draw state, CommandEnvelope<DrawCommand> act, AskAppointment c) =>
        ExpertAppointmentRulePack.For(state.Terms!.Kind).Find(c.Case) is not { } known ? DrawRefusal.AppointmentCaseOther
        : !DrawRules.IsReason(c.Reason) ? DrawRefusal.DrawReasonNeeded
        : new AppointmentAsked(known.Id, known.Source, c.Reason) { At = act.ReceivedAt, By = act.Actor };

    public static Decision<DrawEvent> Approve(Draw state, CommandEnvelope<DrawCommand> act, AgreeToAppointment c)
    {
        if (state.Appointment is not { } asked)
        {
            return DrawRefusal.NothingAsked;
        }

        var terms = DirectAppointmentTerms.Of(state.Id, asked).ToDigest();
        if (c.Terms != terms)
        {
            return DrawRefusal.DrawTermsOther;
        }

        if (c.Signed is null)
        {
            return SignatureRefusal.SignatureMissing;
        }

        if (c.Signed.Check(act.Actor, act.ReceivedAt, RecordSubject.Draw, state.Id.Value, terms) is { } wrong)
        {
            return wrong;
        }

        return ImmutableArray.Create<DrawEvent>(
            new AppointmentAgreed(c.Signed) { At = act.ReceivedAt, By = act.Actor },
            new DrawEnded(DrawRules.ExpertsAppointed, Reason: asked.Reason) { At = act.ReceivedAt, By = act.Actor });
    }

    public static Decision<DrawEvent> Refuse(Draw state, CommandEnvelope<DrawCommand> act, string? reason) =>
        state.Appointment is null ? DrawRefusal.NothingAsked
        : DrawRules.IsReason(reason) ? new AppointmentRefused(reason) { At = act.ReceivedAt, By = act.Actor } : DrawRefusal.DrawReasonNeeded;
}
