using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Experts;

/// <summary>Records that an expert served on a committee.</summary>
[Act("记载参加评审", "Notes that an expert took its seat on a committee.", IsAutomatic = true)]
[By(Role.Platform)]
public sealed record NoteMeeting(ExpertNumber Number, HeldMeeting Meeting) : ExpertCommand
{
    internal override Decision<ExpertEvent> Decide(ExpertPool pool, CommandEnvelope<ExpertCommand> act) => pool.Members.ContainsKey(Number)
        ? new MeetingNoted(Number, Meeting) { At = act.ReceivedAt, By = act.Actor }
        : ExpertRefusal.ExpertUnknown.With("expert", Number);
}

/// <summary>An expert's service on an evaluation committee was recorded (参加评审).</summary>
[Title("记载参加评审", "Attendance at an evaluation recorded")]
[Visible(Visibility.Restricted)]
public sealed record MeetingNoted(ExpertNumber Number, HeldMeeting Meeting) : ExpertEvent
{
    internal override ExpertPool Evolve(ExpertPool pool) => pool.Change(Number, member => member with { Meetings = member.Meetings.Add(Meeting) });
}
