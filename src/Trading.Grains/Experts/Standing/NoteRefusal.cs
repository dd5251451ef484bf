using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Experts;

/// <summary>
/// Notes that a draw has an expert down as declining or not answering, so that the expert can check the notifier's word.
/// </summary>
[Act("告知专家应答记录", "Tells an expert that a draw has them down as not coming.", IsAutomatic = true)]
[By(Role.Platform)]
public sealed record NoteRefusal(RecordedRefusal Refusal) : ExpertCommand
{
    internal override Decision<ExpertEvent> Decide(ExpertPool pool, CommandEnvelope<ExpertCommand> act) =>
        pool.Members.ContainsKey(Refusal.Number)
            ? new RefusalNoted(Refusal) { At = act.ReceivedAt, By = act.Actor }
            : ExpertRefusal.ExpertUnknown.With("expert", Refusal.Number);
}

/// <summary>A record that an invited expert will not come. The expert is shown only the meeting time.</summary>
/// <param name="Expert">The expert's party, to whom the message goes.</param>
/// <param name="Id">An opaque id, which does not lead to the draw.</param>
public sealed record RecordedRefusal(
    ExpertNumber Number, PartyId Expert, string Id, TenderId Tender, LotId Lot, DateTimeOffset Meeting)
{
    /// <summary>How long after the meeting the expert can still dispute the record.</summary>
    internal static readonly TimeSpan DisputeTime = TimeSpan.FromDays(7);

    internal DateTimeOffset Until => Meeting + DisputeTime;
}

/// <summary>An expert was told of being recorded as not coming (告知专家应答记录).</summary>
[Title("告知专家应答记录", "Recorded refusal sent to an expert")]
[Visible(Visibility.Restricted)]
public sealed record RefusalNoted(RecordedRefusal Refusal) : ExpertEvent
{
    internal override ExpertPool Evolve(ExpertPool pool) =>
        pool with { Refusals = pool.Refusals.RemoveAll(one => one.Until <= At).Add(Refusal) };
}
