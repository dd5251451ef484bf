using System.Collections.Immutable;
using System.IO.Compression;
using System.Text;
using Trading.Client;
using Trading.Evaluation.PriceMethods;
using Trading.Evaluation.Scoring;
using Trading.Grains.Evaluations;
using Trading.Proofs.Records;
using Trading.Web.Tests.Demo;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Tendering;

/// <summary>
/// Runs an evaluation in which anonymised bids are scored one item at a time (逐项暗评), once for all tests. Each text file
/// contains its bidder's index, so tests can tell whose file a committee member read. Bidder 0 has a file for each
/// scoring item and an unassigned picture, bidder 1 has no file for <c>quality</c>, and bidder 2 has only an unassigned
/// file.
/// </summary>
public sealed class BlindItemScoringFixture : IAsyncLifetime
{
    internal static readonly ImmutableArray<ScoreItem> Items =
        [new("plan", ScoreGroup.Technical, 30) { Name = "施工组织设计" }, new("quality", ScoreGroup.Technical, 10) { Name = "质量保证措施", Standard = "体系完整、措施可行的 8 至 10 分" }];

    private static readonly byte[] Picture = Convert.FromBase64String("iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==");

    private CentreHost? _host;

    /// <summary>The bidders' credit codes, indexed by zero-based bidder number.</summary>
    internal ImmutableArray<string> Bidders { get; private set; }

    /// <summary>
    /// The concatenated responses served to a committee member: the evaluation page, its JSON and the viewer page for
    /// each bid and scoring item.
    /// </summary>
    internal string ServedContent { get; private set; } = "";

    /// <summary>
    /// The files that a committee member sees for each scoring item and anonymised bid, captured before the test hides
    /// a logo that identifies a bidder. Text files are listed with their content, pictures by name only.
    /// </summary>
    internal Dictionary<string, string[][]> FilesBeforeHiding { get; private set; } = [];

    internal Dictionary<string, string[][]> FilesAfterHiding { get; private set; } = [];

    /// <summary>
    /// The refusal code returned when a committee member asks to hide a page and identifies the bid by its public
    /// digest instead of its anonymous handle.
    /// </summary>
    internal string? HideByDigestRefusal { get; private set; }

    internal ArchivesWithKeys Record { get; private set; } = null!;

    internal static byte[] Technical(TestUser bidder, int number) => Zip(number switch
    {
        0 => [("plan.txt", Utf8("plan")), ("质量保证措施/上.txt", Utf8("quality")), ("logo.png", Picture)],
        1 => [($"{bidder.Party}/plan.txt", Utf8("plan"))],
        _ => [("技术标.txt", Utf8("all"))],
    }, number);

    public async ValueTask InitializeAsync()
    {
        _host = await CentreHost.StartNew("--Log:Interval=00:00:01");
        var sealedBids = new List<string>();
        var scenario = new TenderApiScenario(_host)
        {
            IsBlind = true, IsBlindByItem = true,
            Method = new BenchmarkComposite { Transaction = TransactionKind.Works, Price = new BenchmarkMethod { Coefficients = [new(1, 100), new(2, 100)] }, Marks = new MarkMethod { Items = Items } },
            Technical = bidder =>
            {
                sealedBids.Add(bidder.Party.Value);
                return Technical(bidder, sealedBids.IndexOf(bidder.Party.Value));
            },
        };
        var bidders = await ActionFormBrowserTests.RunToPrices(scenario);
        Bidders = [.. sealedBids.Distinct()];
        var award = new AwardApiScenario(scenario);
        var committee = await award.RunToCommittee(bidders[0]);
        await Read(committee[1], majority: committee.Take(3));
        await scenario.Host.WaitUntilIdle();
        var cleared = await scenario.Supervisor.Client.Clearing(TenderApiScenario.Id, TenderApiScenario.Lot);
        Assert.NotNull(cleared);
        var unread = Assert.Single(cleared.Report.UnreadFiles!.Value, file => !file.IsTenderDocument);
        Assert.Equal(("*.png", null), (unread.File, unread.Bidder));
        await committee[1].Client.CommitSheet(TenderApiScenario.Id, TenderApiScenario.Lot, await Sheet(committee[1].Client));
        var closed = await award.Finish(bidders[0], committee);
        Record = new ArchivesWithKeys(closed.ToArray(), (await award.Download(isRestricted: true)).ToArray(), _host.Keys.TestCa!.Root, _host.Keys.Centre.SigningKey, _host.Keys.LogKey);
    }

