using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Mvc.ModelBinding;
using Microsoft.AspNetCore.Mvc.Razor;
using Microsoft.AspNetCore.Mvc.Razor.Compilation;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Orleans.Serialization.TypeSystem;
using Orleans.Statistics;
using Trading.Silo.Engines;

namespace Trading.Web.Tests.Support;

/// <summary>
/// Shares ASP.NET and Orleans services that hold no per-server state among hundreds of test servers, to avoid repeating
/// reflection and compilation. The instances come from one application that is built but never started. Demos and
/// servers in separate processes do not share them.
/// </summary>
internal static class SharedHostingServices
{
    private static readonly Type[] SharedTypes =
    [
        typeof(IModelMetadataProvider), typeof(IViewCompilerProvider), typeof(IRazorViewEngine), typeof(IRazorPageActivator), typeof(ITagHelperFactory),
        typeof(TypeResolver), typeof(TypeConverter), typeof(IEnvironmentStatisticsProvider),
    ];

    private static readonly Lazy<IServiceProvider> Owner = new(() =>
    {
        var builder = WebApplication.CreateBuilder(["--Logging:LogLevel:Default=Error"]);
        builder.Services.AddTradingPages();
        builder.AddOrleansGrains();
        return builder.Build().Services;
    });

    public static void AddTo(WebApplicationBuilder builder)
    {
        foreach (var type in SharedTypes.Where(type => builder.Services.Any(service => service.ServiceType == type)))
        {
            builder.Services.RemoveAll(type).AddSingleton(type, Owner.Value.GetRequiredService(type));
        }
    }
}
