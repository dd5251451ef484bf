using System.Collections.Immutable;
using System.Data.Common;
using Microsoft.Extensions.Logging;
using Trading.Documents;
using Trading.Grains.Documents;
using Trading.Grains.Issuing;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Silo.Records;

namespace Trading.Silo.Issuing;

/// <summary>
/// Collects the issuers' electronic seals for official documents and renders the sealed files. No command waits for
/// this service or depends on its success.
/// </summary>
internal sealed partial class DocumentIssuer(
    DocumentPlanCache plans, DocumentComposer composer, IssuedDocumentStore store, PendingSealTracker pendingSeals, DocumentRenderer renderer,
    CentreSealer sealer, ArchiveOptions centre, TimeProvider time, ILogger<DocumentIssuer> log) : IDocumentIssuer
{
    /// <summary>
    /// For this long after confirming a document, a signer is asked by default to add an electronic seal to it. The
    /// statement that the server prepares for adding the seal is valid for the same time.
    /// </summary>
    public static readonly TimeSpan SealWindow = TimeSpan.FromMinutes(10);

    private static readonly TimeSpan DownloadWait = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Striped locks that keep an electronic seal from being recorded while its document is being rendered. They also
    /// limit concurrent rendering.
    /// </summary>
    private readonly SemaphoreSlim[] _locks = [.. Enumerable.Range(0, 4).Select(_ => new SemaphoreSlim(1))];

    private string CentreCode => centre.CentreCertificate.CreditCode!;

    private DateTimeOffset Now => DateTimeOffset.FromUnixTimeMilliseconds(time.GetUtcNow().ToUnixTimeMilliseconds());

    public Task<DocumentPlan> Plan(StreamId stream, CancellationToken cancellation) => plans.Of(stream, cancellation);

    public Task<DocumentRegister> Register(StreamId stream) => store.ReadRegister(stream);

    public async Task<OfficialDocument> Read(DocumentPlan plan, PlannedDocument document, CancellationToken cancellation) =>
        await composer.Read(plan, document, (await Register(plan.Stream)).Find(document), cancellation);

    public Task<byte[]> Copy(DocumentPlan plan, PlannedDocument document, DocumentFileFormat format, CancellationToken cancellation) =>
        WithDocumentLock(document, async () =>
        {
            var entry = (await Register(plan.Stream)).Find(document);
            var filled = format == DocumentFileFormat.Docx ? await ReadFilledTemplate() : null;
            return filled ?? renderer.Render(await composer.Read(plan, document, entry, cancellation), format);

            async Task<byte[]?> ReadFilledTemplate()
            {
                if (entry is null)
                {
                    return await composer.FillTemplate(plan, document);
                }

                return entry.Content.Docx is { } stored ? await store.Read(stored, cancellation) : null;
            }
        }, cancellation);

    public async Task<Digest> Issue(DocumentPlan plan, PlannedDocument document, DocumentFileFormat format, CancellationToken cancellation) =>
        (await Register(plan.Stream)).Find(document)?.FileOf(format)?.File
        ?? (!document.IsPending && await pendingSeals.Wait(plan.Stream, document, DownloadWait, cancellation)
            ? await Render(plan, document, format, cancellation)
            : throw new DocumentRefusedException(IssuingRefusal.DocumentUnsigned));

    public async Task<Digest?> TryIssue(DocumentPlan plan, PlannedDocument document, DocumentFileFormat format, CancellationToken cancellation)
    {
        try
        {
            await pendingSeals.Wait(plan.Stream, document, PendingSealTracker.Timeout, cancellation);
            return await Render(plan, document, format, cancellation);
        }
        catch (DocumentRefusedException)
        {
            return null;
        }
    }

    public void ExpectSeals(StreamId stream, Actor signer) => pendingSeals.Add(stream, signer.Certificate);

    public async Task<ImmutableArray<SealOffer>> Prepare(DocumentPlan plan, Actor signer, bool includeEarlier, CancellationToken cancellation)
    {
        var (register, offers) = (await Register(plan.Stream), ImmutableArray.CreateBuilder<SealOffer>());
        foreach (var document in plan.Documents)
        {
            if (offers.Count < IDocumentIssuer.MaximumSeals && ConfirmationOf(document, signer, includeEarlier) is { } confirmation
                && register.TakesSeal(document.Key, confirmation.Place))
            {
                offers.Add(await WithDocumentLock(document, async () =>
                {
                    var content = await composer.Read(plan, document, await composer.EnsureRegistered(plan, document, cancellation), cancellation);
                    return new SealOffer(document.Id, IssuerSeal.Prepare(content, confirmation.Place, CentreCode, Now, confirmation.Remark));
                }, cancellation));
            }
        }

        return offers.ToImmutable();
    }

    public async Task Seal(
        DocumentPlan plan, Actor signer, Certificate certificate, ImmutableArray<SignedSeal> seals, CancellationToken cancellation)
    {
        try
        {
            foreach (var seal in seals)
            {
                if (plan.Documents.Find(one => one.Id == seal.Document) is not { } document
                    || ConfirmationOf(document, signer, includeEarlier: true) is not { } confirmation
                    || (await Register(plan.Stream)).Find(document) is not { } entry)
                {
                    throw new DocumentRefusedException(IssuingRefusal.SealNotOffered);
                }

                Verify(
                    new IssuerSeal(seal.Text, seal.Signature, certificate, confirmation.Remark),
                    await composer.Read(plan, document, entry, cancellation),
                    confirmation);
                var stored = new StoredSeal(confirmation.Place, seal.Text, Convert.ToBase64String(seal.Signature), certificate.ToPem(), confirmation.Remark);
                await WithDocumentLock(document, () => store.Record(plan.Stream, new SealDocument(document.Key, stored)), cancellation);
            }
        }
        finally
        {
            pendingSeals.Remove(plan.Stream, signer.Certificate);
        }
    }

    private IssuerConfirmation? ConfirmationOf(PlannedDocument document, Actor signer, bool includeEarlier) => document.Confirmations
        .FirstOrDefault(one => one.IsBy(signer) && (Now < one.At + SealWindow || (includeEarlier && document.IsCurrent)));

    private void Verify(IssuerSeal seal, OfficialDocument content, IssuerConfirmation confirmation)
    {
        try
        {
            var statement = seal.Check(content, CentreCode);
            if (statement.Place != confirmation.Place || (statement.Time - Now).Duration() > SealWindow)
            {
                throw new DocumentRefusedException(IssuingRefusal.SealInvalid);
            }
        }
        catch (DocumentException e)
        {
            throw new DocumentRefusedException(IssuingRefusal.SealInvalid with { English = e.Message, Chinese = e.Chinese });
        }
    }

    private Task<Digest> Render(DocumentPlan plan, PlannedDocument document, DocumentFileFormat format, CancellationToken cancellation) =>
        WithDocumentLock(document, async () =>
        {
            var entry = await composer.EnsureRegistered(plan, document, cancellation);
            if (entry.FileOf(format) is null)
            {
                var content = await composer.Read(plan, document, entry, cancellation);
                var file = await sealer.Seal(content, format, [.. document.SealsIn(entry)], document.IssuedAt(entry), cancellation);
                entry = await store.Record(plan.Stream, new IssueDocument(document.Key, format, await store.Put(file, cancellation)));
            }

            return entry.FileOf(format)!.File;
        }, cancellation);

    /// <summary>
    /// Runs work under the document's lock. Storage outages are rethrown, so that callers retry. Any other failure
    /// becomes a <c>RenderingFailed</c> refusal.
    /// </summary>
    private async Task<T> WithDocumentLock<T>(PlannedDocument document, Func<Task<T>> work, CancellationToken cancellation)
    {
        var documentLock = _locks[Math.Abs(StringComparer.Ordinal.GetHashCode(document.Number) % _locks.Length)];
        await documentLock.WaitAsync(cancellation);
        try
        {
            return await work();
        }
        catch (Exception e) when (!cancellation.IsCancellationRequested && e is not
            (IOException or DbException or TimeoutException or OperationCanceledException or RetryCommandException or OrleansException))
        {
            Failed(log, document.Title, e.Message, e is DocumentException ? null : e);
            var refusal = IssuingRefusal.RenderingFailed;
            throw new DocumentRefusedException(e is DocumentException known
                ? refusal with { English = $"{refusal.English} {known.Message}", Chinese = refusal.Chinese + known.Chinese } : refusal);
        }
        finally
        {
            documentLock.Release();
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "Could not make the document {Title}; the next download tries again: {Cause}")]
    private static partial void Failed(ILogger log, string title, string cause, Exception? defect);
}
