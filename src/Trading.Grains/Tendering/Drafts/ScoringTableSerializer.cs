using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;
using Trading.Evaluation;
using Trading.Evaluation.Scoring;
using Trading.Grains.Typing;

namespace Trading.Grains.Drafts;

/// <summary>
/// Converts a scoring table to and from lines of <c>id name|group|maximum|weight|standard|key=value|…</c>.
/// docs/spec/evaluation.md lists the keys, and the editor's score-rows.ts writes the same format.
/// </summary>
internal static partial class ScoringTableSerializer
{
    private const char LineBreak = '↵';

    private static readonly string[] Keys = ["kind", "values", "in", "by", "claim", "floor", "base", "unit", "decimals", "drop", "demo", "absent", "check"];

    public static MarkMethod Read(DraftFieldReader reader, string field, MarkMethod basis)
    {
        var (items, sections) = (new List<ScoreItem>(), new List<ScoreSection>());
        foreach (var cells in reader.Rows(field))
        {
            var line = new ScoringRowParser(cells);
            if (line.Text("kind") == "section")
            {
                sections.Add(SectionOf(line));
            }
            else
            {
                items.Add(ItemOf(line));
            }

            line.Require(line.Text("check") is null, $"粘贴时未能读准，请核对（{line.Text("check")}）", $"the pasted row needs checking ({line.Text("check")})");
            if (line.Error is { } error)
            {
                var name = line.Name ?? line.Id;
                return reader.AddError(field, $"评分项“{name}”：{error.Zh}。", $"Criterion {name}: {error.En}.", basis);
            }
        }

        return basis with { Items = [.. items], Sections = sections.Count == 0 ? null : [.. sections] };
    }

    public static string Write(MarkMethod method) => string.Join('\n', method.Rows().Select(row => string.Join('|', (string[])
    [
        Escape($"{row.Id} {row.Item?.Name ?? row.Section?.Name}".TrimEnd()), row.Group == ScoreGroup.Technical ? "technical" : "business",
        $"{row.Item?.Maximum ?? row.Section!.Cap}", $"{row.Weight}", Escape(row.Standard ?? ""),
        .. (row.Item is { } item ? OptionsOf(item) : OptionsOf(row.Section!)).Where(one => one.Value is not null)
            .Select(one => Escape(FormattableString.Invariant($"{one.Key}={one.Value}"))),
    ]).TrimEnd('|')));

    private static string Escape(string text) => text.ReplaceLineEndings($"{LineBreak}").Replace('|', '｜');

    private static (string Key, object? Value)[] OptionsOf(ScoreSection section) =>
    [
        ("kind", "section"), ("in", section.Section), ("floor", section.Floor), ("base", section.Base.Sign == 0 ? null : (object)section.Base),
        ("decimals", section.Decimals), ("drop", section.DropFrom),
        ("values", section.RankPoints is { } points ? string.Join('；', points) : null),
    ];

    private static (string Key, object? Value)[] OptionsOf(ScoreItem item)
    {
        (string? kind, string? values) = item switch
        {
            { Choices: { } choices } =>
                ("choice",
                    string.Join(
                        '；',
                        choices.Select(one =>
                            ScoreRuleDescription.FormatEntry(one).Replace('；', '，').Replace(';', ',')))),
            { Quantity.Rate: { } rate } => (rate.Sign > 0 ? "add" : "deduct", $"{Rational.Abs(rate)}"),
            { Quantity.RankPoints: { } points } => (item.Quantity.LowestFirst ? "lowest" : "highest", string.Join('；', points)),
            { Quantity.Proportional: true } => (item.Quantity.LowestFirst ? "of_lowest" : "of_highest", null),
            _ => (null, null),
        };
        return
        [
            ("kind", kind), ("values", values), ("in", item.Section), ("by", item.DecidedBy == ScoreDecider.Committee ? "committee" : null),
            ("claim", item.Claim), ("floor", item.Minimum), ("base", item.Quantity?.Base), ("unit", item.Quantity?.Unit),
            ("decimals", item.Quantity is { Decimals: > 0 and var places } ? places : null),
            ("demo", item.Demonstration is null ? null : "yes"), ("absent", item.Demonstration?.Absent),
        ];
    }

    private static ScoreSection SectionOf(ScoringRowParser line) => new(line.Id)
    {
        Name = line.Name, Standard = line.Standard, Section = line.Text("in"), Cap = line.Number(line.Cell(2)), Weight = line.Number(line.Cell(3)) ?? 1,
        Base = line.Number(line.Text("base")) ?? 0, Floor = line.Number(line.Text("floor")),
        Decimals = line.WholeNumber("decimals"), DropFrom = line.WholeNumber("drop"),
        RankPoints = line.Values.Length == 0 ? null : line.Numbers(),
    };

