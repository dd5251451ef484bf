namespace Trading.Silo.Revocations;

/// <summary>
/// Reads CRL files from a local folder. The addresses and error messages are made public, so they omit the folder's
/// path.
/// </summary>
internal static class CrlFolder
{
    public const string Scheme = "folder";

    private static readonly Uri FolderAddress = new($"{Scheme}:/");

    /// <summary>
    /// Returns an address for each CRL file in the folder. If there are no such files, returns the folder's own
    /// address, so that opening it reports the problem.
    /// </summary>
    public static Uri[] Addresses(string folder)
    {
        if (folder.Length == 0)
        {
            return [];
        }

        Uri[] files =
        [
            .. (Directory.Exists(folder) ? Directory.GetFiles(folder, "*", new EnumerationOptions()) : [])
                .Where(path => Path.GetExtension(path).ToLowerInvariant() is ".crl" or ".pem" or ".der")
                .Order(StringComparer.Ordinal)
                .Select(path => new Uri($"{Scheme}:/{Uri.EscapeDataString(Path.GetFileName(path))}")),
        ];
        return files.Length > 0 ? files : [FolderAddress];
    }

    public static Stream Open(string folder, Uri address)
    {
        try
        {
            return File.OpenRead(Path.Combine(folder, Uri.UnescapeDataString(address.AbsolutePath[1..])));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new IOException(
                address == FolderAddress
                    ? "Revocations:Folder is missing or has no .crl, .pem or .der file"
                    : "the file cannot be read; check its permissions",
                e);
        }
    }
}
