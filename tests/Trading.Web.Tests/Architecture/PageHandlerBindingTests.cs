using Microsoft.AspNetCore.Mvc.ModelBinding;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Web.Exchange;

namespace Trading.Web.Tests.Architecture;

[Trait(TestTier.Name, TestTier.Quick)]
public sealed class PageHandlerBindingTests
{
    /// <summary>Razor Pages stores the page's path in the route value <c>page</c>, which takes precedence over the query string.</summary>
    [Fact]
    public void Every_handler_parameter_named_page_declares_its_binding_source()
    {
        var parameters = typeof(ExchangeModel).Assembly.GetTypes().Where(type => type.IsSubclassOf(typeof(PageModel)))
            .SelectMany(type => type.GetMethods()).Where(method => method.Name.StartsWith("On", StringComparison.Ordinal))
            .SelectMany(method => method.GetParameters()).Where(parameter => parameter.Name == "page").ToArray();

        Assert.NotEmpty(parameters);
        Assert.All(parameters, parameter => Assert.True(
            parameter.GetCustomAttributes(inherit: true).OfType<IBindingSourceMetadata>().Any(),
            $"{parameter.Member.DeclaringType}.{parameter.Member.Name} needs [FromQuery] or [FromForm] on its page parameter."));
    }
}
