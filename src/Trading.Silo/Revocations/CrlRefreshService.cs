using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Globalization;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Trading.Grains.Documents;
using Trading.Grains.Journal;
using Trading.Grains.Revocations;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Silo.Schedules;

namespace Trading.Silo.Revocations;

/// <summary>
/// Downloads and stores whole CRLs at fixed hours. It never queries a single certificate, which would reveal to the CA
/// who is about to bid. If a download fails, the previous CRL stays in force.
/// </summary>
public sealed partial class CrlRefreshService(
    IGrainFactory grains, IDocumentStore documents, ICommandSequencer sequencer, IRevocationSources sources, RevocationOptions options, TimeProvider time,
    JobScheduler jobs, IHttpClientFactory clients, IConsistentQuery<RegisteredCrlPoints> registered, ILogger<CrlRefreshService> logger)
    : BackgroundService, ICertificateRevocations
{
    internal const string Client = "crls";

    private const int CauseLimit = 500;

    /// <summary>
    /// The maximum number of missing CRL partitions (named in certificates but not configured) that are remembered for
    /// reporting at the next update.
    /// </summary>
    private const int MaxMissingPartitions = 100;

    /// <summary>
    /// The error recorded when certificates refer to a partial CRL that is not in the configured list of CRLs.
    /// </summary>
    private const string UnconfiguredPartitionCause =
        "certificates name this part of their CA's list, and Revocations:Lists does not: add it, or whoever is revoked there still counts here";

    private static readonly TimeSpan PollInterval = TimeSpan.FromMinutes(1);

    private readonly HttpClient _http = clients.CreateClient(Client);
    private readonly ConcurrentDictionary<string, bool> _missingPartitions = new(StringComparer.Ordinal);
    private readonly AllowedCrlHosts _hosts = new(options.Hosts);
    private RevocationsInForce _inForce = RevocationsInForce.None;
    private volatile bool _isUnreadable;
    private bool _awaitsPartitions;
    private DateTimeOffset _fetched = options.LastScheduledTime(DateTimeOffset.UnixEpoch);

    /// <summary>The certificate revocations currently in force.</summary>
    /// <exception cref="RetryCommandException">
    /// The stored lists could not be read, so any certificate may be revoked.
    /// </exception>
    public RevocationsInForce Now => _isUnreadable ? throw new RetryCommandException("The stored CRLs cannot be read.") : _inForce;

    private IRevocationGrain Grain => grains.GetGrain<IRevocationGrain>(IRevocationGrain.Key);

    public Task<RevocationBook> GetRegister() => Grain.View();

    public async Task<ImmutableArray<RevocationListMissed>> GetOverdueSources()
    {
        var files = CrlFolder.Addresses(options.Folder).Select(file => file.AbsoluteUri).ToHashSet();
        return
        [
            .. (await GetRegister()).Missed.Values
                .Where(one => !one.Address.StartsWith($"{CrlFolder.Scheme}:", StringComparison.Ordinal) || files.Contains(one.Address))
                .Where(one => one.Cause == UnconfiguredPartitionCause ? !_inForce.HasPartition(one.Address) : time.GetUtcNow() - one.At >= options.Grace),
        ];
    }

    public void RecordUse(Certificate used)
    {
        if (_missingPartitions.Count < MaxMissingPartitions && Now.FindMissingPartition(used) is { } part)
        {
            _missingPartitions[part] = true;
        }
    }

    /// <summary>Loads the stored CRLs before any command is processed.</summary>
    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        _isUnreadable = true;
        await RunAndLogErrors(LoadStoredCrls, cancellationToken);
        await base.StartAsync(cancellationToken);
    }

    /// <summary>Downloads all CRLs and applies the new ones.</summary>
    public async Task Fetch(CancellationToken cancellation)
    {
        var reader = new CrlReader(_http, options);
        var configured = (await sources.Addresses(cancellation)).AddRange(CrlFolder.Addresses(options.Folder));
        foreach (var address in configured)
        {
            await Update(reader, address, null, cancellation);
        }

        await LoadStoredCrls();
        if (!_hosts.IsEmpty)
        {
            await FetchPartitions(reader, configured, cancellation);
        }

        // Report missing CRL partitions only during a scheduled update. Reporting one as soon as it is discovered could
        // reveal who was using the platform at that moment.
        foreach (var part in _missingPartitions.Keys.Where(part => _missingPartitions.TryRemove(part, out _) && !Now.HasPartition(part)))
        {
            await Send(new MissRevocationList(part, UnconfiguredPartitionCause));
        }
    }

    public override void Dispose()
    {
        _http.Dispose();
        base.Dispose();
    }

    /// <summary>Downloads the CRLs if a scheduled download time has passed since the last update.</summary>
    public async Task RefreshDue(CancellationToken cancellation)
    {
        await RunAndLogErrors(EnsureLoaded, cancellation);

        var scheduledAt = options.LastScheduledTime(time.GetUtcNow());
        if (scheduledAt > _fetched && scheduledAt > ((await GetRegister()).Lists.Values.LastOrDefault()?.TakenAt ?? DateTimeOffset.MinValue))
        {
            _fetched = scheduledAt;
            await Fetch(cancellation);
        }
        else if (_awaitsPartitions)
        {
            // The last update could not finish because the index of CRL partitions was not ready. Wait for the index
            // before retrying. Otherwise every retry during a long index rebuild would download the configured CRLs
            // again.
            await registered.Read(cancellation);
            await Fetch(cancellation);
        }
    }

    /// <summary>Loads the stored CRLs if they could not be loaded at startup.</summary>
    internal Task EnsureLoaded() => _isUnreadable ? LoadStoredCrls() : Task.CompletedTask;

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        jobs.RunPeriodically("revocation-lists", PollInterval, RefreshDue, stoppingToken);

    /// <summary>
    /// Downloads and records one CRL. Returns the reason if it is unusable or overdue; otherwise null.
    /// </summary>
    private async Task<string?> DownloadAndRecord(CrlReader reader, Uri address, string? point, CancellationToken cancellation)
    {
        try
        {
            var list = await reader.Read(address, cancellation);
            if (list.SignerAmong(sources.Issuers) is not { } signer)
            {
                return $"the list is of {list.Issuer}, and not signed by a CA that is trusted here";
            }

            var (digest, register) = (Digest.Of(list.Der.Span), await GetRegister());
            var isLate = list.NextUpdate < time.GetUtcNow();

            // A CRL partition may not name its distribution point. Identify it by its download URL in that case, so
            // that it does not replace the CA's other partitions.
            ImmutableArray<string>? points = !list.Points.IsEmpty ? list.Points : point is null ? null : [point];
            var isKnown = register.Lists.Values.LastOrDefault(one => one.Signer == signer.Id && one.Part == TakenList.PartitionOf(points))?.List == digest;
            if (!isKnown || (!isLate && register.Missed.ContainsKey(address.AbsoluteUri)))
            {
                await documents.Put(DocumentClass.Public, PartyId.Platform, new MemoryStream(list.Der.ToArray()), cancellation);
                var refusal = await Send(new TakeRevocationList(
                    address.AbsoluteUri, digest, signer.Id, list.Issuer,
                    list.Number?.ToString(CultureInfo.InvariantCulture), list.ThisUpdate, list.NextUpdate, list.Count,
                    points));
                if (refusal is not null)
                {
                    return refusal.English;
                }
            }

            return isLate
                ? string.Create(
                    CultureInfo.InvariantCulture,
                    $"the CA's next list is late: it was to come by {list.NextUpdate:yyyy-MM-dd HH:mm} UTC")
                : null;
        }
        catch (Exception e) when (e is HttpRequestException or IOException or FormatException or TaskCanceledException && !cancellation.IsCancellationRequested)
        {
            return e.Message;
        }
    }

    private async Task FetchPartitions(CrlReader reader, ImmutableArray<Uri> configured, CancellationToken cancellation)
    {
        _awaitsPartitions = true;
        var index = await registered.Read(cancellation);
        _awaitsPartitions = false;
        var points = Array.FindAll(index.Allowed(_hosts, time.GetUtcNow()), point => !configured.Contains(new Uri(point)));
        if (points.Length > RevocationOptions.PartitionLimit)
        {
            TooManyPartitions(logger, RevocationOptions.PartitionLimit);
        }

        foreach (var point in points.Take(RevocationOptions.PartitionLimit))
        {
            await Update(reader, new Uri(point), point, cancellation);
        }

        await LoadStoredCrls();
    }

    /// <summary>Updates one CRL from its address.</summary>
    /// <param name="point">
    /// The CRL distribution point exactly as written in certificates, or null if the address comes from the
    /// configuration.
    /// </param>
    private async Task Update(CrlReader reader, Uri address, string? point, CancellationToken cancellation)
    {
        if (await DownloadAndRecord(reader, address, point, cancellation) is { } cause && !(await GetRegister()).Missed.ContainsKey(address.AbsoluteUri))
        {
            CrlUpdateFailed(logger, address.Host.Length > 0 ? address.Host : address.AbsoluteUri, cause);
            await Send(new MissRevocationList(address.AbsoluteUri, cause.Length > CauseLimit ? cause[..CauseLimit] : cause));
        }
    }

    private async Task LoadStoredCrls()
    {
        var lists = ImmutableArray.CreateBuilder<(RevocationList, Certificate)>();
        foreach (var taken in (await GetRegister()).InForceAt(DateTimeOffset.MaxValue))
        {
            var list = RevocationList.Read(await StoredCrlReader.Read(documents, taken));
            if (list.SignerAmong(sources.Issuers) is { } signer)
            {
                lists.Add((list, signer));
            }
        }

        (_inForce, _isUnreadable) = (new RevocationsInForce(lists.ToImmutable()), false);
    }

    private async Task<Refusal?> Send(RevocationCommand command)
    {
        using var ticket = sequencer.IssueTicket(StreamId.Of(IRevocationGrain.Kind, IRevocationGrain.Key).Value);
        return (await Grain.Send(
            ticket,
            CommandId.Create(Digest.OfUtf8($"{command} {ticket.ReceivedAt:O}").ToString()[..32]),
            Actor.Platform,
            command)).Refusal;
    }

    /// <summary>
    /// Runs the work and logs any failure instead of throwing, leaving the work for the next scheduled run. No command
    /// waits for a CA.
    /// </summary>
    private async Task RunAndLogErrors(Func<Task> work, CancellationToken cancellation)
    {
        try
        {
            await work();
        }
        catch (Exception e) when (!cancellation.IsCancellationRequested)
        {
            CrlUpdateFailed(logger, "", e.Message);
        }
    }

    [LoggerMessage(EventId = 5001, Level = LogLevel.Warning,
        Message = "Registered certificates name more than {Limit} CRL partitions; the rest are not downloaded. Configure the CA's complete CRL.")]
    private static partial void TooManyPartitions(ILogger logger, int limit);

    [LoggerMessage(Level = LogLevel.Warning,
        Message = "CRL update from {Host} failed; using the previous CRL: {Cause}")]
    private static partial void CrlUpdateFailed(ILogger logger, string host, string cause);
}
