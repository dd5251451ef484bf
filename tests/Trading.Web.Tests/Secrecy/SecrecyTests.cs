using System.Text.RegularExpressions;
using Microsoft.Extensions.Logging;
using Trading.Client;
using Trading.Grains.Documents;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Log;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Secrecy;

/// <summary>
/// Before the opening nobody learns who bid or how many, the centre's own staff included (招标投标法 第二十二条). Compares all non-bidders'
/// views of three centres, with 0, 3 and 40 bids, just before the deadline.
/// </summary>
[Trait(TestTier.Name, TestTier.Extended)]
[Trait(TestTier.Gate, "true")]
public sealed partial class SecrecyTests
{
    private const int Bidders = 40;
    private const int Batches = 4;

    [Fact]
    public async Task Zero_three_and_forty_bids_look_the_same_to_non_bidders()
    {
        var (none, few, many) = (await CaptureViews(0), await CaptureViews(3), await CaptureViews(Bidders));

        Assert.True(none.Count > 500, $"{none.Count} views: too few to prove anything");
        foreach (var other in new[] { few, many })
        {
            Assert.Equal(none.Keys.Order(StringComparer.Ordinal), other.Keys.Order(StringComparer.Ordinal));
            var different = none.Where(view => view.Value != other[view.Key])
                .Select(view => $"{view.Key}: {UserViewRecorder.Difference(view.Value, other[view.Key])}").ToArray();
            Assert.True(different.Length == 0, string.Join('\n', different));
        }
    }

    private static async Task<Dictionary<string, string>> CaptureViews(int bids)
    {
        using var log = new CapturedLog();
        await using var host = await CentreHost.StartNew(
            builder =>
            {
                builder.Logging.AddProvider(log);
                DisabledDailyTimestamp.AddTo(builder);
            },
            "--Logging:LogLevel:Default=Information",
            "--Logging:LogLevel:Microsoft.AspNetCore=Warning");
        var scenario = new TenderApiScenario(host);
        await scenario.Publish();
        host.Clock.Advance(TimeSpan.FromHours(2));
        var auditor = await host.NewParty("测试审计机构", CentreHost.Code(6), PartyKind.Auditor, Role.Auditor);
        var bystander = await scenario.NewBidder(Bidders + 1);
        var bidders = new List<TestUser>();
        for (var number = 1; number <= Bidders; number++)
        {
            bidders.Add(await scenario.NewBidder(number));
        }

        // Seal a bid even in the run that submits none, so that every run has file digests to request as a snooping
        // user would.
        var first = await scenario.Seal(bidders[0], 1, 900_000_000);
        var linesBefore = log.Lines.Count;
        await SubmitBids(scenario, bidders.Take(bids), first);
        var loggedByBidding = log.Lines.Skip(linesBefore).ToArray();
        host.Clock.MoveTo(TenderApiScenario.Deadline.AddMilliseconds(-1));

        var guesses = first.Files.Select(file => file.Digest.ToString()).ToArray();
        var administrators = new List<(string, TestUser?)>();
        foreach (var (role, pair) in host.Keys.AdministratorPairs)
        {
            administrators.Add(($"{role}", new TestUser(
                await host.Administrator(role), ClientIdentity.Of(pair.SigningKey, pair.Signing), pair.EncryptionKey, pair.Encryption)));
        }

        var recorder = new UserViewRecorder(host,
        [
            ("outsider", null), ("reception", scenario.Reception), ("organisation", scenario.Organiser), ("attestation", scenario.Officer),
            ("tenderee", scenario.Tenderee), ("supervisor", scenario.Supervisor), ("auditor", auditor), ("another bidder", bystander),
            .. scenario.Custodians.Select((custodian, number) => ($"custodian {number + 1}", (TestUser?)custodian)), .. administrators,
        ]);
        var seen = await recorder.Capture(guesses);
        await AddRefusals(seen, scenario, bystander);
        await AddDuplicateUpload(seen, first, bystander);
        await AddLog(seen, host);
        seen["logged"] = string.Join('\n', loggedByBidding.Select(UserViewRecorder.MaskRandomValues).Select(WithoutNumbers).Distinct().Order());
        return seen;
    }

    /// <summary>All bidders submit. The second replaces its bid and the third withdraws.</summary>
    private static async Task SubmitBids(TenderApiScenario scenario, IEnumerable<TestUser> bidders, SealedBid first)
    {
        var number = 0;
        foreach (var bidder in bidders)
        {
            await (number == 0 ? first : await scenario.Seal(bidder, 1, 900_000_000 + number)).Submit();
            if (number == 1)
            {
                await (await scenario.Seal(bidder, 2, 910_000_000)).Submit(replaces: true);
            }
            else if (number == 2)
            {
                await bidder.Client.Withdraw(TenderApiScenario.Id, TenderApiScenario.Lot, 1);
            }

            number++;
        }
    }

