using System.IO.Compression;
using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using Trading.Client;
using Trading.Demo;
using Trading.Grains.Evaluations;
using Trading.Grains.Records;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Web.Platform.Resources;
using Trading.Web.Tests.Demo;
using Trading.Web.Tests.Secrecy;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Tendering;

/// <summary>
/// End-to-end tests of blind scoring (暗标). Committee members must not learn who wrote a technical bid, even if its file
/// names and metadata name the bidder.
/// </summary>
[Trait(TestTier.Name, TestTier.Extended)]
public sealed partial class BlindScoringScenarioTests
{
    [Fact]
    public async Task Members_read_and_score_technical_bids_without_learning_their_bidders()
    {
        await using var host = await CentreHost.StartNew("--Log:Interval=00:00:01");
        byte[] technical = [];
        var scenario = new TenderApiScenario(host) { IsBlind = true, Technical = bidder => technical = IdentifyingBid(bidder) };
        var bidders = await ActionFormBrowserTests.RunToPrices(scenario);
        var award = new AwardApiScenario(scenario);
        var committee = await award.RunToCommittee(bidders[0]);
        var member = committee[1].Client;
        var room = await member.Evaluation(TenderApiScenario.Id, TenderApiScenario.Lot);

        Assert.Equal(bidders.Count, room.Bids.Length);
        foreach (var part in room.Bids.SelectMany(bid => bid.Parts))
        {
            using var content = new MemoryStream();
            await (await member.BidContent(TenderApiScenario.Id, TenderApiScenario.Lot, part.Content)).CopyToAsync(content);
            using var papers = new ZipArchive(content);
            using var plan = new ZipArchive(papers.GetEntry("1.docx")!.Open());
            var texts = plan.Entries.Select(Text).ToArray();

            Assert.Contains(texts, text => text.Contains("分层开挖", StringComparison.Ordinal));
            Assert.All(bidders, bidder => Assert.DoesNotContain(texts, text => text.Contains(bidder.Party.Value, StringComparison.Ordinal)));
        }

        using var supervisor = await BrowserLikeHttpClient.Of(host, scenario.Supervisor);
        Assert.Equal(HttpStatusCode.NotFound, await supervisor.Get($"api/documents/{Digest.Of(technical)}"));
        Assert.Equal("NotFound", (await Assert.ThrowsAsync<CentreRefusedException>(() => host.Client().Party(committee[1].Party))).Problem.Code);
        Assert.Equal(PartyKind.Expert, (await member.Party(committee[1].Party)).Kind);

        using var record = TenderArchive.Open(await award.Finish(bidders[0], committee));
        using var later = await BrowserLikeHttpClient.Of(host, scenario.Supervisor);
        Assert.Equal(HttpStatusCode.OK, await later.Get($"api/documents/{Digest.Of(technical)}"));
        Assert.Empty((await DemoRunnerTests.Verify(record)).Where(result => result.IsFailed).Select(result => $"{result.Number} {result.Detail}"));
    }

    /// <summary>
    /// A committee member can measure an anonymised bid's size. If any route showed file sizes next to bidder names,
    /// the member could match the two.
    /// </summary>
    [Fact]
    public async Task No_route_gives_a_member_the_size_of_a_named_bidders_technical_part()
    {
        await using var host = await CentreHost.StartNew();
        var sizes = new List<long>();
        var scenario = new TenderApiScenario(host)
        {
            IsBlind = true,
            Technical = _ =>
            {
                using var packed = new MemoryStream();
                using (var zip = new ZipArchive(packed, ZipArchiveMode.Create, leaveOpen: true))
                {
                    using var text = new StreamWriter(zip.CreateEntry("方案.txt", CompressionLevel.NoCompression).Open());
                    text.Write(new string(' ', 150_000 * (sizes.Count + 1)));
                }

                sizes.Add(packed.Length);
                return packed.ToArray();
            },
        };
        var bidders = await ActionFormBrowserTests.RunToPrices(scenario);
        var member = (await new AwardApiScenario(scenario).RunToCommittee(bidders[0]))[1];
        foreach (var bidder in bidders)
        {
            sizes.Add((await bidder.Client.Mine(TenderApiScenario.Id)).OwnBids.Single().Parts.Single(part => part.Part == "technical").Size);
        }

        var anySize = $@"(?<![\w+/.-])({string.Join('|', sizes.SelectMany(size => new[] { $"{size}", Regex.Escape(FileSizeFormatter.Of(size)) }))})(?![\w+/-])";
        var ids = new Dictionary<string, string> { ["tender"] = TenderApiScenario.Id.Value, ["lot"] = TenderApiScenario.Lot.Value };
        using var http = await UnrelatedUsers.Login(host, member);
        Assert.Matches(anySize, (await UnrelatedUsers.Read(host, bidders[0], $"/api/tenders/{TenderApiScenario.Id}/mine")).Body);
        foreach (var route in ReadRoute.All(host).Where(route => route.Resource == "tender"))
        {
            var (_, body) = await ResourceLeakScanner.Read(http, ReadRoute.Fill(route.Template, ids), Role.Expert);
            Assert.False(Regex.IsMatch(body, anySize), $"{route.Template} shows {Regex.Match(body, anySize)}");
        }
    }

