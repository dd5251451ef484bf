using Trading.IO;

namespace Trading.Silo.Tests.Storage;

public sealed class AtomicFileTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("trading-atomic-").FullName;

    public AtomicFileTests() => File.WriteAllText(Target, "old");

    private string Target => Path.Combine(_folder, "file");

    [Theory]
    [InlineData(true, "new")]
    [InlineData(false, "old")]
    public void Only_a_commit_changes_the_file_and_no_temporary_file_remains(bool commits, string expected)
    {
        using (var file = AtomicFile.Beside(Target))
        {
            file.Stream.Write("new"u8);
            file.Stream.Flush();
            Assert.Equal("old", File.ReadAllText(Target));
            if (commits)
            {
                file.Commit(Target);
            }
        }

        Assert.Equal(expected, File.ReadAllText(Target));
        Assert.Equal([Target], Directory.GetFiles(_folder));
    }

    /// <summary>Linux can rename an open file, so a refused rename is used to observe the order.</summary>
    [Fact]
    public void The_file_is_closed_before_the_rename_as_Windows_requires()
    {
        using var file = AtomicFile.Beside(Target);

        Assert.Throws<IOException>(() => file.Commit(Target, overwrite: false));

        Assert.False(file.Stream.CanWrite);
        Assert.Equal("old", File.ReadAllText(Target));
    }

    [Fact]
    public void A_secret_inherits_neither_content_nor_permissions_from_a_leftover_temporary_file()
    {
        File.WriteAllText(Target + ".new", "left by a crash");

        AtomicFile.Write(Target, "key"u8, ownerOnly: true);

        Assert.Equal("key", File.ReadAllText(Target));
        if (!OperatingSystem.IsWindows())
        {
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(Target));
        }
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);
}