    private static ScoreItem ItemOf(ScoringRowParser line)
    {
        var (kind, values) = (line.Text("kind"), line.Text("values"));
        var quantity = new ScoreQuantity { Unit = line.Text("unit"), Decimals = line.WholeNumber("decimals") ?? 0, Base = line.Number(line.Text("base")) };
        line.Require(line.Cell(1) is "technical" or "business" && line.Cell(2) is not null, "须填写类别与分值", "enter a group and a maximum");
        line.Require(
            kind is null or "choice" or "add" or "deduct" or "highest" or "lowest" or "of_highest" or "of_lowest", "计分方式无法识别", "the kind is unknown");
        line.Require(line.Text("by") is null or "committee", "须选择主观分或客观分", "by must be committee or omitted");
        line.Require(line.Text("demo") is null or "yes", "演示的设置无法识别", "demo must be yes or omitted");
        line.Require(kind is not ("add" or "deduct") || line.Number(values) > 0, "每单位的分数须大于 0", "the points per unit must be positive");
        return new(line.Id, line.Cell(1) == "business" ? ScoreGroup.Business : ScoreGroup.Technical, line.Number(line.Cell(2)) ?? 0)
        {
            Name = line.Name, Standard = line.Standard, Section = line.Text("in"), Weight = line.Number(line.Cell(3)) ?? 1,
            Minimum = line.Number(line.Text("floor")), Claim = line.Text("claim"),
            DecidedBy = line.Text("by") is null ? ScoreDecider.Members : ScoreDecider.Committee,
            Demonstration = line.Text("demo") is null ? null : new() { Absent = line.Number(line.Text("absent")) },
            Choices = kind == "choice" ? [.. line.Values.Select(part => ChoiceOf(line, part))] : null,
            Quantity = kind switch
            {
                "add" => quantity with { Rate = line.Number(values) },
                "deduct" => quantity with { Rate = -line.Number(values) },
                "highest" or "lowest" => quantity with { RankPoints = line.Numbers(), LowestFirst = kind == "lowest" },
                "of_highest" or "of_lowest" => quantity with { Proportional = true, LowestFirst = kind == "of_lowest" },
                _ => null,
            },
        };
    }

    private static ScoreChoice ChoiceOf(ScoringRowParser line, string text)
    {
        var match = Choice().Match(text);
        var label = match.Groups["label"].Value.Trim();
        line.Require(
            match.Success && !AnotherChoice().IsMatch(label),
            "各档请写成“优 9-10；良 7-8；未提供 0”", "write the choices as “good 9-10; fair 7-8; none 0”");
        Rational[] ends = [.. match.Groups["end"].Captures.Select(one => line.Number(one.Value) ?? 0).Order()];
        return new(ends.FirstOrDefault()) { To = ends is [_, var to] ? to : null, Label = label.Length == 0 ? null : label };
    }

    /// <summary>
    /// Matches one scoring option: a label, then a score or a range of scores. A label that contains digits must be
    /// followed by a space.
    /// </summary>
    [GeneratedRegex(@"^(?<label>\D{0,200}?|.{1,200}? )(?<end>-?[\d.]{1,9})(?: ?[-~～–—－至] ?(?<end>-?[\d.]{1,9}))? ?分?$")]
    private static partial Regex Choice();

    /// <summary>
    /// Matches a second score inside a scoring option's label, which shows that the semicolon between two options is
    /// missing.
    /// </summary>
    [GeneratedRegex(@"^[-\d. ]+$|\d ?分?[,，、/]|\d+分? [优良中差]")]
    private static partial Regex AnotherChoice();

    /// <summary>Reads the cells of one line and keeps the first error.</summary>
    private sealed class ScoringRowParser
    {
        private readonly ImmutableArray<string> _cells;
        private readonly Dictionary<string, string> _options = [];

        public ScoringRowParser(ImmutableArray<string> cells)
        {
            _cells = cells;
            (Id, Name) = cells[0].Split(' ', 2, StringSplitOptions.TrimEntries) is [var id, var name] ? (id, name) : (cells[0], null);
            foreach (var cell in cells.Skip(5))
            {
                Require(
                    cell.Split('=', 2, StringSplitOptions.TrimEntries) is [var key, var value] && Keys.Contains(key) && _options.TryAdd(key, value),
                    "有无法识别或重复的设置", "an option is unknown or repeated");
            }
        }

        public string Id { get; }

        public string? Name { get; }

        public string? Standard => Cell(4)?.Replace(LineBreak, '\n');

        public string[] Values => (Text("values") ?? "").Split(['；', ';'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

        public MethodSentence? Error { get; private set; }

        public string? Cell(int index) => _cells.ElementAtOrDefault(index) is { Length: > 0 } text ? text : null;

        public string? Text(string key) => _options.GetValueOrDefault(key) is { Length: > 0 } text ? text : null;

        public Rational? Number(string? text)
        {
            Require(Rational.TryParse(UserInputParser.ToHalfWidth(text ?? "0"), out var number), $"“{text}”不是数字", $"“{text}” is not a number");
            return text is null ? null : number;
        }

        public ImmutableArray<Rational> Numbers() => [.. Values.Select(part => Number(part) ?? 0)];

        public int? WholeNumber(string key)
        {
            var text = Text(key);
            Require(
                int.TryParse(UserInputParser.ToHalfWidth(text ?? "0"), NumberStyles.None, CultureInfo.InvariantCulture, out var number),
                $"“{text}”不是整数", $"“{text}” is not a whole number");
            return text is null ? null : number;
        }

        public void Require(bool isValid, string chinese, string english) => Error ??= isValid ? null : new(chinese, english);
    }
}