    /// <summary>
    /// The bid opening publishes each bid's digests with the bidder's name, so showing a digest would identify an
    /// anonymised bid.
    /// </summary>
    [Fact]
    public async Task During_blind_scoring_members_see_no_file_digest_from_the_opening_that_could_identify_a_bidder()
    {
        await using var host = await CentreHost.StartNew();
        var contents = new List<byte[]>();
        var scenario = new TenderApiScenario(host)
        {
            IsBlind = true,
            Technical = bidder =>
            {
                contents.Add(IdentifyingBid(bidder));
                return contents[^1];
            },
        };
        var bidders = await ActionFormBrowserTests.RunToPrices(scenario);
        var committee = await new AwardApiScenario(scenario).RunToCommittee(bidders[0]);
        var member = committee[1];
        var room = await member.Client.Evaluation(TenderApiScenario.Id, TenderApiScenario.Lot);
        var (lot, handle) = ($"tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}", room.Bids[0].Parts[0].Content);
        Digest[] digests = [.. contents.Select(content => Digest.Of(content))];
        using var client = await BrowserLikeHttpClient.Of(host, member);

        // Hiding a whole file takes a majority.
        await Cover(member, handle);
        Assert.Equal(HttpStatusCode.OK, await client.Get($"api/{lot}/contents/{handle}/papers/0"));
        await Cover(committee[2], handle);
        await Cover(committee[3], handle);
        Assert.Equal(HttpStatusCode.NotFound, await client.Get($"api/{lot}/contents/{handle}/papers/0"));
        Assert.Equal(new CoveredPage(handle, 0, null), Assert.Single((await member.Client.Evaluation(TenderApiScenario.Id, TenderApiScenario.Lot)).Bids[0].Parts[0].Covered!.Value));
        foreach (var digest in digests)
        {
            Assert.Equal(HttpStatusCode.NotFound, await client.Get($"api/{lot}/contents/{digest}"));
            Assert.Equal(nameof(EvaluationRefusal.PageUnknown), (await Assert.ThrowsAsync<CentreRefusedException>(() => Cover(member, digest))).Problem.Code);
        }

        var named = (await member.Client.Opening(TenderApiScenario.Id, TenderApiScenario.Lot)).Rows.SelectMany(row => row.Files).Concat(digests).ToArray();
        string[] addresses =
        [
            $"api/{lot}/evaluation", $"{lot}/reading?q=分层", $"{lot}/evaluation", .. room.Bids.Select(bid => $"{lot}/viewer?bid={bid.Bidder}"),
            .. room.Bids.Select(bid => $"api/{lot}/contents/{bid.Parts[0].Content}"), $"api/{lot}/contents/{room.Bids[1].Parts[0].Content}/papers/0",
        ];
        foreach (var address in addresses)
        {
            using var answer = (await client.Http.GetAsync(address)).EnsureSuccessStatusCode();
            var body = await answer.Content.ReadAsByteArrayAsync();
            var given = $"{answer.Headers}{answer.Content.Headers}{Encoding.UTF8.GetString(body)}{Digest.Of(body)}";
            Assert.All(named, digest => Assert.DoesNotContain($"{digest}", given, StringComparison.OrdinalIgnoreCase));
        }

        var facts = await client.Http.GetStringAsync($"{lot}/viewer?bid={room.Bids[0].Bidder}");
        Assert.Contains($"{handle}", facts, StringComparison.Ordinal);
        Assert.DoesNotMatch("[0-9] K?B", facts);

        Task Cover(TestUser by, Digest content) => by.Client.Execute(
            TenderApiScenario.Id, new CoverPage(TenderApiScenario.Lot, new CoveredPage(content, 0, null), "页眉有单位名称"));
    }

