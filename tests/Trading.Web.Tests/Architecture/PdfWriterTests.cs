using Mono.Cecil;

namespace Trading.Web.Tests.Architecture;

[Trait(TestTier.Name, TestTier.Quick)]
public sealed class PdfWriterTests
{
    /// <summary>
    /// Trading.Demo is expected to use the PDF writer of Trading.Evaluation, to imitate files from a bidder's own
    /// software. Finding that use proves that the check works.
    /// </summary>
    [Fact]
    public void The_server_and_the_cli_do_not_use_the_pdf_writer_of_the_evaluation_library()
    {
        string[] assemblies = ["Trading.Web", "Trading.Application", "Trading.Silo", "Trading.Grains", "trading", "Trading.Demo"];

        Assert.Equal(["Trading.Demo"], assemblies.Where(name =>
        {
            using var module = ModuleDefinition.ReadModule(Path.Combine(AppContext.BaseDirectory, name + ".dll"));
            return module.GetTypeReferences().Any(type => type.FullName.StartsWith("Trading.Evaluation.Printing.Pdf", StringComparison.Ordinal));
        }));
    }
}
