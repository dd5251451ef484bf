using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Typing;

namespace Trading.Grains.Duties;

/// <summary>Replaces a centre's rights-and-duties notice for one audience, such as bidders (修订权利义务告知清单).</summary>
/// <param name="BasedOn">The version that was edited.</param>
/// <param name="Centre">The centre whose notice is revised; null for the caller's own centre.</param>
[Act("修订权利义务告知清单", "Publishes a new version of one group's rights-and-duties notice.")]
[By(Role.Reception)]
public sealed record ReviseDuties(
    DutyAudience Audience, int BasedOn, ImmutableArray<DutyItem> Items, string Reason, CentreId? Centre = null) : DutyCommand
{
    public const int ItemLimit = 50;
    public const int TextLimit = 300;

    internal override Decision<DutyNoticeEvent> Decide(DutyNoticeState lists, CommandEnvelope<DutyCommand> act)
    {
        if (CentreRefusal.Check(Centre, act.Actor) is { } elsewhere)
        {
            return elsewhere;
        }

        if (lists.RevisionsOf(Centre, Audience).Any(revision => revision.Version > BasedOn))
        {
            return DutyNoticeRefusal.DutyListChanged;
        }

        if (!lists.Has(BasedOn) || !IsValid())
        {
            return DutyNoticeRefusal.DutyListInvalid;
        }

        if (Items.SequenceEqual(lists.Items(Centre, Audience, lists.Version)))
        {
            return DutyNoticeRefusal.DutyListUnchanged;
        }

        return new DutiesRevised(
            lists.Version + 1, Audience, Items, Reason, Centre) { At = act.ReceivedAt, By = act.Actor };
    }

    private bool IsValid() =>
        Enum.IsDefined(Audience) && UserInputParser.IsLine(Reason, TextLimit) && Items is { IsDefaultOrEmpty: false, Length: <= ItemLimit }
        && Items.All(item => item is not null && Enum.IsDefined(item.Kind)
            && UserInputParser.IsLine(item.Text, TextLimit) && UserInputParser.IsLine(item.Article, TextLimit));
}

[Title("修订权利义务告知清单", "Rights-and-duties notice revised")]
public sealed record DutiesRevised(
    int Version, DutyAudience Audience, ImmutableArray<DutyItem> Items, string Reason, CentreId? Centre = null) : DutyNoticeEvent
{
    internal override DutyNoticeState Evolve(DutyNoticeState lists) => new(lists.Revisions.Add(this));
}
