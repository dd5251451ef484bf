using Mono.Cecil;

namespace Trading.Web.Tests.Architecture;

/// <summary>
/// A cast to decimal keeps the binary noise of a floating-point number, so 1,999.30 yuan would not equal itself. The
/// banned-API analyzer does not see the language's own casts, so this test reads the compiled code.
/// </summary>
[Trait(TestTier.Name, TestTier.Quick)]
public sealed class DecimalConversionTests
{
    [Fact]
    public void No_product_code_casts_a_floating_point_number_to_decimal()
    {
        var assemblies = Directory.GetFiles(AppContext.BaseDirectory, "?rading*.dll")
            .Where(path => !path.EndsWith(".Tests.dll", StringComparison.Ordinal)).ToList();

        Assert.Contains(assemblies, path => Path.GetFileName(path) == "Trading.Evaluation.dll");
        Assert.DoesNotContain(assemblies, HasConversion);
    }

    [Fact]
    public void The_search_finds_the_cast_in_a_library_that_has_one() =>
        Assert.True(HasConversion(Path.Combine(AppContext.BaseDirectory, "ClosedXML.dll")));

    private static bool HasConversion(string path)
    {
        using var module = ModuleDefinition.ReadModule(path);
        return module.GetMemberReferences().OfType<MethodReference>().Any(method =>
            (method.DeclaringType.FullName == "System.Decimal" || method.ReturnType.FullName == "System.Decimal")
            && method.Parameters.Any(parameter => parameter.ParameterType.FullName is "System.Double" or "System.Single"));
    }
}
