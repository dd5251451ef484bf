using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Experts;

/// <summary>A login certificate was linked to an expert (绑定), either by the expert or automatically.</summary>
/// <param name="Person">The party id that identifies the expert on the platform from now on.</param>
[Title("专家绑定证书", "Expert's certificate bound")]
[Visible(Visibility.Restricted)]
public sealed record ExpertBound(ExpertNumber Number, PartyId Person, Digest Certificate) : ExpertEvent
{
    /// <summary>
    /// Links the certificate. If the person turns out to be a former pool member with a different expert number, that
    /// member's history is restored.
    /// </summary>
    internal override ExpertPool Evolve(ExpertPool pool) => !pool.Members.TryGetValue(Number, out var member) ? pool : pool with
    {
        Members = pool.Members.SetItem(Number, (pool.Former.GetValueOrDefault(Person) is { } former ? member.After(former.Member) : member)
            .As(member.Expert with { Party = Person, Certificate = Certificate }) with { BoundAt = At, InvitedUntil = null }),
        Former = pool.Former.Remove(Person),
    };
}
