using System.Reflection;

namespace Trading.Assets;

/// <summary>The files that the build bundles for the browser.</summary>
internal static class ClientBundle
{
    // Only the Dev configuration has this attribute. No setting can make a server read its scripts from disk.
    private static readonly string? Folder = typeof(ClientBundle).Assembly
        .GetCustomAttributes<AssemblyMetadataAttribute>()
        .SingleOrDefault(metadata => metadata.Key == "BundleFolder")?.Value;

    /// <summary>False if the files are read from a folder, where they can change while the server runs.</summary>
    public static bool IsEmbedded => Folder is null;

    public static byte[] Read(string file)
    {
        if (Folder is not null)
        {
            return File.ReadAllBytes(Path.Combine(Folder, file));
        }

        using var stream = typeof(ClientBundle).Assembly.GetManifestResourceStream($"dist/{file}")
            ?? throw new InvalidOperationException($"{file} is missing from the client bundle. Rebuild Trading.Assets.");
        var bytes = new byte[stream.Length];
        stream.ReadExactly(bytes);
        return bytes;
    }
}
