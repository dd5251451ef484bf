using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Trading.Grains.Law;

namespace Trading.Grains.Drafts;

/// <summary>
/// Finds conditions that restrict competition (以不合理的条件限制、排斥潜在投标人), as hints for a person to judge. It
/// skips sentences that forbid such a condition, explain a law or apply after the award, because a false positive costs
/// more than a miss.
/// </summary>
public static partial class RestrictiveConditionDetector
{
    /// <summary>
    /// The maximum number of matches reported per text. More are not needed, because an author with this many will
    /// reread the whole text anyway.
    /// </summary>
    public const int MaxMatches = 30;

    /// <summary>The maximum length of an excerpt, in characters.</summary>
    private const int MaxExcerptLength = 60;

    private const string Locality = "(?:本地区?|当地|项目所在地|采购人所在地|招标人所在地|本[省市县区州]|本自治区|[\\u4e00-\\u9fff]{2,3}(?:省|(?<!城)市|县|自治区))";

    private const string Within = "(?:行政区域|辖区|地区|境|范围)?(?:范围)?内?";

    private const string Firm = "(?:企业|公司|供应商|投标人|单位|法人|机构)";

    private static readonly (string Condition, Regex Pattern, Regex? Unless)[] Patterns =
    [
        ("local_firm", LocalFirm(), null),
        ("local_branch", LocalBranch(), AfterAward()),
        ("local_record", LocalRecord(), null),
        ("brand", Brand(), Equivalent()),
        ("size", Size(), SmallFirms()),
        ("age", Age(), null),
        ("ownership", Ownership(), null),
        ("list", Listed(), null),
        ("maker_letter", MakerLetter(), Imported()),
        ("forced_consortium", ForcedConsortium(), Conditional()),
        ("abolished", Abolished(), AbolishedExceptions()),
        ("origin", Origin(), Equivalent()),
    ];

    /// <summary>Returns the distinct matches in text order.</summary>
    public static ImmutableArray<ExcludingWords> Find(string text)
    {
        var found = ImmutableArray.CreateBuilder<ExcludingWords>();
        foreach (var range in Sentence().EnumerateMatches(text))
        {
            var sentence = text.Substring(range.Index, range.Length);
            foreach (var (condition, pattern, unless) in Patterns)
            {
                if (pattern.Match(sentence) is not { Success: true } match
                    || unless?.IsMatch(sentence) == true
                    || Negation().IsMatch(sentence[..match.Index])
                    || Negation().IsMatch(match.Value))
                {
                    continue;
                }

                var words = new ExcludingWords(condition, Excerpt(sentence, match));
                if (!found.Contains(words))
                {
                    found.Add(words);
                }

                if (found.Count == MaxMatches)
                {
                    return found.ToImmutable();
                }
            }
        }

        return found.ToImmutable();
    }

    /// <summary>
    /// Builds the pattern for a qualification that the state has abolished. It matches text that requires the
    /// qualification or names it with a grade.
    /// </summary>
    private static Regex Abolished()
    {
        const string Grade = "[甲乙丙一二三壹贰叁]级";
        const string Grades = "[甲乙丙一二三壹贰叁级及以上（）()含或]{0,8}";
        var names = AlertDetectionRulePack.Current.Abolished.Select(one => Regex.Escape(one.Words) + (one.IsTrade ? "(?:工程)?专业(?:承包)?" : ""));
        var name = $"(?:{string.Join('|', names)})(?:企业|机构)?";
        return new Regex(
            $"(?:具有|具备|取得|持有|提供|资[质格](?:要求|条件))[^，,]{{0,20}}?{name}{Grades}资[质格]|{name}(?:{Grade}{Grades}资[质格]|资[质格]{Grade})",
            RegexOptions.CultureInvariant);
    }

    /// <summary>
    /// Returns an excerpt of limited length that starts at the match and may include the text after it.
    /// </summary>
    private static string Excerpt(string sentence, Match match)
    {
        var length = Math.Min(Math.Max(match.Length, Math.Min(sentence.Length - match.Index, MaxExcerptLength / 2)), MaxExcerptLength);
        return sentence.Substring(match.Index, length).Trim();
    }

