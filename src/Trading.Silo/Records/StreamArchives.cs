using System.Collections.Concurrent;
using System.Globalization;
using Trading.Grains.Documents;
using Trading.Grains.Journal;
using Trading.Grains.Records;
using Trading.IO;
using Trading.Proofs.Primitives;
using Trading.Silo.Storage;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Records;

/// <summary>
/// Base class that writes the archives of one kind of event stream, such as expert draws. Each public archive is a file
/// named by the stream's key and last event version. A published file is never replaced, so that downloaded copies can
/// be compared with it.
/// </summary>
/// <param name="kind">The kind of event stream to archive.</param>
/// <param name="name">The name of this kind's subfolder in the archive folder.</param>
public abstract class StreamArchives(string kind, string name, ArchiveAssembler assembler, ArchiveOptions options)
{
    /// <summary>By default, ".*" in a pattern becomes a DOS wildcard on Windows, which Wine does not match.</summary>
    private static readonly EnumerationOptions SimpleMatch = new() { MatchType = MatchType.Simple, IgnoreInaccessible = false };

    private readonly string _folder = Path.Combine(options.Folder, name);

    internal string Kind => kind;

    /// <summary>The events that <see cref="IsDueAfter"/> needs.</summary>
    internal virtual EventFilter Events => EventFilter.Kind(kind);

    /// <summary>Returns the contents of the public or restricted archive, up to an event.</summary>
    protected abstract Task<ArchiveContents> CollectContents(string key, long last, bool restricted, CancellationToken cancellation);

    /// <summary>Whether an archive is due after this event. Called for every event, in order.</summary>
    internal abstract bool IsDueAfter(RecordedEvent recorded, ref ArchiveProgress progress);

    /// <summary>Caches each file's digest, since published files never change.</summary>
    private readonly ConcurrentDictionary<string, Digest> _digests = new(StringComparer.Ordinal);

    /// <summary>Returns the key of the stream whose archive has this digest, or null.</summary>
    protected async ValueTask<string?> KeyOf(Digest record, CancellationToken cancellation)
    {
        foreach (var path in Directory.Exists(_folder) ? Directory.EnumerateFiles(_folder, "*.zip") : [])
        {
            if (!_digests.TryGetValue(path, out var digest))
            {
                digest = _digests[path] = Digest.Of(await File.ReadAllBytesAsync(path, cancellation));
            }

            if (digest == record)
            {
                var name = Path.GetFileNameWithoutExtension(path);
                return name[..name.LastIndexOf('.')];
            }
        }

        return null;
    }

    /// <summary>Opens the latest public archive, or returns null if there is none.</summary>
    protected Stream? OpenNewest(string key) => LastArchivedVersion(key) is { } last ? File.OpenRead(PathOf(key, last)) : null;

    /// <summary>Builds the latest restricted archive in memory, because its secrets must not reach a disk.</summary>
    protected async ValueTask<Stream?> BuildRestricted(string key, CancellationToken cancellation)
    {
        if (LastArchivedVersion(key) is not { } last)
        {
            return null;
        }

        var zip = new MemoryStream();
        await assembler.Write(await CollectContents(key, last, restricted: true, cancellation), restricted: true, zip, cancellation);
        zip.Position = 0;
        return zip;
    }

    /// <summary>Whether a published archive includes the event with this version.</summary>
    internal bool Covers(string key, long version) => File.Exists(PathOf(key, version)) || LastArchivedVersion(key) >= version;

    /// <summary>
    /// Writes a public archive of the stream up to its latest event. The archive therefore never ends between two
    /// events of the same command.
    /// </summary>
    internal async Task Publish(string key, CancellationToken cancellation)
    {
        Directory.CreateDirectory(_folder);
        var contents = await CollectContents(key, long.MaxValue, restricted: false, cancellation);
        var path = PathOf(key, contents.Events[^1].Version);
        using var zip = AtomicFile.Beside(path);
        await assembler.Write(contents, restricted: false, zip.Stream, cancellation);
        zip.Stream.Position = 0;
        await assembler.Store.Save(path, zip.Stream, DocumentClass.Public, cancellation);
        zip.Commit(path);
        Folders.Flush(_folder);
    }

    private long? LastArchivedVersion(string key)
    {
        var prefix = $"{key}.";
        return Directory.Exists(_folder)
            ? Directory.EnumerateFiles(_folder, $"{prefix}*.zip", SimpleMatch)
                .Select(path => Path.GetFileNameWithoutExtension(path)[prefix.Length..])
                .Select(number => long.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var last) ? last : (long?)null).Max()
            : null;
    }

    private string PathOf(string key, long last) =>
        Path.Combine(_folder, string.Create(CultureInfo.InvariantCulture, $"{key}.{last}.zip"));
}

/// <summary>
/// What is remembered about a stream's earlier events in order to decide whether its next event calls for a new
/// archive.
/// </summary>
internal sealed record ArchiveProgress(bool HasEnded = false, FrameworkArchiveSchedule? Plan = null);
