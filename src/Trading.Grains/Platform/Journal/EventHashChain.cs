using System.Text;
using System.Text.Json;
using Trading.Proofs.Log;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Journal;

/// <summary>
/// Builds and verifies the hash chain that makes any change, insertion or deletion in an event stream detectable. Each
/// event has a JSON summary, called its event line, and the event's digest is the SM3 of that line. The line holds the
/// previous event's digest, and salted digests of the event's body and private data. It can therefore be published
/// without the content. The salts for the body and the public log entry are derived from the event's permanent salt.
/// The private data has its own salt, which is erased with it.
/// </summary>
public static class EventHashChain
{
    /// <summary>
    /// The length of an event's random salt, in bytes. Two further salts are derived from it: one for the event's body
    /// and one for its public log entry.
    /// </summary>
    public const int SaltBytes = 32;

    private static ReadOnlySpan<byte> BodyPurpose => "trading body"u8;

    private static ReadOnlySpan<byte> LeafPurpose => "trading leaf"u8;

    /// <summary>Derives, from an event's random salt, the salt that is hashed together with the event's body.</summary>
    public static Digest BodySalt(Digest salt) => Derive(new HmacSm3(salt.AsSpan()), BodyPurpose);

    /// <summary>
    /// Derives the salt that hides the event's digest in its public log entry (a Merkle tree leaf). The sender of the
    /// command receives this salt with the result.
    /// </summary>
    public static Digest LeafSalt(Digest salt) => Derive(new HmacSm3(salt.AsSpan()), LeafPurpose);

    /// <summary>Returns the SM3 digest of the body salt followed by the event's body.</summary>
    public static Digest BodySm3(RecordedEvent e) => HashWithSalt(BodySalt(e.Salt), e.Body);

    /// <summary>
    /// The canonical JSON line of an event: <c>body_sm3</c>, <c>previous</c>, <c>private_sm3</c> where there is a
    /// private part,
    /// <c>recorded_at</c>, <c>stream</c>, <c>type</c>, <c>version</c>.
    /// </summary>
    public static string Line(RecordedEvent e) => Encoding.UTF8.GetString(LineBytes(e, BodySm3(e)));

    /// <summary>
    /// Returns the event's digest: the SM3 of its JSON summary (see <c>Line</c>). The next event and the public log
    /// refer to the event by this digest.
    /// </summary>
    public static Digest DigestOf(RecordedEvent e) => Digest.Of(LineBytes(e, BodySm3(e)));

    /// <summary>The end of the stream after this event.</summary>
    public static StreamHead HeadAfter(RecordedEvent e) => new(e.Version, DigestOf(e));

    /// <summary>
    /// Computes <see cref="DigestOf"/> and <see cref="LeafSalt"/> together, sharing their HMAC setup.
    /// </summary>
    public static (Digest Digest, Digest LeafSalt) DigestAndLeafSalt(RecordedEvent e)
    {
        var salt = new HmacSm3(e.Salt.AsSpan());
        return (Digest.Of(LineBytes(e, HashWithSalt(Derive(salt, BodyPurpose), e.Body))), Derive(salt, LeafPurpose));
    }

    /// <summary>The event's entry in the log: SM3("leaf" ‖ leaf_salt ‖ event digest).</summary>
    public static Digest Leaf(RecordedEvent e)
    {
        var (digest, salt) = DigestAndLeafSalt(e);
        return BlindedLeaf.Entry(salt.AsSpan(), digest);
    }

    /// <summary>
    /// Builds the recorded event that follows a stream's current head in the hash chain. It generates a random salt for
    /// the event, and a second one if the event has a private part.
    /// </summary>
    public static RecordedEvent Seal(
        StreamId stream, StreamHead after, DateTimeOffset recordedAt, EncodedEvent encoded, Entropy entropy)
    {
        var salt = CreateSalt(entropy);
        var privateJson = encoded.Private is null ? null : EventPrivatePart.AddSalt(encoded.Private, CreateSalt(entropy));
        return new RecordedEvent(
            stream,
            after.Version + 1,
            encoded.Type,
            recordedAt,
            after.Digest,
            encoded.Visibility,
            encoded.BeginsOpening,
            encoded.Body,
            privateJson,
            privateJson is null ? null : EventPrivatePart.Sm3(privateJson),
            salt);
    }

    /// <summary>
    /// Checks that an event follows the previous one in the hash chain and is well formed. Returns an error message, or
    /// null if it is valid. A change to a stream's newest event can be detected only through the public log or a later
    /// event.
    /// </summary>
    public static string? Check(StreamHead previous, RecordedEvent e)
    {
        if (CheckLink(previous, e) is { } fault)
        {
            return fault;
        }

        if (e.RecordedAt.Offset != TimeSpan.Zero || e.RecordedAt.Ticks % TimeSpan.TicksPerMillisecond != 0)
        {
            return $"{e.Stream} {e.Version}: its time is not UTC in whole milliseconds.";
        }

        if (CanonicalJson.Check(Encoding.UTF8.GetBytes(e.Body)) is { } form)
        {
            return $"{e.Stream} {e.Version}: its body is not canonical JSON ({form}).";
        }

        if (e.Private is not null && !EventPrivatePart.IsCanonicalAndSalted(e.Private))
        {
            return $"{e.Stream} {e.Version}: its private part has no salt of its own.";
        }

        return null;
    }

    /// <summary>
    /// The part of <see cref="Check"/> that detects changes since the event was written. It is much faster, and
    /// sufficient when a centre reads its own journal, whose format has already been validated.
    /// </summary>
    public static string? CheckLink(StreamHead previous, RecordedEvent e)
    {
        if (e.Version != previous.Version + 1)
        {
            return $"{e.Stream}: after version {previous.Version} comes {previous.Version + 1}, not {e.Version}.";
        }

        if (e.Previous != previous.Digest)
        {
            return $"{e.Stream} {e.Version}: it follows {e.Previous}, but the event before is {previous.Digest}.";
        }

        if (e.Private is not null && e.PrivateSm3 != EventPrivatePart.Sm3(e.Private))
        {
            return $"{e.Stream} {e.Version}: its private part is not the one that was recorded.";
        }

        return null;
    }

    private static byte[] LineBytes(RecordedEvent e, Digest bodySm3) => JsonSerializer.SerializeToUtf8Bytes(
        new EventLine(bodySm3, e.Previous, e.PrivateSm3, e.RecordedAt, e.Stream.Value, e.Type, e.Version), CanonicalJson.Options);

    private static Digest CreateSalt(Entropy entropy)
    {
        Span<byte> bytes = stackalloc byte[SaltBytes];
        entropy(bytes);
        return new Digest(bytes);
    }

    private static Digest HashWithSalt(Digest salt, string json) => Sm3.Hash(salt.AsSpan(), Encoding.UTF8.GetBytes(json));

    /// <summary>
    /// Derives a salt for one purpose with a single block of HKDF-Expand. The keyed HMAC can be reused afterwards.
    /// </summary>
    private static Digest Derive(HmacSm3 salt, ReadOnlySpan<byte> purpose)
    {
        Span<byte> value = stackalloc byte[Digest.Size];
        salt.Append(purpose);
        salt.Append([1]);
        salt.Finish(value);
        return new Digest(value);
    }

    /// <summary>
    /// The fields from which an event's digest is computed. They serialise directly to canonical JSON, because they are
    /// in canonical order and never need escaping.
    /// </summary>
    private sealed record EventLine(
        Digest BodySm3,
        Digest Previous,
        Digest? PrivateSm3,
        DateTimeOffset RecordedAt,
        string Stream,
        string Type,
        long Version);
}
