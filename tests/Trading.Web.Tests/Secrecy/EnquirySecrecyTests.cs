using Microsoft.Extensions.Logging;
using Trading.Client;
using Trading.Grains.Shell;
using Trading.Proofs.Records;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Secrecy;

/// <summary>
/// Nobody may learn who asked a question. Before the bid opening, only the tenderee may learn who objected to the
/// documents (招标投标法 第二十二条). The test runs the same scenario twice, with a different bidder sending the question and
/// objection. Uninvolved users must see the same in both runs.
/// </summary>
[Trait(TestTier.Name, TestTier.Extended)]
[Trait(TestTier.Gate, "true")]
public sealed class EnquirySecrecyTests
{
    private const string Question = "图纸与清单数量不一致，以哪一处为准？";
    private const string Objection = "资质条件超出实际需要。";

    [Fact]
    public async Task Uninvolved_users_cannot_tell_which_bidder_sent_a_question_or_an_objection()
    {
        var (first, second) = (await CaptureViews(0), await CaptureViews(1));

        Assert.True(first.Count > 400, $"{first.Count} views: too few to prove anything");
        Assert.Contains(first, view => view.Key.StartsWith("tenderee: mine", StringComparison.Ordinal) && view.Value.Contains(Question, StringComparison.Ordinal));
        Assert.Equal(first.Keys.Order(StringComparer.Ordinal), second.Keys.Order(StringComparer.Ordinal));
        var different = first.Where(view => view.Value != second[view.Key]).Select(view => view.Key).ToArray();

        // The tenderee may know the objector, so its views are checked separately.
        Assert.All(different, key => Assert.StartsWith("tenderee: ", key, StringComparison.Ordinal));
        foreach (var key in different)
        {
            Assert.Contains(CentreHost.Code(101), first[key], StringComparison.Ordinal);
            Assert.DoesNotContain(CentreHost.Code(102), first[key], StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task The_tenderee_cannot_tell_which_bidder_asked_a_question()
    {
        var (first, second) = (await CaptureViews(0, objects: false), await CaptureViews(1, objects: false));

        Assert.Equal(first, second);
    }

    private static async Task<Dictionary<string, string>> CaptureViews(int asker, bool objects = true)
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
        var bidders = new[] { await scenario.NewBidder(1), await scenario.NewBidder(2), await scenario.NewBidder(3) };
        var logLinesBefore = log.Lines.Count;
        await bidders[asker].Client.Ask(TenderApiScenario.Id, Question);
        if (objects)
        {
            await bidders[asker].Client.Object(TenderApiScenario.Id, null, [Objection]);
        }

        var loggedByAsking = log.Lines.Skip(logLinesBefore).ToArray();
        host.Clock.Advance(TimeSpan.FromMinutes(5));
        Assert.Equal(objects ? 2 : 1, (await bidders[asker].Client.Mine(TenderApiScenario.Id)).OwnEnquiries.Length);
        Assert.Empty((await bidders[1 - asker].Client.Mine(TenderApiScenario.Id)).OwnEnquiries);
        var administrators = new List<(string, TestUser?)>();
        foreach (var (role, pair) in host.Keys.AdministratorPairs)
        {
            administrators.Add(($"{role}", new TestUser(
                await host.Administrator(role), ClientIdentity.Of(pair.SigningKey, pair.Signing), pair.EncryptionKey, pair.Encryption)));
        }

        var recorder = new UserViewRecorder(host,
        [
            ("outsider", null), ("reception", scenario.Reception), ("organisation", scenario.Organiser), ("attestation", scenario.Officer),
            ("tenderee", scenario.Tenderee), ("supervisor", scenario.Supervisor), ("auditor", auditor), ("another bidder", bidders[2]),
            .. scenario.Custodians.Select((custodian, number) => ($"custodian {number + 1}", (TestUser?)custodian)), .. administrators,
        ]);
        var views = await recorder.Capture([]);
        await scenario.Tenderee.Client.Answer(TenderApiScenario.Id, [new AnswerItem(Enquiry.Question, 1, ["数量以哪一处为准？"], ["以清单为准。"])]);
        foreach (var (key, value) in await recorder.Capture([]))
        {
            views[$"{key} once answered"] = value;
        }

        views["logged"] = string.Join('\n', loggedByAsking.Select(UserViewRecorder.MaskRandomValues).Order(StringComparer.Ordinal));
        return views;
    }
}
