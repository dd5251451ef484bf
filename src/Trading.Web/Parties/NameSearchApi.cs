using System.Collections.Immutable;
using Trading.Application.Platform;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Web.Api;

namespace Trading.Web.Parties;

/// <summary>
/// Finds the code behind a name, for every field in which one is typed. It reads registrations alone, in an order that bidding does not change, and
/// knows no expert. Names are sent and not addressed: no log of addresses tells whom somebody looked for.
/// </summary>
internal static class NameSearchApi
{
    /// <summary>Names of one answer.</summary>
    public const int MostNames = 8;

    public const int MostCharacters = 100;

    public static IEnumerable<ApiEndpoint> All =>
    [
        Search("find_companies", "/api/parties/searches", Access.LoggedIn, "按名称查找单位", "Registered legal persons by words of their name or by their code, the last registered first.",
            (call, words) => call.Get<ICredit>().Find(words, null, 1, MostNames + 1).Rows.Select(row => new NamedCode(row.Party.Value, row.Name))),
        Search("find_people", "/api/parties/people/searches", Access.Of(Role.AuditAdministrator, Role.Auditor, Role.Supervisor), "按姓名查找人员",
            "Finds staff of legal persons by name or key digest, for audit searches; never returns experts.",
            (call, words) => call.Get<IPersonNames>().Find(words, MostNames + 1)),
    ];

    private static ApiEndpoint Search(string name, string path, Access access, string chinese, string english, Func<ApiCall, string, IEnumerable<NamedCode>> find) =>
        ApiEndpoint.Post(name, path, access, chinese, english, async call =>
        {
            var words = (await call.Body<NameSearch>()).Words.Replace('\0', ' ').Trim();
            NamedCode[] found = words.Length is 0 or > MostCharacters
                ? throw new RefusedException(Problems.Malformed("body/words", $"expected 1 to {MostCharacters} characters"))
                : [.. find(call, words)];
            return Answers.Json(new FoundNames([.. found.Take(MostNames)], found.Length > MostNames));
        }) with { Content = typeof(NameSearch), Answer = typeof(FoundNames) };
}

/// <summary>A name that is looked for.</summary>
/// <param name="Words">Each must occur; 1 to 100 characters.</param>
internal sealed record NameSearch(string Words);

/// <summary>The first eight that fit.</summary>
/// <param name="HasMore">Whether further ones fit: more words find them.</param>
internal sealed record FoundNames(ImmutableArray<NamedCode> Names, bool HasMore);
