using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Trading.Evaluation.Papers;

namespace Trading.Grains.Assist;

/// <summary>Redacts names and prices from model input, both known values and pattern matches.</summary>
public sealed partial class ModelInputRedactor
{
    public const string Mark = "■";

    private readonly ImmutableArray<string> _known;

    /// <summary>Creates a redactor for the given known values.</summary>
    /// <param name="known">
    /// The company names, personal names, codes and prices to redact. A company name is also matched without its legal
    /// suffix, such as "Co., Ltd".
    /// </param>
    public ModelInputRedactor(IEnumerable<string> known) => _known =
    [
        .. known.Select(SearchedText.Tidy)
            .SelectMany(name => new[]
            {
                name, LegalSuffixPattern().Replace(name, ""),
                TradeSuffixPattern().Replace(LegalSuffixPattern().Replace(name, ""), "")
            })
            .Where(name => name.Length >= 2).Distinct().OrderByDescending(name => name.Length).ThenBy(name => name, StringComparer.Ordinal),
    ];

    public string Redact(string text) =>
        SensitiveValuePattern().Replace(
            _known.Aggregate(
                SearchedText.Tidy(text),
                (masked, name) => masked.Replace(name, Mark, StringComparison.OrdinalIgnoreCase)),
            Mark);

    [GeneratedRegex("(?:集团)?(?:股份)?(?:有限)?(?:责任)?公司$")]
    private static partial Regex LegalSuffixPattern();

    /// <summary>
    /// Matches generic trade words, such as "construction" (建设), at the end of a company name, to derive its short
    /// form. At least four characters remain, because fewer would match common words.
    /// </summary>
    [GeneratedRegex("(?<=.{4})(?:建设|建筑|工程|科技|技术|发展|实业|服务|咨询|管理)+$")]
    private static partial Regex TradeSuffixPattern();

    /// <summary>
    /// Matches amounts in figures and words, companies, names after job titles, codes, phone numbers and email
    /// addresses.
    /// </summary>
    [GeneratedRegex(
        @"[¥￥$]\d[\d,，.]{0,24}(?:[万亿]?元)?|\d[\d,，.]{0,24}[万亿]?元|(?i:CNY|RMB) ?\d[\d,.]{0,24}|\d[\d,.]{0,24} ?(?i:yuan|CNY|RMB)|\d{1,3}(?:[,，]\d{3}){2,6}(?:\.\d{1,4})?|\d{4,15}\.\d\d(?!\d)"
        + @"|(?<=(?:报价|总价|单价|合价|金额|小写)(?:[（(]万?元[）)])?[:：为]{0,2})\d[\d,，.]{0,24}"
        + "|[零壹贰叁肆伍陆柒捌玖拾佰仟][零壹贰叁肆伍陆柒捌玖拾佰仟万亿]{1,30}[元圆][零壹贰叁肆伍陆柒捌玖角分整]{0,5}|[一二两三四五六七八九十][零一二两三四五六七八九十百千万亿]{1,30}元"
        + @"|[\u4e00-\u9fff（）()]{2,20}(?:有限责任|股份有限|有限)公司"
        + @"|(?<=(?:法定代表人|代理人|负责人|联系人|项目经理|姓名)[:：])[\u4e00-\u9fff]{2,3}"
        + @"|(?<![0-9A-Z])\d{8}[0-9A-Z]{10}(?![0-9A-Z])|(?<!\d)(?:1[3-9]\d{9}|0\d{2,3}-\d{7,8})(?!\d)|[A-Za-z0-9._-]{1,64}@[A-Za-z0-9.-]{3,64}")]
    private static partial Regex SensitiveValuePattern();
}
