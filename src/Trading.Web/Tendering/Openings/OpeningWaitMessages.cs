using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Tendering.Openings;

/// <summary>
/// Builds the messages that say whom a bid opening is waiting for. They reveal nothing beyond what the viewer can
/// already see in the opening room.
/// </summary>
internal static class OpeningWaitMessages
{
    public const int NamesShown = 5;

    /// <summary>
    /// Returns the message shown between the deadline and the opening. It names every custodian, because the viewer
    /// cannot yet see who has signed.
    /// </summary>
    public static WaitingStatusMessage BeforeOpening(TenderView tender, LotView lot, int quorum, PageLocalizer texts)
    {
        if (tender.IsDeadlineHeld == true)
        {
            return new(texts["等待招标人决定是否顺延投标截止时间"], null, texts["请主持人电话联系招标人。"]);
        }

        if (lot.AwaitsOpeningTime == true)
        {
            return new(texts["等待主持人通知新的开标时间"], null, texts["暂停已经解除，原定的开标时间已过。"]);
        }

        return new(
            texts["等待保管人签署名单（{0}中的 {1} 名），再由主持人开始开标", WaitingStatusMessage.Join(tender.Custodians.Select(one => one.Name), texts), quorum],
            lot.NewOpening ?? tender.Schedule?.Opening,
            texts["请主持人电话联系保管人进入开标室。人数凑不齐的，由交易中心组织科与监督人员处理保管人缺席；有异议未答复的，须先答复。"]);
    }

    /// <summary>
    /// Returns the audience's waiting message. It names no bidder, so that it stays the same throughout the decryption
    /// window.
    /// </summary>
    public static WaitingStatusMessage ForAudience(OpeningView opening, PageLocalizer texts) => new(
        texts["等待各投标人解密，再由主持人截止"], opening.WindowEnds, texts["到时仍未解密的，由交易中心组织科与监督人员依法认定责任，其余投标文件照常开启。"]);

    /// <summary>After a restart, nobody else can act until the session key is restored.</summary>
    public static WaitingStatusMessage ForKeyRecovery(PageLocalizer texts) => new(
        texts["系统已重启，等待见证人员与监督人员恢复开标"], null, texts["请主持人电话联系这两人。恢复之前，投标人和保管人都无法解密。"]);

    /// <summary>Returns the waiting message during the opening; null once the opening record is confirmed.</summary>
    public static WaitingStatusMessage? DuringOpening(
        OpeningView opening, Func<PartyId, string> nameOf, DateTimeOffset now, PageLocalizer texts) =>
        opening.Phase switch
        {
            OpeningPhase.BidderRelease => ForBidders(opening, nameOf, now, texts),
            OpeningPhase.WindowShutting => ForCustodians(opening, one => one.SignedWindowShut, texts),
            OpeningPhase.CustodianRelease => ForCustodians(opening, one => one.Released, texts),
            OpeningPhase.Confirmed => null,
            _ when opening.Objections.Any(one => one.Answer is null) =>
                new(texts["等待招标人答复异议"], null, texts["招标人不在场的，由招标代理机构或者主持人答复。"]),
            _ => new(
                texts["等待{0}确认开标记录", WaitingStatusMessage.Join(Unconfirmed(opening).Select(one => texts[one]), texts)], null,
                texts["本人不在的，由有同一角色的同事签字。投标人不签字，不影响开标。"]),
        };

    private static WaitingStatusMessage ForBidders(
        OpeningView opening, Func<PartyId, string> nameOf, DateTimeOffset now, PageLocalizer texts)
    {
        var late = opening.Rows
            .Where(row => row.State is RowState.Waiting or RowState.Fetched or RowState.ReleaseBad)
            .ToArray();
        var names = WaitingStatusMessage.Join(late.Take(NamesShown).Select(row => nameOf(row.Bidder)), texts)
            + (late.Length > NamesShown ? "…" : "");
        if (late.Length == 0 && now >= opening.WindowEnds)
        {
            return new(texts["等待主持人截止解密"], null, texts["解密时限已过，请主持人点击“截止解密”；主持人不在的，由交易中心组织科办理。"]);
        }

        if (late.Length == 0)
        {
            return new(texts["等待主持人截止解密"], opening.WindowEnds, texts["主持人不在的，到时由系统截止。"]);
        }

        var haveAllWindowsEnded = now >= opening.WindowEnds && !late.Any(row => now < row.OwnWindowEnds);
        if (haveAllWindowsEnded)
        {
            return new(
                texts["解密时限已过，等待交易中心组织科与监督人员认定未解密的责任：{0}", names], null,
                texts["两方在各自的待办中认定，一致之后开标继续。主持人可以电话提醒。"]);
        }

        return new(
            texts["等待 {0} 家投标人解密：{1}", late.Length, names], late.Max(row => row.OwnWindowEnds ?? opening.WindowEnds),
            texts["到时仍未解密的，由交易中心组织科与监督人员依法认定责任，其余投标文件照常开启。"]);
    }

    private static WaitingStatusMessage ForCustodians(OpeningView opening, Func<CustodianLock, bool> isDone, PageLocalizer texts)
    {
        var needed = opening.Quorum - opening.Locks.Count(isDone);
        var names = WaitingStatusMessage.Join(opening.Locks.Where(one => !isDone(one)).Select(one => one.Name), texts);
        return needed <= 0
            ? new(texts["等待系统开启投标文件"], null, texts["有文件打不开的，请其余保管人也进入开标室解密。"])
            : new(
                texts["等待保管人解密（{0}中还需 {1} 名）", names, needed], null,
                texts["请保管人打开本页，中断的步骤会自动继续。人数凑不齐的，由交易中心组织科与监督人员处理保管人缺席。"]);
    }

    private static IEnumerable<string> Unconfirmed(OpeningView opening)
    {
        var roles = opening.Confirmations.Where(one => one.RecordSm3 == opening.RecordSm3).Select(one => one.Role).ToArray();
        if (!roles.Any(role => role is Role.Organisation or Role.Agency))
        {
            yield return "主持人";
        }

        if (!roles.Contains(Role.Attestation))
        {
            yield return "见证人员";
        }
    }
}