    /// <summary>
    /// Matches a sentence. Line breaks and table cells also end one, and overlong sentences are split.
    /// </summary>
    [GeneratedRegex("[^。；;！？!?\\n\\r|]{2,600}")]
    private static partial Regex Sentence();

    /// <summary>Matches words that negate a requirement or describe a prohibition.</summary>
    [GeneratedRegex("不得|不要求|不需要?|无需|无须|不以|不将|不把|不作为|不限|不设|严禁|禁止|不因|是否|不论|无论|任何")]
    private static partial Regex Negation();

    [GeneratedRegex(
        $"(?:须|应当?|必须|仅限|限|只接受|只允许)(?:为|是)?本[地省市县区](?:的)?{Firm}|本[地省市县区](?:注册|登记)?(?:的)?{Firm}(?:得|加|优先)|注册地(?:址|点)?(?:须|应当?|必须)?(?:在|为|位于)(?:于)?{Locality}"
        + $"|在{Locality}{Within}(?:工商)?(?:登记)?注册(?:登记)?(?:的|成立|并|满)|(?:外地|外省|外市|市外|省外){Firm}(?:须|应当?|必须|需).{{0,16}}(?:备案|登记)|在(?:本[省市县区]|项目所在地){Within}(?:缴纳|依法缴纳|缴交)(?:税|社保|社会保险)")]
    private static partial Regex LocalFirm();

    [GeneratedRegex(
        $"(?:在|于){Locality}{Within}(?:须|应当?|必须)?(?:设有|设立|成立|具有|拥有|建有|有)(?:[^，,]{{0,12}})(?:分公司|子公司|分支机构|办事处|办公场所|服务网点|服务机构|服务站|服务点)"
        + $"|(?:具有|具备|拥有|设有)(?:本[地省市县区]|当地)(?:化)?(?:的)?(?:售后)?(?:分公司|分支机构|办事处|服务网点|服务机构|服务站|服务点)")]
    private static partial Regex LocalBranch();

    [GeneratedRegex("中标后|成交后|中选后|签订合同后|合同签订后|进场后|合同履行期|服务期内?|质保期")]
    private static partial Regex AfterAward();

    [GeneratedRegex(
        $"(?:本[地省市县区州]|本地区|本自治区|[\\u4e00-\\u9fff]{{2,3}}(?:省|(?<!城)市|县|自治区)(?:行政区域|辖区|境|范围)?内){Within}(?:的)?[^，,]{{0,16}}(?:业绩|类似项目经验)"
        + "|(?:获得?过?|荣获|取得)(?:过)?(?:本[省市县区州]|[\\u4e00-\\u9fff]{2,3}(?:省|(?<!城)市|自治区))(?!级)[^，,]{0,16}(?:奖|荣誉|称号|表彰)")]
    private static partial Regex LocalRecord();

    [GeneratedRegex(
        "(?:品牌|厂家|制造商)(?:须|应当?|必须)?(?:为|限定?为|指定为|限于|仅限)[“\"]?(?!投标|供应|自|所|由|同|国内|进口|知名|一线|准|主流|合格|空|无|其|不)[A-Za-z\\u4e00-\\u9fff]{2,}"
        + "|(?:采用|使用|选用|配置|仅限|限用|指定)[“\"]?(?!同一|任一|任何|知名|自有|一线|主流|国内|投标|所投|自主|统一|合格|其他|多个|上述|以上|以下|不同|该|各)[A-Za-z\\u4e00-\\u9fff]{2,10}[”\"]?(?<!同一|任一|知名|自有|一线|主流|所投|自主|统一|其他|的|种|个)品牌(?!型号|名称|、|和|或|为)")]
    private static partial Regex Brand();

    [GeneratedRegex("相当于|同等|同档次|等同|不低于|优于|参照|参考|推荐|兼容")]
    private static partial Regex Equivalent();

    [GeneratedRegex(
        "(?:注册资本金?|注册资金|实缴资本|资产总额|总资产|净资产|营业收入|营业额|年产值|销售额|纳税额|净利润|利润总额|从业人员|在册职工|员工人数)[^，,]{0,16}?(?:不低于|不少于|不得低于|不得少于|大于|高于|超过|达到|≥|＞|>|[0-9一二三五十百千万亿]+\\s*(?:元|人)(?:及|含)?以上)")]
    private static partial Regex Size();

