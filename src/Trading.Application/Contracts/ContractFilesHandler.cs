using System.Collections.Immutable;
using Trading.Application.Pipeline;
using Trading.Application.Platform;
using Trading.Grains.Contracts;
using Trading.Grains.Shell;

namespace Trading.Application.Contracts;

/// <summary>
/// When a contract command refers to uploaded files, stops those uploads from expiring. Files of a published contract
/// supplement must be public.
/// </summary>
internal sealed class ContractFilesHandler(CallerUploads uploads)
    : ICommandHandler<DraftPaper, DraftPaper>,
        ICommandHandler<NoteSecurity, NoteSecurity>,
        ICommandHandler<NoteDelivery, NoteDelivery>,
        ICommandHandler<PublishSupplement, PublishSupplement>
{
    public Task<DraftPaper> Prepare(CommandContext context, DraftPaper request, CancellationToken cancellation) =>
        Hold(context.Actor, request, request.Paper?.Files, cancellation);

    public Task<NoteSecurity> Prepare(CommandContext context, NoteSecurity request, CancellationToken cancellation) =>
        Hold(context.Actor, request, request.Files, cancellation);

    public Task<NoteDelivery> Prepare(CommandContext context, NoteDelivery request, CancellationToken cancellation) =>
        Hold(context.Actor, request, request.Files, cancellation);

    public Task<PublishSupplement> Prepare(CommandContext context, PublishSupplement request, CancellationToken cancellation) =>
        Hold(context.Actor, request, request.Files, cancellation);

    private async Task<T> Hold<T>(Actor caller, T command, ImmutableArray<ContractFile>? files, CancellationToken cancellation)
    {
        // Files beyond the limit are skipped, because the grain refuses such a command anyway.
        foreach (var file in files is { IsDefault: false } named ? named.Take(ContractFile.Limit) : [])
        {
            var stored = (await uploads.Hold(caller, "file", file.Digest, cancellation))!;
            if (command is PublishSupplement && stored.Size != file.Size)
            {
                throw new RefusedException(ApiRefusals.NotFound.With("file", file.Name));
            }
        }

        return command;
    }
}
