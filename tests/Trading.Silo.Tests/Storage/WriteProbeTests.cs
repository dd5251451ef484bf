using Trading.Silo.Storage;

namespace Trading.Silo.Tests.Storage;

public sealed class WriteProbeTests
{
    private readonly List<int> _sizes = [];
    private readonly WriteProbe _probe;
    private int _room = int.MaxValue;

    public WriteProbeTests() => _probe = new WriteProbe(bytes =>
    {
        _sizes.Add(bytes.Length);
        return bytes.Length <= _room ? Task.CompletedTask : throw new IOException("The disk is full.");
    });

    [Fact]
    public async Task Failures_of_other_writes_cost_one_probe_and_do_not_fail_a_working_store()
    {
        await _probe.RunIfSuspect();
        _probe.NoteFailure();
        _probe.NoteFailure();

        await _probe.RunIfSuspect();
        await _probe.RunIfSuspect();

        Assert.Equal([WriteProbe.SuspectBytes], _sizes);
    }

    [Fact]
    public async Task A_store_with_room_for_only_a_small_write_fails_from_the_first_failed_upload_until_it_has_room()
    {
        _room = WriteProbe.SuspectBytes - 1;
        await _probe.Run();

        _probe.NoteFailure();
        await Assert.ThrowsAsync<IOException>(_probe.RunIfSuspect);
        await Assert.ThrowsAsync<IOException>(_probe.Run);

        _room = WriteProbe.SuspectBytes;
        await _probe.RunIfSuspect();
    }

    [Fact]
    public async Task A_failed_routine_probe_makes_the_store_suspect()
    {
        _room = 0;
        await Assert.ThrowsAsync<IOException>(_probe.Run);
        await Assert.ThrowsAsync<IOException>(_probe.RunIfSuspect);
    }
}
