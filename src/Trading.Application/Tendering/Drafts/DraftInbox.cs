using Trading.Application.Parties;
using Trading.Application.Platform.Inboxes;
using Trading.Application.Tendering.Tasks;
using Trading.Grains.Drafts;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Application.Tendering.Drafts;

/// <summary>
/// Supplies inbox items for drafts that must be written, registered, signed or published. It queries the tender,
/// because a draft does not record its own publication. The task of publishing a tender notice comes from the tender's
/// inbox source instead.
/// </summary>
internal sealed class DraftInbox(IDraftIndex drafts, IRunningTenders running, IGrainFactory grains, TimeProvider clock)
    : IInboxSource, INextStepSource
{
    private static readonly Role[] Roles = [Role.Tenderee, Role.Agency, Role.Reception, Role.Organisation];

    private static readonly InboxBlockReason NoMandate = new(
        "等招标人签署授权委托书，或者由其本人签名。", "The tenderee must sign a mandate, or sign this itself.");

    public async Task<IEnumerable<InboxItem>> Of(CurrentUser visitor, CancellationToken cancellation)
    {
        var found = new List<InboxItem>();
        foreach (var actor in Roles.Where(visitor.Is).Select(visitor.As))
        {
            var runs = running.All.Select(tender => tender.Id).ToHashSet();
            found.AddRange(await ItemsOf(actor, row => row.Tender is not { } tender || runs.Contains(tender)));
        }

        return found;
    }

    public async Task<IEnumerable<InboxItem>> Of(TenderView tender, Actor owner) => await ItemsOf(owner, row => row.Tender == tender.Id);

    private async Task<List<InboxItem>> ItemsOf(Actor actor, Func<DraftRow, bool> filter)
    {
        var found = new List<InboxItem>();
        foreach (var row in Roles.Contains(actor.Role) ? drafts.ActiveFor(actor).Where(filter) : [])
        {
            if ((row.Kind == DraftKind.Notice ? await OfNotice(row, actor.Role) : await OfAmendment(row, actor)) is { } item)
            {
                found.Add(await WithTerminology(item, row, actor));
            }
        }

        return found;
    }

    private async Task<InboxItem> WithTerminology(InboxItem item, DraftRow row, Actor actor) =>
        await grains.GetGrain<IDraftGrain>(row.Id.Value).ViewFor(actor) is { Started: { } started } && RulePacks.Find(started.RulePack) is { } pack
            ? item with { Matter = item.Matter with { Transaction = pack.Kind, Method = pack.Method } }
            : item;

    private async Task<InboxItem?> OfNotice(DraftRow row, Role role) => (row.State, role) switch
    {
        (DraftState.Writing, Role.Tenderee or Role.Agency) => ToWrite(row, role, "hand_in_draft"),
        (DraftState.HandedIn, Role.Reception) => Item(row, role, "accept_draft", "受理招标文件草稿") with
        {
            Or = ["register_tender", "return_draft"], Sentence = "核对之后登记，或者写明意见退回。", Button = "去受理",
        },
        (DraftState.Accepted, Role.Tenderee or Role.Agency) when await View(row) is { Documents: null } tender =>
            role == Role.Tenderee && tender is { Agency: not null, Mandate: null } ? ToDelegate(row) : ToSign(row, role, tender),
        _ => null,
    };

    private async Task<InboxItem?> OfAmendment(DraftRow row, Actor actor)
    {
        var isOwn = row.State == DraftState.Signed
            ? actor.Role == Role.Organisation
            : row.State == DraftState.Writing && actor.Role is Role.Tenderee or Role.Agency;
        var now = clock.GetUtcNow();
        if (!isOwn || await View(row) is not { Schedule: { } schedule } tender
            || (now >= schedule.Deadline && !tender.IsDeadlineSuspended && tender.IsDeadlineHeld != true)
            || await grains.GetGrain<IDraftGrain>(row.Id.Value).ViewFor(actor) is not { Started.Basis: { } basis } draft
            // Skip the draft if the tender now has a newer schedule than the one that the draft started from. In that
            // case this amendment, or another one based on the same notice, has already been published.
            || ScheduleRecord.Parse(basis.Schedule.Text).Number < schedule.Number)
        {
            return null;
        }

        DateTimeOffset? due = tender.IsDeadlineHeld != true ? schedule.Deadline
            : draft.Signed is { } signed ? TenderView.LatestExtensionTo(ScheduleRecord.Parse(signed.Schedule.Text).Deadline)
            : null;
        return row.State == DraftState.Signed
            ? Item(row, actor.Role, "amend_documents", "发布变更公告") with { Or = ["return_draft"], Due = due, Sentence = "澄清修改已经签名。", Button = "去发布" }
            : !DraftView.Of(draft, now)!.ToSign.IsEmpty ? ToSign(row, actor.Role, tender) with { Due = due }
            : ToWrite(row, actor.Role, "change_fields");
    }

    private Task<TenderView?> View(DraftRow row) => grains.GetGrain<ITenderGrain>(row.Tender!.Value.Value).View();

    private static InboxItem ToWrite(DraftRow row, Role role, string command) =>
        Item(row, role, command, row.IsReturned ? "按退回意见修改" : "继续编制") with { Or = ["discard_draft"], IsOptional = !row.IsReturned, Button = "打开草稿" };

    private static InboxItem ToDelegate(DraftRow row) => Item(row, Role.Tenderee, "sign_mandate", "签署授权委托书") with
    {
        Address = $"/tenders/{row.Tender}#mandate", Or = ["sign_draft"], Button = "去签署",
        Sentence = "签署一次，公告、抽取申请和开标即由代理机构办理；中标人仍由您确定。",
    };

    private static InboxItem ToSign(DraftRow row, Role role, TenderView tender) => Item(
        row, role, "sign_draft", row.Kind == DraftKind.Notice ? "签署招标公告" : "签署澄清修改") with
    {
        Sentence = "签名之后由组织科发布。", Button = "去签名",
        IsOptional = role == Role.Tenderee && tender.Delegates(MandatePower.Notice),
        Wait = role == Role.Agency && !tender.Delegates(MandatePower.Notice) ? NoMandate : null,
    };

    private static InboxItem Item(DraftRow row, Role role, string command, string title) => new(
        command, role,
        row.Tender is { } tender ? InboxSubject.OfTender(tender.Value, row.Name) : new InboxSubject(InboxSubjectKind.Draft, row.Id.Value, row.Name, null),
        title, $"/drafts/{row.Id}")
    {
        Part = row.Id.Value,
    };
}
