using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Settings;
using Trading.Grains.Shell;

namespace Trading.Grains.Outages;

/// <summary>Records the supervisor's finding on the acts that a procedure has lost.</summary>
/// <param name="Number">The number of the loss.</param>
/// <param name="Acts">How many of its acts the supervisor has seen. Any that were presented since remain to review.</param>
/// <param name="Reason">The finding and what follows from it, in up to 2,000 characters.</param>
[Act("核查丢失的操作", "Records the supervisor's finding on the acts that receipts prove a procedure to have lost.")]
[By(Role.Supervisor)]
public sealed record ReviewLoss(int Number, int Acts, string Reason) : OutageCommand
{
    private const int ReasonLimit = 2_000;

    internal override bool ConcernsOneProcedure => true;

    internal override Decision<OutageEvent> Decide(OutageRegister register, CommandEnvelope<OutageCommand> act)
    {
        var loss = register.Losses.FirstOrDefault(one => one.Number == Number);
        if (loss is null || Acts <= loss.Reviewed || Acts > loss.Acts.Length)
        {
            return OutageRefusal.LossUnknown;
        }

        if (!loss.Procedure.IsSupervisedBy(act.Actor))
        {
            return SettingsRefusal.NotThisActor;
        }

        if (string.IsNullOrWhiteSpace(Reason) || Reason.Length > ReasonLimit)
        {
            return FieldRefusal.Of("reason");
        }

        return new LossReviewed(Number, Acts, Reason) { At = act.ReceivedAt, By = act.Actor };
    }
}

[Title("核查丢失的操作", "Lost acts reviewed")]
[Visible(Visibility.Restricted)]
public sealed record LossReviewed(int Number, int Acts, string Reason) : OutageEvent
{
    internal override OutageRegister Evolve(OutageRegister register) =>
        register.Losses.FirstOrDefault(one => one.Number == Number) is { } loss
            ? register.With(loss with { Reviewed = Acts, Due = Acts < loss.Acts.Length ? loss.Due : null })
            : register;
}
