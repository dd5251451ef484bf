using System.Globalization;
using Trading.Evaluation.Clearing;
using Trading.Evaluation.Papers;

namespace Trading.Evaluation.Similarity;

/// <summary>
/// Finds identical files and copied text among bids (bid checking rule S11). Text that comes from the tender documents
/// is ignored.
/// </summary>
internal sealed class TextSimilarity
{
    /// <summary>
    /// A passage shared by two bids counts only if it reaches a configurable length. This is the lowest value, in
    /// characters, that the setting may have.
    /// </summary>
    public const int MinRunLength = 40;

    private const string Rule = "S11";

    private readonly ClearingLot _lot;
    private readonly SimilarityLimits _limits;
    private readonly bool _usesContainment;
    private readonly HashSet<UInt128> _known;
    private readonly BidText[] _texts;

    public TextSimilarity(ClearingLot lot, ClearingPack pack)
    {
        (_lot, _limits, _usesContainment) = (lot, pack.Parameters.Similarity, pack.Reader.ComparesEachDocument);
        _known = OriginalBidText.ShinglesOf(lot.Bids.Any(bid => bid.Text is not null || !bid.Documents.IsEmpty) ? lot.KnownTexts : []);
        _texts = [.. lot.Bids.AsParallel().AsOrdered().Select(bid => BidText.Of(bid.Text, bid.Documents, _known))];
    }

    /// <summary>Whether some bid has too little text for its overall similarity to mean anything.</summary>
    public bool HasShortText => !_texts.All(text => HasEnoughText(text.Substance));

    public void Check(CollusionIndicatorCollector indicators, OfferedBrands brands)
    {
        if (_usesContainment)
        {
            FindIdenticalFiles(indicators, brands);
        }

        CompareTexts(indicators, brands);
        foreach (var (pair, run) in new CommonSubstringFinder([.. _texts.Select(text => text.Whole)], _limits.CommonRun).Find())
        {
            indicators.AddPair(Rule, "common_run", pair.One, pair.Other, _limits.CommonRun.ToString(CultureInfo.InvariantCulture),
                run.Length.ToString(CultureInfo.InvariantCulture), [run.Text]);
        }
    }

    /// <summary>
    /// Whether a text has enough original content to compare. Length alone is not enough: a watermark on every page is
    /// long, but has few distinct fragments.
    /// </summary>
    private bool HasEnoughText(OriginalBidText text) =>
        text.Length >= Math.Max(1, _limits.OwnText) && (!_usesContainment || text.Hashes.Length * 2 > _limits.OwnText);

    private void FindIdenticalFiles(CollusionIndicatorCollector indicators, OfferedBrands brands)
    {
        var groups = _lot.Bids.SelectMany((bid, index) => bid.Documents.Select(file => (Bidder: index, File: file)))
            .Where(one => one.File.Digest is not null).GroupBy(one => one.File.Digest);
        foreach (var copies in groups.Where(same => same.DistinctBy(one => one.Bidder).Count() > 1 && !_lot.KnownDigests.Contains(same.Key!)))
        {
            var (bidders, file) = (copies.Select(one => one.Bidder), copies.MaxBy(one => one.File.Text.Length).File);
            var isSubstantive = HasEnoughText(new OriginalBidText(file.Text, _known));
            if (isSubstantive || !file.IsFullyRead)
            {
                var @case = CaseOfCopies(bidders, isCommon: copies.Any(one => one.File.IsCommon), isSubstantive);
                indicators.Add(Rule, @case, bidders, evidence: [string.Join(" = ", copies.Select(one => one.File.Name).Distinct().Take(3))]);
            }
        }

        string CaseOfCopies(IEnumerable<int> bidders, bool isCommon, bool isSubstantive)
        {
            if (isCommon)
            {
                return "common_material";
            }

            if (!isSubstantive)
            {
                return "identical_unread";
            }

            return brands.HaveSameBrand(bidders) ? OfferedBrands.Case : "identical_file";
        }
    }

