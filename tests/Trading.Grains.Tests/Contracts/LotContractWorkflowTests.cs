using System.Security.Cryptography;
using Trading.Grains.Complaints;
using Trading.Grains.Contracts;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Supervision;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.AwardModel;
using Trading.Grains.Tests.Support;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Silo.AtRest;
using Trading.Silo.Clocks;
using Trading.Silo.Contracts;
using Trading.Silo.Journal;
using Trading.Silo.Storage;
using Trading.Silo.Subscriptions;

namespace Trading.Grains.Tests.Contracts;

/// <summary>
/// Revision 6 of the rules could not put a contract on hold, so journals written under it may contain unlawful
/// contracts. Tests that the workflow detects those contracts.
/// </summary>
[Trait(TestTier.Name, TestTier.Standard)]
public sealed class LotContractWorkflowTests : IDisposable
{
    private const string Archived = "Inbox Inbox Inbox Annul:1 Wait:0:4 HandOver Close Close:1";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("trading-lot-contracts-");

    [Theory]
    [InlineData("Draft Sign Sign Pay PassOver Award Draft Sign Sign", "contract_without_award", AwardState.Contracted)]
    [InlineData("Draft Sign Sign UpholdComplaint PassOver Annul", "contract_without_award", AwardState.Failed)]
    [InlineData("UpholdComplaint SignOnPaper", "contract_against_ruling", AwardState.ContractTerminated)]
    [InlineData($"Draft UpholdComplaint SignOnPaper {Archived}", "contract_against_ruling", AwardState.Closed)]
    [InlineData($"Draft Sign Sign {Archived} UpholdComplaint", "contract_undecided_days", AwardState.Closed)]
    public async Task An_unlawful_contract_recorded_under_older_rules_raises_an_alert_until_the_authority_rules_on_it(string steps, string alert, AwardState end)
    {
        var (files, key) = (new SqliteDatabases(_folder.FullName), new SoftwareAtRestKey(new byte[SoftwareAtRestKey.KeySize]));
        using var journal = new SqlJournal(files, key);
        var clock = new ManualClock((await Store(journal, $"procurement Publish Award {steps}")).AddDays(20));
        await using var host = await GrainHost.Start(journal);
        using var runtime = new SubscriptionRuntime(journal, files, key);
        var (sequencer, id) = (new CommandSequencer(clock), ContractId.Of(TestTenderTerms.Id, TestTenderTerms.Lot));
        using var workflow = new LotContractWorkflow(runtime, host.Grains, sequencer);
        await workflow.StartAsync(default);
        await runtime.WaitUntilIdle(TimeSpan.FromMinutes(1));

        Assert.Equal([(alert, WarningLevel.Red)], await Alerts(id));
        using (var ticket = sequencer.IssueTicket(StreamId.Of(ContractGrain.Kind, id.Value).Value))
        {
            await host.Grains.GetGrain<IContractGrain>(id.Value)
                .Send(ticket, new CommandId("decide"), SimulatedCentre.Supervisor, new DecideContract(ContractOutcome.Terminated, "测财1号", "经查"));
        }

        await workflow.RecordSuspensions(id, default);
        await workflow.StopAsync(default);
        Assert.Empty(await Alerts(id));
        Assert.Empty(await Alerts(ContractId.Of(TestTenderTerms.Id, TestTenderTerms.Lot, before: 1)));
        Assert.Equal(end, AwardLifecycle.StateOf((await journal.ReplayTender(TestTenderTerms.Id.Value, default)).Lots[TestTenderTerms.Lot]));

        async Task<(string, WarningLevel)[]> Alerts(ContractId of)
        {
            var contract = await journal.Replay<Contract, ContractEvent>(ContractGrain.Kind, of.Value, ContractRules.Initial, ContractRules.Evolve, default);
            return [.. ContractWarnings.Of(contract, WorkingCalendar.OfRelease, clock.GetUtcNow()).Select(one => (one.Rule.Id, one.Level))];
        }
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private static async Task<DateTimeOffset> Store(SqlJournal journal, string text)
    {
        var sequence = SimulationStepSequence.Parse(text);
        var run = new AwardSimulationRun(sequence.Method, rules: 6);
        foreach (var step in sequence.Steps)
        {
            run.Centre.AssertAccepted(run.Runner.Try(step));
            run.Centre.Reconcile();
        }

        await Append(TenderGrain.Kind, TestTenderTerms.Id.Value, run.Centre.TenderEvents);
        foreach (var (before, happened) in run.Centre.History)
        {
            await ((before, happened) switch
            {
                (Contract contract, ContractEvent e and not HoldsNoted) when run.Centre.Contracts[contract.Id].Basis.TermsSm3 is not null =>
                    Append(ContractGrain.Kind, contract.Id.Value, [e]),
                (Complaint complaint, ComplaintEvent e) => Append(ComplaintGrain.Kind, complaint.Id.Value, [e]),
                _ => Task.CompletedTask,
            });
        }

        return run.Centre.Now;

        async Task Append<TEvent>(string kind, string key, IEnumerable<TEvent> events) where TEvent : class
        {
            var stream = StreamId.Of(kind, key);
            var (start, chain) = (await journal.Head(stream), new List<RecordedEvent>());
            foreach (var happened in events)
            {
                var head = chain is [.., var last] ? EventHashChain.HeadAfter(last) : start;
                chain.Add(EventHashChain.Seal(stream, head, run.Centre.Now, EventCodec<TEvent>.Instance.Encode(happened), RandomNumberGenerator.Fill));
            }

            Assert.True(await journal.Append(new JournalEntry(stream, start.Version, [.. chain], null)));
        }
    }
}
