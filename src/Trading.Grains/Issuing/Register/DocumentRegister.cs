using System.Collections.Immutable;
using Trading.Documents;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Issuing;

/// <summary>The stored content, seals and files of a tender's or auction's documents, by <see cref="PlannedDocument.Key"/>.</summary>
public sealed record DocumentRegister(ImmutableDictionary<string, RegisteredDocument> Documents)
{
    public RegisteredDocument? Find(PlannedDocument document) => Documents.GetValueOrDefault(document.Key);
}

public sealed record RegisteredDocument(DocumentContent Content, ImmutableArray<StoredSeal> Seals, ImmutableArray<DocumentIssued> Files)
{
    public DocumentIssued? FileOf(DocumentFileFormat format) => Files.FirstOrDefault(one => one.Format == format);

    /// <summary>The first file fixes the seals, so that all formats carry the same ones.</summary>
    public bool TakesSeal(string place) => Files.IsEmpty && Seals.All(seal => seal.Place != place);
}

/// <param name="Json">The stored <see cref="OfficialDocument"/>.</param>
/// <param name="Code">The random code in the verification address, known only to the document's readers.</param>
/// <param name="Docx">The filled template; null if the document has none.</param>
public sealed record DocumentContent(Digest Json, string Code, Digest? Docx = null);

/// <param name="Signature">Base64.</param>
/// <param name="Certificate">PEM.</param>
public sealed record StoredSeal(string Place, string Statement, string Signature, string Certificate, string? Remark = null);
