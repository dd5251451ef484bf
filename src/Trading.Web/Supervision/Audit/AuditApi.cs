using Trading.Application.Platform;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Web.Platform.Api;

namespace Trading.Web.Supervision.Audit;

/// <summary>Endpoints of the audit history. Restricted events require a reason, and access to them is logged.</summary>
internal sealed class AuditApi(
    IAuditTrail auditTrail, AuditHistoryReader historyReader, IJournalIntegrityChecker journalChecks, TimeProvider clock)
    : IApiService
{
    private static readonly RefusalList Declare = new();

    private static readonly Refusal CheckRuns = Declare.Conflict(
        "An integrity check of the journal is already running.",
        "日志链核验正在进行。",
        advice: new("本次核验结束之后，您可以刷新页面查看结果。", "Reload the page for the result once this check has finished."));

    /// <summary>Searches the unrestricted audit events, which both auditors and supervisors may see.</summary>
    public async Task<IResult> Search(ApiRequestContext call) =>
        ApiResults.Json(auditTrail.Find(AuditHistoryReader.LimitTo(call.InEachRole, Read(await call.Body<AuditForm>(), AuditTrailScope.Supervision))));

    /// <summary>Searches all events, including access and role events.</summary>
    public async Task<IResult> SearchRestricted(ApiRequestContext call)
    {
        var form = await call.Body<AuditForm>();
        var query = Read(form, AuditTrailScope.Audit);
        if (!form.HasReason)
        {
            throw new RefusedException(AuditForm.LookNeedsReason);
        }

        return ApiResults.Json(await historyReader.ReadAndLog(query, call.Actor, form.Reason!, call.Http, call.Aborted));
    }

    public Task<IResult> Check(ApiRequestContext call) => journalChecks.TryStart(call.Actor, clock.GetUtcNow())
        ? Task.FromResult(ApiResults.Json(new JournalCheckAnswer(journalChecks.Last)))
        : throw new RefusedException(CheckRuns);

    public Task<IResult> LastCheck(ApiRequestContext call) =>
        Task.FromResult(ApiResults.Json(new JournalCheckAnswer(journalChecks.Last)));

    private static AuditTrailQuery Read(AuditForm form, AuditTrailScope scope)
    {
        var query = form.Read(scope, out var errors);
        return errors.IsEmpty ? query : throw new RefusedException(ApiRefusals.Malformed(errors[0].Field, errors[0].English));
    }
}
