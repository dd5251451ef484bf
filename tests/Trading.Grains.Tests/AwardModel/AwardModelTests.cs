using System.Text.Json;
using FsCheck;
using FsCheck.Fluent;
using Trading.Grains.Shell;
using Xunit.Sdk;

namespace Trading.Grains.Tests.AwardModel;

/// <summary>
/// Model-based tests that run random sequences of actions on a tender and its complaints, contracts and deposit
/// ledgers, and check invariants. docs/development/testing.md describes the model and how to run more sequences.
/// </summary>
public sealed class AwardModelTests(ITestOutputHelper output)
{
    private readonly Dictionary<SimulationStepKind, int> _accepted = Enum.GetValues<SimulationStepKind>().ToDictionary(kind => kind, _ => 0);
    private readonly Dictionary<string, (int Count, string Example)> _failures = [];
    private int _secondContracts;

    [Fact]
    public void Random_sequences_of_award_actions_violate_no_invariant()
    {
        // Building a tender is slow because of its signatures, so each tender is reused as the starting point for
        // several sequences.
        var count = GeneratedCases.Count(200, "TRADING_SEQUENCES");
        var (sequencesPerTender, archiveEvery) = (10, Setting("TRADING_ARCHIVE_EVERY", 50));
        var groups = Gen.CollectToArray(
            Enumerable.Range(0, count / sequencesPerTender),
            n => TenderVariant.Any(TenderVariant.Methods[n % TenderVariant.Methods.Length]).SelectMany(variant => SimulationStepSequence.GeneratorFor(variant).ArrayOf(sequencesPerTender)));
        var runs = 0;
        foreach (var group in groups.Sample(1, new Rnd((ulong)Setting("TRADING_SEED", 1)), 1)[0])
        {
            var tender = new Lazy<SimulatedTender>(() => new(group[0].Method));
            Array.ForEach(group, sequence => Check(tender, sequence, ++runs % archiveEvery == 0));
        }

        output.WriteLine($"{runs} sequences, {_secondContracts} second contracts; accepted steps: {string.Join(' ', _accepted)}");
        Assert.True(_failures.Count == 0, string.Join('\n', _failures.Select(one => $"{one.Value.Count} × {one.Key}\n    {one.Value.Example}")));
        if (!GeneratedCases.AreSampled)
        {
            Assert.DoesNotContain(_accepted, one => one.Value == 0);
            Assert.True(_secondContracts > 0, "No lot reached a second contract.");
        }
    }

    /// <summary>
    /// Proves that the model can detect violations: revision 6 of the rules wrongly accepted these sequences, so the
    /// model must report them under that revision.
    /// </summary>
    [Theory]
    [InlineData("procurement Publish Award UpholdComplaint SignOnPaper", "bypassed an upheld ruling")]
    [InlineData("procurement Publish Award Draft Sign Sign Pay PassOver", "while its contract was live")]
    [InlineData("procurement Publish Award Wait:0:4 WinnerRefuses Award", "no objection period")]
    [Trait(TestTier.Name, TestTier.Standard)]
    public void The_simulation_detects_known_unlawful_outcomes_under_rules_revision_6_but_not_under_the_current_rules(string text, string violation)
    {
        var sequence = SimulationStepSequence.Parse(text);

        Assert.Contains(violation, Record.Exception(() => new AwardSimulationRun(sequence.Method, rules: 6).Run(sequence.Steps))?.Message, StringComparison.Ordinal);
        new AwardSimulationRun(sequence.Method).Run(sequence.Steps).Finish();
    }

    /// <summary>Proves that the oracles judge hearings and deposits themselves: revision 10 accepted these outcomes.</summary>
    [Theory]
    [InlineData("works+hearing Publish Wait OpenHearing:0:5 Award", "overtook a hearing")]
    [InlineData("works+hearing Publish Wait Award OpenHearing:0:11 AnswerHearing:0:1 PassOver", "passed over on the tenderee's word")]
    [InlineData("works+hearing Publish Wait Award WinnerRefuses OrderReevaluation:0:420 Evaluate Publish Wait Award", "had left won")]
    [InlineData("works+hearing Publish Wait Award Draft Sign Sign OpenHearing:0:5 AnswerHearing:0:1 Pay", "contractor was found guilty")]
    [Trait(TestTier.Name, TestTier.Standard)]
    public void The_simulation_detects_findings_without_consequences_under_rules_revision_10(string text, string violation)
    {
        var sequence = SimulationStepSequence.Parse(text);

        Assert.Contains(violation, Record.Exception(() => new AwardSimulationRun(sequence.Method, rules: 10).Run(sequence.Steps))?.Message, StringComparison.Ordinal);
        new AwardSimulationRun(sequence.Method).Run(sequence.Steps).Finish();
    }

