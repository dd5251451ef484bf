using Trading.Client;
using Trading.Client.Messages;
using Trading.Grains.Complaints;
using Trading.Grains.Shell;
using Trading.Proofs.Records;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Secrecy;

/// <summary>
/// Until the decision is published, only the authority, auditors and respondents know of a complaint (投诉). Compares all other
/// users' views of two centres, one with a complaint and one without.
/// </summary>
[Trait(TestTier.Name, TestTier.Extended)]
[Trait(TestTier.Gate, "true")]
public sealed class ComplaintSecrecyTests
{
    /// <summary>
    /// The users who may know of the complaint. The first custodian is included because that custodian works for the
    /// tenderee.
    /// </summary>
    private static readonly string[] InformedUsers = ["supervisor", "auditor", "tenderee", "custodian 1"];

    private const string Claim = "答复没有说明资质条件的依据。";

    private static readonly ComplaintId Id = new("TEST-COMPLAINT-1");

    [Fact]
    public async Task A_complaint_changes_nothing_that_uninvolved_users_see()
    {
        var (without, with) = (await CaptureViews(complains: false), await CaptureViews(complains: true));

        Assert.True(without.Count > 400, $"{without.Count} views: too few to prove anything");
        Assert.Equal(without.Keys.Order(StringComparer.Ordinal), with.Keys.Order(StringComparer.Ordinal));
        var different = without.Where(view => view.Value != with[view.Key]).ToArray();
        Assert.All(different, view => Assert.True(
            InformedUsers.Contains(view.Key.Split(':')[0]), $"{view.Key}: {UserViewRecorder.Difference(view.Value, with[view.Key])}"));
        Assert.Contains(different, view => view.Key.StartsWith("supervisor: complaint ", StringComparison.Ordinal) && with[view.Key].Contains(Claim, StringComparison.Ordinal));
        Assert.Contains(different, view => view.Key.StartsWith("tenderee: complaint ", StringComparison.Ordinal) && with[view.Key].Contains(Claim, StringComparison.Ordinal));
    }

    private static async Task<Dictionary<string, string>> CaptureViews(bool complains)
    {
        await using var host = await CentreHost.StartNew(DisabledDailyTimestamp.AddTo);
        var scenario = new TenderApiScenario(host);
        await scenario.Publish();
        host.Clock.Advance(TimeSpan.FromHours(2));
        var auditor = await host.NewParty("测试审计机构", CentreHost.Code(6), PartyKind.Auditor, Role.Auditor);
        var (complainant, other) = (await scenario.NewBidder(1), await scenario.NewBidder(2));
        await complainant.Client.Object(TenderApiScenario.Id, null, ["资质条件超出实际需要。"]);
        await scenario.Tenderee.Client.Answer(TenderApiScenario.Id, [new AnswerItem(Enquiry.Objection, 1, ["资质条件是否过高。"], ["资质条件与工程规模相符。"])]);
        if (complains)
        {
            await complainant.Client.Complain(Id, new ComplaintRecord(
                Id.Value, TenderApiScenario.Id.Value, ComplaintSubject.Documents, null, 1, complainant.Party.Value, [scenario.Tenderee.Party.Value], [Claim], ["请求修改招标文件。"],
                host.Clock.GetUtcNow()));
            Assert.Equal(ComplaintStage.Reviewing, (await complainant.Client.Complaint(Id)).Stage);
            await AssertHiddenFrom(scenario.Tenderee);
            await scenario.Supervisor.Client.Execute(Id, new AcceptComplaint());
            await scenario.Supervisor.Client.Execute(Id, new SendCopies([scenario.Tenderee.Party]));
            await scenario.Tenderee.Client.State(Id, CaseStatement.Reply, ["资质条件与工程规模相符。"]);
            await scenario.Supervisor.Client.Rule(Id, new IssueRulingRequest("测监决〔2026〕1号", RulingOutcome.Rejected, "投诉不成立，予以驳回。"));
            await AssertHiddenFrom(other);
        }

        host.Clock.Advance(TimeSpan.FromMinutes(5));
        var administrators = new List<(string, TestUser?)>();
        foreach (var (role, pair) in host.Keys.AdministratorPairs)
        {
            administrators.Add(($"{role}", new TestUser(
                await host.Administrator(role), ClientIdentity.Of(pair.SigningKey, pair.Signing), pair.EncryptionKey, pair.Encryption)));
        }

        return await new UserViewRecorder(host,
        [
            ("outsider", null), ("reception", scenario.Reception), ("organisation", scenario.Organiser), ("attestation", scenario.Officer),
            ("tenderee", scenario.Tenderee), ("supervisor", scenario.Supervisor), ("auditor", auditor), ("another bidder", other),
            .. scenario.Custodians.Select((custodian, number) => ($"custodian {number + 1}", (TestUser?)custodian)), .. administrators,
        ]).Capture([Id.Value]);
    }

    private static async Task AssertHiddenFrom(TestUser person) =>
        Assert.Equal("NotFound", (await Assert.ThrowsAsync<CentreRefusedException>(() => person.Client.Complaint(Id))).Problem.Code);
}
