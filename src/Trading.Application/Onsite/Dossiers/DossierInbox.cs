using System.Globalization;
using Trading.Application.Parties;
using Trading.Application.Platform.Inboxes;
using Trading.Grains.Dossiers;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Application.Onsite.Dossiers;

/// <summary>
/// Inbox items for dossiers. Attestation staff see the volumes to compile or countersign. An authority that has its own
/// login sees its open requests to read a dossier.
/// </summary>
internal sealed class DossierInbox(IDossierService dossiers, IGrainFactory grains, ILawProvider law, TimeProvider time) : IInboxSource
{
    public async Task<IEnumerable<InboxItem>> Of(CurrentUser visitor, CancellationToken cancellation)
    {
        var now = time.GetUtcNow();
        var items = dossiers.CasesOf(visitor.Id).Where(one => one.IsOpenAt(now)).Select(one => new InboxItem(
            "look_at_dossier", visitor.Itself.Role, InboxSubject.OfTender(one.Opened!.Terms.Tender.Value, one.Opened.Name), "查阅卷宗", $"/cases?case={one.Id}")
        {
            Part = one.Id.Value, IsOptional = true, Detail = one.Opened.Terms.Paper, Due = BeijingDay.EndOf(one.Opened.Terms.Until).ToUniversalTime(),
        }).ToList();
        foreach (var waiting in visitor.Is(Role.Attestation)
            ? dossiers.Pending.Where(one =>
                one.Lots.Any(HasPendingWork) && visitor.As(Role.Attestation).Serves(one.Matter!.Centre))
            : [])
        {
            var dossier = await grains.GetGrain<IDossierGrain>(waiting.Tender.Value).Whole();
            items.AddRange(dossier.Lots.SelectMany(lot => ItemsOf(dossier, lot)));
        }

        return items;
    }

    private static bool HasPendingWork(LotDossier lot) => lot.Volumes.IsEmpty || lot.Volumes.Any(volume => volume.Countersigned is null);

    /// <summary>
    /// Returns the inbox items for a lot's dossier (its archived project file). The task of compiling it is optional
    /// until the first reminder, to leave time for missing documents to arrive. Each reminder creates a new inbox item,
    /// so that subscribers are notified again.
    /// </summary>
    private IEnumerable<InboxItem> ItemsOf(Dossier dossier, LotDossier lot)
    {
        var (subject, address) = (InboxSubject.OfTender(dossier.Tender.Value, dossier.Matter!.Name), $"/dossiers?tender={dossier.Tender}&lot={lot.Lot}");
        var due = lot.Due(law.InForce.Calendar) is { } day ? BeijingDay.EndOf(day).ToUniversalTime() : (DateTimeOffset?)null;
        if (lot.Volumes.IsEmpty)
        {
            yield return new InboxItem("make_volume", Role.Attestation, subject, "形成卷宗", address)
            {
                Part = string.Create(CultureInfo.InvariantCulture, $"{lot.Lot}-{lot.Reminded}"), IsOptional = lot.Reminded == 0, Due = due, Detail = lot.Name,
                Sentence = "补齐清单所缺的材料之后形成卷宗。无人办理的，平台到期自动形成，并列明缺少的材料。", Article = DossierSchedule.Clock.Source,
            };
        }

        foreach (var volume in lot.Volumes.Where(volume => volume.Countersigned is null))
        {
            yield return new InboxItem(
                "countersign_volume", Role.Attestation, subject, "会签卷宗",
                string.Create(CultureInfo.InvariantCulture, $"{address}&part={volume.Number}"))
            {
                Part = string.Create(CultureInfo.InvariantCulture, $"{lot.Lot}-{volume.Number}"), Due = volume.Number == 1 ? due : null,
                Detail = $"{lot.Name} {VolumeFrontMatter.NameOf(volume.Number)}",
            };
        }
    }
}
