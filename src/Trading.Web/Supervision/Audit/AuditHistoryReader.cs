using System.Collections.Immutable;
using System.Text.Json;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Web.Supervision.Audit;

/// <summary>
/// Reads the audit history. Events that supervisors may see are returned directly. To read events about access or
/// roles, the user must give a reason. The reason and a digest of the results are written to the journal before the
/// results are returned.
/// </summary>
internal sealed class AuditHistoryReader(IAuditTrail auditTrail, IAccessHistory history, TimeProvider time)
{
    /// <summary>The maximum number of rows in an export. A truncated export says so.</summary>
    public const int ExportLimit = AuditTrailQuery.CountedHits;

    /// <summary>The resource name under which audit searches are recorded in the access log.</summary>
    public const string ResourceName = "search_acts";

    /// <summary>
    /// Limits a supervisor's query to the tenders of the supervisor's centre. An auditor's query is unchanged, because
    /// auditors work for all centres.
    /// </summary>
    public static AuditTrailQuery LimitTo(IEnumerable<Actor> reader, AuditTrailQuery query) =>
        reader.Any(actor => actor.Role is Role.Auditor or Role.AuditAdministrator) ? query
        : query with { Centre = reader.First(actor => actor.Role == Role.Supervisor).Centre };

    public ActPage Find(AuditTrailQuery query) => auditTrail.Find(query with { Scope = AuditTrailScope.Supervision });

    public async Task<ActPage> ReadAndLog(
        AuditTrailQuery query, Actor actor, string reason, HttpContext http, CancellationToken cancellation)
    {
        var page = auditTrail.Find(query with { Scope = AuditTrailScope.Audit });
        await Record(page.Rows, actor, reason, http, cancellation);
        return page;
    }

    /// <summary>Returns the rows of a search up to the export limit, and whether they are all of its rows.</summary>
    public (ImmutableArray<ActRow> Rows, bool IsComplete) Export(AuditTrailQuery query, AuditTrailScope scope)
    {
        var rows = ImmutableArray.CreateBuilder<ActRow>();
        var page = query with { Scope = scope, Before = null };
        do
        {
            var found = auditTrail.Find(page with { Count = Math.Min(AuditTrailQuery.MaximumCount, ExportLimit - rows.Count) });
            rows.AddRange(found.Rows);
            page = page with { Before = found.Next };
        }
        while (page.Before is not null && rows.Count < ExportLimit);

        return (rows.ToImmutable(), page.Before is null);
    }

    public async Task<(ImmutableArray<ActRow> Rows, bool IsComplete)> Export(
        AuditTrailQuery query, Actor actor, string reason, HttpContext http, CancellationToken cancellation)
    {
        var export = Export(query, AuditTrailScope.Audit);
        await Record(export.Rows, actor, reason, http, cancellation);
        return export;
    }

    private ValueTask Record(
        ImmutableArray<ActRow> rows, Actor actor, string reason, HttpContext http, CancellationToken cancellation) =>
        history.Record(
            new AccessEvent.ContentViewed(
                actor.Role, ResourceName, Content: Digest.Of(JsonSerializer.SerializeToUtf8Bytes(rows, GrainJson.Options)), Reason: reason.Trim())
            {
                At = time.GetUtcNow(),
                Party = actor.Party,
                Certificate = actor.Certificate,
                Address = http.Connection.RemoteIpAddress?.ToString(),
            },
            cancellation);
}
