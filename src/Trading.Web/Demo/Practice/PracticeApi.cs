using System.Collections.Immutable;
using Trading.Application.Platform;
using Trading.Grains.Shell;
using Trading.Web.Api;

namespace Trading.Web.Demo.Practice;

/// <summary>The buttons of the page /demo, for a program. In any other centre than a demo the endpoint finds nothing.</summary>
internal sealed class PracticeApi(TimeProvider clock) : IApiService
{
    public static ImmutableArray<ApiEndpoint> All { get; } =
    [
        ApiEndpoint.Post("play_practice", "/api/demo/practice", Access.Anybody, "让演示继续",
            "Advances the practice tender and the demo clock until the caller has to act; demo mode only.",
            ApiEndpoint.Use<PracticeApi>(api => api.Play))
            with { Content = typeof(PlayPractice), Answer = typeof(PracticeView) },
    ];

    private async Task<IResult> Play(ApiCall call)
    {
        var guide = call.Http.RequestServices.GetService<DemoGuide>() ?? throw new RefusedException(Problems.NotFound);
        var until = (await call.Body<PlayPractice>()).Until;
        var now = clock.GetUtcNow;
        return Answers.Json(await guide.PlayUntil(until) && guide.Tender is { } tender
            ? new PracticeView(IsBusy: false, now(), tender, DemoTender.Lot, guide.Next is { } step ? step.Gate : PracticeGate.End, guide.Failure)
            : new PracticeView(IsBusy: true, now()));
    }
}

/// <summary>How far the robots are to play.</summary>
/// <param name="Until">They pass earlier gates without waiting, and stop at this one, or at the next where this one does not come.
/// <c>bid</c> ends a tender that takes no more bids, and begins another.</param>
internal sealed record PlayPractice(PracticeGate Until);

/// <summary>Where the practice stands.</summary>
/// <param name="IsBusy">The robots are still at work: ask the same again. Nothing else is said but the time.</param>
/// <param name="Now">By the demo's clock.</param>
/// <param name="WaitsFor">Where the robots stand; absent where a step failed.</param>
/// <param name="Failure">Why a step was not done; asking again tries it again.</param>
internal sealed record PracticeView(
    bool IsBusy, DateTimeOffset Now, TenderId? Tender = null, LotId? Lot = null, PracticeGate? WaitsFor = null, string? Failure = null);
