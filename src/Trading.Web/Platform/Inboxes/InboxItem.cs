using System.Collections.Immutable;
using Trading.Grains.Shell;
using Trading.Web.Resources;

namespace Trading.Web.Inboxes;

/// <summary>One thing that waits for one person. Its words are Chinese, and looked up in the texts where it is shown.</summary>
/// <param name="Command">The act by which it is done, as the interface names it; where none does it, a name of that form.</param>
/// <param name="Address">The page on which it is done.</param>
internal sealed record InboxItem(string Command, Role Role, InboxMatter Matter, string Title, string Address)
{
    /// <summary>What tells it from others of the same act in its matter, such as a lot or a bidder's number.</summary>
    public string? Part { get; init; }

    /// <summary>Unique in an inbox, and the same for as long as it waits.</summary>
    public string Key => $"{Command}-{Matter.Id}-{Part ?? "0"}-{Role}".ToLowerInvariant();

    /// <summary>Other acts by which it is done, as a refusal settles an application.</summary>
    public ImmutableArray<string> Or { get; init; } = [];

    /// <summary>Whether it may be done but need not; it is not counted then.</summary>
    public bool IsOptional { get; init; }

    /// <summary>What is said of one that is not counted; looked up in the texts.</summary>
    public string Mark { get; init; } = "选办";

    /// <summary>Until when it is to be done, exclusive; null where no clock runs.</summary>
    public DateTimeOffset? Due { get; init; }

    /// <summary>Why the rules would refuse it now; null where it can be done.</summary>
    public InboxWait? Wait { get; init; }

    /// <summary>Whether the person has to do it, and can now.</summary>
    public bool IsWaiting => !IsOptional && Wait is null;

    /// <summary>What fills {0} in the title; looked up as well.</summary>
    public string? TitleWord { get; init; }

    /// <summary>What the person should know first.</summary>
    public string? Sentence { get; init; }

    /// <summary>What the link to its page says; null where nothing can be done on a page.</summary>
    public string? Button { get; init; } = "去办理";

    /// <summary>Names and reasons as people wrote them; never looked up.</summary>
    public string? Detail { get; init; }

    public string? Article { get; init; }

    /// <summary>How many of the same stand behind it; null where it is one thing.</summary>
    public int? Count { get; init; }

    /// <summary>Its title in the viewer's language, and in the words of its way of buying.</summary>
    public string TitleIn(Texts texts) => TitleWord is null ? Matter.WordsIn(texts)[Title] : texts[Title, texts[TitleWord]];

    /// <summary>The Chinese name of its role, which differs for a bidder in an auction.</summary>
    public string RoleName => Role == Role.Bidder && Matter.Kind == MatterKind.Auction ? "竞买人" : Components.RoleWords.Of(Role);

    public bool IsDoneBy(string command) => Command == command || Or.Contains(command);
}

/// <summary>What holds an item, in the words of the refusal that it would meet.</summary>
/// <param name="From">From when it can be done; null where that depends on somebody's act.</param>
internal sealed record InboxWait(string Chinese, string English, DateTimeOffset? From = null)
{
    public static InboxWait Of(Refusal refusal, DateTimeOffset? from = null) => new(refusal.Chinese, refusal.English, from);

    public string In(Texts texts) => texts.IsEnglish ? English : Chinese;
}
