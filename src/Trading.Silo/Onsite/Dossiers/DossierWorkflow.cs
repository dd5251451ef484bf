using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Trading.Grains.Dossiers;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Records;
using Trading.Silo.Records;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Dossiers;

/// <summary>
/// Begins a dossier when a lot ends, reminds staff, builds the volume that nobody built, and adds supplements for later
/// documents. Due work follows from the journal and the clock, so it resumes after a restart.
/// </summary>
internal sealed class DossierWorkflow(
    DossierProjection index, DossierShelf shelf, RecordIndex records, TimeProvider time, ILogger<DossierWorkflow> log) : BackgroundService
{
    /// <summary>In real time: a demonstration's clock may jump.</summary>
    private static readonly TimeSpan Look = TimeSpan.FromMilliseconds(500);

    /// <summary>Papers come in bunches: a supplement waits until nothing has happened for so long.</summary>
    private static readonly TimeSpan Quiet = TimeSpan.FromHours(1);

    private static readonly TimeSpan RetryDelay = TimeSpan.FromMinutes(1);

    private readonly JobRetries _retries = index.Runtime.Jobs.Track("dossiers", log);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (true)
        {
            List<DossierProgress> pending = index.HasCaughtUp ? [.. index.Pending] : [];
            _retries.ClearExcept(pending.Select(progress => progress.Dossier.Tender.Value));
            foreach (var progress in pending)
            {
                await Try(progress.Dossier.Tender, () => Serve(progress, stoppingToken), stoppingToken);
            }

            await Task.Delay(Look, stoppingToken);
        }
    }

    /// <summary>The workflow builds at most one part of a lot per day.</summary>
    private bool IsDue(DossierProgress progress, LotDossier lot, DateTimeOffset now)
    {
        var today = BeijingDay.Of(now);
        return lot.Stock is not { } stock ? today >= lot.MachineDay() || lot.ReminderOn(today) > 0
            : today > BeijingDay.Of(stock.At) && lot.Volumes.Length < DossierRecord.MostParts
                && ((progress.HasChangedSince(stock) && now >= progress.ChangedAt + Quiet) || stock.Missing.Contains(DossierGaps.Continued)
                    || (progress.AwaitsArchive(stock) && records.Contains(progress.Dossier.Tender)));
    }

    private async Task Serve(DossierProgress progress, CancellationToken cancellation)
    {
        var (tender, now) = (progress.Dossier.Tender, time.GetUtcNow());
        if (!progress.Unbegun.IsEmpty)
        {
            await shelf.Begin(tender, cancellation);
            await index.NoteBegun(progress);
        }

        if (!progress.Dossier.Lots.Any(lot => IsDue(progress, lot, now)))
        {
            return;
        }

        // The projection may not yet show this workflow's last command.
        foreach (var lot in (await shelf.GrainOf(tender).Whole()).Lots.Where(lot => IsDue(progress, lot, now)))
        {
            if (lot.Volumes.IsEmpty && BeijingDay.Of(now) < lot.MachineDay())
            {
                await shelf.Send(tender, DossierShelf.NewId(), Actor.Platform, new RemindOfDossier(lot.Lot));
            }
            else
            {
                await shelf.Send(tender, DossierShelf.NewId(), Actor.Platform, await shelf.Compile(tender, lot.Lot, cancellation));
            }
        }
    }

    /// <summary>What fails keeps no other dossier waiting.</summary>
    private async Task Try(TenderId tender, Func<Task> work, CancellationToken cancellation)
    {
        if (!_retries.IsDue(tender.Value))
        {
            return;
        }

        try
        {
            await work();
            _retries.Clear(tender.Value);
        }
        catch (Exception e) when (!cancellation.IsCancellationRequested)
        {
            _retries.RecordFailure(tender.Value, tender.Value, e, RetryDelay);
        }
    }
}