    /// <summary>
    /// Matches wording that mentions size without restricting bidders: contract values, and the official definition of
    /// small and medium enterprises. This includes that definition's table rows, such as the staff count "从业人员(X) 人
    /// X≥1000".
    /// </summary>
    [GeneratedRegex("中小企业|小微|小型|微型|中型|划型|合同|工程造价|[(（][XYZ][)）]\\s*(?:万元|人)\\s*[XYZ]\\s*≥")]
    private static partial Regex SmallFirms();

    [GeneratedRegex(
        "(?:公司|企业|投标人|供应商|单位)?(?:注册)?成立(?:时间|年限)?(?:须|应当?|必须)?(?:在|已)?(?:满|达到?|不少于|不低于|超过|大于)\\s*(?:[0-9]{1,2}|[一二两三四五六七八九十]{1,2})\\s*(?:周)?年|成立\\s*(?:[0-9]{1,2}|[一二两三四五六七八九十]{1,2})\\s*(?:周)?年(?:及|\\(含\\)|（含）)?以上")]
    private static partial Regex Age();

    [GeneratedRegex(
        "(?:须|应当?|必须|仅限|只接受|限)(?:为|是)?(?:国有|国有控股|国有独资|中央|民营|私营|外资|外商投资|合资|上市)(?:的)?(?:企业|公司)|不接受(?:民营|私营|外资|外商投资|合资|个体)|(?:国有|国有控股|民营|上市|央企|外资)(?:企业|公司)?(?:得|加|优先)\\s*[0-9一二两三四五中]")]
    private static partial Regex Ownership();

    [GeneratedRegex("(?:已)?(?:入围|入选|列入|进入|在)[^，,]{0,16}(?:备选库|名录库|资格库|预选库|供应商库|承包商库|短名单)(?:内|中)?(?:的)?[^，,]{0,10}(?:方可|才能|才可|方能|可以参加|可参加)")]
    private static partial Regex Listed();

    [GeneratedRegex("(?:提供|具有|具备|取得|出具|提交)[^，,]{0,12}(?:制造商|生产厂家|生产商|厂家|原厂|厂商)(?:针对本项目)?(?:出具)?(?:的)?(?:唯一|专项)?(?:授权|承诺函|授权书|背书)")]
    private static partial Regex MakerLetter();

    [GeneratedRegex("(?:必须|须|应当?)(?:与[^，,]{1,20})?(?:组成|组建)联合体(?:参加|参与|进行|共同)?投标|(?:必须|须|应当?)以联合体(?:的)?(?:形式|方式)|(?:只|仅)(?:接受|允许|限)联合体|不接受(?:单独|独立)投标")]
    private static partial Regex ForcedConsortium();

    /// <summary>Matches wording that applies only to bidders who choose to form a consortium.</summary>
    [GeneratedRegex("如|若|可以|自愿|投标的|投标时|牵头人")]
    private static partial Regex Conditional();

    /// <summary>
    /// Matches sentences that must not be flagged for demanding an abolished qualification. They either say that it was
    /// abolished, or name the licence for classified information systems, which is still valid.
    /// </summary>
    [GeneratedRegex("取消|不再|涉密(?:计算机)?信息系统集成")]
    private static partial Regex AbolishedExceptions();

    [GeneratedRegex(
        "(?:原产地|产地|商标)(?:须|应当?|必须)?(?:限定?为|指定为|限于|仅限|(?<=须|应|当)为)[“\"]?(?!投标|供应|中国|中华|国内|境内|注册|合法|自|所|同)[A-Za-z\\u4e00-\\u9fff]{2,}"
        + "|(?:必须|须|应当?)(?:采用|使用)[^，,]{0,20}专利号?[^，,]{0,4}(?:ZL|CN) ?[0-9]{6}"
        + "|(?:必须|须|应当?)(?:向|从)(?!投标|中标|具有|具备|合格|正规|招标|采购)[\\u4e00-\\u9fff]{2,16}公司(?:采购|购买|订购)")]
    private static partial Regex Origin();

    [GeneratedRegex("进口")]
    private static partial Regex Imported();
}
