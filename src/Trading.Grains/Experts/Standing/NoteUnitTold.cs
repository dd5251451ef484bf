using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Experts;

/// <summary>
/// Records that the organisation that recommended an expert was notified of the disqualification (通报入库推荐单位;
/// 招标投标领域信用管理暂行办法 第十二条).
/// </summary>
/// <param name="Notice">The number of the public notice in this pool.</param>
/// <param name="Unit">The name of the notified organisation, on a single line.</param>
[Act("登记已通报推荐单位", "Records that a disqualified expert's recommending organisation was notified.")]
[By(Role.Attestation)]
public sealed record NoteUnitTold(int Notice, string Unit, DateOnly Day) : ExpertCommand
{
    internal override Decision<ExpertEvent> Decide(ExpertPool pool, CommandEnvelope<ExpertCommand> act) =>
        pool.Disqualified.FirstOrDefault(one => one.Number == Notice && one.Told is null) is not { } notice
            ? ExpertRefusal.DisqualificationUnknown.With("notice", Notice)
        : !Expert.IsLine(Unit) || Day < BeijingDay.Of(notice.At) || Day > BeijingDay.Of(act.ReceivedAt) ? ExpertRefusal.UnitNoteWrong
        : new UnitTold(Notice, Unit, Day) { At = act.ReceivedAt, By = act.Actor };
}

[Title("已通报推荐单位", "Recommending organisation notified")]
[Visible(Visibility.Restricted)]
public sealed record UnitTold(int Notice, string Unit, DateOnly Day) : ExpertEvent
{
    internal override ExpertPool Evolve(ExpertPool pool) =>
        pool with { Disqualified = [.. pool.Disqualified.Select(one => one.Number == Notice ? one with { Told = Day, Unit = Unit } : one)] };
}