    private void CompareTexts(CollusionIndicatorCollector indicators, OfferedBrands brands)
    {
        var repeated = new RepeatedShingles([.. _texts.Select(text => text.Substance)]);
        var threshold = _limits.Alike < _limits.Similar ? _limits.Alike : _limits.Similar;
        var suspects = Array.ConvertAll(_texts, text => text.Files.Where(file => file.Hashes.Length >= BidText.LongFile)
            .Prepend(text.Substance).Where(one => repeated.MaxSharedCount(one) >= threshold * one.Hashes.Length).ToArray());
        var candidates = Enumerable.Range(0, _texts.Length).Where(i => HasEnoughText(_texts[i].Substance)).ToArray();
        var lacksTenderText = _usesContainment && _lot.UnreadFiles.Any(MayBeQuoted);
        foreach (var one in candidates)
        {
            var compared = candidates.AsParallel().AsOrdered()
                .Where(other => other > one && suspects[one].Length + suspects[other].Length > 0 && !indicators.IsSettled(Rule, "similar", one, other))
                .Select(other => (other, Measure(one, other, suspects))).ToArray();
            foreach (var (other, result) in compared)
            {
                if (result is var (found, share))
                {
                    var @case = CaseOfPair(found, one, other);
                    indicators.AddPair(Rule, @case, one, other, (found == "alike" ? _limits.Alike : _limits.Similar).ToString(), share.HalfUp(4).ToString());
                }
            }
        }

        string CaseOfPair(string found, int one, int other)
        {
            if (found == "alike")
            {
                return found;
            }

            if (indicators.AllowsForChance && brands.HaveSameBrand([one, other]))
            {
                return OfferedBrands.Case;
            }

            return lacksTenderText ? "tender_unread" : found;
        }
    }

    /// <param name="suspects">
    /// For each bid, the texts to examine because another bid may contain most of their content.
    /// </param>
    private (string Case, Rational Share)? Measure(int one, int other, OriginalBidText[][] suspects)
    {
        var (left, right) = (_texts[one].Substance, _texts[other].Substance);
        var (both, either) = left.Compare(right);
        var jaccard = new Rational(both, Math.Max(1, either));
        if (jaccard >= _limits.Similar || !_usesContainment)
        {
            return jaccard >= _limits.Similar ? ("similar", jaccard) : jaccard >= _limits.Alike ? ("alike", jaccard) : null;
        }

        var shares = suspects[one].Select(part => ShareOf(part, right)).Concat(suspects[other].Select(part => ShareOf(part, left)))
            .OrderByDescending(part => part.Share).ToList();

        // Report that one bid's text is contained in another bid only if the text is long enough. A short text may just
        // be a standard form that was not recognised as one.
        return shares.FindAll(part => part.Share >= _limits.Similar && part.Size >= 2L * _limits.OwnText) is [var copied, ..]
            ? ("contained", copied.Share) : shares[0].Share >= _limits.Alike ? ("alike", shares[0].Share) : null;

        (Rational Share, int Size) ShareOf(OriginalBidText part, OriginalBidText whole) =>
            (new Rational(part == left || part == right ? both : part.Compare(whole).Both, part.Hashes.Length), part.Hashes.Length);
    }

    /// <summary>
    /// Whether an unreadable file is a tender document that bids may quote. Its text cannot be left out of the
    /// comparison, so bids that quote it would seem to have copied each other. Drawings do not count, because bids do
    /// not quote them.
    /// </summary>
    private static bool MayBeQuoted(UnreadFile file) => file is { IsTenderDocument: true, Reason: not UnreadReason.PartlyImages }
        && !file.File.Contains("图纸", StringComparison.Ordinal) && !file.File.Contains("施工图", StringComparison.Ordinal)
        && (PaperReader.Reads(file.File) || Path.GetExtension(file.File).ToLowerInvariant() is ".doc" or ".wps" or ".rtf");
}
