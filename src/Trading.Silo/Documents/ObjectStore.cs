using System.Net;
using Amazon.Runtime;
using Amazon.S3;
using Amazon.S3.Model;

namespace Trading.Silo.Documents;

/// <summary>
/// One centre's objects in an S3-compatible bucket. Writes are atomic, and storage errors are thrown as
/// <see cref="IOException"/> with their cause.
/// </summary>
internal sealed class ObjectStore
{
    /// <summary>The limit on concurrent deletes.</summary>
    private const int MaxConcurrentDeletes = 16;

    /// <summary>
    /// The maximum number of attempts to read a response whose body is cut off. The SDK's retries do not cover that
    /// case.
    /// </summary>
    private const int MaxReadAttempts = 3;

    private const string ProbeKey = "write-probe";

    /// <summary>The timeout for listing objects, including the SDK's retries and reading the response body.</summary>
    private static readonly TimeSpan ListTimeout = TimeSpan.FromMinutes(2);

    private readonly AmazonS3Client _client;
    private readonly string _bucket;
    private readonly string _folder;

    /// <summary>
    /// The multipart upload of a probe that could not be aborted. The next probe overwrites its part.
    /// </summary>
    private string? _probeUpload;

    /// <param name="address">The bucket's URL, such as <c>https://s3.example/bucket/folder</c>.</param>
    /// <param name="options">The region and addressing style.</param>
    /// <param name="access">The path of the file that holds the access key's id and secret, on one line each.</param>
    /// <exception cref="InvalidDataException">The address or access key is unusable. No request was sent.</exception>
    public ObjectStore(Uri address, DocumentOptions options, string access)
    {
        Name = address.GetComponents(UriComponents.SchemeAndServer | UriComponents.Path, UriFormat.Unescaped);
        if (address.AbsolutePath.Split('/', 3, StringSplitOptions.RemoveEmptyEntries) is not [var bucket, .. var folder])
        {
            throw new InvalidDataException($"The address {Name} names no bucket: write it like https://s3.example/bucket. Nothing was changed.");
        }

        if (address.UserInfo.Length > 0)
        {
            throw new InvalidDataException(
                "The document bucket's URL must not contain credentials. Put them in the access key file (Documents:Access). Nothing was changed.");
        }

        (_bucket, _folder) = (bucket, folder is [] ? "" : $"{string.Join('/', folder).TrimEnd('/')}/");
        _client = new AmazonS3Client(ReadCredentials(access), new AmazonS3Config
        {
            ServiceURL = address.GetLeftPart(UriPartial.Authority),

            // Set explicitly, so that the SDK does not query the cloud's instance metadata service.
            DefaultConfigurationMode = DefaultConfigurationMode.Standard,
            AuthenticationRegion = options.Region,
            ForcePathStyle = !options.BucketInHost,
            MaxErrorRetry = 3,
            RetryMode = RequestRetryMode.Standard,
            Timeout = TimeSpan.FromSeconds(20),

            // Use S3 checksums only where required, because many stores do not support the newer ones. Each object
            // carries our own authentication tag anyway.
            RequestChecksumCalculation = RequestChecksumCalculation.WHEN_REQUIRED,
            ResponseChecksumValidation = ResponseChecksumValidation.WHEN_REQUIRED,
        });
    }

    public string Name { get; }

    /// <summary>
    /// The longest time to wait for more bytes of a response body. It is needed because the SDK's own timeout stops
    /// applying once the headers arrive.
    /// </summary>
    public TimeSpan StallTimeout { get; init; } = TimeSpan.FromSeconds(20);

    /// <summary>Returns an object's bytes, or null if it does not exist.</summary>
    public async Task<byte[]?> Read(string key, CancellationToken cancellation = default)
    {
        try
        {
            return await Execute(async () =>
            {
                for (var attempt = 1; ; attempt++)
                {
                    using var response = await _client.GetObjectAsync(_bucket, _folder + key, cancellation).ConfigureAwait(false);
                    try
                    {
                        return await ReadBody(response, cancellation).ConfigureAwait(false);
                    }
                    catch (IOException) when (attempt < MaxReadAttempts)
                    {
                        // The connection broke. Retry the read.
                    }
                }
            }).ConfigureAwait(false);
        }
        catch (IOException e) when (e.InnerException is AmazonS3Exception { StatusCode: HttpStatusCode.NotFound, ErrorCode: "NoSuchKey" })
        {
            return null;
        }
    }

    /// <summary>Stores an object durably.</summary>
    public Task Write(string key, byte[] bytes) => Execute(async () =>
    {
        using var body = new MemoryStream(bytes, writable: false);
        return await _client.PutObjectAsync(new PutObjectRequest
        {
            BucketName = _bucket, Key = _folder + key, InputStream = body, UseChunkEncoding = false, ContentType = "application/octet-stream",
        }).ConfigureAwait(false);
    });

    /// <summary>
    /// Tests that the bucket accepts data, by uploading a part of a multipart upload that is never completed. Unlike an
    /// object, it leaves no version or delete marker in a versioned or locked bucket. Calls must not overlap.
    /// </summary>
    public async Task ProbeWrite(byte[] bytes)
    {
        try
        {
            await Execute(() => UploadProbePart(bytes)).ConfigureAwait(false);
        }
        catch (IOException e) when (e.InnerException is AmazonS3Exception { ErrorCode: "NoSuchUpload" })
        {
            // The store has expired the upload that an earlier probe left.
            _probeUpload = null;
            await Execute(() => UploadProbePart(bytes)).ConfigureAwait(false);
        }
        catch (IOException e) when (e.InnerException is AmazonS3Exception
            { StatusCode: HttpStatusCode.NotImplemented or HttpStatusCode.MethodNotAllowed })
        {
            // Documents need no multipart uploads, so a store without them is not at fault.
            await Write(ProbeKey, bytes).ConfigureAwait(false);
        }
    }

