using System.Collections.Immutable;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;

namespace Trading.Grains.Draws;

/// <summary>通知: rules for calling experts in the order drawn and recording their replies.</summary>
internal static class ExpertCallRules
{
    public static Decision<DrawEvent> Notify(Draw state, CommandEnvelope<DrawCommand> act, int position) =>
        !state.Waiting.Contains(position) ? DrawRefusal.SeatNotCalled
        : state.Told.ContainsKey(position) ? DrawRefusal.SeatToldAlready
        : new SeatTold(position) { At = act.ReceivedAt, By = act.Actor };

    /// <summary>
    /// Records a drawn expert's reply. Declining or not replying is final, but an acceptance can be cancelled. Two
    /// outcomes may be recorded only by the system, which alone knows them: the expert works for a bidder, or was
    /// picked in an earlier draw. The system also records missed reply deadlines.
    /// </summary>
    public static Decision<DrawEvent> RecordReply(Draw state, CommandEnvelope<DrawCommand> act, NoteAnswer c)
    {
        var isSystem = act.Actor.Role == Role.Platform;
        var isTimeout = isSystem && c.Answer == SeatAnswer.Silent;
        var isSystemOnlyAnswer = c.Answer is SeatAnswer.Recused or SeatAnswer.DrawnBefore;
        if (!isTimeout && isSystemOnlyAnswer != isSystem)
        {
            return DrawRefusal.DrawRoleOther.With("role", act.Actor.Role);
        }

        if (!state.Called.Contains(c.Place))
        {
            return DrawRefusal.SeatNotCalled;
        }

        if (state.Answers.GetValueOrDefault(c.Place) is { } before)
        {
            var cancelsAcceptance = !isTimeout && before.Answer == SeatAnswer.Accepts && c.Answer != SeatAnswer.Accepts;
            if (!cancelsAcceptance)
            {
                return DrawRefusal.SeatAnsweredAlready;
            }
        }

        if (isTimeout && !state.Awaited.Any(one => one.Place == c.Place && one.Until <= act.ReceivedAt))
        {
            return DrawRefusal.AnswerTimeRuns;
        }

        var needsReason = c.Answer == SeatAnswer.Declines;
        if (needsReason != DrawRules.IsReason(c.Reason))
        {
            return DrawRefusal.DrawReasonNeeded;
        }

        return new SeatAnswered(c.Place, c.Answer, c.Reason)
        {
            At = act.ReceivedAt, By = act.Actor, SitsElsewhere = isSystem ? c.SitsElsewhere : null,
        };
    }

    /// <summary>
    /// Records an unanswered phone call. The expert is called once more (无人接听的再打一次), and after a second unanswered call
    /// the next reserve is called.
    /// </summary>
    public static Decision<DrawEvent> RecordUnansweredCall(Draw state, CommandEnvelope<DrawCommand> act, int position)
    {
        if (!state.Waiting.Contains(position))
        {
            return DrawRefusal.SeatNotCalled;
        }

        var tried = new SeatTried(position) { At = act.ReceivedAt, By = act.Actor };
        return state.Tries.GetValueOrDefault(position) + 1 < DrawRules.CallAttempts ? tried
            : ImmutableArray.Create<DrawEvent>(tried, new SeatAnswered(position, SeatAnswer.Silent, null) { At = act.ReceivedAt, By = act.Actor });
    }

    /// <summary>
    /// Undoes an expert's reply that was recorded by mistake. This is allowed only for a short time, and not once a
    /// replacement expert has been notified.
    /// </summary>
    public static Decision<DrawEvent> Undo(Draw state, CommandEnvelope<DrawCommand> act, int position)
    {
        if (!state.Undoable(act.ReceivedAt).Any(one => one.Place == position))
        {
            return DrawRefusal.UndoTooLate;
        }

        return new AnswerUndone(position) { At = act.ReceivedAt, By = act.Actor };
    }

    public static Decision<DrawEvent> Remind(Draw state, CommandEnvelope<DrawCommand> act, int position) =>
        state.Accepted.Contains(position) && !state.Reminded.Contains(position)
            ? new SeatReminded(position) { At = act.ReceivedAt, By = act.Actor } : DrawRefusal.SeatNotCalled;

    public static Decision<DrawEvent> Dismiss(Draw state, CommandEnvelope<DrawCommand> act, int position) =>
        state.ToDismiss.Contains(position) ? new SeatDismissed(position) { At = act.ReceivedAt, By = act.Actor } : DrawRefusal.SeatNotCalled;
}
