using Trading.Application.Platform;
using Trading.Application.Platform.Inboxes;
using Trading.Grains.Credit;
using Trading.Grains.Law;
using Trading.Grains.Papers;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Application.Parties;

/// <summary>
/// Builds the inbox items for renewing expiring certificates, confirming users' replacement keys, verifying company
/// credentials and loading today's public credit lists.
/// </summary>
internal sealed class PartyInbox(
    ICentreKeys keys, IPendingKeySuccessionIndex successions, UserDirectory people, IPendingCredentialIndex credentials,
    ICreditLists credit, IRunningTenders running, IGrainFactory grains,
    TimeProvider clock) : IInboxSource
{
    public async Task<IEnumerable<InboxItem>> Of(CurrentUser visitor, CancellationToken cancellation)
    {
        var (now, role) = (clock.GetUtcNow(), visitor.Roles.FirstOrDefault(Role.Public));
        var found = CertificateExpiryWarning.Of(visitor, keys, now).Select((warning, index) => RenewalItem(warning, index, role, now)).ToList();
        if ((await PendingKeySuccessions.ListPending(successions, people, visitor.Roles, now, cancellation)).Length is > 0 and var asked)
        {
            found.Add(new InboxItem("confirm_succession", role, InboxSubject.General, "待确认的密钥接替", "/successions")
            {
                Or = ["turn_down_succession"], Count = asked, Sentence = "有人换了新密钥，等您核对本人之后签名确认。", Button = "去确认",
            });
        }

        if (visitor.Is(Role.Reception) && credentials.Companies.Sum(one => one.Count) is > 0 and var entered)
        {
            found.Add(new InboxItem("review_paper", Role.Reception, InboxSubject.General, "核验企业资料", "/papers")
            {
                Count = entered, Sentence = "与原件核对之后，单位每次投标都可以直接使用。", Button = "去核验",
            });
        }

        if (visitor.Is(CreditRegisterRules.ListLoaderRole) && await CreditListReminder(now) is { } lists)
        {
            found.Add(lists);
        }

        return found;
    }

    private static InboxItem RenewalItem(CertificateExpiryWarning warning, int index, Role role, DateTimeOffset now) => new(
        "renew_certificate", role, InboxSubject.General, warning.NotAfter <= now ? "证书已经到期" : "证书即将到期", warning.IsCentres ? "/desk" : "/me/certificates")
    {
        Part = FormattableString.Invariant($"{index}"),
        Detail = warning.Name,
        Due = warning.NotAfter,
        Button = warning.IsCentres ? null : "我的证书",
        Sentence = warning.IsCentres
            ? "这是中心自身使用的证书：到期之后，中心不再用它签名，回执和档案都要等待续期。请向颁发机构续期，并由运维人员换上。"
            : "请向颁发机构续期。同一把密钥的新证书，登录时自动登记；换了新密钥的，请在旧证书到期之前添加并接替。加密密钥到期后也要保管好：已封的投标文件仍由它打开。",
    };

    /// <summary>
    /// Returns a reminder to load today's credit lists, or null if none is needed. A list is valid only on the day it
    /// was obtained, and is needed during evaluation and award. The reminder is optional in a centre that never loads
    /// lists, because its users check bidders manually.
    /// </summary>
    private async Task<InboxItem?> CreditListReminder(DateTimeOffset now)
    {
        var (loaded, today) = (credit.Book.Lists.Values.ToDictionary(list => list.List, list => list.Taken), BeijingDay.Of(now));
        var (isOld, isNeeded) = (loaded.Values.Any(day => day != today), false);
        foreach (var tender in running.All)
        {
            isNeeded = isNeeded || (await grains.GetGrain<ITenderGrain>(tender.Id.Value).View() is { } view
                && view.Lots.Any(lot => lot.Stage is LotStage.Evaluating or LotStage.CandidatesPublished)
                && CreditRulePack.Current.RequiredLists(view.Rules.Kind).Any(list => loaded.GetValueOrDefault(list.Id) != today));
        }

        return !isOld && !isNeeded
            ? null
            : new InboxItem(
                "load_credit_list", CreditRegisterRules.ListLoaderRole, InboxSubject.General, "载入信用名单",
                "/credit#load_credit_list")
            {
                IsOptional = !(isOld && isNeeded), Sentence = "名单不是今天的，不能据此认定；当天有资格审查、评标或者定标的，请载入今天的。", Button = "去载入",
            };
    }
}
