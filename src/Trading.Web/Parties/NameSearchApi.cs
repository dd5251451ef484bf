using System.Collections.Immutable;
using Trading.Application.Platform;
using Trading.Application.Platform.Access;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Web.Platform.Api;

namespace Trading.Web.Parties;

/// <summary>
/// Endpoints with which form fields look up a company's or person's code by name. The results and their order depend
/// only on registrations, never on bidding activity, and never include experts. Searches use POST to keep names out of
/// URL logs.
/// </summary>
internal sealed class NameSearchApi(ICompanyTrackRecords companies, IPersonNameIndex staff) : IApiService
{
    /// <summary>The maximum number of names in a response.</summary>
    public const int MaxNames = 8;

    public const int MaxQueryLength = 100;

    public static IEnumerable<ApiEndpoint> All =>
    [
        Search(
            "find_companies", "/api/parties/searches", RoleAccessRule.LoggedIn, "按名称查找单位",
            "Registered legal persons by words of their name or by their code, the last registered first.",
            api => api.Companies),
        Search("find_people", "/api/parties/people/searches", RoleAccessRule.Of(Role.AuditAdministrator, Role.Auditor, Role.Supervisor), "按姓名查找人员",
            "Finds staff of legal persons by name or key digest, for audit searches; never returns experts.",
            api => api.Staff),
    ];

    private static ApiEndpoint Search(
        string name,
        string path,
        RoleAccessRule access,
        string chinese,
        string english,
        Func<NameSearchApi, Func<ApiRequestContext, Task<IResult>>> find) =>
        ApiEndpoint.Post(name, path, access, chinese, english, ApiEndpoint.Use(find)) with { Content = typeof(NameSearch), Answer = typeof(FoundNames) };

    private Task<IResult> Companies(ApiRequestContext call) =>
        Find(call, words => companies.Find(words, null, 1, MaxNames + 1).Rows.Select(row => new NamedCode(row.Party.Value, row.Name)));

    private Task<IResult> Staff(ApiRequestContext call) => Find(call, words => staff.Find(words, MaxNames + 1));

    private static async Task<IResult> Find(ApiRequestContext call, Func<string, IEnumerable<NamedCode>> find)
    {
        var words = (await call.Body<NameSearch>()).Words.Replace('\0', ' ').Trim();
        NamedCode[] found = words.Length is 0 or > MaxQueryLength
            ? throw new RefusedException(ApiRefusals.Malformed("body/words", $"expected 1 to {MaxQueryLength} characters"))
            : [.. find(words)];
        return ApiResults.Json(new FoundNames([.. found.Take(MaxNames)], found.Length > MaxNames));
    }
}

/// <summary>A search by name.</summary>
/// <param name="Words">The search text, 1 to 100 characters. Every word must match.</param>
internal sealed record NameSearch(string Words);

/// <summary>The result of a search by name, with at most eight matches.</summary>
/// <param name="HasMore">Whether there are more matches. Add words to narrow the search.</param>
internal sealed record FoundNames(ImmutableArray<NamedCode> Names, bool HasMore);