    [Theory]
    [InlineData("works Wait Publish Publish:1")] // Publishing the candidates late must not block a lot.
    [InlineData("procurement TerminateLot")] // One lot ends between its evaluation and its result.
    [InlineData("negotiation Publish:1 PassOver:1:3630 Forfeit:1:5632")] // Giving no performance bond is not revoking the bid.
    [InlineData("works Publish Publish:1 Wait Award PassOver:0:4 Wait OrderReevaluation")] // A released bidder wins again.
    [InlineData("procurement Publish:1 Suspend Expose:1:840")] // The last of three suppliers admits to false documents.
    [InlineData("procurement+parts+reserved+25586")] // A lot has no valid bid at its opening.
    [InlineData("framework Publish OpenHearing")] // A shortlist must not prevent a hearing from finishing.
    [InlineData("consultation+cascade+payable+deduction+hearing+43978 Publish Expose:0:689 Inbox Inbox:1 Suspend:0:2419 "
        + "UpholdComplaint:0:2446 Expose:1:4233")] // A revised result must not hide a disqualified supplier.
    [InlineData("works+envelopes+limit+fewest+fixed+consortia+hearing+87205 Publish OpenHearing:0:4950 Inbox:1")] // No endless revisions.
    [InlineData("works+limit+units+share+consortia+hearing+70454 Publish Wait Award Draft Sign Sign Publish:1:6719 "
        + "TerminateContract:0:5361 Inbox:0:185 Inbox:0:427 AnswerHearing:0:4928 Inbox:1:2948 UpholdComplaint:0:9571")]
    [InlineData("procurement+scored+cascade+fewest+fixed+draw+guarantees+plan+hearing+34941 Publish Wait Award WinnerRefuses "
        + "Wait:0:2867 UpholdComplaint:0:5035")]
    [InlineData("works+scored+limit+screening+fewest+hearing+92445 Publish Inbox:1:4271 Evaluate:1:4135")]
    [InlineData("works-invited+limit+committee+plan+83204 Publish Publish:1:0 Expose:0:6792 Inbox:0:4809 Expose:1:2192")]
    [InlineData("negotiation+cascade+share+committee+consortia+guarantees+plan+hearing+96952 Publish Publish:1:0 "
        + "UpholdObjection:0:2757 UpholdObjection:1:9642 Inbox:1:698 Inbox:1:1703 OrderReevaluation:1:1350")]
    [InlineData("procurement+scored+limit+fewest+parts+deduction+draw+confirmation+74047 Publish Publish:1:0 Expose:0:280 "
        + "UpholdComplaint:0:3684")]
    [InlineData("works+limit+plan+hearing+27606 Publish Expose:0:8835 Inbox:0:5617 UpholdObjection:0:6120 Suspend:0:8189 "
        + "Inbox:0:6620 Inbox:1:2899 Inbox:1:4014 Inbox:0:3992 Inbox:0:1504 UpholdObjection:0:3819 Expose:1:770")]
    [Trait(TestTier.Name, TestTier.Standard)]
    public void Action_sequences_that_exposed_past_bugs_no_longer_break_any_invariant(string text)
    {
        var sequence = SimulationStepSequence.Parse(text);
        var run = new AwardSimulationRun(sequence.Method);
        try
        {
            SimulationArchiveVerifier.Verify(run.Run(sequence.Steps).Finish().Centre);
        }
        catch (XunitException)
        {
            foreach (var (_, happened) in run.Centre.History)
            {
                output.WriteLine($"{happened.GetType().Name} {JsonSerializer.Serialize(happened, GrainJson.Options)}");
            }

            throw;
        }
    }

    [Theory]
    [InlineData("works+panel Publish Wait Recuse")] // The second vote ties.
    [InlineData("works+panel+cascade Publish Publish:1 Wait FormPanel Vote Vote Vote Wait Award WinnerRefuses")]
    [InlineData("works+limit+screening Publish Publish:1 PassOver:0:1")]
    [InlineData("procurement+cascade+rate+reserved Publish Publish:1 PassOver:0:1 PassOver:0:1")]
    [InlineData("negotiation+limit+rate Publish Publish:1 PassOver:0:1 Publish PassOver:0:1")]
    [Trait(TestTier.Name, TestTier.Standard)]
    public void Tenders_with_optional_terms_run_to_completion_and_their_archives_pass_verification(string text) =>
        Action_sequences_that_exposed_past_bugs_no_longer_break_any_invariant(text);

    /// <summary>
    /// Runs a sequence of steps and counts any failure. On the first occurrence of a failure message, shrinks the
    /// sequence to a shorter example that fails in the same way.
    /// </summary>
    private void Check(Lazy<SimulatedTender> tender, SimulationStepSequence sequence, bool verifiesArchives)
    {
        if (FailureOf(sequence) is { } failure)
        {
            _failures[failure] = _failures.TryGetValue(failure, out var known)
                ? known with { Count = known.Count + 1 } : (1, $"{sequence.Shrink(shorter => FailureOf(shorter) == failure)}");
        }

        string? FailureOf(SimulationStepSequence one) => Record.Exception(() =>
        {
            var run = new AwardSimulationRun(tender.Value).Run(one.Steps).Finish();
            run.Runner.Accepted.ForEach(kind => _accepted[kind]++);
            _secondContracts += run.Centre.Contracts.Values.CountBy(contract => contract.Basis.Lot!.Value).Count(lot => lot.Value > 1);
            if (verifiesArchives)
            {
                SimulationArchiveVerifier.Verify(run.Centre);
            }
        }) is { } error ? error is XunitException ? error.Message : string.Join('\n', $"{error}".Split('\n').Take(5)) : null;
    }

    private static int Setting(string name, int fallback) =>
        Environment.GetEnvironmentVariable(name) is { Length: > 0 } text ? int.Parse(text, null) : fallback;
}