    public async ValueTask DisposeAsync()
    {
        if (_host is not null)
        {
            await _host.DisposeAsync();
        }
    }

    /// <summary>
    /// Returns the score that the second committee member gives for an item. It depends on the bidder index found in
    /// the file, and is 6 if the bid has no file for the item.
    /// </summary>
    internal static decimal ScoreOf(string item, int? bidder) => bidder is not { } number ? 6 : (item == "plan" ? 24 : 7) + number;

    private async Task Read(TestUser member, IEnumerable<TestUser> majority)
    {
        using var client = await BrowserLikeHttpClient.Of(_host!, member);
        var room = $"tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}/evaluation";
        var viewers = from bid in (await member.Client.Evaluation(TenderApiScenario.Id, TenderApiScenario.Lot)).Bids
                      from item in Items
                      select $"tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}/viewer?bid={bid.Bidder}&item={item.Id}";
        foreach (var address in viewers.Append(room).Append($"api/{room}"))
        {
            ServedContent += await client.Http.GetStringAsync(address);
        }

        FilesBeforeHiding = await Files(member.Client);
        var part = (await member.Client.Evaluation(TenderApiScenario.Id, TenderApiScenario.Lot)).OfItem("quality").Bids[Array.FindIndex(FilesBeforeHiding["quality"], files => files.Contains("2.png"))].Parts[0];

        // A picture has no pages, so the vote that names a page counts for the whole file too.
        foreach (var (index, voter) in majority.Index())
        {
            var page = new CoveredPage(part.Content, 1, index == 0 ? 1 : null);
            await voter.Client.Execute(TenderApiScenario.Id, new CoverPage(TenderApiScenario.Lot, page, "图片里有单位名称"));
        }

        FilesAfterHiding = await Files(member.Client);
        var known = new CoverPage(TenderApiScenario.Lot, new CoveredPage(Proofs.Primitives.Digest.Of(Technical(member, 2)), 0, null), "试探");
        HideByDigestRefusal = (await Assert.ThrowsAsync<CentreRefusedException>(() => member.Client.Execute(TenderApiScenario.Id, known))).Problem.Code;
    }

    private async Task<ImmutableArray<Mark>> Sheet(CentreClient member)
    {
        var room = await member.Evaluation(TenderApiScenario.Id, TenderApiScenario.Lot);
        return
        [
            .. from item in Items
               from bid in room.Bids.Zip(FilesAfterHiding[item.Id])
               select new Mark(bid.First.Bidder.Value, item.Id, ScoreOf(item.Id, bid.Second is [var text, ..] ? text[^1] - '0' : null)),
        ];
    }

    private static async Task<Dictionary<string, string[][]>> Files(CentreClient member)
    {
        var found = new Dictionary<string, string[][]>();
        foreach (var item in (await member.Evaluation(TenderApiScenario.Id, TenderApiScenario.Lot)).ByItem!.Value)
        {
            found[item.Item] = await Task.WhenAll(item.Bids.Select(async bid =>
            {
                using var content = new MemoryStream();
                await (await member.BidContent(TenderApiScenario.Id, TenderApiScenario.Lot, bid.Parts[0].Content)).CopyToAsync(content);
                using var zip = new ZipArchive(content);
                return zip.Entries.Select(entry => entry.Name.EndsWith(".txt", StringComparison.Ordinal) ? $"{entry.Name}: {new StreamReader(entry.Open()).ReadToEnd()}" : entry.Name).ToArray();
            }));
        }

        return found;
    }

    private static byte[] Utf8(string words) => Encoding.UTF8.GetBytes(words);

    /// <summary>Builds a deterministic zip. Each text ends with the bidder's number.</summary>
    private static byte[] Zip((string Name, byte[] Content)[] files, int bidder)
    {
        using var stream = new MemoryStream();
        using (var zip = new ZipArchive(stream, ZipArchiveMode.Create, leaveOpen: true))
        {
            foreach (var (name, content) in files)
            {
                var entry = zip.CreateEntry(name);
                entry.LastWriteTime = TenderApiScenario.Published;
                using var written = entry.Open();
                written.Write(name.EndsWith(".txt", StringComparison.Ordinal) ? [.. content, .. Utf8($" of {bidder}")] : content);
            }
        }

        return stream.ToArray();
    }
}
