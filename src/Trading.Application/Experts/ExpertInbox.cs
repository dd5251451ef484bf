using Trading.Application.Parties;
using Trading.Application.Platform.Inboxes;
using Trading.Grains.Draws;
using Trading.Grains.Experts;
using Trading.Grains.Shell;

namespace Trading.Application.Experts;

/// <summary>Inbox items of expert pools, as counts only. Names appear on the pool's page, where access is logged.</summary>
internal sealed class ExpertInbox(IGrainFactory grains, IExpertDrawIndex draws, TimeProvider clock) : IInboxSource
{
    public async Task<IEnumerable<InboxItem>> Of(CurrentUser visitor, CancellationToken cancellation)
    {
        var (found, now) = (new List<InboxItem>(), clock.GetUtcNow());
        foreach (var pool in visitor.Is(Role.Expert) ? draws.Pools : [])
        {
            var own = await grains.GetGrain<IExpertPoolGrain>(pool).OwnFor(visitor.As(Role.Expert));
            found.AddRange(
                from refusal in own?.Refusals ?? []
                select new InboxItem("dispute_refusal", Role.Expert, InboxSubject.General, "您被记录为不参加评审", "/expert")
                {
                    Part = refusal.Id, IsOptional = true, Sentence = "属实的，不必办理。", Button = "查看",
                });
        }

        foreach (var actor in visitor.Roles.Where(role => role is Role.Reception or Role.Attestation).Select(visitor.As))
        {
            foreach (var pool in draws.Pools)
            {
                var grain = grains.GetGrain<IExpertPoolGrain>(pool);
                var address = $"/experts?pool={Uri.EscapeDataString(pool)}";
                if (await grain.ViewFor(actor, words: null, page: 1, PoolList.Waiting, count: 1) is { } page)
                {
                    found.AddRange(OfPeople(page, actor.Role, InboxSubject.OfPool(pool), address).Where(item => item.Count > 0));
                }

                found.AddRange(
                    from notice in actor.Role == Role.Attestation ? await grain.Disqualified(withUnits: true) : []
                    where notice.Told is null
                    select new InboxItem(
                        "note_unit_told", actor.Role, InboxSubject.OfPool(pool), "通报推荐单位",
                        FormattableString.Invariant($"/experts/disqualified?pool={pool}&notice={notice.Number}"))
                    {
                        Part = FormattableString.Invariant($"{notice.Number}"), Detail = notice.Name, Button = "去通报",
                    });
                found.AddRange(
                    from share in await grain.Shares()
                    where share.AgreedAt is null && !share.IsOver(now) && !actor.Is(share.OfferedBy)
                    select new InboxItem("agree_to_share", actor.Role, InboxSubject.OfPool(pool), "同意专家共享", address)
                    {
                        Part = FormattableString.Invariant($"{share.Number}"), Or = ["end_share"],
                        Detail = $"{pool} → {share.To}", Sentence = "由提出的人以外的一人同意之后生效。", Button = "去同意",
                    });
            }
        }

        return found;
    }

    private static InboxItem[] OfPeople(ExpertPage page, Role role, InboxSubject pool, string address) => role == Role.Attestation
        ?
        [
            new("approve_experts", role, pool, "审核专家", $"{address}&list=waiting")
            {
                Or = ["approve_list", "remove_expert"], Count = page.Waiting, Sentence = "审核之前不参加抽取。", Button = "去审核",
            },
            new("approve_experts", role, pool, "复审到期的专家", $"{address}&list=due")
            {
                Part = "due", Or = ["approve_list", "remove_expert"], Count = page.Due, Sentence = "到期之后不再参加抽取。", Button = "去复审",
            },
        ]
        :
        [
            new("invite_experts", role, pool, "邀请专家绑定证书", $"{address}&list=unbound")
            {
                IsOptional = page.BindsFrom is null, Due = page.BindsFrom, Count = page.Unbound, Sentence = "没有绑定证书的专家不能登录评标。", Button = "去邀请",
            },
        ];
}
