using Microsoft.AspNetCore.Http;
using Trading.Web.Demo;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Tests.Demo;

[Trait(TestTier.Name, TestTier.Quick)]
public sealed class BrowserLanguageTests
{
    [Theory]
    [InlineData("", Language.Chinese)]
    [InlineData("*", Language.Chinese)]
    [InlineData("zh-CN,zh;q=0.9,en;q=0.8", Language.Chinese)]
    [InlineData("en;q=0.5,ZH-tw", Language.Chinese)]
    [InlineData("en-GB,zh;q=0.9", Language.English)]
    [InlineData("de,zh;q=0", Language.English)]
    public void The_demo_uses_the_browsers_preferred_language(string header, Language expected)
    {
        var request = new DefaultHttpContext().Request;
        request.Headers.AcceptLanguage = header;

        Assert.Equal(expected, new BrowserLanguage().For(request));
    }
}
