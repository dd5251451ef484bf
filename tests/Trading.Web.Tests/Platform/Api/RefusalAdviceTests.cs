using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Api;

namespace Trading.Web.Tests.Platform.Api;

[Trait(TestTier.Name, TestTier.Quick)]
public sealed class RefusalAdviceTests
{
    [Fact]
    public void A_refusal_without_advice_of_its_own_gets_the_default_advice_for_its_HTTP_status()
    {
        Assert.Null(RefusalAdvice.Of(TenderRefusal.NewBidRequired));
        Assert.Contains("安全管理员", RefusalAdvice.Of(TenderRefusal.RoleNotAllowed)!.Chinese, StringComparison.Ordinal);
        Assert.Contains("联系交易中心", RefusalAdvice.Of(TenderRefusal.TooManyCustodyTests with { Code = "Unlisted" })!.Chinese, StringComparison.Ordinal);
    }

    [Fact]
    public void Every_conflict_refusal_has_specific_advice_instead_of_the_generic_text()
    {
        var generic = RefusalAdvice.Of(TenderRefusal.TooManyCustodyTests with { Code = "Unlisted" });
        Refusal[] all = [.. DeclaredRefusals.Catalog.All.Select(definition => definition.Refusal)];

        Assert.Contains(all, refusal => refusal.Code == "DepositIsFrozen");
        Assert.All(all, refusal => Assert.False(RefusalAdvice.Of(refusal) == generic, $"{refusal.Code} needs advice: {refusal.Chinese}"));
    }

    [Theory]
    [InlineData("Accept", true)]
    [InlineData(ApiRouteMapper.RoleHeader, false)]
    public async Task A_refusal_includes_advice_unless_the_request_comes_from_the_first_release_of_the_client(string header, bool hasAdvice)
    {
        await using var services = new ServiceCollection().AddLogging().BuildServiceProvider();
        using var body = new MemoryStream();
        var http = new DefaultHttpContext { RequestServices = services, Response = { Body = body }, Request = { Headers = { [header] = "any" } } };

        await ApiResults.Refused(TenderRefusal.MandateMissing).ExecuteAsync(http);

        Assert.Equal((403, hasAdvice), (http.Response.StatusCode, body.ToArray().AsSpan().IndexOf("The tenderee can sign a mandate"u8) >= 0));
    }
}
