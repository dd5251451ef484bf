using Trading.Application.Parties;
using Trading.Application.Platform.Inboxes;
using Trading.Grains.Shell;

namespace Trading.Application.Frameworks;

/// <summary>Inbox items for framework agreements, and for shortlists that have no agreement yet.</summary>
internal sealed class FrameworkInbox(UserFrameworksQuery frameworks) : IInboxSource
{
    public async Task<IEnumerable<InboxItem>> Of(CurrentUser visitor, CancellationToken cancellation)
    {
        var all = await frameworks.Of(visitor);
        return
        [
            .. from own in all.Frameworks
               let id = own.Framework.Id
               let matter = new InboxSubject(InboxSubjectKind.Framework, id.Value, own.Framework.Terms.Name, $"/frameworks/{id}")
               from duty in own.Duties
               let task = duty.Task
               select new InboxItem(
                   task.Command, duty.Role, matter, FrameworkLabels.TitleOf(own.Framework, duty, visitor.Id),
                   FrameworkLabels.AddressOf(id, task))
               {
                   Part = FormattableString.Invariant($"{task.Supplier}{task.Number ?? 0}"),
                   Detail = task.Number is { } number ? id.ContractOf(number) : task.Supplier?.Value,
                   Or = FrameworkLabels.AlternativesTo(task),
                   IsOptional = FrameworkLabels.IsOptional(task),
                   Due = task.Due,
                   Article = task.Article,
               },
            .. from tender in all.ToBegin
               select new InboxItem(
                   "begin_framework", tender.Tenderee == visitor.Id ? Role.Tenderee : Role.Agency, InboxSubject.OfTender(tender.Id.Value, tender.Name),
                   "已确定入围供应商，待发布框架协议", $"/tenderee/frameworks/new?tender={tender.Id}")
               {
                   Or = ["supplement_framework"],
               },
        ];
    }
}
