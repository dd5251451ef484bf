using System.Text.Json;
using Trading.Parsing.Tests;
using Trading.Web.Tendering.Viewer.Ofd;

namespace Trading.Web.Tests.Tendering.Viewer;

public sealed class OfdFuzzTests(ITestOutputHelper output)
{
    [Fact]
    public Task Mutated_files_are_drawn_or_refused_without_an_exception() =>
        FuzzRun.Check([new("pages.ofd", ViewerSamples.Ofd(), Draw)], mutationsEach: 150, output.WriteLine);

    private static bool Draw(Stream file, string name)
    {
        object?[] responses =
        [
            OfdRenderer.Outline(file).Result, OfdRenderer.Texts(file, 0).Result,
            OfdRenderer.Draw(file, 0, default).Result, OfdRenderer.Draw(file, 1, default).Result,
        ];
        JsonSerializer.Serialize(Stream.Null, responses);
        return !responses.Contains(null);
    }
}
