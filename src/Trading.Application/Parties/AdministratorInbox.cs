using System.Text.Json;
using Trading.Application.Platform;
using Trading.Application.Platform.Inboxes;
using Trading.Grains.Parties;
using Trading.Grains.Revocations;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Application.Parties;

/// <summary>Inbox items for administrators: users without a role, absence cover, administrator replacements and overdue CRLs.</summary>
internal sealed class AdministratorInbox(
    IRecentPartyChanges newPeople,
    UserDirectory people,
    ICentreKeys keys,
    ICertificateRevocations revocations,
    TimeProvider clock) : IInboxSource
{
    public async Task<IEnumerable<InboxItem>> Of(CurrentUser visitor, CancellationToken cancellation)
    {
        if (!RoleRules.AdministratorRoles.Any(visitor.Is))
        {
            return CoverItems(visitor);
        }

        var (now, role) = (clock.GetUtcNow(), RoleRules.AdministratorRoles.First(visitor.Is));
        var duties = AdministratorTasks.Of(visitor, now);
        return
        [
            .. role == Role.SecurityAdministrator ? await RoleGrantItems(now, cancellation) : [],
            .. CoverItems(visitor),
            .. from deputy in visitor.Party.Certificates
               where role == Role.AuditAdministrator && deputy is { RequestedCover: not null, RevokedAt: null }
               select new InboxItem("confirm_cover", role, InboxSubject.General, "复核代岗", "/admin/administrators")
               {
                   Part = $"{deputy.Id}", Detail = deputy.Name, Or = ["end_cover"], Sentence = "审计管理员复核之后，代岗才生效。", Button = "去确认",
               },
            .. from one in duties.ToConfirm
               let number = FormattableString.Invariant($"{one.Number}")
               select new InboxItem("confirm_replacement", role, InboxSubject.General, "待确认：更换{0}", $"/admin/administrators#replacement-{number}")
               {
                   Part = number, TitleWord = RoleLabels.Of(one.Office), Detail = one.Reason, Or = ["withdraw_replacement"], Due = one.Until,
                   Sentence = "另一名管理员已经申请；您确认之后一次办结。", Button = "去确认",
               },
            .. from one in duties.Ending
               select new InboxItem(
                   "ask_replacement", role, InboxSubject.General, one.Holder.IsGoodAt(now) ? "{0}的证书即将到期" : "{0}的证书已经到期",
                   $"/admin/administrators#{JsonNamingPolicy.SnakeCaseLower.ConvertName(one.Office.ToString())}")
               {
                   Part = $"{one.Holder.Id}", TitleWord = RoleLabels.Of(one.Office), Detail = one.Holder.Name, Due = one.Holder.NotAfter,
                   Sentence = "到期之后持有人不能登录。请先添加新证书，再由另外两员共同更换。", Button = "去更换",
               },
            .. from missed in (await revocations.GetOverdueSources()).Index()
               select new InboxItem("mend_revocations", role, InboxSubject.General, "取不到证书吊销列表", "/desk")
               {
                   Part = FormattableString.Invariant($"{missed.Index}"),
                   Detail = $"{missed.Item.Address} {missed.Item.Cause}", Due = missed.Item.At, Button = null,
                   Sentence = "颁发机构的吊销列表一直没有更新，平台继续使用上一份列表，所有人照常办理。请与颁发机构核对地址，由运维人员修改 Revocations:Lists。",
               },
        ];
    }

    /// <summary>
    /// Returns an inbox item for each deputy who is covering for an absent colleague, if the user may end that
    /// arrangement.
    /// </summary>
    private static IEnumerable<InboxItem> CoverItems(CurrentUser visitor) =>
        from deputy in visitor.Party.Certificates
        let isOwn = deputy.Id == visitor.Person.Certificate
        let isAuditor = visitor.Is(Role.AuditAdministrator)
        where deputy is { Cover: not null, RevokedAt: null } && (isOwn || visitor.Is(Role.SecurityAdministrator) || isAuditor)
        let address = isOwn ? "/me/certificates" : isAuditor ? "/admin/administrators" : $"/admin/parties/{visitor.Id}"
        select new InboxItem("end_cover", visitor.Roles[0], InboxSubject.General, "结束代岗", address)
        {
            Part = $"{deputy.Id}", Detail = deputy.Name, IsOptional = true,
            Sentence = "同事返岗，并且代岗期间开始的抽取、开标和评标都结束之后，请结束代岗。",
        };

    /// <summary>
    /// Returns inbox items for newly registered users who have no role yet. Bidders are skipped because their role is
    /// implicit, and the centre's own keys because they belong to no user.
    /// </summary>
    private async Task<List<InboxItem>> RoleGrantItems(DateTimeOffset now, CancellationToken cancellation)
    {
        var (found, settled) = (new List<InboxItem>(), new List<RecentPartyChange>());
        foreach (var changed in newPeople.All)
        {
            var party = await people.View(changed.Party, cancellation);
            var count = party is null or { Kind: PartyKind.Bidder } ? 0 : party.Certificates.Count(one =>
                one.Company is null && one.Roles.All(role => role == Role.Bidder) && party.IsPerson(one.Id) && now - one.AddedAt < RecentPartyChange.Retention
                && one.Id != keys.SigningCertificate.Id && one.Id != keys.LogCertificate.Id);
            if (count == 0)
            {
                settled.Add(changed);
                continue;
            }

            found.Add(new InboxItem("grant_role", Role.SecurityAdministrator, InboxSubject.General, "授予角色", $"/admin/parties/{changed.Party}")
            {
                Part = changed.Party.Value, Detail = party!.Name, Count = count, Or = ["revoke_certificate"], Sentence = "已经登记，还没有角色：核对身份之后授予。", Button = "去授予",
            });
        }

        await newPeople.MarkHandled(settled);
        return found;
    }
}
