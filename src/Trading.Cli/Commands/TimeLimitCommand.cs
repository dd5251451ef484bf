using System.CommandLine;
using System.Globalization;
using System.Text.Json;
using Trading.Cli.Help;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Cli.Commands;

/// <summary>Computes a statutory time limit offline, with the same wording as the page <c>/law</c>.</summary>
internal sealed class TimeLimitCommand : CliCommand
{
    private readonly Argument<string?> _timeLimit = new("CLOCK")
    {
        Description =
            "a time limit, such as consultation/preparation; give only a method to list its time limits, or omit to list methods",
        HelpName = "CLOCK", Arity = ArgumentArity.ZeroOrOne,
    };

    private readonly Argument<string?> _start = new("DAY")
    {
        Description = "the start date, such as 2027-02-03",
        HelpName = "DAY",
        Arity = ArgumentArity.ZeroOrOne
    };

    private readonly Option<string?> _end = CommonOptions.Text("--end", "DAY", "the intended end date; prints the latest possible start date");

    private readonly Option<string[]> _pauses = CommonOptions.Many("--pause", "FIRST..LAST", "dates on which the procedure was suspended");

    private readonly Option<bool> _json = new("--json") { Description = "print JSON in the format of GET /api/law/clock" };

    public TimeLimitCommand(CliEnvironment host)
        : base(
            host, "clock", "Calculates a statutory time limit from the built-in rules and calendars; shows its legal basis and the days not counted.",
            "trading clock consultation\ntrading clock consultation/preparation 2027-02-03\ntrading clock works/document_objection --end 2027-03-23") =>
        Configure(_timeLimit, _start, _end, _pauses, _json);

    protected override Task RunAsync(ParseResult arguments, CancellationToken cancellation)
    {
        var timeLimit = arguments.GetValue(_timeLimit);
        var (start, end) = (arguments.GetValue(_start), arguments.GetValue(_end));
        if (start is null && end is null)
        {
            List(timeLimit);
            return Task.CompletedTask;
        }

        var (answer, refusal) = new TimeLimitQuery(timeLimit!, start, end, [.. arguments.GetValue(_pauses)!]).Evaluate(LawInForce.OfRelease);
        if (answer is null)
        {
            throw UsageError($"{refusal!.English} {refusal.Chinese}");
        }

        if (arguments.GetValue(_json))
        {
            Host.Out.WriteLine(JsonSerializer.Serialize(answer, GrainJson.Options));
        }
        else
        {
            Write(answer);
        }

        return Task.CompletedTask;
    }

    private void List(string? name)
    {
        if (name is null)
        {
            foreach (var subject in RulePackCatalog.Subjects)
            {
                Host.Out.WriteLine($"{subject.Id,-22} {subject.Zh}  {subject.En}");
            }

            return;
        }

        var today = BeijingDay.Of(Host.Time.GetUtcNow());
        var catalog = RulePackCatalog.Of(null);
        var packs = RulePackCatalog.Subjects.FirstOrDefault(subject => subject.Id == name) is { } method
            ? catalog.Of(method, today)
            : catalog.Find(name, today) is { } found ? [found] : [];
        if (packs.IsEmpty)
        {
            throw UsageError(
                $"There is no procurement method or rule pack called {name}. "
                + $"Choose one of {string.Join(", ", RulePackCatalog.Subjects.Select(subject => subject.Id))}.");
        }

        foreach (var (pack, one) in packs.SelectMany(pack => pack.Clocks.Select(one => (pack, one))))
        {
            var question = ClockAnswer.QuestionOf(pack, one);
            Host.Out.WriteLine($"{pack.Name}/{one.Id}\n  {question.Zh}\n  {question.En}");
        }
    }

    private void Write(ClockAnswer answer)
    {
        foreach (var words in new[] { answer.Asked, answer.Said, answer.Tolerance, answer.Rule }.OfType<LawSentence>())
        {
            Host.Out.WriteLine($"{words.Zh}\n{words.En}\n");
        }

        Host.Out.WriteLine($"{answer.Article}\n{answer.Pack}, {answer.Calendar}");
        foreach (var (day, to) in CountedDay.GroupConsecutive(answer.Days))
        {
            Host.Out.WriteLine(string.Create(
                CultureInfo.InvariantCulture,
                $"{day.Day:yyyy-MM-dd}{(to == day.Day ? "" : $" – {to:yyyy-MM-dd}")}  {day.Zh}  {day.En}{(day.IsProvisional ? ClockCheck.Provisional : "")}"));
        }
    }
}
