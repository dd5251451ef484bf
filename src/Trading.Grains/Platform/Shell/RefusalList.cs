using System.Collections.Immutable;
using System.Runtime.CompilerServices;

namespace Trading.Grains.Shell;

/// <summary>
/// Declares the refusals of one class, with a method for each <see cref="RefusalKind"/>. Keep the list in a static
/// field, where the server finds it. The code of a refusal is the name of the field that it initializes. Pass
/// <c>releasedStatus</c> only for a code that was released with another status than its kind's.
/// </summary>
public sealed class RefusalList
{
    private readonly List<Refusal> _inOrder = [];
    private readonly List<RefusalDefinition> _definitions = [];

    /// <summary>Whether only pages show these refusals, so that the API does not list their codes.</summary>
    public bool IsOnlyForPages { get; init; }

    /// <summary>The declared and included refusals, in order of precedence.</summary>
    public ImmutableArray<Refusal> InOrder => [.. _inOrder];

    public ImmutableArray<RefusalDefinition> Definitions => [.. _definitions];

    /// <summary>Gives a refusal that is declared elsewhere the next place in the order of precedence.</summary>
    public Refusal Include(Refusal shared)
    {
        _inOrder.Add(shared);
        return shared;
    }

    /// <inheritdoc cref="RefusalKind.BadRequest"/>
    public Refusal BadRequest(
        string english, string chinese, string? article = null, Advice? advice = null, int? releasedStatus = null,
        [CallerMemberName] string code = "") =>
        Add(RefusalKind.BadRequest, Refusal.Of(code, english, chinese, article), advice, releasedStatus);

    /// <inheritdoc cref="RefusalKind.Unauthenticated"/>
    public Refusal Unauthenticated(
        string english, string chinese, string? article = null, Advice? advice = null, int? releasedStatus = null,
        [CallerMemberName] string code = "") =>
        Add(RefusalKind.Unauthenticated, Refusal.Of(code, english, chinese, article), advice, releasedStatus);

    /// <inheritdoc cref="RefusalKind.Forbidden"/>
    public Refusal Forbidden(
        string english, string chinese, string? article = null, Advice? advice = null, int? releasedStatus = null,
        [CallerMemberName] string code = "") =>
        Add(RefusalKind.Forbidden, Refusal.Of(code, english, chinese, article), advice, releasedStatus);

    /// <inheritdoc cref="RefusalKind.NotFound"/>
    public Refusal NotFound(
        string english, string chinese, string? article = null, Advice? advice = null, int? releasedStatus = null,
        [CallerMemberName] string code = "") =>
        Add(RefusalKind.NotFound, Refusal.Of(code, english, chinese, article), advice, releasedStatus);

    /// <inheritdoc cref="RefusalKind.Conflict"/>
    public Refusal Conflict(
        string english, string chinese, string? article = null, Advice? advice = null, int? releasedStatus = null,
        [CallerMemberName] string code = "") =>
        Add(RefusalKind.Conflict, Refusal.Of(code, english, chinese, article), advice, releasedStatus);

    /// <inheritdoc cref="RefusalKind.Gone"/>
    public Refusal Gone(
        string english, string chinese, string? article = null, Advice? advice = null, int? releasedStatus = null,
        [CallerMemberName] string code = "") =>
        Add(RefusalKind.Gone, Refusal.Of(code, english, chinese, article), advice, releasedStatus);

    /// <inheritdoc cref="RefusalKind.TooLarge"/>
    public Refusal TooLarge(
        string english, string chinese, string? article = null, Advice? advice = null, int? releasedStatus = null,
        [CallerMemberName] string code = "") =>
        Add(RefusalKind.TooLarge, Refusal.Of(code, english, chinese, article), advice, releasedStatus);

    /// <inheritdoc cref="RefusalKind.UnsupportedMediaType"/>
    public Refusal UnsupportedMediaType(
        string english, string chinese, string? article = null, Advice? advice = null, int? releasedStatus = null,
        [CallerMemberName] string code = "") =>
        Add(RefusalKind.UnsupportedMediaType, Refusal.Of(code, english, chinese, article), advice, releasedStatus);

    /// <inheritdoc cref="RefusalKind.Invalid"/>
    public Refusal Invalid(
        string english, string chinese, string? article = null, Advice? advice = null, int? releasedStatus = null,
        [CallerMemberName] string code = "") =>
        Add(RefusalKind.Invalid, Refusal.Of(code, english, chinese, article), advice, releasedStatus);

    /// <inheritdoc cref="RefusalKind.NeedsSignature"/>
    public Refusal NeedsSignature(
        string english, string chinese, string? article = null, Advice? advice = null, int? releasedStatus = null,
        [CallerMemberName] string code = "") =>
        Add(RefusalKind.NeedsSignature, Refusal.Of(code, english, chinese, article), advice, releasedStatus);

    /// <inheritdoc cref="RefusalKind.Throttled"/>
    public Refusal Throttled(
        string english, string chinese, string? article = null, Advice? advice = null, int? releasedStatus = null,
        [CallerMemberName] string code = "") =>
        Add(RefusalKind.Throttled, Refusal.Of(code, english, chinese, article), advice, releasedStatus);

    /// <inheritdoc cref="RefusalKind.Failed"/>
    public Refusal Failed(
        string english, string chinese, string? article = null, Advice? advice = null, int? releasedStatus = null,
        [CallerMemberName] string code = "") =>
        Add(RefusalKind.Failed, Refusal.Of(code, english, chinese, article), advice, releasedStatus);

    /// <inheritdoc cref="RefusalKind.UpstreamFailed"/>
    public Refusal UpstreamFailed(
        string english, string chinese, string? article = null, Advice? advice = null, int? releasedStatus = null,
        [CallerMemberName] string code = "") =>
        Add(RefusalKind.UpstreamFailed, Refusal.Of(code, english, chinese, article), advice, releasedStatus);

    /// <inheritdoc cref="RefusalKind.Unavailable"/>
    public Refusal Unavailable(
        string english, string chinese, string? article = null, Advice? advice = null, int? releasedStatus = null,
        [CallerMemberName] string code = "") =>
        Add(RefusalKind.Unavailable, Refusal.Of(code, english, chinese, article), advice, releasedStatus);

    private Refusal Add(RefusalKind kind, Refusal refusal, Advice? advice, int? releasedStatus)
    {
        _definitions.Add(new(refusal, kind, releasedStatus ?? (int)kind, advice));
        return Include(refusal);
    }
}
