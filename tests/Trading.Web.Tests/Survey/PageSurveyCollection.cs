namespace Trading.Web.Tests.Survey;

/// <summary>The tests that share one run of <see cref="PageSurveyScenario"/>.</summary>
[CollectionDefinition(nameof(PageSurveyFixture))]
public sealed class PageSurveyCollection : ICollectionFixture<PageSurveyFixture>;
