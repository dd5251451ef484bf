using Trading.Web.Onsite.Assist;

namespace Trading.Web.Tests.Onsite.Assist;

[Trait(TestTier.Name, TestTier.Quick)]
public sealed class ModelAddressTests
{
    [Theory]
    [InlineData("", "/v1/chat/completions")]
    [InlineData("/proxy/", "/proxy/v1/chat/completions")]
    [InlineData("/v1/", "/v1/chat/completions")]
    [InlineData("/api/paas/v4", "/api/paas/v4/chat/completions")]
    [InlineData("/own/chat/completions", "/own/chat/completions")]
    public void The_API_version_is_appended_to_the_model_URL_only_if_it_has_none(string configured, string expected) =>
        Assert.Equal($"http://v2{expected}", LanguageModelHttpClient.EndpointOf($"http://v2{configured}"));
}