    /// <summary>
    /// In government procurement (政府采购), a user who opened a bid to check qualifications knows who wrote it, and so may
    /// not join a committee that scores blind. A colleague who opened no bid may join.
    /// </summary>
    [Fact]
    public async Task A_user_who_read_bids_for_the_purchaser_cannot_score_them_blind()
    {
        await using var host = await CentreHost.StartNew();
        var scenario = new TenderApiScenario(host)
        {
            IsProcurement = true, IsBlind = true, Technical = IdentifyingBid, Method = CustomEvaluationMethodScenarioTests.MethodOf("goods"),
            ExtraFields = CustomEvaluationMethodScenarioTests.ThirdBidderClaims("domestic", "supplier"),
        };
        var bidders = await ActionFormBrowserTests.RunToPrices(scenario);
        var award = new AwardApiScenario(scenario);
        await award.Confirm(bidders[0]);
        var (reader, other) = (await host.NewPerson(scenario.Tenderee, "测试经办人", Role.Tenderee), await host.NewPerson(scenario.Tenderee, "测试采购人代表", Role.Tenderee));
        using var client = await BrowserLikeHttpClient.Of(host, reader);
        var page = WebUtility.HtmlDecode(await client.Http.GetStringAsync($"tenderee/tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}/qualification"));
        Assert.Equal(HttpStatusCode.OK, await client.Get(ViewerLink().Match(page).Groups[1].Value));
        await award.CheckQualifications();
        var experts = new List<ClientIdentity>();
        for (var number = 1; number <= 4; number++)
        {
            experts.Add((await host.NewParty($"测试专家{number}", $"P{number:D17}", PartyKind.Expert, Role.Expert)).Identity);
        }

        var refused = (await Assert.ThrowsAsync<CentreRefusedException>(() => FormCommittee(reader))).Problem;
        Assert.Equal(nameof(TenderRefusal.CommitteeReadBids), refused.Code);
        await FormCommittee(other);

        Task FormCommittee(TestUser representative) => scenario.Organiser.Client.FormCommittee(
            TenderApiScenario.Id, TenderApiScenario.Lot, DemoCommittee.ChooseMembers([.. experts, representative.Identity], scenario.Tenderee.Party),
            scenario.Officer.Encryption, scenario.Supervisor.Encryption, "测试：没有抽取，直接确定");
    }

    [GeneratedRegex("href=\"([^\"]+/viewer[?][^\"]+)\"")]
    private static partial Regex ViewerLink();

    /// <summary>A Word file that names the bidder in its name, its folder and its properties.</summary>
    private static byte[] IdentifyingBid(TestUser bidder) => Zip(($"{bidder.Party}/{bidder.Party} 施工组织设计.docx", Zip(
        ("[Content_Types].xml", "<Types/>"u8.ToArray()),
        ("docProps/core.xml", Encoding.UTF8.GetBytes($"<core><creator>{bidder.Party}</creator></core>")),
        ("word/document.xml", Encoding.UTF8.GetBytes($"<document><ins author=\"{bidder.Party}\"><t>分层开挖</t></ins></document>")))));

    private static byte[] Zip(params (string Name, byte[] Content)[] files)
    {
        using var stream = new MemoryStream();
        using (var zip = new ZipArchive(stream, ZipArchiveMode.Create, leaveOpen: true))
        {
            foreach (var (name, content) in files)
            {
                using var entry = zip.CreateEntry(name).Open();
                entry.Write(content);
            }
        }

        return stream.ToArray();
    }

    private static string Text(ZipArchiveEntry entry)
    {
        using var reader = new StreamReader(entry.Open());
        return reader.ReadToEnd();
    }
}
