using System.Collections.Immutable;
using System.Net;
using System.Net.Http.Headers;
using Trading.Client;
using Trading.Demo;
using Trading.Evaluation.PriceMethods;
using Trading.Evaluation.Scoring;
using Trading.Grains.Tenders;
using Trading.Web.Tests.Demo;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Tendering;

/// <summary>
/// Fixture that runs a two-envelope tender (双信封) through the API once, from publication to archiving. The second of the
/// three bidders fails the technical evaluation, so its price is never opened.
/// </summary>
public sealed class TwoEnvelopeApiScenario : IAsyncLifetime
{
    /// <summary>
    /// A two-envelope method whose pass mark of 35 out of 40 eliminates only the second bidder, to whom the simulated
    /// committee gives about 34.8 points.
    /// </summary>
    internal static readonly EvaluationMethod Method = new TwoEnvelope
    {
        Transaction = TransactionKind.Works, PassPoints = 35, Price = new BenchmarkMethod { Coefficients = [new(1, 100), new(2, 100)] },
        Marks = new MarkMethod { Items = [new ScoreItem("plan", ScoreGroup.Technical, 30), new ScoreItem("team", ScoreGroup.Business, 10)] },
    };

    private CentreHost? _host;

    internal CentreHost Host => _host!;

    internal TenderApiScenario Tender { get; private set; } = null!;

    internal ImmutableArray<TestUser> Bidders { get; private set; }

    /// <summary>The state of the bid opening after the first (technical) envelopes were opened.</summary>
    internal OpeningView First { get; private set; } = null!;

    internal OpeningView Second { get; private set; } = null!;

    /// <summary>
    /// The responses that the supervisor got between the two envelope openings for these pages, in order: report,
    /// scores, evaluation, opening room, method and opening record.
    /// </summary>
    internal ImmutableArray<(HttpStatusCode Status, string Text)> PagesBetweenOpenings { get; private set; }

    internal HttpStatusCode WorkbookStatus { get; private set; }

    /// <summary>
    /// The refusal code returned when the second bidder tries to decrypt its price envelope after failing the technical
    /// evaluation.
    /// </summary>
    internal string? ReleaseRefusal { get; private set; }

    /// <summary>
    /// The tender's public and restricted archives, and the centre's keys, with which tests can sign forged copies.
    /// </summary>
    internal ArchivesWithKeys Record { get; private set; } = null!;

    public async ValueTask InitializeAsync()
    {
        _host = await CentreHost.StartNew("--Log:Interval=00:00:01");
        Tender = new TenderApiScenario(Host) { Method = Method, Bill = DemoBill.Published() };
        var award = new AwardApiScenario(Tender);
        var (id, lot, scenario) = (TenderApiScenario.Id, TenderApiScenario.Lot, Tender);

        Bidders = [.. await ActionFormBrowserTests.RunToPrices(Tender)];
        First = await Tender.Tenderee.Client.Opening(id, lot);
        await award.Confirm(Bidders[0]);
        var committee = await award.AppointNewCommittee();
        await AwardApiScenario.SimulateCommittee(committee).Finish(async () => await scenario.Organiser.Client.FindTask(id, lot, "call_opening") is not null);

        PagesBetweenOpenings = await Read(scenario.Supervisor, "report", "scores", "evaluation", "room", "method", "opening-record");
        WorkbookStatus = (await ReadUnder("api/", scenario.Supervisor, ["report.xlsx"])).Single().Status;
        await scenario.Organiser.Client.Execute(id, new CallOpening(lot, Host.Clock.GetUtcNow().AddHours(3)));
        Host.Clock.Advance(TimeSpan.FromHours(3));
        await scenario.Organiser.Client.BeginOpening(id, lot, scenario.Officer.Encryption, scenario.Supervisor.Encryption);
        ReleaseRefusal = (await Assert.ThrowsAsync<CentreRefusedException>(() => Bidders[1].Client.Release(id, lot, Bidders[1].EncryptionKey))).Problem.Code;

        // The server restarts midway, and the two key-share holders restore the session key.
        await Bidders[0].Client.Release(id, lot, Bidders[0].EncryptionKey);
        await Host.Restart();
        foreach (var holder in new[] { scenario.Officer, scenario.Supervisor })
        {
            await holder.Client.ReopenSession(id, lot, holder.EncryptionKey);
        }

        await scenario.RunToPriceReading([Bidders[2]]);
        Second = await scenario.Tenderee.Client.Opening(id, lot);
        await award.Confirm(Bidders[0]);

        var closed = await award.Finish(Bidders[0], committee);
        Record = new ArchivesWithKeys(
            closed.ToArray(), (await award.Download(isRestricted: true)).ToArray(), Host.Keys.TestCa!.Root, Host.Keys.Centre.SigningKey, Host.Keys.LogKey);
    }

    /// <summary>
    /// Requests the given pages of the lot as the user, and returns each status code and decoded HTML.
    /// </summary>
    internal Task<ImmutableArray<(HttpStatusCode Status, string Text)>> Read(TestUser reader, params ImmutableArray<string> pages) =>
        ReadUnder("", reader, pages);

    private async Task<ImmutableArray<(HttpStatusCode Status, string Text)>> ReadUnder(string root, TestUser reader, ImmutableArray<string> pages)
    {
        using var http = new HttpClient { BaseAddress = Host.Url };
        http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", (await reader.Client.Login(reader.Identity)).Token);
        var read = ImmutableArray.CreateBuilder<(HttpStatusCode, string)>();
        foreach (var page in pages)
        {
            using var answer = await http.GetAsync($"{root}tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}/{page}");
            read.Add((answer.StatusCode, WebUtility.HtmlDecode(await answer.Content.ReadAsStringAsync())));
        }

        return read.ToImmutable();
    }

    public async ValueTask DisposeAsync()
    {
        if (_host is not null)
        {
            await _host.DisposeAsync();
        }
    }
}
