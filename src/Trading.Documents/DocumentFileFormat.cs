namespace Trading.Documents;

public enum DocumentFileFormat
{
    Pdf,
    Ofd,
    Docx,
}

public static class DocumentFileFormats
{
    /// <summary>Returns the file name's extension, with its dot.</summary>
    public static string Extension(this DocumentFileFormat format) => $".{format.ToString().ToLowerInvariant()}";

    public static string MediaType(this DocumentFileFormat format) => format switch
    {
        DocumentFileFormat.Pdf => "application/pdf",
        DocumentFileFormat.Ofd => "application/ofd",
        DocumentFileFormat.Docx => "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
        _ => throw new ArgumentOutOfRangeException(nameof(format)),
    };
}
