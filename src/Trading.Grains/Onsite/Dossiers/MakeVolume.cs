using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Dossiers;

/// <summary>
/// Records a newly compiled main volume or supplement of a lot's dossier (形成卷宗). The caller supplies only the lot, and
/// the server fills in the other values.
/// </summary>
/// <param name="Number">The number of the compiled volume.</param>
/// <param name="Content">
/// The volume's manifest and size; null if there are no new documents since the previous volume.
/// </param>
[Act("形成卷宗", "Compiles a lot's volume, or a supplement with later documents.")]
[By(Role.Attestation, Role.Platform)]
public sealed record MakeVolume(LotId Lot, int Number, DossierStock Stock, VolumeContent? Content = null, Digest? Key = null) : DossierCommand(Lot)
{
    internal override Decision<DossierEvent> Decide(LotDossier? lot, CommandEnvelope<DossierCommand> act)
    {
        if (lot is null)
        {
            return DossierRefusal.LotStillRuns;
        }

        if (Content is not null && Number == lot.Volumes.Length + 1)
        {
            return new VolumeMade(Lot, Number, Stock, Content, Key) { At = act.ReceivedAt, By = act.Actor };
        }

        var isAutomaticReview = act.Actor.Role == Role.Platform && !lot.Volumes.IsEmpty;
        if (isAutomaticReview)
        {
            return new DossierReviewed(Lot, Stock) { At = act.ReceivedAt, By = act.Actor };
        }

        if (lot.Volumes.Length >= DossierRecord.MostParts)
        {
            return DossierRefusal.TooManySupplements;
        }

        return DossierRefusal.NothingToFile;
    }
}

[Title("形成卷宗", "Dossier volume created")]
[Visible(Visibility.Restricted)]
public sealed record VolumeMade(LotId Lot, int Number, DossierStock Stock, VolumeContent Content, [property: Private] Digest? Key = null) : DossierEvent(Lot)
{
    internal override Dossier Evolve(Dossier dossier) =>
        dossier.With(Lot, lot => lot with { Stock = Stock, Volumes = lot.Volumes.Add(new DossierVolume(Number, At, By.Role == Role.Platform, Content, Key)) });
}

/// <summary>The tender changed, but nothing needed adding to this lot's dossier.</summary>
[Title("核对卷宗，无需补充", "Dossier checked and found complete")]
[Visible(Visibility.Restricted)]
public sealed record DossierReviewed(LotId Lot, DossierStock Stock) : DossierEvent(Lot)
{
    internal override Dossier Evolve(Dossier dossier) => dossier.With(Lot, lot => lot with { Stock = Stock });
}
