using System.Security.Cryptography;
using Trading.IO;
using Trading.Silo.Storage;

namespace Trading.Silo.AtRest;

/// <summary>
/// Reads and creates the file that holds the data key, which encrypts stored data. The file is created at the first
/// start, and only the server's OS user can read it.
/// </summary>
public static class DataKeyFile
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <summary>Reads the key, creating it first if the file does not exist.</summary>
    /// <exception cref="InvalidDataException">The file is not a data key, or other users can access it.</exception>
    public static SoftwareAtRestKey OpenOrCreate(string path)
    {
        if (!File.Exists(path))
        {
            Create(path);
        }

        return Open(path);
    }

    /// <summary>Reads an existing key.</summary>
    /// <exception cref="InvalidDataException">
    /// The file is missing or not a data key, or other users can access it.
    /// </exception>
    public static SoftwareAtRestKey Open(string path)
    {
        if (!File.Exists(path))
        {
            throw new InvalidDataException($"{path} is missing. Copy it from the leader node or from the key backup.");
        }

        if (!OperatingSystem.IsWindows() && (File.GetUnixFileMode(path) & ~OwnerOnly) != 0)
        {
            throw new InvalidDataException($"The data key {path} must be accessible to its owner only. Run chmod 600 on it.");
        }

        var bytes = File.ReadAllBytes(path);
        return bytes.Length == SoftwareAtRestKey.KeySize
            ? new SoftwareAtRestKey(bytes)
            : throw new InvalidDataException(
                $"The data key {path} has {bytes.Length} bytes, expected {SoftwareAtRestKey.KeySize}.");
    }

    internal static void Create(string path)
    {
        var key = RandomNumberGenerator.GetBytes(SoftwareAtRestKey.KeySize);
        AtomicFile.Write(path, key, ownerOnly: true, overwrite: false);
        Folders.Flush(Path.GetDirectoryName(path)!);
    }
}
