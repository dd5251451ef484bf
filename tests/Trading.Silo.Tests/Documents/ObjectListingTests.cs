using Microsoft.AspNetCore.Http;
using Trading.Silo.Documents;

namespace Trading.Silo.Tests.Documents;

/// <summary>Listings from a store that truncates them without a continuation token.</summary>
public sealed class ObjectListingTests
{
    [Fact]
    public async Task A_listing_continues_after_its_last_key()
    {
        await using var service = await SimulatedHttpService.Start(http => http.Response.WriteAsync(
            http.Request.Query["start-after"] == "a" ? Page("b", isTruncated: false) : Page("a", isTruncated: true)));

        Assert.Equal(["a", "b"], await StoreAt(service).ListKeys("", maxKeys: 10));
    }

    [Fact]
    public async Task A_listing_that_repeats_its_page_throws_IOException()
    {
        await using var service = await SimulatedHttpService.Start(() => Page("a", isTruncated: true));

        await Assert.ThrowsAsync<IOException>(() => StoreAt(service).ListKeys("", maxKeys: 10));
        Assert.Equal(2, service.Requests.Count);
    }

    private static string Page(string key, bool isTruncated) => $"""
        <ListBucketResult xmlns="http://s3.amazonaws.com/doc/2006-03-01/">
          <IsTruncated>{(isTruncated ? "true" : "false")}</IsTruncated>
          <Contents><Key>{key}</Key></Contents>
        </ListBucketResult>
        """;

    internal static ObjectStore StoreAt(SimulatedHttpService service)
    {
        var access = Path.GetTempFileName();
        File.WriteAllText(access, "test-id\ntest-secret\n");
        var store = new ObjectStore(new Uri($"{service.Url}/bucket"), new DocumentOptions(), access);
        File.Delete(access);
        return store;
    }
}
