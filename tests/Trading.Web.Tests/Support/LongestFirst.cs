using Trading.Web.Tests.Demo;
using Trading.Web.Tests.Faults;
using Trading.Web.Tests.Platform.Connector;
using Trading.Web.Tests.Survey;
using Trading.Web.Tests.Tendering.Journeys;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestCollectionOrderer(typeof(Trading.Web.Tests.Support.LongestFirst))]

namespace Trading.Web.Tests.Support;

/// <summary>Starts the slowest test collections first, so that they do not run alone at the end.</summary>
public sealed class LongestFirst : ITestCollectionOrderer
{
    private static readonly string[] _slowest =
    [
        nameof(PageSurveyFixture), nameof(Pilot.ActionCountTests), nameof(Pilot.GoodsScoringTests),
        nameof(Pilot.DetourTests), nameof(Pilot.Day.BusyDayTests), nameof(Auctions.AuctionRoomTests),
        nameof(ProcurementMethodsFixture), nameof(TenderCrashRecoveryTests), DemoArchivesCollection.Name, nameof(NewcomerScenarioTests), nameof(ConformanceTests),
        nameof(ActionFormBrowserTests), nameof(BidAndOpeningBrowserTests),
    ];

    public IReadOnlyCollection<T> OrderTestCollections<T>(IReadOnlyCollection<T> testCollections)
        where T : ITestCollection => [.. testCollections.OrderBy(collection => Rank(collection.TestCollectionDisplayName))];

    private static int Rank(string collection)
    {
        var index = Array.FindIndex(_slowest, name => collection.Contains(name, StringComparison.Ordinal));
        return index < 0 ? _slowest.Length : index;
    }
}
