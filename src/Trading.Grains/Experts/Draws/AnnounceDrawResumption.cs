using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Outages;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;

namespace Trading.Grains.Draws;

/// <summary>Announces when the time limits that an outage stopped start again, each in full.</summary>
/// <param name="From">A time in working hours; null for the earliest allowed.</param>
public sealed record AnnounceDrawResumption(DateTimeOffset? From = null) : DrawCommand
{
    internal Decision<DrawEvent> Decide(Draw draw, CommandEnvelope<DrawCommand> act)
    {
        if (draw.Paused is not { } paused || !InterruptDraw.IsPaused(draw))
        {
            return OutageRefusal.NotPaused;
        }

        // A draw records no calendar, so a replay can check only the notice.
        var start = ServiceOutage.Later(act.ReceivedAt + FairTime.Notice, From);
        if (act.Law is { } law && paused.CheckResumption(From, law.Calendar, act.ReceivedAt, out start) is { } refusal)
        {
            return refusal;
        }

        var answers = draw.Awaited.Select(one => one with { Until = PausedClock.Restart(one.Until, start) });
        return new DrawResumptionAnnounced(start, [.. answers]) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <param name="Answers">The new reply deadline of each expert who has not yet replied.</param>
[Title("公告恢复时间（专家抽取）", "Resumption announced (draw)")]
[ReplayCheck("stops")]
public sealed record DrawResumptionAnnounced(DateTimeOffset From, ImmutableArray<AwaitedAnswer> Answers) : DrawEvent
{
    internal Draw Evolve(Draw draw) => DrawInterrupted.WithAnswers(draw, Answers) with
    {
        Paused = draw.Paused is { } paused ? paused with { ResumesAt = From } : null,
        Rounds = draw.Rounds.MoveDeadline(end => PausedClock.Restart(end, From)),
    };
}
