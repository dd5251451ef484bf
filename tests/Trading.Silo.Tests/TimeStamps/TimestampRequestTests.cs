using Trading.Silo.TimeStamps;

namespace Trading.Silo.Tests.TimeStamps;

public sealed class TimestampRequestTests
{
    /// <summary>The credentials and their headers are the examples of RFC 7617, sections 2 and 2.1.</summary>
    [Theory]
    [InlineData("Aladdin:open%20sesame@", "Basic QWxhZGRpbjpvcGVuIHNlc2FtZQ==")]
    [InlineData("test:123%C2%A3@", "Basic dGVzdDoxMjPCow==")]
    [InlineData("", null)]
    public void Credentials_in_the_address_are_sent_only_in_the_authorization_header(string credentials, string? header)
    {
        using var message = TimestampClient.MessageTo(new Uri($"https://{credentials}tsa.example:8443/tsa?a=1"), [1]);

        Assert.Equal(header, message.Headers.Authorization?.ToString());
        Assert.Equal("https://tsa.example:8443/tsa?a=1", message.RequestUri!.AbsoluteUri);
        Assert.Equal("application/timestamp-query", message.Content!.Headers.ContentType!.MediaType);
    }
}
