using Trading.Grains.Draws;
using Trading.Grains.Records;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Web.Tests.Experts;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Faults;

/// <summary>
/// Kills the server at each step of an expert draw. The draw must continue after the restart, and a pool or result that
/// was already final must not change.
/// </summary>
[Trait(TestTier.Name, TestTier.Extended)]
public sealed class DrawCrashRecoveryTests
{
    private AutoRestartingCentre? _centre;

    [Fact]
    public async Task A_draw_survives_a_kill_at_every_step()
    {
        var tender = await TenderApiScenario.Start();
        await using var host = tender.Host;
        await new ExpertDrawScenario(tender) { PoolExperts = ExpertDrawScenario.ExpertsOf(40) }.FillPool();
        var notifier = await WithRestartTolerance(host, await host.NewStaff("测试通知员", Role.Notifier), Role.Notifier);
        TestUser[] parties =
        [
            await WithRestartTolerance(host, tender.Organiser, Role.Organisation), await WithRestartTolerance(host, tender.Tenderee, Role.Tenderee),
            await WithRestartTolerance(host, tender.Supervisor, Role.Supervisor),
        ];
        ExpertDrawScenario CreateDraw(int number) => new(tender)
        {
            Number = DrawId.Create($"SZ2026-001-K{number}"), Parties = [.. parties], Notifier = notifier,
        };
        var url = host.Url.ToString().TrimEnd('/');
        tender.UsesAnotherServer = true;
        await host.Restart(async () =>
        {
            await using (_centre = new AutoRestartingCentre(SimulatedCrashCentre.Start, url, host.Data, host.Clock))
            {
                await CrashBeforeSealing(CreateDraw);
                await CrashAfterSealing(host, CreateDraw(9), notifier);

                // Unsealing verifies each name against the pool's Merkle root from before the crash.
                await CreateDraw(4).Release(1);
                await CreateDraw(4).Release(3);
                await CreateDraw(4).WaitForStage(DrawStage.Unsealed);
            }

            _centre = null;
        });
        using var anonymous = host.Client();
        Assert.Equal(DrawStage.Unsealed, (await anonymous.Draw(CreateDraw(9).Number)).Stage);

        // The voided draw was never unsealed, so only its participants can read it yet.
        foreach (var (number, reader) in new[] { (2, tender.Supervisor.Client), (4, anonymous) })
        {
            var archive = await DrawScenarioTests.WaitForArchive(host, () => reader.DrawRecord(CreateDraw(number).Number));
            using var record = ArchiveKinds.Open(new MemoryStream(archive));
            Assert.DoesNotContain(await ArchiveVerifier.VerifyAsync(record).ToListAsync(), check => check.IsFailed);
        }
    }

    private async Task CrashBeforeSealing(Func<int, ExpertDrawScenario> createDraw)
    {
        // The points at which the server is killed: before any commitment, after one, after all three, and after all
        // but one reveal.
        Func<ExpertDrawScenario, Task>[] steps =
        [
            _ => Task.CompletedTask,
            draw => draw.Commit(1),
            async draw =>
            {
                await draw.Commit(2);
                await draw.Commit(3);
            },
            async draw =>
            {
                foreach (var party in new[] { 1, 2, 3 })
                {
                    await draw.SubmitEnvelope(party);
                }

                await draw.Reveal(1);
                await draw.Reveal(2);
            },
        ];
        var draws = steps.Select((_, last) => createDraw(last + 1)).ToArray();
        foreach (var (draw, last) in draws.Select((draw, last) => (draw, last)))
        {
            await draw.Begin();
            foreach (var step in steps[..(last + 1)])
            {
                await step(draw);
            }
        }

        var roots = await Task.WhenAll(draws.Select(async draw => (await draw.Room).Pool!.Root));
        await CrashServer(draws[0].Parties[0]);
        foreach (var (draw, root) in draws[..2].Zip(roots))
        {
            await draw.WaitForNewPool(root);
            await draw.Draw();
        }

        await draws[2].SubmitEnvelopesAndReveal();
        await draws[3].Reveal(3);
        await draws[3].RecoverPool(1);

        // Kill the server again. A party has just released its key share to recover the draw's snapshot of the expert
        // pool. The crash loses that share, so the party must release it again.
        await CrashServer(draws[0].Parties[0]);
        foreach (var (draw, root) in draws.Zip(roots).Skip(2))
        {
            await draw.RecoverPool(1);
            await draw.RecoverPool(3);
            await draw.WaitForStage(DrawStage.Sealed);
            Assert.Equal(root, (await draw.Room).Pool!.Root);
        }
    }

    /// <summary>
    /// Crashes the server several times after the list of drawn experts is encrypted: around the phone calls to the
    /// experts, and while each key share is released. The list must be unchanged when it is decrypted.
    /// </summary>
    private async Task CrashAfterSealing(CentreHost host, ExpertDrawScenario draw, TestUser notifier)
    {
        await draw.Begin();
        await draw.Draw();
        var before = await draw.Room;
        await CrashServer(notifier);
        var calls = await Eventually.WaitFor("the calls", async () => (await draw.Room).Calls is null ? null : await notifier.Client.DrawCalls(draw.Number));
        await _centre!.CrashDuring("journal.after-commit", () => notifier.Client.Execute(draw.Number, new NoteAnswer(calls.Waiting[0], SeatAnswer.Accepts)));
        Assert.Equal(1, (await Eventually.WaitFor("the answer", async () => (await draw.Room).Calls)).Accepted);

        host.Clock.MoveTo(ExpertDrawScenario.Meeting);
        await _centre.MoveClockTo(ExpertDrawScenario.Meeting);

        // Log both key-share holders in again, because their sessions expired when the clock moved to the next day.
        foreach (var keyHolder in new[] { draw.Parties[0], draw.Parties[2] })
        {
            await keyHolder.Client.Login(keyHolder.Identity);
        }

        await _centre.CrashDuring("journal.before-commit", () => draw.Release(1));
        await _centre.CrashDuring("journal.after-commit", () => draw.Release(3));
        await draw.WaitForStage(DrawStage.Unsealed);
        var after = await draw.Room;
        Assert.Equal((before.Seed, before.List), (after.Seed, after.List));
        Assert.Equal(before.Indices.AsEnumerable(), after.Indices);
    }

    /// <summary>Crashes the centre during a login, a write that the client does not retry.</summary>
    private async Task CrashServer(TestUser person)
    {
        await _centre!.CrashDuring("journal.before-commit", () => Assert.ThrowsAsync<HttpRequestException>(() => person.Client.Login(person.Identity)));
        await person.Client.Login(person.Identity);
    }

    private async Task<TestUser> WithRestartTolerance(CentreHost host, TestUser person, Role role)
    {
        var user = await RestartTolerantHandler.Of(host, person, () => _centre);
        user.Client.Role = role;
        return user;
    }
}
