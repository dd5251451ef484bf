namespace Trading.Documents;

/// <summary>A document, seal or template was refused. The message names the cause in both languages.</summary>
public sealed class DocumentException(DocumentError error, string message, string chinese, Exception? cause = null)
    : Exception(message, cause)
{
    public DocumentError Error { get; } = error;

    public string Chinese { get; } = chinese;
}

public enum DocumentError
{
    InvalidDocument,
    TooLarge,
    FontUnavailable,
    InvalidSeal,
    CertificateNotValid,
    InvalidTemplate,
    UnknownPlaceholder,
}
