using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using Trading.Application.Pipeline;
using Trading.Application.Platform;
using Trading.Application.Platform.Inboxes;
using Trading.Grains.Shell;
using Trading.Web.Tests.Manual;

namespace Trading.Web.Tests.Application;

[Trait(TestTier.Name, TestTier.Quick)]
public sealed class ApplicationLayerTests
{
    private static readonly Assembly Layer = typeof(CommandPipeline).Assembly;

    [Fact]
    public void The_application_layer_does_not_use_ASP_NET() =>
        Assert.DoesNotContain(Layer.GetReferencedAssemblies(), one => one.Name!.StartsWith("Microsoft.AspNetCore", StringComparison.Ordinal));

    [Fact]
    public void No_use_case_injects_a_read_model_or_a_service_provider() => Assert.Empty(
        from type in Layer.GetTypes()
        from parameter in type.GetConstructors().SelectMany(constructor => constructor.GetParameters())
        let mayLag = parameter.ParameterType.IsAssignableTo(typeof(IReadModel))
            || parameter.ParameterType.GenericTypeArguments.Append(parameter.ParameterType).Any(IsPageQuery)
        where (mayLag && !IsPageQuery(type)) || parameter.ParameterType == typeof(IServiceProvider)
        select $"{type.Name}({parameter.ParameterType.Name})");

    [Fact]
    public void A_page_query_neither_handles_nor_sends_commands() => Assert.Empty(
        from type in Layer.GetTypes().Where(IsPageQuery)
        let parameters = type.GetConstructors().SelectMany(constructor => constructor.GetParameters())
        from used in type.GetInterfaces().Concat(parameters.Select(parameter => parameter.ParameterType))
        where used.Namespace == typeof(CommandPipeline).Namespace
        select $"{type.Name}: {used.Name}");

    [Fact]
    public void No_inbox_source_is_in_the_web_project() =>
        Assert.DoesNotContain(typeof(CentreHostBuilder).Assembly.GetTypes(), type => type.IsAssignableTo(typeof(IInboxSource)));

    [Fact]
    public void The_web_project_never_sends_a_command_to_a_grain_itself()
    {
        using var file = new PEReader(File.OpenRead(typeof(CentreHostBuilder).Assembly.Location));
        var metadata = file.GetMetadataReader();
        var used = metadata.TypeReferences.Select(type => metadata.GetString(metadata.GetTypeReference(type).Name)).ToList();

        Assert.Contains(nameof(CommandPipeline), used);
        Assert.Empty(used.Intersect([nameof(GrainCommandExtensions), nameof(IPendingCommandStore), typeof(IDecidingGrain<>).Name]));
    }

    [Fact]
    public void Application_feature_folders_have_the_same_names_as_those_in_Grains()
    {
        static IEnumerable<string?> Folders(string project) =>
            Directory.GetDirectories(Path.Combine(GeneratedManualPage.Root, "src", project)).Select(Path.GetFileName);

        Assert.Equal("Pipeline", Assert.Single(Folders("Trading.Application").Except(Folders("Trading.Grains"))));
    }

    private static bool IsPageQuery(Type type) => type.IsAssignableTo(typeof(IPageQuery));
}
