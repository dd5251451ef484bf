using FsCheck;
using FsCheck.Fluent;
using Xunit.Abstractions;

namespace Trading.Grains.Tests.AwardModel;

/// <summary>
/// Generated sequences across a tender and its complaints, contracts and ledgers. docs/development/testing.md describes
/// the model and its long mode.
/// </summary>
public sealed class AwardModelTests(ITestOutputHelper output)
{
    [Fact]
    public void Generated_sequences_keep_every_invariant()
    {
        var (count, archiveEvery) = (Setting("TRADING_SEQUENCES", 200), Setting("TRADING_ARCHIVE_EVERY", 50));
        var (reached, methods) = (Enum.GetValues<StepKind>().ToDictionary(kind => kind, _ => 0), new HashSet<string>());
        var (runs, replaced, isVerifying) = (0, 0, false);

        Prop.ForAll(Sequence.Any, sequence =>
        {
            var run = new ModelRun(sequence.Method).Play(sequence.Steps);
            run.Runner.Accepted.ForEach(kind => reached[kind]++);
            methods.Add(sequence.Method);
            run.Finish();
            replaced += run.Centre.Contracts.Values.CountBy(one => one.Basis.Lot!.Value).Count(lot => lot.Value > 1);

            // After an archive fails, the flag stays set so that each shrunk sequence is verified too.
            if (isVerifying || ++runs % archiveEvery == 0)
            {
                (var wasVerifying, isVerifying) = (isVerifying, true);
                ModelArchives.Verify(run.Centre);
                isVerifying = wasVerifying;
            }
        }).Check(Config.QuickThrowOnFailure.WithMaxTest(count).WithReplay((ulong)Setting("TRADING_SEED", 1), 0x9E3779B97F4A7C15));

        output.WriteLine($"{runs} sequences, {replaced} lots with a second contract; accepted steps: {string.Join(", ", reached.Select(one => $"{one.Key} {one.Value}"))}");
        Assert.DoesNotContain(reached, one => one.Value == 0);
        Assert.True(replaced > 0, "No lot reached a second contract.");
        Assert.Equal(EvaluatedTenders.Methods.Order(), methods.Order());
    }

    /// <summary>Revision 6 accepted these sequences, so they show that the oracle can fail.</summary>
    [Theory]
    [InlineData("procurement Publish Award UpholdComplaint SignOnPaper", "bypassed an upheld ruling")]
    [InlineData("procurement Publish Award Draft Sign Sign Pay PassOver", "while its contract was live")]
    [InlineData("procurement Publish Award Wait:0:4 WinnerRefuses Award", "no objection period")]
    public void The_model_rejects_what_earlier_rules_allowed(string text, string violation)
    {
        var sequence = Sequence.Parse(text);

        Assert.Contains(violation, Record.Exception(() => new ModelRun(sequence.Method, rules: 6).Play(sequence.Steps))?.Message, StringComparison.Ordinal);
        new ModelRun(sequence.Method).Play(sequence.Steps).Finish();
    }

    [Theory]
    [InlineData("works Wait Publish Publish:1")] // Late publicity must not strand a lot.
    [InlineData("procurement TerminateLot")] // One lot ends between its evaluation and its result.
    [InlineData("negotiation Publish:1 PassOver:1:3630 Forfeit:1:5632")] // Giving no performance bond is not revoking the bid.
    [InlineData("works Publish Publish:1 Wait Award PassOver:0:4 Wait OrderReevaluation")] // A released bidder wins again.
    public void Sequences_that_once_failed_keep_every_invariant(string text)
    {
        var sequence = Sequence.Parse(text);

        ModelArchives.Verify(new ModelRun(sequence.Method).Play(sequence.Steps).Finish().Centre);
    }

    [Theory]
    [InlineData("works+panel Publish Wait Recuse")] // The second vote ties.
    [InlineData("works+panel+cascade Publish Publish:1 Wait FormPanel Vote Vote Vote Wait Award WinnerRefuses")]
    [InlineData("works+limit+screening Publish Publish:1 PassOver:0:1")]
    [InlineData("procurement+cascade+rate+reserved Publish Publish:1 PassOver:0:1 PassOver:0:1")]
    [InlineData("negotiation+limit+rate Publish Publish:1 PassOver:0:1 Publish PassOver:0:1")]
    public void Tenders_with_optional_terms_end_in_archives_that_verify(string text) =>
        Sequences_that_once_failed_keep_every_invariant(text);

    private static int Setting(string name, int fallback) =>
        Environment.GetEnvironmentVariable(name) is { Length: > 0 } text ? int.Parse(text, null) : fallback;
}
