using System.Reflection;
using Trading.Application.Platform;
using Trading.Grains.Shell;

namespace Trading.Web.Platform.Api;

internal static class DeclaredRefusals
{
    private static readonly Lazy<RefusalCatalog> Declared = new(() => new(
        typeof(Refusal).Assembly, Assembly.Load("Trading.Silo"), typeof(ApiRefusals).Assembly,
        typeof(DeclaredRefusals).Assembly));

    /// <summary>Every refusal that the API can return.</summary>
    public static RefusalCatalog Catalog => Declared.Value;
}
