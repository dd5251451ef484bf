using Trading.Application.Parties;
using Trading.Application.Platform.Inboxes;
using Trading.Grains.Parties;
using Trading.Grains.Recordings;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Application.Onsite.Recordings;

/// <summary>
/// Inbox items for recordings: appointing key-share holders, approving playback, re-encrypting keys for a new holder,
/// and fixing problems with storage or camera files.
/// </summary>
internal sealed class RecordingInbox(
    IRecordingService recordings,
    KeyShareHolderCandidateQuery candidates,
    InstalledCentres centres,
    IGrainFactory grains,
    TimeProvider time) : IInboxSource
{
    private const string Article = "发改委令第43号 第二十二条";

    public async Task<IEnumerable<InboxItem>> Of(CurrentUser visitor, CancellationToken cancellation)
    {
        var items = new List<InboxItem>(StorageItems(visitor));
        foreach (var centre in centres.All)
        {
            var holders = recordings.Book.Of(centre.Id);
            if (visitor.Is(Role.SecurityAdministrator)
                && (holders is null
                    ? recordings.NeedsKeyShareHolders(centre.Id)
                    : await NeedsReplacement(holders, cancellation)))
            {
                items.Add(new InboxItem(
                    "appoint_keepers", Role.SecurityAdministrator, InboxSubject.General, holders is null ? "指定录音录像保管人" : "更换录音录像保管人", AddressOf(centre))
                {
                    Part = centre.Word, Article = Article, Sentence = holders is null ? "没有保管人，录音录像无法密封，也就无法保存。" : "有保管人已经离任，或者其加密证书即将到期。",
                });
            }

            if (RecordingKeyTasks.KeyHolderNumberOf(visitor, holders) is > 0 and var holderNumber)
            {
                items.AddRange(await KeyHolderItems(centre, holders!, holderNumber));
            }
        }

        return items;
    }

    private static string AddressOf(InstalledCentre centre) => centre.Id is null ? "/recordings" : $"/recordings?centre={centre.Word}";

    private async Task<bool> NeedsReplacement(RecordingKeyShareHolders holders, CancellationToken cancellation)
    {
        foreach (var number in Enumerable.Range(1, RecordingKeyShareHolders.Roles.Length))
        {
            if (!(await candidates.EligibleUntil(holders, number, cancellation) > time.GetUtcNow() + PartyView.HolderWarning))
            {
                return true;
            }
        }

        return false;
    }

    private async Task<List<InboxItem>> KeyHolderItems(InstalledCentre centre, RecordingKeyShareHolders holders, int holderNumber)
    {
        var (role, now, items) = (RecordingKeyShareHolders.Roles[holderNumber - 1], time.GetUtcNow(), new List<InboxItem>());
        TenderRecordingSummary[] own = [.. recordings.AwaitingKeyShareHolders(centre.Id, holders.Keys)];
        foreach (var (tender, request) in own.SelectMany(one => one.Asked.Where(request =>
            request.Keeper != holderNumber && request.IsActive(holders, now))
            .Select(request => (one.Tender, request))))
        {
            var subject = await grains.GetGrain<ITenderGrain>(tender.Value).View() is { } view ? InboxSubject.OfTender(view) : InboxSubject.General;
            items.Add(new InboxItem("allow_playback", role, subject, "会同调阅录音录像", $"/recordings/{tender}")
            {
                Part = FormattableString.Invariant($"{tender}-{request.Number}"), Due = request.Until, Detail = $"{request.Name}: {request.Reason}",
            });
        }

        if (RecordingKeyTasks.Renewals(own, holders, holderNumber).Count() is > 0 and var count)
        {
            items.Add(new InboxItem("renew_envelopes", role, InboxSubject.General, "为新保管人换封", AddressOf(centre))
            {
                Part = centre.Word, Or = ["offer_shares"], Count = count, Sentence = "换封之前，旧的录音录像只有留任的两人能开启；再有一人离任就无法开启。",
            });
        }

        return items;
    }

    private IEnumerable<InboxItem> StorageItems(CurrentUser visitor)
    {
        var isAdministrator = visitor.Is(Role.SystemAdministrator);
        if (!isAdministrator && !visitor.Is(Role.Attestation))
        {
            yield break;
        }

        // For attestation staff the storage problem is an optional item. They cannot fix it, but must know that their
        // rooms are not being recorded.
        var item = new InboxItem(
            "look_at_recording_store", isAdministrator ? Role.SystemAdministrator : Role.Attestation,
            InboxSubject.General, "录音录像存储需要处理", "/recordings")
        {
            IsOptional = !isAdministrator, Article = Article,
        };
        if (RecordingLabels.Of(recordings.Store.Room) is { } sentence)
        {
            yield return item with { Sentence = sentence };
        }

        var files = recordings.Waiting.Count(file => file.Deleted is null && (isAdministrator || visitor.As(Role.Attestation).Serves(file.Centre)));
        if (files > 0 || recordings.IsInboxAway)
        {
            yield return item with { Command = "look_at_camera_files", Title = "摄像机的文件未能入库", Count = files > 0 ? files : null };
        }
    }
}
