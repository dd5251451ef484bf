using System.Text.RegularExpressions;
using Trading.Evaluation.Bills;
using Trading.Evaluation.Similarity;

namespace Trading.Evaluation.Clearing;

/// <summary>Compares the price in the bid letter (投标函) with the opening list: rule F17.</summary>
internal static partial class BidLetterChecker
{
    /// <summary>The number of characters after a title in which the price is sought.</summary>
    private const int LetterLength = 800;

    private const int MaxTitles = 50;

    public static void Check(IEnumerable<ComparedDocument> documents, Money? price, BidCheckFindingCollector collector)
    {
        if (!collector.Reader.ComparesBidLetter)
        {
            return;
        }

        // Quoting an anonymous technical bid would reveal its author.
        var offers = documents.Where(file => file is not { Name: "*", IsTechnical: true })
            .SelectMany(file => OffersIn(file, collector.Reader)).DistinctBy(offer => (offer.Words, offer.Figures))
            .ToList();
        if (offers.Count == 0 || price is not { } opening)
        {
            collector.Skip("no_letter");
            return;
        }

        collector.Compared("F17");
        var yuan = opening.Fen / 100m;
        if (offers.Find(offer => offer.OtherThan(yuan) is not null) is { } other)
        {
            // Of several prices, one may belong to another lot or to a part of the work.
            collector.Add(
                offers.Count == 1 ? "F17" : "R1", "letter", default, where: other.File == "*" ? "投标函" : other.File,
                expected: BillNumber.Text(yuan), found: BillNumber.Text(other.OtherThan(yuan)!.Value));
        }
    }

    private static IEnumerable<Offer> OffersIn(ComparedDocument file, ReaderEdition edition)
    {
        var titles = Title().Matches(file.Text).Take(MaxTitles).Select(title => title.Index);
        foreach (var start in Title().IsMatch(file.Name) ? titles.Prepend(0) : titles)
        {
            var letter = CellText.Heading(file.Text.Substring(start, Math.Min(LetterLength, file.Text.Length - start)));
            foreach (var sentence in PriceSentence().Matches(letter.Replace("_", "", StringComparison.Ordinal))
                .Select(one => one.Value))
            {
                var hasWords = BillWording.TryReadAmount(Words().Match(sentence).Value, edition, out var words);
                var figures = Figures().Match(sentence);
                var hasFigures = CellText.TryText(figures.Groups["number"].Value, percent: false, out var number);
                var scale = figures.Groups["wan"].Success ? 10_000 : 1;
                var precision = new decimal(scale, 0, 0, isNegative: false, Math.Max(number.Scale, (byte)2));
                if (hasWords || hasFigures)
                {
                    yield return new(
                        file.Name, hasWords ? words.Fen / 100m : null, hasFigures ? number * scale : null, precision);
                }
            }
        }
    }

    [GeneratedRegex(@"(投\s*标|报\s*价|响\s*应)\s*函")]
    private static partial Regex Title();

    // The sentence ends before any other amount, such as the deposit, the tax or a provisional sum.
    [GeneratedRegex(@"(?<!不含税.{0,4}|税前.{0,4})(愿意?[以按]|总报价|投标(总价|报价|总?金额|价)|报价为|总价为)(?![的中内已包])"
        + @"((?!其中|保证金|担保|保函|暂[列估]|单价|不含税|税额|限价|控制价|预算|工期|违约|费|\.\D).){1,100}")]
    private static partial Regex PriceSentence();

    [GeneratedRegex("(?>[壹贰貳叁參肆伍陆陸柒捌玖拾][零壹贰貳叁參肆伍陆陸柒捌玖拾佰仟万萬亿億元圆圓角分整正]+)(?<=[元圆圓角分整正])(?![/每])")]
    private static partial Regex Words();

    [GeneratedRegex(
        @"(?>(?<sign>[¥￥]:?|小写\)?:?)?(?<![0-9.])(?<number>[0-9]+(,[0-9]{3})*(\.[0-9]+)?)"
        + @"\)?\(?(?<wan>万)?(?(sign)元?|元))(?![/每%亿])")]
    private static partial Regex Figures();

    /// <param name="Precision">The value of the last digit of the figures, which may be in 万元.</param>
    private sealed record Offer(string File, decimal? Words, decimal? Figures, decimal Precision)
    {
        public decimal? OtherThan(decimal price)
        {
            if (Words is not null && Words != price)
            {
                return Words;
            }

            return Math.Abs((Figures ?? price) - price) < Precision ? null : Figures;
        }
    }
}
