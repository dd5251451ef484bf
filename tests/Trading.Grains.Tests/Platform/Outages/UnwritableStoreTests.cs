using System.IO.Pipelines;
using Trading.Grains.Documents;
using Trading.Grains.House;
using Trading.Grains.Journal;
using Trading.Grains.Outages;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using Trading.Silo.Health;

namespace Trading.Grains.Tests.Outages;

/// <summary>Outages and health agree about a store that can be read but not written.</summary>
[Trait(TestTier.Name, TestTier.Extended)]
public sealed class UnwritableStoreTests : IAsyncLifetime
{
    private static readonly byte[] Content = new byte[100_000];

    private readonly FaultInjectionNode _node = new(TestTenderTerms.Deadline.AddSeconds(-3));

    private IDocumentStore Documents => _node.Get<IDocumentStore>();

    private string Uploads => Path.Combine(_node.Data, "uploads");

    public async ValueTask InitializeAsync()
    {
        await _node.Start();
        await _node.Seed(TenderTimedPhases.Stream, TenderTimedPhases.TwoBids.Events, one => one.At);
        await _node.Check();
    }

    public async ValueTask DisposeAsync() => await _node.DisposeAsync();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_unwritable_document_store_holds_the_deadline_after_an_upload_or_a_health_check(bool isUpload)
    {
        // Without this folder no file can be created, even by root. Documents can still be read.
        Directory.Move(Uploads, Uploads + ".away");
        await (isUpload ? Assert.ThrowsAnyAsync<IOException>(Begin) : _node.Get<HealthMonitor>().Refresh(default));

        Assert.Equal(OutageCause.Store, (await _node.Check()).Failure);
        _node.Clock.Advance(TimeSpan.FromMinutes(2));
        await _node.Check();
        AssertOnlyDown(HealthComponent.Documents);
        DateTimeOffset[] deadlines =
            [TestTenderTerms.Deadline.AddSeconds(-3), _node.Clock.Now, _node.Clock.Now.AddTicks(1)];
        Assert.Equal([false, true, false], deadlines.Select(_node.Get<IPlatformAvailability>().HasPassedInOutage));

        Directory.Move(Uploads + ".away", Uploads);
        Assert.Equal(OutageCause.Store, Assert.Single((await _node.Check()).Register.Recent).Outage.Cause);
        await _node.Get<IJournal>().Tail(0).FirstAsync(one => one.Type == "outage_settled").AsTask()
            .WaitAsync(TimeSpan.FromMinutes(1));
        var events = await _node.Events<TenderEvent>(TenderTimedPhases.Stream);
        Assert.True(Assert.IsType<TenderInterrupted>(events[^1]).HoldsDeadline);
        await _node.Get<HealthMonitor>().Refresh(default);
        Assert.True(_node.Get<IHealthProvider>().GetHealth().IsServing);
    }

    [Fact]
    public async Task Aborted_oversize_and_malformed_uploads_cause_no_outage()
    {
        var (owner, upload, aborted) = (TestParticipants.Bidders[0].Party, await Begin(), new Pipe());
        await aborted.Writer.CompleteAsync(new IOException("The connection was reset."));

        await Assert.ThrowsAsync<IOException>(
            () => Documents.Append(owner, upload.Id, 0, aborted.Reader.AsStream()).AsTask());
        await Assert.ThrowsAsync<DocumentRefusedException>(
            () => Documents.Append(owner, upload.Id, 0, new MemoryStream(new byte[Content.Length + 1])).AsTask());
        await Assert.ThrowsAsync<DocumentRefusedException>(
            () => Documents.UploadWhole(owner, DocumentClass.Sealed, Digest.Of(Content), [1]).AsTask());

        Assert.Null((await _node.Check()).Failure);
    }

    [Theory]
    [InlineData(InjectedFaultKind.FullDisk)]
    [InlineData(InjectedFaultKind.Database)]
    public Task A_journal_that_cannot_be_written_is_down_in_health(InjectedFaultKind fault) =>
        _node.RunUnderFault(fault, TimeSpan.FromMinutes(1), async () =>
        {
            await _node.Check();
            await _node.Check();
            AssertOnlyDown(HealthComponent.Journal);
        });

    [Fact]
    public async Task A_data_directory_that_fails_its_health_check_is_an_outage()
    {
        Directory.CreateDirectory(Path.Combine(_node.Data, "health.tmp"));
        await _node.Get<HealthMonitor>().Refresh(default);

        Assert.Equal(OutageCause.Store, (await _node.Check()).Failure);
    }

    private Task<Upload> Begin() =>
        Documents.Begin(TestParticipants.Bidders[0].Party, DocumentClass.Sealed, Digest.Of(Content), Content.Length)
            .AsTask();

    private void AssertOnlyDown(HealthComponent part)
    {
        var health = _node.Get<IHealthProvider>().GetHealth();
        Assert.False(health.IsServing);
        Assert.Equal([part], health.Parts.Where(one => one.State == ComponentHealthState.Down).Select(one => one.Part));
        Assert.Equal(HealthCause.NotWritable, health.Causes[part]);
    }
}
