using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.Mvc;

namespace Trading.Web.Tests.Manual;

[Trait(TestTier.Name, TestTier.Quick)]
public sealed class ProxySampleTests
{
    [Fact]
    public void The_sample_proxy_admits_the_largest_request_that_the_server_accepts()
    {
        var forms = typeof(ApiEndpointCatalog).Assembly.GetTypes()
            .SelectMany(type => type.GetCustomAttributes<RequestSizeLimitAttribute>())
            .Select(limit => ((IRequestSizeLimitMetadata)limit).MaxRequestBodySize!.Value);
        var largest = Math.Max(forms.Max(), ApiEndpointCatalog.All.Max(endpoint => endpoint.BodyLimit));
        var sample = File.ReadAllText(Path.Combine(GeneratedManualPage.Root, "deploy", "nginx.conf"));

        Assert.Contains($"client_max_body_size {largest >> 20}m;", sample, StringComparison.Ordinal);
    }
}
