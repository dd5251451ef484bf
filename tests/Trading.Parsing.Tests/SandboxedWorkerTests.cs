using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace Trading.Parsing.Tests;

[Trait(TestTier.Name, TestTier.Extended)]
public sealed class SandboxedWorkerTests
{
    private static readonly ParserQueue Queue = ParserQueue.CreateSandboxed(1);

    [Theory]
    [InlineData(AddressFamily.InterNetwork)]
    [InlineData(AddressFamily.Unix)]
    public async Task No_socket_can_be_created(AddressFamily family)
    {
        var result = await Queue.Run(Stream.Null, family, static (_, family) =>
            Record.Exception(() => new Socket(family, SocketType.Stream, 0).Dispose()) is SocketException, default);
        Assert.Equal(OperatingSystem.IsLinux(), result.Value);
    }

    [Fact]
    public async Task Other_files_cannot_be_read_where_the_kernel_has_Landlock()
    {
        const int CreateRuleset = 444, AskVersion = 1;
        var hasLandlock = OperatingSystem.IsLinux() && LinuxNativeMethods.Call(CreateRuleset, 0, 0, AskVersion, 0) > 0;
        var path = Path.GetTempFileName();
        var result = await Queue.Run(Stream.Null, path, static (_, path) =>
            Record.Exception(() => File.ReadAllBytes(path)) is UnauthorizedAccessException, default);
        File.Delete(path);
        Assert.Equal(hasLandlock, result.Value);
    }

    [Fact]
    public async Task Native_memory_counts_against_the_budget()
    {
        var budget = new ParserBudget(TimeSpan.FromSeconds(10), 128 << 20) { CountsNativeMemory = true };
        var result = await Queue.Run(Stream.Null, 1 << 27, Touch, default, budget);
        Assert.Equal(ParserFailure.MemoryLimit, result.Failure);
    }

    private static int Touch(Stream file, int bytes)
    {
        for (var (memory, at) = (Marshal.AllocHGlobal(bytes), 0); ; at = (at + 4096) % bytes)
        {
            Marshal.WriteByte(memory, at, 1);
        }
    }
}
