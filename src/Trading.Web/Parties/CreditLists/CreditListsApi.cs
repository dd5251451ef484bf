using System.IO.Compression;
using Microsoft.Net.Http.Headers;
using Trading.Application.Platform;
using Trading.Application.Platform.Access;
using Trading.Client.Messages;
using Trading.Evaluation.Tables;
using Trading.Grains.Credit;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Web.Platform.Api;
using static Trading.Web.Platform.Api.ApiEndpoint;

namespace Trading.Web.Parties.CreditLists;

/// <summary>
/// Endpoints of public credit lists and penalties (信用名单和处罚). Reception loads the lists and supervisors enter penalties. Anyone can read
/// them, or download all entries to search locally.
/// </summary>
internal sealed class CreditListsApi(ICreditLists creditLists, TimeProvider clock, IGrainFactory grains) : IApiService
{
    private const string CommandPath = "/api/credit/acts/";

    public static IEnumerable<ApiEndpoint> All =>
    [
        Get(
            "credit_lists", "/api/credit", RoleAccessRule.Anybody, "信用名单与处罚",
            "The lists of public credit that the centre loaded, with their days, and penalties that are shown.",
            Use<CreditListsApi>(api => api.View))
            with { Answer = typeof(PublicCredit) },
        Get("credit_entries", "/api/credit/entries", RoleAccessRule.Anybody, "信用名单全文",
            "Downloads all entries as one text, identical for every caller, so that a company can be looked up privately.",
            Use<CreditListsApi>(api => api.Entries)) with { MediaType = "text/plain", HasETag = true },
        Get(
            "credit_list_template", "/api/credit/templates/{list}", RoleAccessRule.Anybody, "信用名单模板",
            "The columns that a list is read from, as a workbook.", Template)
            with { MediaType = TableFile.WorkbookMedia },
        .. new CommandRoute(CommandPath, _ => ICreditBookGrain.Key).ForAll<CreditCommand>(),
    ];

    /// <summary>
    /// Returns the credit lists and penalties that are public on a day. Entries cleared by credit repair (信用修复) are
    /// excluded.
    /// </summary>
    public static PublicCredit BuildPublicView(CreditBook book, DateOnly day) => new([.. book.Lists.Values], [.. book.Running(day).Reverse()]);

    private async Task<IResult> View(ApiRequestContext call) => ApiResults.Json(BuildPublicView(await Grain(call).View(), Today(call)));

    private Task<IResult> Entries(ApiRequestContext call)
    {
        var (text, http) = (creditLists.Text, call.Http);
        var tag = new EntityTagHeaderValue($"\"{text.Digest}\"");
        var headers = http.Response.GetTypedHeaders();
        headers.CacheControl = new CacheControlHeaderValue { Public = true, MaxAge = TimeSpan.FromMinutes(10) };
        headers.ETag = tag;
        if (http.Request.GetTypedHeaders().IfNoneMatch.Any(known => known.Compare(tag, useStrongComparison: false)))
        {
            return Task.FromResult(Results.StatusCode(StatusCodes.Status304NotModified));
        }

        const string Media = "text/plain; charset=utf-8";
        http.Response.Headers.Vary = HeaderNames.AcceptEncoding;
        if (!http.Request.GetTypedHeaders().AcceptEncoding.Any(known => known.Value == "gzip" && known.Quality != 0))
        {
            return Task.FromResult(Results.Stream(new GZipStream(new MemoryStream(text.Packed.ToArray(), writable: false), CompressionMode.Decompress), Media));
        }

        http.Response.Headers.ContentEncoding = "gzip";
        return Task.FromResult(Results.Bytes(text.Packed, Media));
    }

    private static Task<IResult> Template(ApiRequestContext call) =>
        CreditRulePack.Current.FindList(call.Http.Request.RouteValues["list"] as string ?? "") is { } list
            ? Task.FromResult(Results.Bytes(CreditListParser.Template(list).ToWorkbook(), TableFile.WorkbookMedia, $"{list.Id}.xlsx"))
            : throw new RefusedException(ApiRefusals.NotFound);

    private DateOnly Today(ApiRequestContext call) => BeijingDay.Of(clock.GetUtcNow());

    private ICreditBookGrain Grain(ApiRequestContext call) => grains.GetGrain<ICreditBookGrain>(ICreditBookGrain.Key);
}
