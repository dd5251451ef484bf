using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using Trading.Client.Messages;
using Trading.Grains.Documents;
using Trading.Proofs.Primitives;

namespace Trading.Client;

public sealed partial class CentreClient
{
    /// <summary>
    /// The size of one upload chunk, in bytes. After a broken connection, at most one chunk must be sent again.
    /// </summary>
    public const int ChunkBytes = 4 * 1024 * 1024;

    /// <summary>The largest file that is uploaded in a single request.</summary>
    public const int WholeBytes = 256 * 1024;

    /// <summary>
    /// The maximum number of attempts while the server responds that it is busy. Together the attempts take about two
    /// minutes.
    /// </summary>
    private const int MaxBusyAttempts = 80;

    /// <summary>
    /// Uploads a file, or resumes its unfinished upload. After a failed chunk, it continues from the offset that the
    /// server has stored.
    /// </summary>
    /// <param name="file">The content to upload. The stream must be seekable, and is read from its beginning.</param>
    /// <param name="kind">The document's access class: public, sealed or restricted.</param>
    /// <param name="progress">Receives the number of bytes that the server has stored durably.</param>
    /// <param name="cancellation">Stops between two chunks; the upload can be resumed later.</param>
    /// <returns>The file's SM3 digest, which identifies it on the server.</returns>
    public async Task<Digest> Upload(
        Stream file, DocumentClass kind, IProgress<long>? progress = null, CancellationToken cancellation = default)
    {
        file.Position = 0;
        return await Upload(file, await Sm3.HashAsync(file, cancellation), kind, progress, cancellation);
    }

    /// <summary>
    /// Uploads a sealed file without hashing it again. The server rejects content that does not match the digest.
    /// </summary>
    /// <exception cref="IOException">The file changed since it was read.</exception>
    public async Task Upload(SealedFile file, IProgress<long>? progress = null, CancellationToken cancellation = default)
    {
        try
        {
            await Upload(file.Content, file.Digest, DocumentClass.Sealed, progress, cancellation);
        }
        catch (CentreRefusedException refused) when (refused.Problem.Code == "DigestDiffers")
        {
            // The server computed a different digest, so hash the local file again. If the file is unchanged, the data
            // was corrupted in transit or on the server, and the refusal is rethrown.
            file.Content.Position = 0;
            if (await Sm3.HashAsync(file.Content, cancellation) == file.Digest)
            {
                throw;
            }

            throw new IOException($"The sealed file of part {file.Part} changed since it was read; submit again.", refused);
        }
    }

    private async Task<Digest> Upload(Stream file, Digest digest, DocumentClass kind, IProgress<long>? progress, CancellationToken cancellation)
    {
        var stored = (file.Length is > 0 and <= WholeBytes ? await SendWhole(file, digest, kind, cancellation) : null)
            ?? await SendChunks(file, digest, kind, progress, cancellation);
        progress?.Report(file.Length);
        return stored.Digest == digest
            ? digest
            : throw new CentreNotTrustedException($"The centre kept {stored.Digest} where {digest} was sent.");
    }

    /// <summary>
    /// Uploads in one request. Returns null if the server is an older release that accepts only chunks.
    /// </summary>
    private async Task<DocumentState?> SendWhole(Stream file, Digest digest, DocumentClass kind, CancellationToken cancellation)
    {
        var content = await ReadContent(file, 0, (int)file.Length, cancellation);
        try
        {
            return await Retry(
                () => Send<DocumentState>(
                    HttpMethod.Post,
                    $"api/uploads/{digest}/whole?class={kind.ToString().ToLowerInvariant()}",
                    content,
                    cancellation),
                cancellation);
        }
        catch (Exception e) when (IsEndpointMissing(e))
        {
            return null;
        }
    }

    private static bool IsEndpointMissing(Exception e) =>
        e is HttpRequestException { StatusCode: HttpStatusCode.NotFound or HttpStatusCode.MethodNotAllowed }
            or CentreRefusedException { Problem.Status: 404 or 405 };

    private async Task<DocumentState> SendChunks(Stream file, Digest digest, DocumentClass kind, IProgress<long>? progress, CancellationToken cancellation)
    {
        var begin = new BeginUpload(digest, file.Length, kind);
        var state = await Retry(() => Send<UploadState>(HttpMethod.Post, "api/uploads", Json(begin), cancellation), cancellation);
        var failures = 0;
        while (!state.IsWhole)
        {
            progress?.Report(state.Received);
            try
            {
                state = await SendChunk(file, state, cancellation);
                failures = 0;
            }
            catch (Exception e) when (IsOutcomeUnknown(e) && ++failures < AttemptLimit)
            {
                await Task.Delay(RetryDelay * failures, cancellation);
                state = await Retry(() => Send<UploadState>(HttpMethod.Get, $"api/uploads/{state.Id}", null, cancellation), cancellation);
            }
        }

        return await Retry(() => Send<DocumentState>(HttpMethod.Post, $"api/uploads/{state.Id}/complete", null, cancellation), cancellation);
    }

    /// <summary>Retries an idempotent request after transient failures.</summary>
    private async Task<T> Retry<T>(Func<Task<T>> send, CancellationToken cancellation)
    {
        for (var (attempt, busyCount) = (1, 0); ;)
        {
            try
            {
                return await send();
            }
            catch (CentreRefusedException e) when (e.Problem.Code == "TryAgain" && ++busyCount < MaxBusyAttempts)
            {
                await Task.Delay(GetBusyDelay(), cancellation);
            }
            catch (Exception e) when (attempt < AttemptLimit && busyCount < MaxBusyAttempts && IsOutcomeUnknown(e) && !IsEndpointMissing(e))
            {
                await Task.Delay(RetryDelay * attempt++, cancellation);
            }
        }
    }

    /// <summary>
    /// Returns the delay before retrying a busy server: the one second that it asks for, plus up to a second of jitter
    /// so that clients do not retry together.
    /// </summary>
    private TimeSpan GetBusyDelay()
    {
        Span<byte> random = stackalloc byte[1];
        _entropy(random);
        return TimeSpan.FromSeconds(1 + (random[0] / 256.0));
    }

    private async Task<UploadState> SendChunk(Stream file, UploadState state, CancellationToken cancellation) => await Send<UploadState>(
        HttpMethod.Patch, $"api/uploads/{state.Id}",
        await ReadContent(file, state.Received, (int)Math.Min(ChunkBytes, state.Size - state.Received), cancellation),
        cancellation,
        request => request.Headers.Add("Upload-Offset", state.Received.ToString(CultureInfo.InvariantCulture)));

    private static async Task<Func<HttpContent>> ReadContent(Stream file, long from, int length, CancellationToken cancellation)
    {
        var bytes = GC.AllocateUninitializedArray<byte>(length);
        file.Position = from;
        await file.ReadExactlyAsync(bytes, cancellation);
        return () => new ByteArrayContent(bytes) { Headers = { ContentType = new MediaTypeHeaderValue("application/octet-stream") } };
    }
}
