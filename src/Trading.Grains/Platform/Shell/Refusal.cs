using System.Collections.Immutable;

namespace Trading.Grains.Shell;

/// <summary>
/// Why a command was refused: a result, not an exception. Each grain declares its refusals in order of precedence.
/// </summary>
/// <param name="Code">A permanent code, such as <c>DeadlinePassed</c>.</param>
/// <param name="English">The English message.</param>
/// <param name="Chinese">The Chinese message.</param>
/// <param name="Article">The basis in law or the specification, if any.</param>
[method: Obsolete("Declare a refusal with its kind, through a RefusalList.")]
public sealed record Refusal(string Code, string English, string Chinese, string? Article = null)
{
    /// <summary>Named details of the refusal, such as expected and actual values. They never contain secrets.</summary>
    public ImmutableSortedDictionary<string, string> Facts { get; init; } =
        ImmutableSortedDictionary<string, string>.Empty;

    /// <summary>Returns a copy of the refusal with one named detail added to <c>Facts</c>.</summary>
    public Refusal With(string name, object? value) => this with
    {
        Facts = Facts.SetItem(name, Convert.ToString(value, System.Globalization.CultureInfo.InvariantCulture) ?? ""),
    };

    /// <summary>Creates the texts alone, for <see cref="RefusalList"/> and the causes of a void draw.</summary>
#pragma warning disable CS0618
    internal static Refusal Of(string code, string english, string chinese, string? article) =>
        new(code, english, chinese, article);
#pragma warning restore CS0618
}
