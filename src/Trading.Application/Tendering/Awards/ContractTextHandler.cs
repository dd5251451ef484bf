using System.Collections.Immutable;
using Trading.Application.Pipeline;
using Trading.Application.Platform;
using Trading.Grains.Documents;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Application.Tendering.Awards;

/// <summary>Keeps the uploaded files of a lot's contract from expiring, and adds their sizes to the command.</summary>
internal sealed class ContractTextHandler(IGrainFactory grains, CallerUploads uploads, IDocumentStore documents)
    : ICommandHandler<DraftContract, DraftContract>, ICommandHandler<PublishContract, PublishContract>
{
    /// <summary>
    /// Keeps the files of a contract draft from expiring. The tenderee and its agency may reuse files from the previous
    /// draft, whichever of them uploaded the files.
    /// </summary>
    public async Task<DraftContract> Prepare(CommandContext context, DraftContract request, CancellationToken cancellation)
    {
        if (request.Terms is null)
        {
            return request;
        }

        var previous = await grains.GetGrain<ITenderGrain>(context.Key).View() is { } tender && TenderAccessRules.Includes(tender, context.Actor)
            ? tender.Lots.FirstOrDefault(one => one.Id == request.Lot)?.Result?.Contract?.Files ?? []
            : [];
        var files = await Hold(context.Actor, request.Terms.Files, previous, cancellation);
        return request with { Terms = request.Terms with { Files = files } };
    }

    /// <summary>
    /// Accepts the caller's restricted uploads too, such as the signed text. They become public with the event.
    /// </summary>
    public async Task<PublishContract> Prepare(CommandContext context, PublishContract request, CancellationToken cancellation) =>
        request with { Files = await Hold(context.Actor, request.Files, [], cancellation) };

    private async Task<ImmutableArray<PublishedFile>> Hold(
        Actor caller, ImmutableArray<PublishedFile> files, ImmutableArray<PublishedFile> previous, CancellationToken cancellation)
    {
        // A missing or overlong file list is left for the grain's rules to refuse.
        if (files.IsDefault || files.Length > ContractTerms.FileLimit)
        {
            return files;
        }

        var found = ImmutableArray.CreateBuilder<PublishedFile>(files.Length);
        foreach (var file in files)
        {
            var document = previous.Any(one => one.Digest == file.Digest)
                ? await documents.Describe(file.Digest, cancellation)
                : await uploads.Find(caller, file.Digest, cancellation);
            if (document is null)
            {
                throw new RefusedException(ApiRefusals.NotFound.With("file", file.Name));
            }

            await documents.Hold(document.Digest, cancellation);
            found.Add(file with { Size = document.Size });
        }

        return found.MoveToImmutable();
    }
}
