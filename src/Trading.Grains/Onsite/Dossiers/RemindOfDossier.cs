using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Dossiers;

/// <summary>
/// Reminds attestation staff to compile a lot's dossier (立卷提醒). Has no effect unless a reminder is due.
/// </summary>
[Act("立卷提醒", "Reminds attestation of a volume that has not been compiled.", IsAutomatic = true)]
[By(Role.Platform)]
public sealed record RemindOfDossier(LotId Lot) : DossierCommand(Lot)
{
    internal override Decision<DossierEvent> Decide(LotDossier? lot, CommandEnvelope<DossierCommand> act) =>
        lot?.ReminderOn(BeijingDay.Of(act.ReceivedAt)) is > 0 and var day
            ? new DossierReminded(Lot, day) { At = act.ReceivedAt, By = act.Actor }
            : Nothing;
}

/// <summary>Attestation staff were reminded to compile a lot's dossier.</summary>
/// <param name="Day">The day for which the reminder was scheduled, in days after the lot ended.</param>
[Title("立卷提醒", "Dossier reminder sent")]
[Visible(Visibility.Restricted)]
public sealed record DossierReminded(LotId Lot, int Day) : DossierEvent(Lot)
{
    internal override Dossier Evolve(Dossier dossier) => dossier.With(Lot, lot => lot with { Reminded = Day });
}
