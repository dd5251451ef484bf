using System.Text.RegularExpressions;

namespace Trading.Evaluation.Papers;

/// <summary>What a criterion or a heading is about, regardless of the trade's alternative words for it.</summary>
internal sealed partial class CriterionTopics
{
    /// <summary>Words for the same topic. An earlier line takes precedence where words overlap.</summary>
    private static readonly string[][] Synonyms =
    [
        ["施工方案", "施工方法", "施工工艺", "施工技术", "技术方案", "实施方案", "作业方法", "工艺流程", "工法"],
        ["进度", "工期", "网络图", "横道图", "时间安排"],
        ["质量", "品质", "创优"],
        ["安全"],
        ["环境保护", "环保", "绿色施工", "文明", "环境", "扬尘", "污染", "降噪"],
        ["管理机构", "组织机构", "组织架构", "管理人员", "人员配备", "班子", "团队", "项目部"],
        ["资源", "劳动力", "人材机", "机械", "机具", "设备", "物资", "人力"],
        ["总平面", "平面布置", "场地布置", "现场布置", "临时设施"],
        ["项目经理", "项目负责人"],
        ["业绩", "案例", "类似工程", "类似项目", "已完工程", "经验"],
        ["应急", "突发", "紧急"],
        ["售后", "保修", "维保"],
        ["供货", "交货", "配送"],
        ["重难点", "重点", "难点"],
        ["季节", "冬雨季", "冬雨期", "雨季", "冬季"],
    ];

    /// <summary>A known topic counts twice, and each pair of other characters once.</summary>
    private readonly Dictionary<string, int> _weights = [];

    public CriterionTopics(string text)
    {
        foreach (var words in Synonyms)
        {
            foreach (var word in words.Where(word => text.Contains(word, StringComparison.Ordinal)))
            {
                (_weights[words[0]], text) = (2, text.Replace(word, " ", StringComparison.Ordinal));
            }
        }

        foreach (var term in SearchedText.Terms(CommonWords().Replace(text, " ")))
        {
            _weights.TryAdd(term, 1);
        }
    }

    /// <summary>The words of which a text must contain one to share a topic.</summary>
    public IEnumerable<string> Words =>
        _weights.Keys.SelectMany(topic => Synonyms.FirstOrDefault(words => words[0] == topic) ?? [topic]);

    /// <summary>Returns the percentage of these topics that another text also has.</summary>
    public int PercentIn(CriterionTopics other) =>
        100 * _weights.Where(one => other._weights.ContainsKey(one.Key)).Sum(one => one.Value) / Math.Max(1, _weights.Values.Sum());

    [GeneratedRegex("措施|体系|管理|保证|保障|确保|计划|工程|项目|主要|控制|安排|配备|配置|投入|施工|技术|组织|方案|情况|类似|生产|布置|以及|[与及和或的]")]
    private static partial Regex CommonWords();
}
