using Amazon.S3.Model;
using Microsoft.AspNetCore.Http;
using Trading.Silo.Documents;
using Trading.Silo.Storage;
using Trading.Silo.Tests.Storage;

namespace Trading.Silo.Tests.Documents;

[OnObjectStore]
public sealed class BucketWriteProbeTests
{
    private static readonly byte[] Bytes = new byte[WriteProbe.RoutineBytes];

    [StoreFact]
    public async Task Probes_leave_nothing_in_a_versioned_and_locked_bucket()
    {
        var (server, bucket) = (TestS3Server.Instance, $"locked-{Guid.NewGuid():N}");
        using var client = server.CreateClient();
        await client.PutBucketAsync(new PutBucketRequest { BucketName = bucket, ObjectLockEnabledForBucket = true });
        var store = new ObjectStore(
            new Uri($"http://127.0.0.1:{server.Port}/{bucket}/centre"), new DocumentOptions(), server.CredentialsFile);
        await store.Write("kept", Bytes);
        await store.Write("kept", Bytes);

        await store.ProbeWrite(Bytes);
        await store.ProbeWrite(new byte[WriteProbe.SuspectBytes]);

        Assert.Equal(
            ["centre/kept", "centre/kept"], (await client.ListVersionsAsync(bucket)).Versions.Select(one => one.Key));
        Assert.Empty((await client.ListMultipartUploadsAsync(bucket, "centre/write-probe")).MultipartUploads ?? []);
    }

    [Fact]
    public async Task An_upload_that_cannot_be_aborted_is_reused_until_the_store_expires_it()
    {
        var (begun, isExpired) = (0, false);
        await using var service = await SimulatedHttpService.Start(http => http.Request.Method switch
        {
            "POST" => http.Response.WriteAsync(
                $"<InitiateMultipartUploadResult><UploadId>u{++begun}</UploadId></InitiateMultipartUploadResult>"),
            "DELETE" => Refuse(http, 403, "AccessDenied"),
            _ => isExpired && http.Request.Query["uploadId"] == "u1"
                ? Refuse(http, 404, "NoSuchUpload") : Task.CompletedTask,
        });
        var store = ObjectListingTests.StoreAt(service);

        await store.ProbeWrite(Bytes);
        await store.ProbeWrite(Bytes);
        Assert.Equal(1, begun);

        isExpired = true;
        await store.ProbeWrite(Bytes);
        Assert.Equal(2, begun);
    }

    [Fact]
    public async Task A_store_without_multipart_uploads_is_probed_with_one_object()
    {
        await using var service = await SimulatedHttpService.Start(
            http => http.Request.Method == "POST" ? Refuse(http, 501, "NotImplemented") : Task.CompletedTask);

        await ObjectListingTests.StoreAt(service).ProbeWrite(Bytes);

        Assert.Equal(
            ("/bucket/write-probe?x-id=PutObject", Bytes.Length),
            (service.Requests.Last().Target, service.Requests.Last().Body.Length));
    }

    [Fact]
    public async Task A_read_only_bucket_fails_the_probe()
    {
        await using var service = await SimulatedHttpService.Start(http => Refuse(http, 403, "AccessDenied"));

        var error = await Assert.ThrowsAsync<IOException>(() => ObjectListingTests.StoreAt(service).ProbeWrite(Bytes));

        Assert.Contains("AccessDenied", error.Message, StringComparison.Ordinal);
    }

    private static Task Refuse(HttpContext http, int status, string code)
    {
        http.Response.StatusCode = status;
        return http.Response.WriteAsync($"<Error><Code>{code}</Code><Message>Refused.</Message></Error>");
    }
}
