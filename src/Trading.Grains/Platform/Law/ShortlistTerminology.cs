using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace Trading.Grains.Law;

/// <summary>
/// Replaces tender terms in the page texts of procedures that produce a shortlist instead of a winner:
/// prequalification, first-stage proposals and framework agreements. It runs after all other terminology conversions.
/// </summary>
public static class ShortlistTerminology
{
    /// <summary>
    /// Chinese terms that are never replaced, because they refer to the tender itself even on the pages of a
    /// shortlisting procedure.
    /// </summary>
    private static readonly string[] _preservedTerms = ["招标投标", "投标邀请", "招标人", "重新招标"];

    private static readonly (string, string)[] _openingTerms = [("开标一览表", "基本情况表"), ("开标记录", "开启记录"), ("开标室", "解密室"), ("开标", "开启"), ("封标", "密封")];

    private static readonly FrozenDictionary<(ProcurementMethod, bool), Replacer> _replacers = new Dictionary<(ProcurementMethod, bool), Replacer>
    {
        [(ProcurementMethod.Prequalification, false)] = new(
        [
            .. _openingTerms, ("招标文件", "资格预审文件"), ("投标文件", "申请文件"), ("投标人", "申请人"), ("最高投标限价", "最高限价"), ("投了标", "申请了"), ("投标", "申请"),
            ("评标委员会", "资格审查委员会"), ("评标", "审查"),
        ]),
        [(ProcurementMethod.Prequalification, true)] = new(
            [("Bidder", "Applicant"), ("bidder", "applicant"), ("Bids", "Applications"), ("bids", "applications")]),
        [(ProcurementMethod.Proposals, false)] = new(
            [
                .. _openingTerms, ("招标文件", "第一阶段文件"), ("投标文件", "技术建议"), ("投标截止", "提交截止"), ("最高投标限价", "最高限价"),
                ("评标", "研究")
            ]),
        [(ProcurementMethod.Proposals, true)] = new([("Bids", "Proposals"), ("bids", "proposals")]),
        [(ProcurementMethod.Framework, false)] = new([("招标文件", "征集文件"), ("中标候选人", "入围候选人"), ("中标人", "入围供应商"), ("中标", "入围"), ("最高投标限价", "最高限制单价")]),
    }.ToFrozenDictionary();

    public static string Of(string text, ProcurementMethod method, bool isEnglish) => _replacers.GetValueOrDefault((method, isEnglish))?.Replace(text) ?? text;

    /// <summary>Replaces terms in one pass, longest first, so that nothing is replaced twice.</summary>
    private sealed class Replacer((string Tender, string Other)[] pairs)
    {
        private readonly FrozenDictionary<string, string> _replacements = pairs.ToFrozenDictionary(
            pair => pair.Tender, pair => pair.Other, StringComparer.Ordinal);

        private readonly Regex _pattern = new(
            string.Join(
                '|', _preservedTerms.Concat(pairs.Select(pair => pair.Tender)).OrderByDescending(word => word.Length)),
            RegexOptions.CultureInvariant);

        public string Replace(string text) => _pattern.Replace(text, match => _replacements.GetValueOrDefault(match.Value, match.Value));
    }
}