    public Task Delete(IEnumerable<string> keys) => Parallel.ForEachAsync(
        keys,
        new ParallelOptions { MaxDegreeOfParallelism = MaxConcurrentDeletes },
        async (key, _) => await Execute(() => _client.DeleteObjectAsync(_bucket, _folder + key, CancellationToken.None)).ConfigureAwait(false));

    /// <summary>Lists keys by prefix.</summary>
    /// <param name="prefix">The prefix.</param>
    /// <param name="maxKeys">Paging stops once this many keys are found.</param>
    public async Task<List<string>> ListKeys(string prefix, int maxKeys = int.MaxValue)
    {
        var (keys, request) = (
            new List<string>(),
            new ListObjectsV2Request
            {
                BucketName = _bucket,
                Prefix = _folder + prefix,
                MaxKeys = Math.Min(maxKeys, 1000)
            });
        while (keys.Count < maxKeys)
        {
            var response = await Execute(() => _client.ListObjectsV2Async(request).WaitAsync(ListTimeout)).ConfigureAwait(false);
            keys.AddRange((response.S3Objects ?? []).Select(one => one.Key[_folder.Length..]));
            if (response.IsTruncated != true)
            {
                break;
            }

            MoveToNextPage(request, response);
        }

        return keys;
    }

    private async Task<UploadPartResponse> UploadProbePart(byte[] bytes)
    {
        var key = _folder + ProbeKey;
        _probeUpload ??= (await _client.InitiateMultipartUploadAsync(_bucket, key).ConfigureAwait(false)).UploadId;
        using var body = new MemoryStream(bytes, writable: false);
        var response = await _client.UploadPartAsync(new UploadPartRequest
        {
            BucketName = _bucket, Key = key, UploadId = _probeUpload, PartNumber = 1, InputStream = body,
            UseChunkEncoding = false,
        }).ConfigureAwait(false);
        try
        {
            await _client.AbortMultipartUploadAsync(_bucket, key, _probeUpload).ConfigureAwait(false);
            _probeUpload = null;
        }
        catch (AmazonS3Exception)
        {
            // The access key may lack the permission to abort. The write has succeeded.
        }

        return response;
    }

    /// <summary>Continues after the last key if the store omits the continuation token, as Huawei OBS has.</summary>
    private void MoveToNextPage(ListObjectsV2Request request, ListObjectsV2Response response)
    {
        var token = string.IsNullOrEmpty(response.NextContinuationToken) ? null : response.NextContinuationToken;
        var lastKey = token is null ? response.S3Objects?.LastOrDefault()?.Key : null;
        var isStuck = (token is null && lastKey is null)
            || (token == request.ContinuationToken && lastKey == request.StartAfter);
        if (isStuck)
        {
            throw new IOException($"The store {Name} truncated a listing and gave no way to continue it.");
        }

        request.ContinuationToken = token;
        request.StartAfter = lastKey;
    }

    private async Task<byte[]> ReadBody(GetObjectResponse response, CancellationToken cancellation)
    {
        var bytes = new byte[response.ContentLength];
        using var stall = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        try
        {
            for (var filled = 0; filled < bytes.Length;)
            {
                stall.CancelAfter(StallTimeout);
                filled += await response.ResponseStream.ReadAtLeastAsync(bytes.AsMemory(filled), 1, cancellationToken: stall.Token).ConfigureAwait(false);
            }

            return bytes;
        }
        catch (OperationCanceledException e) when (!cancellation.IsCancellationRequested)
        {
            throw new IOException("The response stalled before its end.", e);
        }
    }

    private static BasicAWSCredentials ReadCredentials(string path)
    {
        if (!File.Exists(path))
        {
            throw new InvalidDataException(
                $"{path} is missing: put the id and the secret of the object store's access key there, a line each (Documents:Access). Nothing was changed.");
        }

        if (!OperatingSystem.IsWindows() && (File.GetUnixFileMode(path) & (UnixFileMode.GroupRead | UnixFileMode.OtherRead)) != 0)
        {
            throw new InvalidDataException($"The access key {path} must be accessible to its owner only. Run chmod 600 on it. Nothing was changed.");
        }

        return File.ReadAllLines(path).Select(line => line.Trim()).Where(line => line.Length > 0).ToArray() is [var id, var secret]
            ? new BasicAWSCredentials(id, secret)
            : throw new InvalidDataException($"{path} is not a valid access key file: expected two lines, the id and the secret. Nothing was changed.");
    }

    private async Task<T> Execute<T>(Func<Task<T>> request)
    {
        try
        {
            return await request().ConfigureAwait(false);
        }
        catch (AmazonServiceException e) when (e.StatusCode != 0 && !string.IsNullOrEmpty(e.ErrorCode))
        {
            throw new IOException($"The object store {Name} refused ({e.ErrorCode}): {e.Message}", e);
        }
        catch (Exception e)
            when (e is AmazonClientException or HttpRequestException or IOException or TimeoutException
                or TaskCanceledException { InnerException: TimeoutException })
        {
            throw new IOException($"The object store {Name} does not answer: {e.Message}", e);
        }
    }
}
