using System.Text;
using System.Text.Json;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Shell;

/// <summary>
/// Digests of a command's party, role and content, used to detect a command id that is reused with different content.
/// The overall digest excludes the command's id and time. Each field also has a short digest, salted with the command
/// id, which shows which field differs without storing its value.
/// </summary>
/// <param name="Digest">SM3 of the canonical JSON of party, role and command.</param>
/// <param name="Fields">First 16 hex digits of SM3(command id ‖ field ‖ canonical value), by field.</param>
internal sealed record CommandContentDigests(Digest Digest, Dictionary<string, string> Fields)
{
    /// <summary>Returns the command with its content digests precomputed.</summary>
    public static CommandEnvelope<TCommand> Precompute<TCommand>(CommandEnvelope<TCommand> envelope)
        where TCommand : class =>
        envelope with { Content = new PrecomputedDigests(envelope.Id, envelope.Actor, envelope.Command, Of(envelope)) };

    public static CommandContentDigests Of<TCommand>(CommandEnvelope<TCommand> envelope)
    {
        if (envelope.Content is { } found
            && found.Id == envelope.Id
            && ReferenceEquals(found.Actor, envelope.Actor)
            && ReferenceEquals(found.Command, envelope.Command))
        {
            return found.Content;
        }

        return envelope.Request?.Content ?? Of(envelope.Id, envelope.Actor, envelope.Command);
    }

    public static CommandContentDigests Of<TCommand>(CommandId id, Actor actor, TCommand command)
    {
        using var document = JsonSerializer.SerializeToDocument(new DigestInput<TCommand>(command, actor.Party, actor.Role), GrainJson.Options);
        var canonicalJson = CanonicalJson.Write(document.RootElement);
        var fields = new Dictionary<string, string>(capacity: 7, StringComparer.Ordinal);
        var reader = new Utf8JsonReader(canonicalJson);
        reader.Read();
        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            if (reader.ValueTextEquals("command"u8))
            {
                reader.Read();
                while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
                {
                    Add("command.", ref reader);
                }
            }
            else
            {
                Add("", ref reader);
            }
        }

        return new CommandContentDigests(Digest.Of(canonicalJson), fields);

        // Adds a field's digest from its raw bytes. That is safe because every value within canonical JSON is itself
        // canonical.
        void Add(string prefix, ref Utf8JsonReader reader)
        {
            var name = reader.GetString()!;
            reader.Read();
            var start = (int)reader.TokenStartIndex;
            reader.Skip();
            fields[prefix + name] = HashField(id, name, canonicalJson.AsSpan(start..(int)reader.BytesConsumed));
        }
    }

    /// <summary>
    /// Returns the sorted, comma-separated names of the fields that differ or are missing on one side.
    /// </summary>
    public string DifferenceTo(CommandContentDigests other) => string.Join(", ", Fields.Keys
        .Union(other.Fields.Keys, StringComparer.Ordinal)
        .Where(name => Fields.GetValueOrDefault(name) != other.Fields.GetValueOrDefault(name))
        .Order(StringComparer.Ordinal));

    private static string HashField(CommandId id, string name, ReadOnlySpan<byte> value) =>
        Convert.ToHexStringLower(Sm3.Hash(Encoding.UTF8.GetBytes($"{id.Value} {name} "), value).AsSpan()[..8]);

    /// <summary>
    /// A command's digests, computed in advance. The inputs are stored too, so that the digests can be ignored if the
    /// command has since changed.
    /// </summary>
    internal sealed record PrecomputedDigests(CommandId Id, Actor Actor, object Command, CommandContentDigests Content);

    private sealed record DigestInput<TCommand>(TCommand Command, PartyId Party, Role Role);
}
