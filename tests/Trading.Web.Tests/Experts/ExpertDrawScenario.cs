using System.Collections.Immutable;
using System.Globalization;
using Trading.Client;
using Trading.Client.Messages;
using Trading.Grains.Draws;
using Trading.Grains.Experts;
using Trading.Grains.Journal;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Experts;

/// <summary>
/// Test driver that randomly draws three evaluation experts from a pool of twelve through the API. The centre, the
/// tenderee and the supervisor each contribute a secret to the draw.
/// </summary>
internal sealed class ExpertDrawScenario(TenderApiScenario tender)
{
    public const string Pool = "test";

    public const string Specialty = "A080101";

    public static readonly DrawId Id = DrawId.Create("SZ2026-001-E1");

    public static readonly DateTimeOffset Meeting = TenderApiScenario.Deadline.AddHours(4);

    private readonly Dictionary<int, DrawSecret> _secrets = [];

    /// <summary>The draw's id, for tests with several draws.</summary>
    public DrawId Number { get; init; } = Id;

    /// <summary>The three parties to the draw, in order: centre, tenderee and supervisor.</summary>
    public ImmutableArray<TestUser> Parties { get; init; } = [tender.Organiser, tender.Tenderee, tender.Supervisor];

    public static ImmutableArray<Expert> Experts { get; } = ExpertsOf(12);

    public static ImmutableArray<Expert> ExpertsOf(int count) =>
    [
        .. Enumerable.Range(1, count).Select(n => new Expert(
            ExpertNumber.Create(string.Create(CultureInfo.InvariantCulture, $"TEST-E{n:D4}")),
            PartyId.Create(string.Create(CultureInfo.InvariantCulture, $"P{n:D17}")), Digest.OfUtf8($"certificate {n}"),
            $"测试抽取专家{n}号", null, [Specialty], "测试职称", $"555-{n:D8}")),
    ];

    /// <summary>The experts to enter into the pool.</summary>
    public ImmutableArray<Expert> PoolExperts { get; init; } = Experts;

    public Task<DrawRoom> Room => Parties[1].Client.Draw(Number);

    /// <summary>The staff member who phones the drawn experts, or null if the draw has no notifier.</summary>
    public TestUser? Notifier { get; init; }

    /// <summary>The draw's parameters, as the organiser submits them when opening the draw.</summary>
    public OpenDrawRequest Conditions { get; init; } = new(
        TenderApiScenario.Id, TenderApiScenario.Lot, Pool, Specialty, Take: 3, Reserve: 2, [], Meeting, "评标一室");

    /// <summary>Fills the pool and opens the draw the evening before the evaluation.</summary>
    public async Task Open()
    {
        await FillPool();
        await Begin();
    }

    /// <summary>Opens the draw and has the supervisor countersign it. The expert pool must already be filled.</summary>
    public async Task Begin()
    {
        await Parties[0].Client.OpenDraw(Number, Conditions with { Notifier = Notifier?.Encryption.ToPem() });
        await Parties[2].Client.CountersignDraw(Number);
        await WaitForStage(DrawStage.Rounds);
    }

    /// <summary>
    /// Moves the clock to the evening before the evaluation, then enters and approves the pool's experts.
    /// </summary>
    public async Task FillPool()
    {
        tender.Host.Clock.MoveTo(Meeting.AddHours(-20));
        foreach (var (user, role) in Parties.Zip([Role.Organisation, Role.Tenderee, Role.Supervisor]))
        {
            user.Client.Role = role;
        }

        await tender.Reception.Client.Execute(Pool, new EnterExperts(PoolExperts));
        await tender.Officer.Client.Execute(Pool, new ApproveExperts([.. PoolExperts.Select(expert => expert.Number)], Meeting.AddYears(1)));
    }

    public async Task Commit(int party) => _secrets[party] = await Parties[party - 1].Client.CommitToDraw(
        Number, Parties[party - 1].Encryption,
        new[] { 1, 2, 3 }.Where(other => other != party).ToDictionary(other => other, Certificate (other) => Parties[other - 1].Encryption));

    public Task SubmitEnvelope(int party) =>
        Parties[party - 1].Client.Execute(Number, new HandInEnvelope(Parties[party - 1].Identity.Sign(_secrets[party].Envelope)));

    public Task Reveal(int party) => Parties[party - 1].Client.Execute(Number, new RevealSecret(_secrets[party].Reveal));

    public async Task Draw()
    {
        for (var party = 1; party <= 3; party++)
        {
            await Commit(party);
        }

        await Finish();
    }

    /// <summary>
    /// Completes the commit-reveal draw after all parties have committed. Each party submits the signed, encrypted
    /// shares of its secret, and then each reveals the secret.
    /// </summary>
    public async Task Finish()
    {
        await SubmitEnvelopesAndReveal();
        await WaitForStage(DrawStage.Sealed);
    }

    public async Task SubmitEnvelopesAndReveal()
    {
        foreach (var round in new Func<int, Task>[] { SubmitEnvelope, Reveal })
        {
            for (var party = 1; party <= 3; party++)
            {
                await round(party);
            }
        }
    }

    public Task WaitForNewPool(Digest before) =>
        WaitForRoom("a new pool", room => room.Pool is { } pool && pool.Root != before);

    public async Task RecoverPool(int party)
    {
        var holder = Parties[party - 1];
        await Eventually.WaitFor("the task", async () => await holder.Client.DrawActions(Number) is { Command: "recover_pool" } actions ? actions : null);
        await holder.Client.RecoverPool(Number, holder.EncryptionKey);
    }

    public Task Release(int party) => Parties[party - 1].Client.ReleaseNames(Number, Parties[party - 1].EncryptionKey);

    public Task WaitForStage(DrawStage stage) => WaitForRoom($"the draw to become {stage}", room => room.Stage == stage);

    public Task WaitForRoom(string description, Func<DrawRoom, bool> condition) =>
        tender.WaitForGrain(StreamId.Of(DrawGrain.Kind, Number.Value), description, async () => await Room is { } room && condition(room) ? room : null);
}
