using System.Text;
using System.Text.Json;
using Trading.Proofs.Log;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Journal;

/// <summary>
/// How the events of one stream hang together. Each event's digest is SM3 of its event line; the line holds salted
/// digests of body and private part and the digest of the event before, so nothing can be changed, added or dropped
/// unseen, and a line can be shown without what it covers. The salts of body and leaf come from the event's salt, which
/// stays; that of the private part is inside it and goes with it.
/// </summary>
public static class EventChain
{
    /// <summary>Random bytes of each event, from which the salts of body and leaf are derived.</summary>
    public const int SaltBytes = 32;

    private static ReadOnlySpan<byte> BodyPurpose => "trading body"u8;

    private static ReadOnlySpan<byte> LeafPurpose => "trading leaf"u8;

    /// <summary>The salt under which the body is digested.</summary>
    public static Digest BodySalt(Digest salt) => Derive(new HmacSm3(salt.AsSpan()), BodyPurpose);

    /// <summary>The salt that blinds the event's leaf in the log; its actor gets it with the answer.</summary>
    public static Digest LeafSalt(Digest salt) => Derive(new HmacSm3(salt.AsSpan()), LeafPurpose);

    /// <summary>SM3(body_salt ‖ body).</summary>
    public static Digest BodySm3(RecordedEvent e) => Salted(BodySalt(e.Salt), e.Body);

    /// <summary>
    /// The canonical JSON line of an event: <c>body_sm3</c>, <c>previous</c>, <c>private_sm3</c> where there is a
    /// private part,
    /// <c>recorded_at</c>, <c>stream</c>, <c>type</c>, <c>version</c>.
    /// </summary>
    public static string Line(RecordedEvent e) => Encoding.UTF8.GetString(LineBytes(e, BodySm3(e)));

    /// <summary>SM3 of the event line: what the next event and the log hold.</summary>
    public static Digest DigestOf(RecordedEvent e) => Digest.Of(LineBytes(e, BodySm3(e)));

    /// <summary>The end of the stream after this event.</summary>
    public static StreamHead HeadAfter(RecordedEvent e) => new(e.Version, DigestOf(e));

    /// <summary><see cref="DigestOf"/> and <see cref="LeafSalt"/>, which begin with the same work.</summary>
    public static (Digest Digest, Digest LeafSalt) DigestAndLeafSalt(RecordedEvent e)
    {
        var salt = new HmacSm3(e.Salt.AsSpan());
        return (Digest.Of(LineBytes(e, Salted(Derive(salt, BodyPurpose), e.Body))), Derive(salt, LeafPurpose));
    }

    /// <summary>The event's entry in the log: SM3("leaf" ‖ leaf_salt ‖ event digest).</summary>
    public static Digest Leaf(RecordedEvent e)
    {
        var (digest, salt) = DigestAndLeafSalt(e);
        return BlindedLeaf.Entry(salt.AsSpan(), digest);
    }

    /// <summary>Seals an event to the end of a stream, with a salt of its own, and one more where it has a private part.</summary>
    public static RecordedEvent Seal(
        StreamId stream, StreamHead after, DateTimeOffset recordedAt, EncodedEvent encoded, Entropy entropy)
    {
        var salt = Draw(entropy);
        var hidden = encoded.Private is null ? null : PrivatePart.Seal(encoded.Private, Draw(entropy));
        return new RecordedEvent(
            stream,
            after.Version + 1,
            encoded.Type,
            recordedAt,
            after.Digest,
            encoded.Visibility,
            encoded.BeginsOpening,
            encoded.Body,
            hidden,
            hidden is null ? null : PrivatePart.Sm3(hidden),
            salt);
    }

    /// <summary>
    /// Null where the event follows the head and its parts are its own; else one sentence that says what is wrong.
    /// That nobody changed the newest event is known only from the log, or from the event that follows.
    /// </summary>
    public static string? Check(StreamHead previous, RecordedEvent e) =>
        CheckPlace(previous, e) is { } fault ? fault
        : e.RecordedAt.Offset != TimeSpan.Zero || e.RecordedAt.Ticks % TimeSpan.TicksPerMillisecond != 0
            ? $"{e.Stream} {e.Version}: its time is not UTC in whole milliseconds."
        : CanonicalJson.Check(Encoding.UTF8.GetBytes(e.Body)) is { } form ? $"{e.Stream} {e.Version}: its body is not canonical JSON ({form})."
        : e.Private is not null && !PrivatePart.IsSealed(e.Private) ? $"{e.Stream} {e.Version}: its private part has no salt of its own."
        : null;

    /// <summary>
    /// The part of <see cref="Check"/> that shows whether anything changed since it was written: enough for a centre that reads its own journal,
    /// where the form was checked before, and much faster.
    /// </summary>
    public static string? CheckPlace(StreamHead previous, RecordedEvent e) =>
        e.Version != previous.Version + 1 ? $"{e.Stream}: after version {previous.Version} comes {previous.Version + 1}, not {e.Version}."
        : e.Previous != previous.Digest ? $"{e.Stream} {e.Version}: it follows {e.Previous}, but the event before is {previous.Digest}."
        : e.Private is not null && e.PrivateSm3 != PrivatePart.Sm3(e.Private) ? $"{e.Stream} {e.Version}: its private part is not the one that was recorded."
        : null;

    private static byte[] LineBytes(RecordedEvent e, Digest bodySm3) => JsonSerializer.SerializeToUtf8Bytes(
        new EventLine(bodySm3, e.Previous, e.PrivateSm3, e.RecordedAt, e.Stream.Value, e.Type, e.Version), CanonicalJson.Options);

    private static Digest Draw(Entropy entropy)
    {
        Span<byte> bytes = stackalloc byte[SaltBytes];
        entropy(bytes);
        return new Digest(bytes);
    }

    private static Digest Salted(Digest salt, string json) => Sm3.Hash(salt.AsSpan(), Encoding.UTF8.GetBytes(json));

    /// <summary>HKDF-Expand of one block, under a key that may serve again.</summary>
    private static Digest Derive(HmacSm3 salt, ReadOnlySpan<byte> purpose)
    {
        Span<byte> value = stackalloc byte[Digest.Size];
        salt.Append(purpose);
        salt.Append([1]);
        salt.Finish(value);
        return new Digest(value);
    }

    /// <summary>Declared in canonical order, and nothing in it is ever escaped: as it is serialised it is canonical.</summary>
    private sealed record EventLine(
        Digest BodySm3,
        Digest Previous,
        Digest? PrivateSm3,
        DateTimeOffset RecordedAt,
        string Stream,
        string Type,
        long Version);
}
