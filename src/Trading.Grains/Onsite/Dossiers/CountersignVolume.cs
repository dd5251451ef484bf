using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Records;

namespace Trading.Grains.Dossiers;

/// <summary>
/// An attestation officer countersigns the manifest of a dossier volume (会签卷宗). The caller sends only the signature,
/// and the server supplies the signed text (format dossier/1).
/// </summary>
[Act("会签卷宗", "Countersigns a volume or a supplement.")]
[By(Role.Attestation)]
public sealed record CountersignVolume(LotId Lot, int Number, SignedText Statement, string Certificate) : DossierCommand(Lot)
{
    internal override Decision<DossierEvent> Decide(LotDossier? lot, CommandEnvelope<DossierCommand> act)
    {
        if (lot?.Volume(Number) is not { } volume)
        {
            return DossierRefusal.VolumeUnknown;
        }

        if (volume.Countersigned is not null)
        {
            return DossierRefusal.VolumeSignedAlready;
        }

        if (act.Actor.Certificate == volume.Content.Signature.Certificate)
        {
            return DossierRefusal.CountersignerIsCentre;
        }

        if (SignedStatementVerifier.Read(act, Statement, Certificate, DossierRecord.Parse).Refusal is { } refusal)
        {
            return refusal;
        }

        var isOfThisVolume = Statement.Sm3() == volume.Content.Sm3;
        if (SignedStatementVerifier.CheckFieldsMatch(("file", isOfThisVolume)) is { } mismatch)
        {
            return mismatch;
        }

        return new VolumeCountersigned(
            Lot, Number, Statement.Signatures[0], Certificate) { At = act.ReceivedAt, By = act.Actor };
    }
}

[Title("会签卷宗", "Dossier volume countersigned")]
[Visible(Visibility.Restricted)]
public sealed record VolumeCountersigned(LotId Lot, int Number, RecordSignature Signature, string Certificate) : DossierEvent(Lot)
{
    internal override Dossier Evolve(Dossier dossier) =>
        dossier.With(Lot, lot => lot with { Volumes = [.. lot.Volumes.Select(one => one.Number == Number ? one with { Countersigned = this } : one)] });
}
