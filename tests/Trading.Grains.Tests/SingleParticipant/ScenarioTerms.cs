using Trading.Evaluation.Scoring;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>
/// The terms and events of a scenario, as its kind and any further words, such as
/// <c>works+highway-reasonable-low+slip+2027</c>. Each procedure describes its words.
/// </summary>
internal sealed record ScenarioTerms(string Name)
{
    /// <summary>Kinds and methods, each with the words that suit it. The generator goes through them in turn.</summary>
    private static readonly (string Start, string Words)[] Families =
    [
        .. from named in MethodLibrary.Shipped.All
           where named.Method.Transaction == TransactionKind.Works && named.Method is not PassOrFail
           select ($"works+{named.Id}", WordsOf(named.Method)),
        ("works", "slip objection excuse tie tie-vote panel two-lots consortium guarantee undated two-valid 2027"),
        ("works+graded", "slip two-lots pause replaced 2027"),
        ("works-invited", "slip amended custody outage restore pause"),
        ("procurement", "forgery tie blind demonstration two-lots consortium amended pause replaced 2027"),
        ("procurement+procurement", "blind demonstration two-lots guarantee 2027"),
        ("quotation+procured_lowest", "tie custody 2027"),
        ("negotiation+procured_lowest", "pause 2027"),
        ("consultation+consulted", "pause 2027"),
        ("works-prequalification+pass_or_fail", "2027"),
        ("procurement-prequalification+procured_pass_or_fail", "2027"),
        ("works+graded", "undated guarantee replaced"),
        ("land", "unopposed joint pause"),
        ("land", "pause guarantee"),
        ("land+priority", "joint"),
        ("land+lottery", "joint"),
        ("land+final-offers", "pause"),
        ("agency+draw", "pause"),
        ("agency+quotes", "pause"),
        ("agency+choice", "pause"),
        ("experts", "declines pause restart"),
    ];

    /// <summary>The words that exclude each other.</summary>
    private static readonly string[] Exclusive =
    [
        "slip big-slip tie tie-vote", "blind demonstration", "outage restore amended", "guarantee undated",
        "excuse forgery panel two-lots two-valid tie tie-vote", "objection two-lots",
    ];

    private readonly string[] _words = Name.Split('+');

    public string Kind => _words[0];

    /// <summary>The library's method that the scenario names, or null.</summary>
    public NamedMethod? Method => _words.Skip(1).Select(MethodLibrary.Shipped.Find).FirstOrDefault(one => one is not null);

    /// <summary>Returns names that together have every kind, every method of the library and every word.</summary>
    public static IEnumerable<string> Covering()
    {
        HashSet<string> seen = [];
        return Families.SelectMany(family => family.Words.Split(' ')
            .Where(word => seen.Add($"{family.Start.Split('+', '-')[0]} {word}"))
            .Select(word => $"{family.Start}+{word}").DefaultIfEmpty(family.Start)).Distinct().ToList();
    }

    /// <summary>Generates names. Each has up to three of the words that suit its kind and method.</summary>
    public static IEnumerable<string> Generate(int count, Random random)
    {
        var families = Families.ToArray();
        random.Shuffle(families);
        for (var number = 0; number < count; number++)
        {
            var (start, words) = families[number % families.Length];
            var chosen = random.GetItems(words.Split(' '), random.Next(4));
            yield return chosen.Aggregate(new ScenarioTerms(start), (terms, word) => terms.With(word)).Name;
        }
    }

    public bool Has(params ReadOnlySpan<string> words) => _words.AsSpan().ContainsAny(words);

    private static string WordsOf(EvaluationMethod method)
    {
        var hasPlainPlan = method.Marking?.Items is [{ Group: ScoreGroup.Technical, Demonstration: null }, ..];
        var needsMoreBids = method is StepMethod steps
            && steps.Steps.Any(step => step.Contains("else fail", StringComparison.Ordinal));
        return $"slip slip big-slip consortium pause 2027{(needsMoreBids ? "" : " two-valid")}"
            + (method.Draws.IsEmpty ? "" : " restore") + (hasPlainPlan ? " blind blind demonstration" : "");
    }

    private ScenarioTerms With(string word) =>
        Has(word) || Exclusive.Select(group => group.Split(' ')).Any(group => group.Contains(word) && Has(group))
            ? this : new($"{Name}+{word}");
}
