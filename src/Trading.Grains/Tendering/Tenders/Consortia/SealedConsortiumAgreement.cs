using System.Collections.Immutable;
using System.Text;
using System.Text.Json;
using Trading.Grains.Evaluations;
using Trading.Grains.Packages;
using Trading.Parsing;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>The consortium agreement found in an opened bid.</summary>
/// <param name="File">
/// The output of <see cref="ConsortiumAgreement.ToFile"/>; empty if the agreement is malformed.
/// </param>
/// <param name="Distrusted">
/// The ids of the agreement's certificates that the trading centre did not trust when the bid was received; null if all
/// were trusted.
/// </param>
public sealed record FoundAgreement(string File, ImmutableArray<Digest>? Distrusted = null)
{
    /// <summary>Parses a consortium agreement and notes its untrusted certificates.</summary>
    /// <param name="file">The agreement as found in the bid.</param>
    /// <param name="isTrusted">Whether a certificate was trusted when the bid was received.</param>
    public static FoundAgreement Of(string file, Func<Certificate, bool> isTrusted) => !ConsortiumAgreement.TryRead(file, out var agreement) ? new("")
        : new(
            agreement.ToFile(),
            agreement.Certificates.Where(one => !isTrusted(one)).Select(one => one.Id).Distinct().ToImmutableArray()
                is { IsEmpty: false } ids
                ? ids
                : null);
}

/// <summary>
/// Stores and finds the consortium agreement inside a sealed bid. It goes in a part that is opened first, so that the
/// members are known before the committee is formed. Normally that part is the opening list, which every public archive
/// includes. In a two-envelope tender, it is the non-anonymous part of the first envelope.
/// </summary>
public static class SealedConsortiumAgreement
{
    /// <summary>
    /// The JSON key under which the consortium agreement is stored in the opening list. It cannot collide with a field
    /// that the tender documents define.
    /// </summary>
    public const string Name = "consortium/1";

    /// <summary>
    /// The time and memory limits for reading a consortium agreement from a zip. A valid zip stays within them on any
    /// machine: its directory and the agreement are limited in size, so reading takes under a second. Only a zip with a
    /// falsified directory can exceed them. Such a zip is treated as having no agreement.
    /// </summary>
    private static readonly ParserBudget Budget = new(TimeSpan.FromSeconds(ParserBudget.MaximumSeconds), ParserBudget.BaseMemory);

    /// <summary>
    /// Picks the bid part that is expected to contain the consortium agreement, from the parts decrypted at the first
    /// opening. A part that is scored anonymously is never picked. Returns null if there is no other part.
    /// </summary>
    public static string? PartOf(LotTerms terms, IEnumerable<string> parts) =>
        parts.Where(part => !(terms.IsBlind == true && part == BlindCodeAssigner.Part))
            .OrderBy(part => part != DecryptionFailureAttribution.PublicPart)
            .FirstOrDefault();

    /// <summary>
    /// Reads the consortium agreement from a decrypted part of a bid, without validating it. Returns null if there is
    /// none, which means that the company bids alone.
    /// </summary>
    /// <param name="content">A seekable stream, which is left open.</param>
    public static async Task<string?> ReadFrom(string part, Stream content, CancellationToken cancellation = default) =>
        part == DecryptionFailureAttribution.PublicPart ? ReadFromOpeningList(content)
            : (await ParserQueue.Openings.Run(content, 0, static (package, _) => ReadFromPackage(package), cancellation, Budget)).Value;

    /// <summary>
    /// Adds the consortium agreement to a bid's opening form (开标一览表), and returns the form as canonical JSON.
    /// </summary>
    public static byte[] AddTo(JsonElement list, string file) => CanonicalJson.Write(JsonSerializer.SerializeToElement(
        new Dictionary<string, JsonElement>(Fields(list), StringComparer.Ordinal) { [Name] = JsonSerializer.SerializeToElement(file) }));

    /// <summary>
    /// Removes the consortium agreement's field from the JSON of a bid's opening list (开标一览表). If the field's value is
    /// not a string, it is left in place and treated as an unknown field.
    /// </summary>
    internal static JsonElement RemoveFrom(JsonElement list) => list.TryGetProperty(Name, out var file) && file.ValueKind == JsonValueKind.String
        ? JsonSerializer.Deserialize<JsonElement>(CanonicalJson.Write(
            JsonSerializer.SerializeToElement(Fields(list).Where(one => one.Key != Name).ToDictionary())))
        : list;

    private static IEnumerable<KeyValuePair<string, JsonElement>> Fields(JsonElement list) =>
        list.EnumerateObject().Select(one => KeyValuePair.Create(one.Name, one.Value));

    /// <summary>Reads the agreement from an opening list that has passed schema validation.</summary>
    private static string? ReadFromOpeningList(Stream content)
    {
        using var reader = new StreamReader(content, Encoding.UTF8, detectEncodingFromByteOrderMarks: true, leaveOpen: true);
        using var list = JsonDocument.Parse(reader.ReadToEnd());
        return list.RootElement.TryGetProperty(Name, out var file) ? file.GetString() : null;
    }

    /// <summary>
    /// Reads the agreement from a package. Two agreements count as malformed, because it is unclear which one binds.
    /// </summary>
    private static string? ReadFromPackage(Stream content)
    {
        string? found = null;
        try
        {
            using var package = BidPackage.Open(content);
            var files = package.Files.Where(file => file.Name.EndsWith($".{ConsortiumAgreement.Extension}", StringComparison.OrdinalIgnoreCase)).ToArray();
            found = files.Length == 0 ? null : "";
            if (files is not [{ Length: <= 2 * ConsortiumAgreement.MaxBytes } only])
            {
                return found;
            }

            var bytes = new byte[only.Length];
            using var packed = new ZipEntryStream(only.Entry);
            packed.ReadExactly(bytes);
            return Encoding.UTF8.GetString(bytes);
        }
        catch (Exception e) when (e is InvalidDataException or NotSupportedException or EndOfStreamException)
        {
            return found;
        }
    }
}
