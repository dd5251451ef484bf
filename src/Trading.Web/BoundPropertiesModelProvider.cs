using System.Reflection;
using Microsoft.AspNetCore.Mvc.ApplicationModels;
using Microsoft.AspNetCore.Mvc.Controllers;
using Microsoft.AspNetCore.Mvc.ModelBinding;

namespace Trading.Web;

/// <summary>
/// Limits model binding to page properties that have a binding attribute. By default the framework analyses every property of every page,
/// which takes a tenth of the startup time.
/// </summary>
internal sealed class BoundPropertiesModelProvider(IPageApplicationModelPartsProvider framework) : IPageApplicationModelPartsProvider
{
    /// <summary>Installs the provider and disables controller discovery, since there are no controllers.</summary>
    public static void Use(IMvcBuilder pages)
    {
        var framework = pages.Services.Last(service => service.ServiceType == typeof(IPageApplicationModelPartsProvider)).ImplementationType!;
        pages.Services.AddSingleton<IPageApplicationModelPartsProvider>(
            services => new BoundPropertiesModelProvider((IPageApplicationModelPartsProvider)ActivatorUtilities.CreateInstance(services, framework)));
        foreach (var search in pages.PartManager.FeatureProviders.OfType<ControllerFeatureProvider>().ToArray())
        {
            pages.PartManager.FeatureProviders.Remove(search);
        }
    }

    public PagePropertyModel CreatePropertyModel(PropertyInfo propertyInfo) =>
        propertyInfo.GetCustomAttributes(inherit: true) is var attributes
        && attributes.Any(attribute => attribute is IBindingSourceMetadata or IModelNameProvider)
            ? framework.CreatePropertyModel(propertyInfo)
            : new PagePropertyModel(propertyInfo, attributes);

    public PageHandlerModel? CreateHandlerModel(MethodInfo method) => framework.CreateHandlerModel(method);

    public PageParameterModel CreateParameterModel(ParameterInfo parameter) => framework.CreateParameterModel(parameter);

    public bool IsHandler(MethodInfo methodInfo) => framework.IsHandler(methodInfo);
}
