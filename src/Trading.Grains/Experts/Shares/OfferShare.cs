using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Experts;

/// <summary>The lending region offers to share its experts with another region (提出共享).</summary>
/// <inheritdoc cref="PoolShare"/>
[Act("提出专家共享", "Offers experts of some specialties to another region.")]
[By(Role.Reception, Role.Attestation)]
public sealed record OfferShare(string To, ImmutableArray<string> Specialties, DateTimeOffset From, DateTimeOffset Until) : ExpertCommand
{
    internal override Decision<ExpertEvent> Decide(ExpertPool pool, CommandEnvelope<ExpertCommand> act) =>
        To is not { Length: > 0 and <= 64 } || To == pool.Region
            || Specialties.IsDefault || Specialties.Length is 0 or > PoolShare.SpecialtyLimit || !Specialties.All(Expert.IsSpecialty)
            || From >= Until || ExpertRules.CheckTime(act, Until) is not null
                ? ExpertRefusal.ShareMalformed
            : new ShareOffered(pool.Shares.Length + 1, To, Specialties, From, Until) { At = act.ReceivedAt, By = act.Actor };
}

/// <summary>The lending region offered to share its experts (提出共享).</summary>
/// <param name="Share">The agreement's number within the pool, starting at 1.</param>
[Title("提出专家共享", "Expert sharing proposed")]
[Visible(Visibility.Restricted)]
public sealed record ShareOffered(int Share, string To, ImmutableArray<string> Specialties, DateTimeOffset From, DateTimeOffset Until) : ExpertEvent
{
    internal override ExpertPool Evolve(ExpertPool pool) => pool with
    {
        Shares = pool.Shares.Add(new PoolShare(Share, To, Specialties, From, Until, By.Certificate)),
    };
}
