using System.Collections.Immutable;
using Trading.Application.Deposits;
using Trading.Application.Platform;
using Trading.Application.Platform.Access;
using Trading.Client.Messages;
using Trading.Evaluation.Statements;
using Trading.Grains.BankLayouts;
using Trading.Grains.Ledgers;
using Trading.Grains.Packages;
using Trading.Grains.Shell;
using Trading.Parsing;
using Trading.Web.Platform.Api;
using static Trading.Web.Platform.Api.ApiEndpoint;

namespace Trading.Web.Deposits;

/// <summary>
/// Endpoints with which the finance department previews a bank statement and saves its column mapping.
/// </summary>
internal sealed class BankStatementLayoutApi(
    CallerUploads uploads, BankStatementLoader statementFiles, DocumentAccessPolicy documentAccessPolicy)
    : IApiService
{
    private const int PreviewLines = 10;

    public static IEnumerable<ApiEndpoint> All =>
    [
        Get("bank_layouts", "/api/bank-layouts", RoleAccessRule.Of(Role.Finance), "流水格式", "The statement layouts saved for the caller's centre.",
            Use<BankStatementLayoutApi>(api => api.List)) with { Answer = typeof(ImmutableArray<StatementMapping>) },
        Post("preview_statement", "/api/bank-layouts/previews", RoleAccessRule.Of(Role.Finance), "试读银行流水",
            "Shows how an uploaded statement would be read, without booking it.",
            Use<BankStatementLayoutApi>(api => api.Preview))
            with { Content = typeof(StatementPreviewRequest), Answer = typeof(StatementPreview) },
        .. new CommandRoute("/api/bank-layouts/acts/", call => IBankLayoutGrain.KeyOf(call.Actor.Centre)).ForAll<BankLayoutCommand>(),
    ];

    private async Task<IResult> Preview(ApiRequestContext call)
    {
        var request = await call.Body<StatementPreviewRequest>();
        if (request.Mapping?.IsValid() == false)
        {
            throw new RefusedException(LedgerRefusal.BankLayoutInvalid);
        }

        if (await uploads.Find(call.Actor, request.File, call.Aborted) is not { } file
            || !await documentAccessPolicy.MayRead(call.AsReader(), file, call.Aborted))
        {
            throw new RefusedException(ApiRefusals.NotFound.With("file", request.File));
        }

        await call.LogAccess(tender: null, lot: null, request.File);
        var mappings = request.Mapping is { } trial ? [trial] : await statementFiles.Layouts(call.Actor.Centre);
        var read = await ParserQueue.Requests.ReadStatement(await statementFiles.Load(request.File, call.Aborted), mappings, call.Aborted);
        var lines = read.Statement?.Lines ?? [];
        return ApiResults.Json(new StatementPreview(
            read.Columns, [.. lines.Take(PreviewLines)], lines.Length, read.Fault is null ? null : LedgerRefusal.Of(read)));
    }

    private async Task<IResult> List(ApiRequestContext call) =>
        ApiResults.Json(await statementFiles.Layouts(call.Actor.Centre));
}
