using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Survey;

/// <summary>
/// Pages offer only actions that the viewer may perform. At each stage of a tender, every role follows its links and tries every
/// form and button. A refusal for missing input is acceptable; one for missing permission is not.
/// </summary>
[Collection(nameof(PageSurveyFixture))]
public sealed class OfferedActionsTests(PageSurveyFixture survey)
{
    [ChromiumFact]
    public void No_user_is_offered_an_action_without_permission_for_it()
    {
        var viewers = survey.Actions.Crawlers;
        string[] faults = [.. viewers.Values.SelectMany(one => one.Faults).Distinct().Order(StringComparer.Ordinal)];
        Assert.True(faults.Length == 0, string.Join('\n', faults));

        // Require a minimum number of pages and actions, so that a crawler that could open almost nothing does not
        // pass.
        Assert.All(viewers, one => Assert.True(one.Value.Opened > 20, $"{one.Key} saw {one.Value.Opened} pages"));
        Assert.True(viewers.Values.Sum(one => one.Tried) > 150);
    }
}
