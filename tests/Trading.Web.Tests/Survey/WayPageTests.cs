using Trading.Web.Tests.Demo;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Survey;

/// <summary>What <see cref="EveryPageTests"/> asks, of the pages that only other ways of buying have.</summary>
[Collection(nameof(MethodsPlay))]
public sealed class WayPageTests(MethodsPlay play)
{
    [ChromiumFact]
    public void Each_is_opened_by_somebody_while_its_way_is_played()
    {
        Assert.True(play.Survey.Reached > 0);
        Assert.Empty(play.Survey.Unreached);
    }

    [ChromiumFact]
    public void None_fails_a_question_of_the_survey()
    {
        string[] complaints = [.. Enum.GetValues<Question>().SelectMany(question => play.Survey.About(question).Select(text => $"{question}: {text}"))];
        Assert.True(complaints.Length == 0, $"{complaints.Length} complaints:\n{string.Join('\n', complaints.Take(60))}");
    }
}