    /// <summary>
    /// Sends commands that are not allowed yet and adds their refusals to <c>seen</c>, so that the test can check that
    /// refusals reveal nothing about the bids.
    /// </summary>
    private static async Task AddRefusals(Dictionary<string, string> seen, TenderApiScenario scenario, TestUser bystander)
    {
        var (id, lot) = (TenderApiScenario.Id, TenderApiScenario.Lot);
        await RecordRefusal("begin_opening", () => scenario.Organiser.Client.BeginOpening(id, lot, scenario.Officer.Encryption, scenario.Supervisor.Encryption));
        await RecordRefusal("close_window", () => scenario.Organiser.Client.Execute(id, new CloseWindow(lot)));
        await RecordRefusal("form_committee", () => scenario.Organiser.Client.FormCommittee(
            id, lot, [], scenario.Officer.Encryption, scenario.Supervisor.Encryption));
        await RecordRefusal("replace_member", () => scenario.Organiser.Client.Execute(
            id, new ReplaceMember(lot, 1, new CommitteeMember(default, bystander.Party, MemberKind.Expert, null), ReplacementCause.Left, "试探")));
        await RecordRefusal("evaluation", () => scenario.Organiser.Client.Evaluation(id, lot));
        await RecordRefusal("publish_candidates", () => scenario.Tenderee.Client.Execute(id, new PublishCandidates(lot, TenderApiScenario.Deadline)));
        await RecordRefusal("decide_failure", () => scenario.Supervisor.Client.Execute(
            id, new DecideFailure(lot, PartyId.Create(CentreHost.Code(101)), Attribution.Bidder, "试探")));
        await RecordRefusal("close_record", () => scenario.Officer.Client.Execute(id, new CloseRecord(lot)));
        await RecordRefusal("withdraw_bid", () => bystander.Client.Withdraw(id, lot, 1));
        await RecordRefusal("fetch_for_release", () => bystander.Client.FetchForRelease(id, lot));
        await RecordRefusal("raise_objection", () => bystander.Client.Execute(id, new RaiseObjection(lot, "试探")));
        foreach (var custodian in scenario.Custodians)
        {
            await RecordRefusal($"sign_live_set {custodian.Identity.Certificate.CommonName}", () => custodian.Client.Execute(
                id, new SignLiveSet(lot, custodian.Identity.Sign(scenario.Policy), custodian.Identity.Certificate.ToPem())));
        }

        async Task RecordRefusal(string what, Func<Task> act)
        {
            var problem = (await Assert.ThrowsAsync<CentreRefusedException>(act)).Problem;
            seen[$"refused: {what}"] = UserViewRecorder.MaskRandomValues($"{problem}");
        }
    }

    /// <summary>Uploading a copy of a sealed file must not reveal that it is already stored.</summary>
    private static async Task AddDuplicateUpload(Dictionary<string, string> seen, SealedBid bid, TestUser bystander)
    {
        var file = bid.Files[0];
        seen["before its upload"] = await Download(bystander, file.Digest);
        file.Content.Position = 0;
        seen["upload"] = $"{await bystander.Client.Upload(file.Content, DocumentClass.Sealed) == file.Digest}";
        seen["after its upload"] = await Download(bystander, file.Digest);
    }

    private static async Task<string> Download(TestUser person, Digest digest)
    {
        try
        {
            await using var stream = await person.Client.Document(digest);
            using var copy = new MemoryStream();
            await stream.CopyToAsync(copy);
            return "read";
        }
        catch (CentreRefusedException e)
        {
            return UserViewRecorder.MaskRandomValues($"{e.Problem}");
        }
    }

    /// <summary>
    /// Records the transparency log's size and tile responses once it has at least four batches. The log grows in
    /// fixed-size batches, so these must not depend on the number of bids.
    /// </summary>
    private static async Task AddLog(Dictionary<string, string> seen, CentreHost host)
    {
        using var http = new HttpClient { BaseAddress = host.Url };
        var checkpoint = await Eventually.WaitFor("four batches of the log", async () =>
            Checkpoint.Parse(SignedNote.Parse(await http.GetStringAsync("api/log/checkpoint")).Text) is { } now
                && now.Size >= Batches * LeafBatch.DefaultSize ? now : null);
        seen["log: leaves beside whole batches"] = $"{checkpoint.Size % LeafBatch.DefaultSize}";
        foreach (var path in new[] { "0/000", "0/000.p/64", "0/000.p/128", "0/000.p/192", "entries/000", "1/000.p/1" })
        {
            using var tile = await http.GetAsync($"api/log/tile/{path}");
            seen[$"log: {path}"] = $"{(int)tile.StatusCode} {(await tile.Content.ReadAsByteArrayAsync()).Length}";
        }
    }

    private static string WithoutNumbers(string line) => Numbers().Replace(line, "N");

    [GeneratedRegex("\\d+")]
    private static partial Regex Numbers();
}
