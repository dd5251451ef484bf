using System.Collections.Concurrent;
using System.Collections.Immutable;
using Microsoft.Extensions.Hosting;
using Trading.Grains.Openings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Silo.FileWork;
using Trading.Silo.Records;
using Trading.Silo.Tendering.Openings;

namespace Trading.Silo.Health;

/// <inheritdoc />
internal sealed class OpeningReadiness(
    IGrainFactory grains, SealedFileVerifier verifier, ArchiveOptions centre, TimeProvider time,
    IHostApplicationLifetime lifetime)
    : IOpeningReadiness
{
    /// <summary>The longest time that one request waits for the integrity check of a lot's sealed bids.</summary>
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(25);

    private readonly ConcurrentDictionary<(TenderId, LotId), Lazy<Task<bool>>> _checks = [];

    public async Task CheckNotice(PublishTender notice)
    {
        if (ParseNotice(notice) is var (custodians, needed, end) && await new CustodianCertificateChecker(grains).CountValid(custodians, end) < needed)
        {
            throw new RefusedException(OpeningRefusal.CustodianCertificatesExpire.With("needed", needed));
        }
    }

    public async Task CheckOpening(TenderId tender, LotId lot, Actor host, bool acceptDamage, CancellationToken cancellation)
    {
        // Run the check only for a user who may begin this lot's bid opening now, because its duration reveals the size
        // of the bids.
        var grain = grains.GetGrain<ITenderGrain>(tender.Value);
        if ((await grain.ViewFor(host))?.Tasks.Any(task => task is { Command: "begin_opening", Wait: null } && task.Lot == lot) != true)
        {
            return;
        }

        centre.Centre.Sign(SigningHealthCheck.Probe);
        if (centre.CentreCertificate.NotAfter < time.GetUtcNow().AddMinutes((await grain.View())!.Schedule!.ReleaseWindowMinutes))
        {
            throw new RefusedException(OpeningRefusal.CentreCertificateExpires);
        }

        if (!acceptDamage && !await AreIntact((tender, lot), (await grain.Dossier(lot))!.AwaitedFiles, cancellation))
        {
            throw new RefusedException(OpeningRefusal.SealedBidDamaged);
        }
    }

    /// <summary>
    /// Parses from a tender notice the key custodians, the number of them required, and the deadline for releasing
    /// their key shares. Returns null for a malformed notice, which the tender's own validation then refuses.
    /// </summary>
    private static ((string, Certificate?)[] Custodians, int Needed, DateTimeOffset End)? ParseNotice(PublishTender notice)
    {
        try
        {
            var (policy, schedule) = (PolicyRecord.Parse(notice.Policy.Text), ScheduleRecord.Parse(notice.Schedule.Text));
            return (
                [.. policy.Custodians.Select(one => (PartyId.Create(one.Code).Value, one.ReadSignCertificate()))],
                policy.Threshold.Needed, schedule.Opening.AddMinutes(schedule.ReleaseWindowMinutes));
        }
        catch (Exception e) when (e is FormatException or ArgumentException)
        {
            return null;
        }
    }

    /// <summary>
    /// Whether a lot's sealed files are intact. The check continues after its request ends, so that a retry for a large
    /// lot does not start over.
    /// </summary>
    private async Task<bool> AreIntact((TenderId, LotId) lot, ImmutableArray<Digest> files, CancellationToken cancellation)
    {
        var check = _checks.GetOrAdd(lot, new Lazy<Task<bool>>(
            () => verifier.AreIntact(files, FileWorkPriority.Urgent, lifetime.ApplicationStopping))).Value;
        await ((Task)check).WaitAsync(RequestTimeout, cancellation).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!check.IsCompleted)
        {
            throw new GrainBusyException("The sealed bids are still being checked.");
        }

        _checks.TryRemove(lot, out _);
        return await check;
    }
}
