using Trading.Benchmarks.Kernel;

namespace Trading.Benchmarks.Scenarios;

/// <summary>Every scenario, in the order they are run.</summary>
internal static class BenchmarkCatalog
{
    public static readonly IReadOnlyList<BenchmarkDefinition> All =
    [
        SealingSpeedBenchmark.Scenario,
        SealingMemoryBenchmark.Scenario,
        JournalAppendBenchmark.Scenario,
        BidSubmissionBenchmark.Scenario,
        BidSubmissionBenchmark.AgainstEarlier,
        DeadlineRushBenchmark.Scenario,
        OverloadBenchmark.Scenario,
        RoomFanOutBenchmark.Scenario,
        LargeFanOutBenchmark.Scenario,
        ColdStartBenchmark.Scenario,
        BidOpeningBenchmark.Scenario,
        LargeLotBenchmark.Scenario,
        OpeningRoomLoadBenchmark.Scenario,
        OpeningRoomLoadBenchmark.Failover,
        PeakMorningBenchmark.Scenario,
        PeakMorningBenchmark.WithOcr,
        ProvinceBenchmark.Scenario,
        ProvinceBenchmark.LargeBids,
        OcrBenchmark.Scenario,
        PortalListBenchmark.Scenario,
        BrowserSealingBenchmark.Scenario,
        FirstPaintBenchmark.Scenario,
        PdfFirstPageBenchmark.Scenario,
        BidRankingBenchmark.Scenario,
        BillReadingBenchmark.Scenario,
        BidCheckBenchmark.Scenario,
        BidCheckBenchmark.StandardForms,
        ScannedBidCheckBenchmark.Scenario,
        TextSimilarityBenchmark.Scenario,
        DocumentRenderingBenchmark.Scenario,
        ExpertDrawBenchmark.Scenario,
        OfferThroughputBenchmark.Scenario,
        GrainRecoveryBenchmark.Scenario,
        HistoryGrowthBenchmark.Scenario,
        HistoryGrowthBenchmark.Failover,
        HistoryGrowthBenchmark.Rebuild,
        AuctionLoadBenchmark.Scenario,
        CallOffBenchmark.Scenario,
    ];
}
