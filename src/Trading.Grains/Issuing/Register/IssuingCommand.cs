using Trading.Documents;
using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Issuing;

/// <summary>A step in issuing a document. Only the issuing service sends these commands.</summary>
/// <param name="Document">The <see cref="PlannedDocument.Key"/>.</param>
public abstract record IssuingCommand(string Document);

[Act("固定文书内容", "Records a document's content.", IsAutomatic = true)]
[By(Role.Platform)]
public sealed record ComposeDocument(string Document, DocumentContent Content) : IssuingCommand(Document);

[Act("加盖电子签章", "Records an issuer's verified seal.", IsAutomatic = true)]
[By(Role.Platform)]
public sealed record SealDocument(string Document, StoredSeal Seal) : IssuingCommand(Document);

[Act("出具文书", "Records the digest of a sealed file.", IsAutomatic = true)]
[By(Role.Platform)]
public sealed record IssueDocument(string Document, DocumentFileFormat Format, Digest File) : IssuingCommand(Document);

public abstract record IssuingEvent(string Document) : IActEvent
{
    public required DateTimeOffset At { get; init; }

    public required Actor By { get; init; }
}

[Title("固定文书内容", "Document composed")]
[Visible(Visibility.Restricted)]
public sealed record DocumentComposed(string Document, DocumentContent Content) : IssuingEvent(Document), IReferencesDocuments
{
    public IEnumerable<Digest> ReferencedDocuments() => new[] { Content.Json, Content.Docx }.OfType<Digest>();
}

[Title("加盖电子签章", "Document sealed")]
[Visible(Visibility.Restricted)]
public sealed record DocumentSealed(string Document, StoredSeal Seal) : IssuingEvent(Document);

[Title("出具文书", "Document issued")]
[Visible(Visibility.Restricted)]
public sealed record DocumentIssued(string Document, DocumentFileFormat Format, Digest File) : IssuingEvent(Document), IReferencesDocuments
{
    public IEnumerable<Digest> ReferencedDocuments() => [File];
}
