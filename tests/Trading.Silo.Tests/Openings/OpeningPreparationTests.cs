using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Trading.Grains.Documents;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using Trading.Silo.Documents;
using Trading.Silo.FileWork;
using Trading.Silo.Subscriptions;
using Trading.Silo.Tendering.Openings;
using Trading.Silo.Tests.Engines;
using Trading.Silo.Tests.Journal;

namespace Trading.Silo.Tests.Openings;

public sealed class OpeningPreparationTests : IAsyncLifetime
{
    private static readonly TimeSpan Tick = TimeSpan.FromSeconds(1);

    private readonly TestFolder _folder = new();
    private readonly TestClock _clock = new(TestTenderTerms.Deadline - OpeningPreparation.Margin - Tick);
    private IHost _node = null!;
    private Digest _file;

    private OpeningPreparation Preparation => _node.Services.GetRequiredService<OpeningPreparation>();

    public async ValueTask InitializeAsync()
    {
        _node = await TestNode.Start(services => services
            .AddSingleton<TimeProvider>(_clock).AddTradingSilo(new SiloOptions { Data = _folder.Path })
            .AddSingleton<SealedFileVerifier>().AddSubscriber<OpeningPreparation>());
        var store = _node.Services.GetRequiredService<IDocumentStore>();
        _file = (await store.Put(DocumentClass.Sealed, PartyId.Platform, new MemoryStream(new byte[100_000]))).Digest;
        var stream = new EventStreamBuilder(
            StreamId.Of(TenderGrain.Kind, TestTenderTerms.Id.Value).Value, TestTenderTerms.Registered);
        var events = TenderStageFixture.Closed.Events
            .Select(one => one is BidSubmitted bid ? bid with { Parts = [bid.Parts[0] with { File = _file }] } : one)
            .Select(one => stream.Next(one)).ToArray();
        Assert.True(await _node.Services.GetRequiredService<IJournal>().Append(stream.Entry(null, events)));
        await Preparation.CatchUp();
    }

    public async ValueTask DisposeAsync()
    {
        await _node.StopAsync();
        _node.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task Nothing_is_prepared_until_an_hour_before_the_deadline()
    {
        await Preparation.VerifySealedFiles(default);
        Damage();

        Assert.Equal(0, Preparation.CountLotsDue());
        Assert.False(await IsIntactAtOpening());
    }

    [Fact]
    public async Task A_file_verified_before_the_deadline_is_not_read_again_for_two_hours()
    {
        _clock.Advance(Tick);
        await Preparation.VerifySealedFiles(default);
        Damage();

        _clock.Advance(SealedFileVerifier.RememberedFor - Tick);
        Assert.Equal(TenderStageFixture.Closed.State.Lots.Count, Preparation.CountLotsDue());
        Assert.True(await IsIntactAtOpening());
        _clock.Advance(2 * Tick);
        Assert.Equal(0, Preparation.CountLotsDue());
        Assert.False(await IsIntactAtOpening());
    }

    [Fact]
    public async Task Damage_that_the_scanner_finds_later_overrides_the_remembered_result()
    {
        _clock.Advance(Tick);
        await Preparation.VerifySealedFiles(default);
        Damage();

        await _node.Services.GetRequiredService<DocumentIntegrityScanner>().IsIntact(_file, default);

        Assert.False(await IsIntactAtOpening());
    }

    private Task<bool> IsIntactAtOpening() =>
        _node.Services.GetRequiredService<SealedFileVerifier>().AreIntact([_file], FileWorkPriority.Urgent, default);

    private void Damage() => File.WriteAllBytes(
        Directory.GetFiles(_folder.Path, _file.ToString(), SearchOption.AllDirectories).Single(), [1]);
}
