using System.Text.RegularExpressions;
using Microsoft.Extensions.DependencyInjection;
using Trading.Grains.Journal;
using Trading.Grains.Law;

namespace Trading.Web.Tests.Survey;

/// <summary>
/// The Chinese text that is allowed on an English page because it is never translated: user input, signed text, names
/// and legal citations. Text counts as user input if it appears verbatim in the journal.
/// </summary>
internal sealed partial class UntranslatedTextAllowlist
{
    private readonly HashSet<string> known = ["测试公共资源交易中心", "中文", "元", "万元"];

    public static async Task<UntranslatedTextAllowlist> Of(IServiceProvider services, IEnumerable<string> names)
    {
        var words = new UntranslatedTextAllowlist();
        await foreach (var @event in services.GetRequiredService<IJournal>().ReadAll())
        {
            words.Add(Unescape(@event.Body));
        }

        foreach (var name in names)
        {
            words.Add(name);
        }

        foreach (var clock in RulePacks.All.SelectMany(pack => pack.Clocks))
        {
            words.Add(clock.Source);
        }

        foreach (var ground in EvaluationRulePack.All.SelectMany(pack => pack.Grounds))
        {
            words.Add(ground.Source);
        }

        foreach (var ground in DepositRulePack.All.SelectMany(pack => pack.Grounds))
        {
            words.Add(ground.Source);
        }

        foreach (var source in AgencyMarketRulePack.Current.Modes.Select(rule => rule.Source).Append(AgencyMarketRulePack.Current.Credit.Source))
        {
            words.Add(source);
        }

        return words;
    }

    /// <summary>
    /// Whether this Chinese text may appear on an English page. Allowed are the name or article of a law, an amount in
    /// words, and user input (recognised by its presence in the journal).
    /// </summary>
    public bool Contains(string run) => known.Contains(run) || Law().IsMatch(run) || Amount().IsMatch(run);

    private void Add(string text) => known.UnionWith(Run().Matches(text).Select(match => match.Value));

    private static string Unescape(string json) =>
        Escape().Replace(json, match => ((char)Convert.ToInt32(match.Groups[1].Value, 16)).ToString());

    [GeneratedRegex(@"\\u([0-9a-fA-F]{4})")]
    private static partial Regex Escape();

    [GeneratedRegex(@"[\u3400-\u4dbf\u4e00-\u9fff]+")]
    private static partial Regex Run();

    [GeneratedRegex("^(第[一二三四五六七八九十百零]+[条款项]+(第[一二三四五六七八九十]+[款项])*|[^的]*(法|条例|办法|规定|规范|规则))+(实施条例)?$")]
    private static partial Regex Law();

    [GeneratedRegex("^[零壹贰叁肆伍陆柒捌玖拾佰仟万亿元角分整]+$")]
    private static partial Regex Amount();
}
