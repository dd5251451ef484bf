using Trading.Application.Platform;
using Trading.Client.Messages;
using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Web.Api;

/// <summary>One row of the table <see cref="Acts"/>: everything that is said about an endpoint is said here once.</summary>
/// <param name="Name">Unique, snake_case; for an act the discriminator of its command.</param>
/// <param name="Method">GET, HEAD, POST or PATCH.</param>
/// <param name="Path">Route pattern below the root.</param>
/// <param name="Access">Who may call it.</param>
/// <param name="Chinese">What it does, for people.</param>
/// <param name="English">The same in English.</param>
/// <param name="Handle">Does it; refusals are returned or thrown as <see cref="RefusedException"/>.</param>
internal sealed record ApiEndpoint(
    string Name, string Method, string Path, Access Access, string Chinese, string English, Func<ApiCall, Task<IResult>> Handle)
{
    /// <summary>The JSON body it reads; null where it reads none.</summary>
    public Type? Content { get; init; }

    /// <summary>The JSON it answers; null where it answers bytes, text, or nothing with 204.</summary>
    public Type? Answer { get; init; }

    /// <summary>The media type of a body or answer that is not JSON.</summary>
    public string? MediaType { get; init; }

    /// <summary>What it may be beside <see cref="MediaType"/>.</summary>
    public IReadOnlyList<string> OtherMediaTypes { get; init; } = [];

    /// <summary>Headers that it reads, beside those of login and role.</summary>
    public IReadOnlyList<ApiHeader> RequestHeaders { get; init; } = [];

    /// <summary>Headers that it gives when it is done.</summary>
    public IReadOnlyList<ApiHeader> AnswerHeaders { get; init; } = [];

    /// <summary>Whether it answers 304 to who has the answer already.</summary>
    public bool HasETag { get; init; }

    /// <summary>Whether the endpoint may honour a Range header.</summary>
    public bool HasRanges { get; init; }

    /// <summary>Whether its <see cref="Answer"/> may come with 503.</summary>
    public bool AnswersUnavailable { get; init; }

    /// <summary>Whether it is mapped beside the table: then it is not counted, and its 404 has no code.</summary>
    public bool IsLive { get; init; }

    /// <summary>Of a stream of server-sent events: each event's name, and what its data is.</summary>
    public IReadOnlyList<(string Name, Type Data)> Events { get; init; } = [];

    /// <summary>Most bytes of a body; one more is refused with 413.</summary>
    public long BodyLimit { get; init; } = ApiLimits.JsonBytes;

    /// <summary>Query parameters: name and what it means.</summary>
    public IReadOnlyList<(string Name, string Meaning)> Query { get; init; } = [];

    /// <summary>
    /// Whether it ends or changes something for good and carries no signed statement of its own: then it needs a fresh
    /// step-up/1 signature (see <see cref="Trading.Web.Api.StepUpCheck"/>).
    /// </summary>
    public bool IsFinal { get; init; }

    /// <summary>The role of a caller who holds several permitted ones and names none; null to refuse such a call.</summary>
    public Role? DefaultRole { get; init; }

    /// <summary>Whether it begins new work, which is turned away while the <see cref="Backlog"/> is full.</summary>
    public bool YieldsToLoad { get; init; }

    /// <summary>Whether the request is a command with an idempotency key.</summary>
    public bool IsCommand => Content is { IsGenericType: true } body && body.GetGenericTypeDefinition() == typeof(ActRequest<>);

    /// <summary>Whether bids, decryption or offers depend on the endpoint, so that it never waits for read models.</summary>
    public bool IsTimeCritical { get => field || Rate == RateClass.Offer; init; }

    /// <summary>Which rate limit applies.</summary>
    public RateClass Rate { get; init; } = RateClass.Person;

    public static ApiEndpoint Get(
        string name, string path, Access access, string chinese, string english, Func<ApiCall, Task<IResult>> handle) =>
        new(name, "GET", path, access, chinese, english, handle);

    public static ApiEndpoint Post(
        string name, string path, Access access, string chinese, string english, Func<ApiCall, Task<IResult>> handle) =>
        new(name, "POST", path, access, chinese, english, handle);

    /// <summary>Declares a command whose endpoint chooses its target or builds its own response. Others use <see cref="CommandRoute"/>.</summary>
    /// <param name="place">The path before its name.</param>
    public static ApiEndpoint Act<TContent, TCommand>(string place, Func<ApiCall, Task<IResult>> handle)
    {
        var act = ActDefinition.Of(typeof(TCommand));
        return Post(act.Name, place + act.Name, Access.Of(act.By), act.Words.Chinese, act.Words.English, handle)
            with { Content = typeof(ActRequest<TContent>), Answer = typeof(ActAnswer), IsFinal = act.Words.IsFinal };
    }

    /// <summary>Serves an endpoint with a method of a class whose dependencies are injected.</summary>
    public static Func<ApiCall, Task<IResult>> Use<TApi>(Func<TApi, Func<ApiCall, Task<IResult>>> method)
        where TApi : IApiService => Use<TApi, IResult>(method);

    public static Func<ApiCall, Task<T>> Use<TApi, T>(Func<TApi, Func<ApiCall, Task<T>>> method)
        where TApi : IApiService => call => method(call.Http.RequestServices.GetRequiredService<TApi>())(call);
}

internal enum RateClass
{
    /// <summary>Counted by person where logged in, else by network address.</summary>
    Person,

    /// <summary>Offers of an auction: counted by person alone, so that one bidder's flood uses up nothing of those who share its address.</summary>
    Offer,

    /// <summary>Logging in and registering: counted by network address, and narrow.</summary>
    Door,
}
