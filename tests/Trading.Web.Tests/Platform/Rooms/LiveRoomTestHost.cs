using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Trading.Application.Parties;
using Trading.Application.Tendering.Tasks;
using Trading.Grains.Codes;
using Trading.Grains.Complaints;
using Trading.Grains.Credit;
using Trading.Grains.Drafts;
using Trading.Grains.Draws;
using Trading.Grains.Frameworks;
using Trading.Grains.Selections;
using Trading.Grains.Settings;
using Trading.Grains.Tenders;
using Trading.Silo;
using Trading.Silo.Subscriptions;
using Trading.Web.Platform.Rooms;
using Trading.Web.Tendering.Tenders;
using Trading.Web.Tests.Platform.Components;

namespace Trading.Web.Tests.Platform.Rooms;

/// <summary>
/// Hosts the pages and live opening rooms on Kestrel with a free port, backed by a journal to which the test appends
/// events directly.
/// </summary>
internal sealed class LiveRoomTestHost : IAsyncDisposable
{
    private readonly PagesHost host;

    private LiveRoomTestHost(PagesHost host, ScriptedJournalFixture centre) => (this.host, Centre) = (host, centre);

    public ScriptedJournalFixture Centre { get; }

    public HttpClient Client => host.Client;

    public string Address => host.Client.BaseAddress!.ToString().TrimEnd('/');

    public string Room => $"/tenders/{ScriptedTenderEvents.Tender}/lots/{ScriptedTenderEvents.Lot}/room";

    public string RoomJson => $"/api/tenders/{ScriptedTenderEvents.Tender}/lots/{ScriptedTenderEvents.Lot}/room";

    public static async Task<LiveRoomTestHost> StartAsync(TimeProvider? clock = null)
    {
        var centre = new ScriptedJournalFixture();
        var host = await PagesHost.StartAsync(
            services =>
            {
                services.AddSingleton(clock ?? TimeProvider.System);
                services.AddSingleton(centre.EventReader);
                services.AddSingleton(centre.Grains);
                services.AddSingleton<IPartyNames>(centre);
                services.AddSingleton<INoticeIndex>(centre.Notices);
                services.AddSingleton<ISelectionIndex, EmptySelectionsStub>();
                services.AddSingleton<IDraftIndex, EmptyDraftsStub>();
                services.AddSingleton<IExpertDrawIndex, EmptyDrawsStub>();
                services.AddSingleton<IFrameworkIndex, EmptyFrameworksStub>();
                services.AddSingleton<IComplaintIndex, EmptyComplaintsStub>();
                services.AddSingleton<ITenderRecordingLookup, EmptyRecordingsStub>();
                services.AddSingleton<IDealCodeIndex, EmptyDealCodesStub>();
                services.AddSingleton<ICreditLists, EmptyCreditListsStub>();
                services.AddSingleton(new InstalledCentres([new InstalledCentre(null, "", "测试交易中心", "")]));

                // The scripted journal has no drafts, draws, ledgers or registered users.
                services.RemoveAll<INextStepSource>();
                services.AddSingleton(new UserDirectory(centre.Grains, keys: null!, revocations: null!));
                services.AddTradingRooms().AddTenderObserver<OpeningRoomRegistry>("opening-rooms", rooms => rooms.Apply);
                services.AddSingleton(centre.Runtime).AddPageReadModels();
            },
            app => app.MapTradingRooms());
        return new LiveRoomTestHost(host, centre);
    }

    /// <summary>Waits until subscribers and read models have caught up with the journal.</summary>
    public async Task WaitForCatchUp()
    {
        await Task.WhenAll(Centre.Runtime.Subscriptions.OfType<JournalSubscriber>().Select(one => one.CatchUp())).WaitAsync(TimeSpan.FromSeconds(60));
        await Centre.Views.Rebuild();
    }

    public async ValueTask DisposeAsync()
    {
        await host.DisposeAsync();
        Centre.Dispose();
    }
}
