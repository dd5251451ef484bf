using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Experts;

/// <summary>
/// Adds experts to the pool or updates their details (录入). New and changed entries await review by another department.
/// </summary>
[Act("录入专家", "Enters experts, or changes their particulars.")]
[By(Role.Reception)]
public sealed record EnterExperts(ImmutableArray<Expert> Experts) : ExpertCommand
{
    internal override Decision<ExpertEvent> Decide(ExpertPool pool, CommandEnvelope<ExpertCommand> act)
    {
        if (Experts.IsDefault || Experts.Length is 0 or > ExpertRules.EntryLimit)
        {
            return ExpertRefusal.TooManyExperts;
        }

        var malformedRow = Experts.Select((expert, i) => (expert, Row: i + 1))
            .FirstOrDefault(one => one.expert is not { IsWellFormed: true }).Row;
        if (malformedRow > 0)
        {
            return ExpertRefusal.ExpertMalformed.With("row", malformedRow);
        }

        var experts = ExpertIdentityBindingRules.WithKnownIdentities(pool, Experts);
        if (FindDuplicate(pool, experts) is { } duplicate)
        {
            return ExpertRefusal.ExpertTwice.With("expert", duplicate.Number);
        }

        bool HasNumberOfOther(Expert expert) =>
            pool.Members.GetValueOrDefault(expert.Number) is { Expert.HasCertificate: true } known
            && known.Expert.Party != expert.Party;

        if (experts.FirstOrDefault(HasNumberOfOther) is { } other)
        {
            return ExpertRefusal.NumberOfOther.With("expert", other.Number);
        }

        bool IsBarred(Expert expert) => pool.Former.GetValueOrDefault(expert.Party)?.MayReturn(act.ReceivedAt) == false;

        if (experts.FirstOrDefault(IsBarred) is { } barred)
        {
            return ExpertRefusal.ExpertBarred.With("expert", barred.Number)
                .With("until", pool.Former[barred.Party].Until?.ToString("u") ?? "");
        }

        return new ExpertsEntered(experts.Length, experts) { At = act.ReceivedAt, By = act.Actor };
    }

    /// <summary>
    /// Returns the first expert with a duplicate number, person or certificate, which could give one person two seats.
    /// </summary>
    private static Expert? FindDuplicate(ExpertPool pool, ImmutableArray<Expert> entered)
    {
        var numbers = entered.Select(expert => expert.Number).ToHashSet();
        var others = pool.Members.Values.Select(member => member.Expert).Where(expert => !numbers.Contains(expert.Number)).ToList();
        var (parties, certificates) = (others.Select(one => one.Party).ToHashSet(), others.Select(one => one.Certificate).ToHashSet());
        return numbers.Count < entered.Length
            ? entered.GroupBy(expert => expert.Number).First(same => same.Count() > 1).First()
            : entered.FirstOrDefault(expert => !parties.Add(expert.Party) || !certificates.Add(expert.Certificate));
    }
}

/// <summary>Experts were added to the pool, or their details were updated (录入).</summary>
/// <param name="Count">
/// The number of experts entered. The count remains available after their personal data is erased.
/// </param>
/// <param name="Experts">
/// The experts' details, which are encrypted at rest. Null once the personal data has been erased.
/// </param>
[Title("录入专家", "Experts entered")]
[Visible(Visibility.Restricted)]
public sealed record ExpertsEntered(int Count, [property: Private] ImmutableArray<Expert>? Experts) : ExpertEvent
{
    /// <summary>
    /// Adds or updates the experts and clears their approval, so that they must be reviewed. Suspensions and the year's
    /// point deductions are kept, even for an expert who left and returned. If the event's personal data was erased, no
    /// experts are added.
    /// </summary>
    internal override ExpertPool Evolve(ExpertPool pool) => pool with
    {
        Members = pool.Members.SetItems((Experts ?? []).Select(expert => KeyValuePair.Create(
            expert.Number,
            (pool.Members.GetValueOrDefault(expert.Number) ?? pool.Former.GetValueOrDefault(expert.Party)?.Member
                ?? new PoolMember(expert, default)).As(expert) with
            {
                EnteredBy = By.Certificate, EnteredAt = At, ApprovedUntil = null,
            }))),
        Former = pool.Former.RemoveRange((Experts ?? []).Select(expert => expert.Party)),
    };
}
