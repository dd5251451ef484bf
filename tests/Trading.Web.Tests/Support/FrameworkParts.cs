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
/// Parts of ASP.NET and Orleans that know types, views and the machine, and nothing of a centre. Each of hundreds of centres would study and compile
/// the same again: they have those of one application that never runs. The demos, and centres in processes of their own, make theirs.
/// </summary>
internal static class FrameworkParts
{
    private static readonly Type[] Parts =
    [
        typeof(IModelMetadataProvider), typeof(IViewCompilerProvider), typeof(IRazorViewEngine), typeof(IRazorPageActivator), typeof(ITagHelperFactory),
        typeof(TypeResolver), typeof(IEnvironmentStatisticsProvider),
    ];

    private static readonly Lazy<IServiceProvider> Owner = new(() =>
    {
        var builder = WebApplication.CreateBuilder(["--Logging:LogLevel:Default=Error"]);
        builder.Services.AddTradingPages();
        builder.AddGrainEngine();
        return builder.Build().Services;
    });

    public static void AddTo(WebApplicationBuilder builder)
    {
        foreach (var part in Parts.Where(part => builder.Services.Any(service => service.ServiceType == part)))
        {
            builder.Services.RemoveAll(part).AddSingleton(part, Owner.Value.GetRequiredService(part));
        }
    }
}
