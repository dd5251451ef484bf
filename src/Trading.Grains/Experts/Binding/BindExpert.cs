using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Experts;

/// <summary>
/// An invited expert links a login certificate (绑定), which grants the expert role. The invitation code identifies the
/// expert.
/// </summary>
/// <param name="Code">The digest of the invitation code.</param>
/// <param name="Name">The name in the certificate; set by the server.</param>
[Act("专家绑定证书", "Links the caller's certificate to the invited expert, once, and grants its role.")]
[By(IsForItself = true)]
public sealed record BindExpert(Digest Code, string Name) : ExpertCommand
{
    /// <summary>Set by the server: true if the caller is not registered as a natural person.</summary>
    public bool? IsCompany { get; init; }

    /// <summary>
    /// An invitation is single-use. A retry by the same expert, for example after a lost response, succeeds without an
    /// event.
    /// </summary>
    internal override Decision<ExpertEvent> Decide(ExpertPool pool, CommandEnvelope<ExpertCommand> act)
    {
        if (IsCompany == true)
        {
            return ExpertRefusal.PersonNeeded;
        }

        var (person, certificate) = (act.Actor.Party, act.Actor.Certificate);
        if (!pool.Codes.TryGetValue(Code, out var number) || !pool.Members.TryGetValue(number, out var member))
        {
            return ExpertRefusal.InvitationOver;
        }

        var isRetry = member.BoundAt is not null && member.Expert.Party == person;
        if (isRetry)
        {
            return ImmutableArray<ExpertEvent>.Empty;
        }

        var isInvitationOpen = act.ReceivedAt < member.InvitedUntil;
        if (!isInvitationOpen)
        {
            return ExpertRefusal.InvitationOver;
        }

        if (!NameMatches(Name, member.Expert.Name))
        {
            return ExpertRefusal.InvitationOfOther.With("expert", member.Expert.Name);
        }

        var isInPoolUnderOtherNumber = pool.Members.Values.Any(one =>
            one.Expert.Number != number && (one.Expert.Party == person || one.Expert.Certificate == certificate));
        if (isInPoolUnderOtherNumber)
        {
            return ExpertRefusal.ExpertTwice.With("expert", number);
        }

        if (pool.Former.GetValueOrDefault(person) is { } former && !former.MayReturn(act.ReceivedAt))
        {
            return ExpertRefusal.ExpertBarred.With("expert", number).With("until", former.Until?.ToString("u") ?? "");
        }

        return new ExpertBound(number, person, certificate) { At = act.ReceivedAt, By = act.Actor };
    }

    /// <summary>
    /// Whether the name in the certificate contains the expert's name. An exact match is not required, because CAs add
    /// other text to a person's name.
    /// </summary>
    private static bool NameMatches(string certified, string name) =>
        NormalizeName(certified).Contains(NormalizeName(name), StringComparison.OrdinalIgnoreCase);

    private static string NormalizeName(string name) => new([.. (name ?? "").Select(HalfWidthConverter.Of).Where(character => !char.IsWhiteSpace(character))]);
}
