using System.Text.Json;
using Trading.Grains.Shell;

namespace Trading.Web.Platform.Api;

/// <summary>Adapts a JSON response to the client of an earlier release (docs/reference/releases.md).</summary>
internal static class ReleasedClientResponse
{
    /// <summary>Returns the same response if the client can read it, or if no part of it can be omitted.</summary>
    public static IResult Adapt(IResult response, ApiEndpoint endpoint, HttpRequest request, bool servesSecondRelease)
    {
        if (ClientRelease.Of(request, servesSecondRelease) is not { } release
            || endpoint.Answer is not { } type
            || response is not IValueHttpResult { Value: { } value }
            || response is not IStatusCodeHttpResult { StatusCode: { } status })
        {
            return response;
        }

        var filter = new AddedValueFilter(release);
        var rejectsNewMembers = LegacyCliCompatibility.IsLegacyCli(request);
        if (!rejectsNewMembers && !filter.Affects(type))
        {
            return response;
        }

        var json = JsonSerializer.SerializeToNode(value, value.GetType(), GrainJson.Options);
        if (rejectsNewMembers)
        {
            LegacyCliCompatibility.TrimResponse(json, endpoint);
        }

        return filter.Apply(json, type) ? ApiResults.Json(json, status) : response;
    }
}
