using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Recordings;

/// <summary>
/// A centre's three key-share holders for audio and video recordings (录音录像保管人). Any two of them together can decrypt a
/// recording.
/// </summary>
/// <param name="Centre">
/// The centre for which the holders are appointed; null for the installation's first (default) centre.
/// </param>
/// <param name="People">
/// The three holders in the order of <see cref="Roles"/>. A holder's number is the position in this list, starting at
/// 1.
/// </param>
public sealed record RecordingKeyShareHolders(CentreId? Centre, ImmutableArray<RecordingKeyShareHolder> People)
{
    /// <summary>The number of holders needed to decrypt a segment.</summary>
    public const int Needed = 2;

    /// <summary>
    /// The role required of each key-share holder, in order: an attestation officer, a supervisor, and a reception
    /// officer who represents the archive.
    /// </summary>
    public static ImmutableArray<Role> Roles { get; } = [Role.Attestation, Role.Supervisor, Role.Reception];

    [JsonIgnore]
    public KeeperKeys Keys => new(People[0].Key, People[1].Key, People[2].Key);

    /// <summary>
    /// Returns the user's number among the three key-share holders (1 to 3), or 0 if the user is not one of them.
    /// </summary>
    public int NumberOf(Actor actor) => Roles.IndexOf(actor.Role) is >= 0 and var index
        && People[index].Party == actor.Party && actor.Is(People[index].Person) && actor.Serves(Centre) ? index + 1 : 0;
}

/// <summary>A person who holds a key share for decrypting recordings.</summary>
/// <param name="Person">The holder's signing and login key.</param>
/// <param name="Key">The digest that identifies the holder's encryption key.</param>
/// <param name="Certificate">The certificate of the holder's encryption key, in PEM format.</param>
public sealed record RecordingKeyShareHolder(PartyId Party, Digest Person, string Name, Digest Key, string Certificate);

/// <summary>
/// The ids of the three key-share holders' encryption keys, to which the key shares of a recording are encrypted.
/// </summary>
public sealed record KeeperKeys(Digest Attestation, Digest Authority, Digest Archive)
{
    /// <summary>Returns the key ids of key-share holders 1, 2 and 3, in that order.</summary>
    public ImmutableArray<Digest> InOrder() => [Attestation, Authority, Archive];

    /// <summary>
    /// Returns the numbers (1 to 3) of the key-share holders who have the same encryption key here as in <c>other</c>.
    /// </summary>
    public ImmutableArray<int> SharedWith(KeeperKeys other) =>
        [.. Enumerable.Range(1, 3).Where(number => InOrder()[number - 1] == other.InOrder()[number - 1])];

    /// <summary>
    /// Returns a digest of the three holders' keys, for the <c>opening</c> line in the header of an encrypted recording
    /// segment. Sealed bids use the same header line for the digest of the tender's opening policy. The two kinds of
    /// digest can never be equal.
    /// </summary>
    public Digest Opening() => Digest.OfUtf8($"recording-keepers/1\n{string.Concat(InOrder().Select(key => $"{key.ToBase64()}\n"))}");
}
