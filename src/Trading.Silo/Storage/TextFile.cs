using System.Text;
using Trading.IO;

namespace Trading.Silo.Storage;

/// <summary>Small text files of the data directory.</summary>
internal static class TextFile
{
    /// <summary>Returns the lines that are not blank; none if the file is missing.</summary>
    public static string[] Lines(string path) => !File.Exists(path) ? []
        : File.ReadAllText(path).Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Replaces the file in one step, so that a crash leaves the old or the new text.</summary>
    public static void Replace(string path, params IEnumerable<string> lines) =>
        AtomicFile.Write(path, Encoding.UTF8.GetBytes(string.Join('\n', lines) + '\n'));
}
