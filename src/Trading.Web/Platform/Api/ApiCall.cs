using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Application.Platform;
using Trading.Grains.Parties;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Web.Identity;

namespace Trading.Web.Api;

/// <summary>One call of an endpoint whose access was checked already.</summary>
internal sealed class ApiCall(
    HttpContext http, ApiEndpoint endpoint, Actor? actor, ImmutableArray<Role> roles, InstalledCentres centres, AccessLog accessLog)
{
    public HttpContext Http => http;

    public ApiEndpoint Endpoint => endpoint;

    /// <summary>The centres that a route or query can name.</summary>
    public InstalledCentres Centres => centres;

    /// <summary>Its place among what the centre has to do; null where it takes none.</summary>
    public Backlog.Place? Place { get; set; }

    /// <summary>The caller in the one role in which this is done; null for a caller who is not logged in.</summary>
    public Actor? Caller => actor;

    /// <summary>The caller, where the endpoint lets nobody in without login.</summary>
    public Actor Actor => actor ?? throw new InvalidOperationException($"{endpoint.Name} has no caller.");

    /// <summary>All roles the caller holds.</summary>
    public ImmutableArray<Role> Roles => roles;

    /// <summary>For which centre each role is held, as the party's view has it.</summary>
    public CertificateView? Held { get; init; }

    /// <summary>The caller in another of its roles.</summary>
    public Actor As(Role role) => role == Actor.Role ? Actor : Actor with { Role = role, Centre = Held?.CentreOf(role) };

    /// <summary>The caller in each role that it holds; empty for an anonymous caller.</summary>
    public IEnumerable<Actor> InEachRole => roles.Select(As);

    /// <summary>Returns 404 unless the route's tender exists and the caller belongs to its <see cref="TenderAudience"/>.</summary>
    public async Task<TenderView> RequireTenderAudience(IGrainFactory grains) =>
        await grains.GetGrain<ITenderGrain>(Tender.Value).View() is { } tender && TenderAudience.Includes(tender, Actor)
            ? tender : throw new RefusedException(Problems.NotFound);

    public CancellationToken Aborted => http.RequestAborted;

    public TenderId Tender => Route("tender", TenderId.Create);

    public LotId Lot => Route("lot", LotId.Create);

    /// <summary>The region whose pool of experts or agencies is meant.</summary>
    public string Pool => Route("pool", text => TextId.Check(text, 64, "pool"));

    public async Task<T> Body<T>() => JsonBody.Parse<T>(await JsonBytes());

    /// <summary>Records, before it is given, that restricted content goes to the caller.</summary>
    public ValueTask Viewed(TenderId? tender, LotId? lot, Digest content) => accessLog.Record(
        http, new Person(Actor.Party, Actor.Certificate),
        new AccessEvent.ContentViewed(Actor.Role, endpoint.Name, tender?.Value, lot?.Value, content) { At = default });

    /// <summary>A path parameter, read by its own rule; a malformed one is 400 and names what was expected.</summary>
    public T Route<T>(string name, Func<string, T> read) =>
        Parse($"path/{name}", http.Request.RouteValues[name] as string ?? "", read);

    public T Parse<T>(string place, string text, Func<string, T> read)
    {
        try
        {
            return read(text);
        }
        catch (FormatException e)
        {
            throw new RefusedException(Problems.Malformed(place, e.Message));
        }
    }

    public Digest RouteDigest(string name) => Route(name, Digest.Parse);

    public string? Query(string name) => http.Request.Query.TryGetValue(name, out var values) && values.Count == 1 ? values[0] : null;

    /// <summary>The body as it came.</summary>
    public async Task<byte[]> Bytes()
    {
        if (endpoint.BodyLimit > ApiLimits.JsonBytes)
        {
            Answers.LimitBody(http, endpoint.BodyLimit);
        }

        Place?.Dispose();
        var bytes = await JsonBody.ReadBytes(http.Request.BodyReader, endpoint.BodyLimit, Aborted);
        Place?.Take();
        return bytes;
    }

    public Task<byte[]> JsonBytes() => http.Request.HasJsonContentType() ? Bytes() : throw new RefusedException(Problems.MediaType("application/json"));
}
