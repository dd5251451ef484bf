using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Experts;

/// <summary>Restricts draws to experts with a linked certificate, from a given time (自某日起只抽取已绑定的专家).</summary>
/// <param name="From">The start time; replaces any earlier setting.</param>
[Act("只抽取已绑定的专家", "Sets the date from which only experts with a linked certificate are drawn.")]
[By(Role.Attestation)]
public sealed record RequireBinding(DateTimeOffset From) : ExpertCommand
{
    internal override Decision<ExpertEvent> Decide(ExpertPool pool, CommandEnvelope<ExpertCommand> act) =>
        ExpertRules.CheckTime(act, From.AddDays(1)) is { } refusal ? refusal
        : new BindingRequired(From) { At = act.ReceivedAt, By = act.Actor };
}

/// <summary>Draws were restricted to experts with a linked certificate, from a given time.</summary>
[Title("只抽取已绑定的专家", "Draws limited to experts with a bound certificate")]
[Visible(Visibility.Restricted)]
public sealed record BindingRequired(DateTimeOffset From) : ExpertEvent
{
    internal override ExpertPool Evolve(ExpertPool pool) => pool with { BindsFrom = From };
}
