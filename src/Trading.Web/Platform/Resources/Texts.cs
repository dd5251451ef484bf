using System.Collections.Frozen;
using System.Globalization;
using System.Resources;
using Trading.Grains.Law;

namespace Trading.Web.Resources;

/// <summary>
/// The words of the pages. A page writes its Chinese text; the <c>*.en.resx</c> files in the areas hold the English
/// under the Chinese as its name. A missing English text shows the Chinese, and a test finds it.
/// </summary>
public sealed class Texts
{
    private static readonly FrozenDictionary<string, string> English = LoadEnglish();

    public Texts(IHttpContextAccessor accessor)
        : this(accessor.HttpContext?.Items[typeof(Language)] as Language? ?? Language.Chinese)
    {
    }

    internal Texts(Language language) => Language = language;

    public Language Language { get; }

    public bool IsEnglish => Language == Language.English;

    /// <summary>Of which kind of transaction the page speaks; a page about one tender sets it.</summary>
    public TransactionKind Kind { get; set; }

    /// <summary>By which method one buys there.</summary>
    public ProcurementMethod Method { get; set; }

    /// <summary>The text in the viewer's language, and in the words of the kind of transaction and its method.</summary>
    public string this[string chinese]
    {
        get
        {
            var text = IsEnglish && English.TryGetValue(chinese, out var english) ? english : chinese;
            return ShortlistWords.Of(Kind.IsProcurement() ? MethodWords.Of(ProcurementWords.Of(text, IsEnglish), Method, IsEnglish) : text, Method, IsEnglish);
        }
    }

    /// <summary>The text with its placeholders {0}, {1} … filled.</summary>
    public string this[string chinese, params object[] values] =>
        string.Format(CultureInfo.InvariantCulture, this[chinese], values);

    /// <summary>The article for works that a page names, or what holds in its place.</summary>
    public string Article(string works) => MethodWords.ArticleFor(Method, ProcurementWords.ArticleFor(Kind, works));

    /// <summary>The same language for a kind of transaction: of one row among those of others.</summary>
    public Texts Of(TransactionKind kind, ProcurementMethod method = ProcurementMethod.OpenTender) =>
        kind == Kind && method == Method ? this : new Texts(Language) { Kind = kind, Method = method };

    /// <summary>The same by the kind's name, as lists have it: <c>procurement</c>.</summary>
    public Texts Of(string kind) => Of(Enum.TryParse<TransactionKind>(kind, ignoreCase: true, out var known) ? known : default);

    internal static bool HasEnglish(string chinese) => English.ContainsKey(chinese);

    internal static IEnumerable<string> EnglishNames => English.Keys;

    /// <summary>One file of English for each area of pages; a text of two areas may stand in both.</summary>
    private static FrozenDictionary<string, string> LoadEnglish() =>
        typeof(Texts).Assembly.GetManifestResourceNames()
            .Where(name => name.EndsWith(".en.resources", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal)
            .SelectMany(Load)
            .DistinctBy(entry => entry.Key)
            .ToFrozenDictionary(StringComparer.Ordinal);

    private static List<KeyValuePair<string, string>> Load(string name)
    {
        using var stream = typeof(Texts).Assembly.GetManifestResourceStream(name)
            ?? throw new InvalidOperationException($"The English texts {name} are not embedded in the assembly.");
        using var reader = new ResourceReader(stream);
        return [.. reader.Cast<System.Collections.DictionaryEntry>().Select(e => KeyValuePair.Create((string)e.Key, (string)e.Value!))];
    }
}
