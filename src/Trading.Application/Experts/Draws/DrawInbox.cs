using Trading.Application.Parties;
using Trading.Application.Platform.Inboxes;
using Trading.Application.Tendering.Tasks;
using Trading.Grains.Draws;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Application.Experts.Draws;

/// <summary>Inbox items of expert draws, grouped by tender. The tasks are done in the draw room.</summary>
internal sealed class DrawInbox(DrawTasksQuery tasks, IExpertDrawIndex draws, IRunningTenders running, TimeProvider clock)
    : IInboxSource, INextStepSource
{
    public async Task<IEnumerable<InboxItem>> Of(CurrentUser visitor, CancellationToken cancellation)
    {
        var found = new List<InboxItem>();
        foreach (var actor in visitor.InEachRole.Where(TakesPart))
        {
            found.AddRange(await ItemsOf(actor, [.. draws.Current]));
        }

        return found;
    }

    public async Task<IEnumerable<InboxItem>> Of(TenderView tender, Actor owner) =>
        TakesPart(owner) ? await ItemsOf(owner, [.. draws.Current.Where(room => room.Terms.Tender == tender.Id)]) : [];

    private static bool TakesPart(Actor actor) => DrawParties.Roles.Contains(actor.Role) || actor.Role is Role.Attestation or Role.Notifier;

    private async Task<IEnumerable<InboxItem>> ItemsOf(Actor actor, DrawRoom[] rooms)
    {
        var (now, names) = (clock.GetUtcNow(), new Lazy<Dictionary<TenderId, string>>(() => running.All.ToDictionary(one => one.Id, one => one.Name)));
        return
        [
            .. from form in await tasks.Of(actor, rooms)
               select Item(form.Room, form.Command, form.Role, DrawTaskLabels.Tasks.Title(form.Command)) with
               {
                   // Other commands that also complete the inbox item. commit_secret completes join_draw, because API
                   // clients commit to their random secret without joining the draw first. In the browser, the user
                   // joins and the page then commits automatically.
                   Or = form.Command switch
                   {
                       "join_draw" => ["commit_secret"],
                       "countersign_draw" => ["refuse_terms"],
                       "agree_to_appointment" => ["refuse_appointment"],
                       _ => [],
                   },
                   // Recovering another party's secret is optional while that party still has time to reveal the secret
                   // itself.
                   IsOptional = form.Command == "recover_secret" && now < form.Actions.OthersMayActAt,
                   Sentence = DrawTaskLabels.Tasks.Sentence(form.Command),
               },
            .. from room in await tasks.FindNeedingSupplement(actor, rooms)
               select Item(room, "open_draw", Role.Organisation, "补充抽取专家") with
               {
                   Address = DrawTaskLabels.SupplementAddress(room), Count = room.Missing, Sentence = "候补已经用完，须补充抽取。", Button = "录入补充抽取的条件",
               },
            .. from calls in await tasks.CallsOf(actor, rooms)
               let due = calls.CountDue()
               let count = due > 0 ? due : calls.Awaited.Length
               where count > 0
               select Item(draws.Find(calls.Draw)!.Value.Room, "note_answer", Role.Notifier, "通知专家") with
               {
                   // Show no tender on the item, because the person who calls the experts must not mention it.
                   Matter = InboxSubject.General, Or = ["note_told", "note_reminded", "note_dismissed"], Address = $"/draws/{calls.Draw}/calls", Count = count,
                   Sentence = "只告知时间和地点，不说项目、单位和其他专家。", Button = "去打电话",

                   // Awaited replies need no call, and no rule requires reminding an expert who has accepted.
                   IsOptional = due == calls.ToRemind.Length,
               },
            .. from room in actor.Role is Role.Organisation or Role.Supervisor ? rooms : []
               let opens = room.Terms.Meeting - DrawRules.UnsealingTime
               where room.Stage == DrawStage.Sealed && now < opens && actor.Serves(room.Centre)
               select Item(
                   room,
                   "release_half",
                   actor.Role,
                   DrawTaskLabels.Tasks.Title("release_half")) with
               {
                   Wait = InboxBlockReason.Of(DrawRefusal.UnsealTooEarly, opens)
               },
        ];

        InboxItem Item(DrawRoom room, string command, Role role, string title) =>
            new(
                command, role,
                InboxSubject.OfTender(
                    room.Terms.Tender.Value,
                    names.Value.GetValueOrDefault(room.Terms.Tender, "")) with { Transaction = room.Terms.Kind },
                title, $"/draws/{room.Id}")
            {
                Part = room.Id.Value, Detail = room.Id.Value, Due = room.Terms.Meeting, Button = "进入抽取室",
            };
    }
}
