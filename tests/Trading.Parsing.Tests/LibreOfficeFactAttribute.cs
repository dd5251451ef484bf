using System.Runtime.CompilerServices;

namespace Trading.Parsing.Tests;

/// <summary>
/// Marks a test that needs LibreOffice and is skipped if it is not installed. The test's class must be in the extended
/// test tier.
/// </summary>
internal sealed class LibreOfficeFactAttribute : FactAttribute
{
    public LibreOfficeFactAttribute([CallerFilePath] string? sourceFilePath = null, [CallerLineNumber] int sourceLineNumber = -1)
        : base(sourceFilePath, sourceLineNumber) =>
        Skip = OfficeConverter.Find("soffice") is null ? "LibreOffice is not installed; run tests/install-dependencies." : null;
}
