using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Survey;

/// <summary>
/// Checks that apply to every page. Pages are discovered automatically and opened by the roles they are for. If TRADING_PICTURES
/// is set, screenshots and findings are saved there.
/// </summary>
[Collection(nameof(PageSurveyFixture))]
public sealed class EveryPageTests(PageSurveyFixture survey)
{
    [ChromiumFact]
    public void Every_page_can_be_opened_by_some_user_at_some_stage_of_the_scenario()
    {
        Assert.True(survey.Reached > 15, $"only {survey.Reached} pages");
        Assert.True(survey.Unreached.Length == 0, $"Pages that Survey/PageSurveyScenario.cs does not set up: {string.Join(", ", survey.Unreached)}");
    }

    [ChromiumFact]
    public void No_page_breaks_an_accessibility_rule() => AssertNoFindings(PageCheckKind.Rules);

    [ChromiumFact]
    public void Every_page_has_title_heading_language_and_labels_and_none_scrolls_sideways() => AssertNoFindings(PageCheckKind.Frame);

    [ChromiumFact]
    public void Every_control_is_reachable_by_keyboard_in_order_with_visible_focus() => AssertNoFindings(PageCheckKind.Keyboard);

    [ChromiumFact]
    public void Every_page_can_be_read_without_script() => AssertNoFindings(PageCheckKind.WithoutScript);

    [ChromiumFact]
    public void An_English_page_shows_Chinese_only_in_user_data() => AssertNoFindings(PageCheckKind.English);

    [ChromiumFact]
    public void A_Chinese_page_shows_no_internal_code_or_English_message() => AssertNoFindings(PageCheckKind.Chinese);

    [ChromiumFact]
    public void Every_page_of_a_tender_shows_its_stage() => AssertNoFindings(PageCheckKind.Stages);

    [ChromiumFact]
    public void No_page_has_an_error_in_its_script() => AssertNoFindings(PageCheckKind.Script);

    [ChromiumFact]
    public void Printed_pages_are_not_cut_off_and_have_no_controls_or_dark_backgrounds()
    {
        Assert.True(survey.PrintableViews > 12, $"only {survey.PrintableViews} papers");
        AssertNoFindings(PageCheckKind.Print);
    }

    private void AssertNoFindings(PageCheckKind kind)
    {
        var findings = survey.FindingsOf(kind);
        Assert.True(findings.Length == 0, $"{findings.Length} complaints:\n{string.Join('\n', findings.Take(60))}");
    }
}
