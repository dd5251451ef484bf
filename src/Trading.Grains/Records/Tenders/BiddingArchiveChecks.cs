using System.Collections.Immutable;
using System.Globalization;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Records;

/// <summary>
/// Archive checks for a tender's bidding phase. They inspect the events directly, and complement the checks that replay
/// the commands.
/// </summary>
internal static class BiddingArchiveChecks
{
    /// <summary>Checks that the archive has the tender documents that the notices reference.</summary>
    public static async Task<string> DocumentsMatchNotices(TenderArchive record)
    {
        var files = 0;
        foreach (var documents in record.Acts.Select(act => act.Event).Select(DocumentsOf).OfType<TenderDocuments>())
        {
            foreach (var file in documents.Files)
            {
                var path = ArchivePaths.Document(file.Digest);
                ArchiveAssert.That(record.Archive.Contains(path), () => $"{file.Name} is missing from the archive");
                ArchiveAssert.Same(file.Size, record.Archive.SizeOf(path), file.Name + ": size in bytes");
                ArchiveAssert.Same(file.Digest, await record.Archive.DigestAsync(path), file.Name + ": SM3 digest");
                files++;
            }
        }

        ArchiveAssert.That(files > 0, () => "the archive contains no tender notice");
        return string.Create(CultureInfo.InvariantCulture, $"{files} files");
    }

    /// <summary>
    /// Checks that no bid was submitted, replaced or withdrawn at or after the deadline then in force, unless a
    /// suspension covered that deadline.
    /// </summary>
    public static string NoneAfterTheDeadline(TenderArchive record)
    {
        record.RequireVisibleBids();
        var deadline = DateTimeOffset.MaxValue;
        var count = 0;
        ImmutableArray<TenderStop> stops = [];
        foreach (var e in record.Acts.Select(act => act.Event).OfType<TenderEvent>())
        {
            deadline = ScheduleOf(e)?.Deadline ?? deadline;
            stops = e switch
            {
                StopOrdered ordered => stops.Add(new TenderStop(ordered, null)),
                StopLifted lifted => [.. stops.Select(stop => stop.Ordered.Number == lifted.Stop ? stop with { Lifted = lifted } : stop)],
                _ => stops,
            };
            if (e is IRestorable bidding)
            {
                // The replay checks a restored act's receipt.
                var received = bidding.Receipt?.Read()?.Received ?? e.At;
                ArchiveAssert.That(
                    received < deadline || SuspensionRules.IsSuspended(stops, deadline),
                    () => $"{e.By.Party} submitted, replaced or withdrew a bid at {received:O}, which is not before the deadline {deadline:O}");
                count++;
            }
        }

        return string.Create(CultureInfo.InvariantCulture, $"{count} submissions, replacements and withdrawals before {deadline:O}");
    }

    /// <summary>
    /// Checks that each bidder's bid versions increase, and that no withdrawn or replaced version was opened.
    /// </summary>
    public static string VersionsRise(TenderArchive record)
    {
        record.RequireVisibleBids();
        var last = new Dictionary<(LotId, string), long>();
        foreach (var e in record.Acts.Select(act => act.Event))
        {
            if (e is BidSubmitted { } s)
            {
                CheckVersionIncreases(s.Lot, s.Bidder.Value, s.Version);
            }
            else if (e is BidReplaced { } r)
            {
                CheckVersionIncreases(r.Lot, r.Bidder.Value, r.Version);
            }
            else if (e is BidsOpened { } opened)
            {
                foreach (var verdict in opened.Verdicts)
                {
                    ArchiveAssert.Same(
                        last[(opened.Lot, verdict.Bidder.Value)], verdict.Version,
                        $"bidder {verdict.Bidder}: bid version opened, compared with the last version submitted");
                }
            }
        }

        return string.Create(CultureInfo.InvariantCulture, $"{last.Count} bidders");

        void CheckVersionIncreases(LotId lot, string bidder, long version)
        {
            ArchiveAssert.That(last.GetValueOrDefault((lot, bidder)) < version, () => $"{bidder}: bid version {version} is not higher than the previous one");
            last[(lot, bidder)] = version;
        }
    }

    /// <summary>
    /// Checks that every opened lot had at least three bids that were not withdrawn (招标投标法 第二十八条). Procurement methods
    /// with negotiations or a shortlist use their own minimum.
    /// </summary>
    public static string EnoughBids(TenderArchive record)
    {
        var opened = record.Tender.LotsInOrder.Where(lot => lot.Opening is not null).ToImmutableArray();
        foreach (var lot in opened)
        {
            var live = lot.LiveBids.Count();
            var method = ProcurementMethodDefinition.Of(record.Tender);
            var minimum = method is { HasTalks: true } or { Shortlists: not null }
                ? MinimumSupplierRules.FewestResponses(record.Tender, lot)
                : 3;
            ArchiveAssert.That(
                live >= minimum,
                () => string.Create(
                    CultureInfo.InvariantCulture,
                    $"lot {lot.Id}: opened with only {live} active bids, fewer than the required minimum"));
        }

        return opened.IsEmpty
            ? throw new CheckNotApplicableException("no lot was opened")
            : string.Join(", ", opened.Select(lot => $"{lot.Id}: {lot.LiveBids.Count()}"));
    }

    internal static TenderDocuments? DocumentsOf(TenderEvent? e) => e switch
    {
        TenderPublished published => published.Documents,
        DocumentsAmended amended => amended.Documents,
        _ => null,
    };

    private static Proofs.Records.ScheduleRecord? ScheduleOf(TenderEvent e) => e switch
    {
        TenderPublished published => Proofs.Records.ScheduleRecord.Parse(published.Schedule.Text),
        DocumentsAmended amended => Proofs.Records.ScheduleRecord.Parse(amended.Schedule.Text),
        _ => null,
    };
}
