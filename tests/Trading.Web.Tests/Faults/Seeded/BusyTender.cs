using System.Collections.Concurrent;
using Trading.Client;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Faults.Seeded;

/// <summary>A tender whose participants bid and open it, and the prices that their receipts entitle them to.</summary>
internal sealed class BusyTender(TenderApiScenario scenario, TestUser[] bidders)
{
    private static readonly LotId Lot = TenderApiScenario.Lot;

    private readonly ConcurrentDictionary<PartyId, (long Version, bool IsLive)> _receipted = [];

    /// <summary>Submits, replaces or withdraws a bid. Returns false once the deadline has passed.</summary>
    public async Task<bool> Bid(TestUser bidder, bool mayWithdraw)
    {
        var (version, isLive) = _receipted.GetValueOrDefault(bidder.Party);
        try
        {
            if (isLive && mayWithdraw)
            {
                await bidder.Client.Withdraw(scenario.Tender, Lot, version);
                _receipted[bidder.Party] = (version, false);
                return true;
            }

            var bid = await scenario.Seal(bidder, version + 1, PriceOf(version + 1), "标书"u8.ToArray());
            await bid.Submit(replaces: isLive);
            _receipted[bidder.Party] = (version + 1, true);
            return true;
        }
        catch (CentreRefusedException e) when (e.Problem.Code == nameof(TenderRefusal.DeadlinePassed))
        {
            return false;
        }
    }

    /// <summary>Follows everybody's tasks until the bids are opened or the lot has failed.</summary>
    /// <param name="connect">Returns a user with a new client.</param>
    public async Task Finish(Func<TestUser, TestUser> connect, TextWriter log, CancellationToken stop)
    {
        var (host, tenderee) = (connect(scenario.Organiser), connect(scenario.Tenderee));
        TestUser[] holders = [connect(scenario.Officer), connect(scenario.Supervisor)];
        TestUser[] people = [tenderee, .. bidders.Select(connect), host, .. scenario.Custodians.Take(2).Select(connect)];
        while ((await tenderee.Client.Tender(scenario.Tender, stop)).Lots[0] is { Stage: < LotStage.Opened } lot)
        {
            try
            {
                foreach (var holder in lot.Opening?.SuspendedAt is null ? [] : holders)
                {
                    await holder.Client.ReopenSession(scenario.Tender, Lot, holder.EncryptionKey, stop);
                }

                foreach (var person in people)
                {
                    foreach (var task in (await person.Client.Mine(scenario.Tender, stop)).Tasks)
                    {
                        await Perform(person, task.Command);
                    }
                }
            }
            catch (Exception e) when (e is CentreRefusedException { Problem.Status: < 500 } or InvalidOperationException)
            {
                // A fault can change the tasks between reading and performing one.
                await log.WriteLineAsync($"{scenario.Tender}: {e.Message}");
            }

            await Task.Delay(TimeSpan.FromSeconds(1), stop);
        }
    }

    /// <summary>Asserts that exactly the last receipted version of each bid was opened.</summary>
    public async Task AssertOutcome(CentreClient client)
    {
        var expected = _receipted.Where(one => one.Value.IsLive)
            .Select(one => (one.Key.Value, one.Value.Version, (long?)PriceOf(one.Value.Version))).Order().ToList();
        var lot = (await client.Tender(scenario.Tender)).Lots[0];
        Assert.Equal(expected.Count < 3 ? LotStage.Failed : LotStage.Opened, lot.Stage);
        if (lot.Stage == LotStage.Opened)
        {
            Assert.Equal(expected, lot.Opening!.Rows.Select(row => (row.Bidder.Value, row.Version, row.Price?.Fen)).Order());
        }
    }

    private static long PriceOf(long version) => 900_000_000 + version;

    private Task Perform(TestUser person, string task) => task switch
    {
        "keep_deadline" => person.Client.Execute(scenario.Tender, new KeepDeadline("维持原定截止时间")),
        "sign_live_set" => person.Client.SignLiveSet(scenario.Tender, Lot),
        "begin_opening" => person.Client.BeginOpening(
            scenario.Tender, Lot, scenario.Officer.Encryption, scenario.Supervisor.Encryption),
        "release_bid" => person.Client.Release(scenario.Tender, Lot, person.EncryptionKey),
        "close_window" => person.Client.Execute(scenario.Tender, new CloseWindow(Lot)),
        "sign_window_shut" => person.Client.SignWindowShut(scenario.Tender, Lot),
        "release_shares" => person.Client.ReleaseShares(scenario.Tender, Lot, person.EncryptionKey),
        _ => Task.CompletedTask,
    };
}
