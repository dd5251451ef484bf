using Trading.Silo.Storage;

namespace Trading.Silo.Documents;

/// <summary>
/// Where the bytes of documents and uploads lie, each file under its name: an upload's is its id, a document's its digest. A file is
/// written once, from its beginning on. What a call has done is durable when it returns; whatever the place refuses is an
/// <see cref="IOException"/>.
/// </summary>
internal interface IStoredFiles
{
    /// <summary>What whoever runs the centre calls it.</summary>
    string Name { get; }

    /// <summary>Where files are that were set aside.</summary>
    string Quarantine { get; }

    /// <summary>By what a start finds its own place again; null where no centre has its files here yet.</summary>
    /// <exception cref="InvalidDataException">The place is not there.</exception>
    string? Mark { get; }

    /// <summary>Makes the place where it is new, and gives its mark.</summary>
    string Begin();

    /// <summary>Makes an empty file.</summary>
    ValueTask Create(string name);

    /// <summary>Goes on with a file at an offset; what a broken connection left beyond it is worth nothing.</summary>
    IFileWriter Write(string name, long at);

    /// <summary>Opens a file that can be read to its end; null where there is none.</summary>
    ValueTask<Stream?> Open(string name);

    ValueTask<bool> Holds(string name);

    /// <summary>Gives a file another name, whoever had it before.</summary>
    ValueTask Rename(string name, string to);

    /// <summary>Deletes a file, and one of this name that was set aside.</summary>
    ValueTask Delete(string name);

    /// <summary>Sets a file aside that the index does not know: it is kept, and is none of the files until it is put back.</summary>
    ValueTask SetAside(string name);

    /// <summary>Puts a file back; false where none of this name was set aside.</summary>
    ValueTask<bool> PutBack(string name);

    /// <summary>The names of all files but those set aside.</summary>
    ValueTask<List<string>> Names();

    /// <summary>Whether no file of any centre is here.</summary>
    ValueTask<bool> IsEmpty();

    /// <summary>Copies the documents into a folder as a backup has them, while others go on.</summary>
    /// <param name="skipDamaged">Leaves out files that cannot be read. The caller must report them.</param>
    IMomentCopy CopyTo(string folder, bool skipDamaged = false);

    /// <summary>Takes the documents of another place that are not here yet.</summary>
    Task Take(IStoredFiles from);

    /// <summary>Deletes all files but those set aside, once another place has them.</summary>
    Task Clear();
}

/// <summary>Writes a file. What was not flushed may be lost.</summary>
internal interface IFileWriter : IDisposable
{
    ValueTask Write(ReadOnlyMemory<byte> piece);

    /// <summary>Everything written so far is durable when it returns.</summary>
    ValueTask Flush();
}
