using System.Globalization;
using System.Text.Json;
using Trading.Evaluation;
using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Frameworks;

/// <summary>Checks access and stage for a framework agreement, then applies the command's own rule.</summary>
public sealed class FrameworkRules : IDecider<Framework, FrameworkCommand, FrameworkEvent>
{
    public static Framework Initial(string key) => new(FrameworkId.Create(key));

    public static Framework Evolve(Framework state, FrameworkEvent @event) =>
        @event.Evolve(state) with { Events = state.Events + 1, NotedLaw = @event.Law ?? state.NotedLaw };

    public static Decision<FrameworkEvent> Decide(Framework state, CommandEnvelope<FrameworkCommand> act) => LawNote.On(
        Check(state, act) is { } refusal ? refusal : act.Command.Decide(state, act), state.NotedLaw, act.Law, (@event, note) => @event with { Law = note });

    /// <summary>Runs the common checks and returns the first refusal, or null.</summary>
    private static Refusal? Check(Framework state, CommandEnvelope<FrameworkCommand> act)
    {
        var entry = CommandDefinition.Of(act.Command.GetType());
        if (!entry.By.Roles.Contains(act.Actor.Role))
        {
            return FrameworkRefusal.FrameworkRoleOther.With("role", act.Actor.Role);
        }

        if (act.Command is BeginFramework)
        {
            return state.Begun is null ? null : FrameworkRefusal.FrameworkBegunAlready;
        }

        if (state.Begun is null)
        {
            return FrameworkRefusal.FrameworkUnknown;
        }

        if (act.Command.IsOfOrganiser && !state.IsOrganiser(act.Actor))
        {
            return FrameworkRefusal.FrameworkPartyOther;
        }

        if (CentreRefusal.Check(state.Begun.Centre, act.Actor) is { } elsewhere)
        {
            return elsewhere;
        }

        if (act.Command.IsHeld && state.Stop is { } stop)
        {
            return FrameworkRefusal.FrameworkHeld.With("notice", stop.Notice);
        }

        if (entry.IsAllowedIn(state.StageAt(act.ReceivedAt)))
        {
            return null;
        }

        return FrameworkRefusal.FrameworkStageOther.With("from", FormatDate(state.Terms.From))
            .With("until", FormatDate(state.Terms.Until));
    }

    /// <summary>Returns a refusal unless the caller signed this digest for this framework agreement.</summary>
    internal static Refusal? CheckSigned(Framework framework, CommandEnvelope<FrameworkCommand> act, SignedTerms? signed, Digest digest) =>
        signed is null ? SignatureRefusal.SignatureMissing : signed.Check(act.Actor, act.ReceivedAt, RecordSubject.Framework, framework.Id.Value, digest);

    internal static Digest DigestOf<T>(T value) => Digest.Of(CanonicalJson.Write(JsonSerializer.SerializeToElement(value, GrainJson.Options)));

    internal static bool IsLine(string? text) =>
        text is { Length: <= FrameworkLimits.Line } && !string.IsNullOrWhiteSpace(text) && RecordForm.IsParagraph(text);

    internal static bool IsPrice(Money price) => price > Money.Zero && price <= FrameworkLimits.Price;

    internal static string FormatDate(DateOnly day) => day.ToString("O", CultureInfo.InvariantCulture);

    internal static WorkingCalendar Calendar(CommandEnvelope<FrameworkCommand> act) => act.Law?.Calendar ?? WorkingCalendar.OfRelease;
}
