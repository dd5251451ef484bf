using Trading.Application.Platform;
using Trading.Application.Platform.Inboxes;
using Trading.Evaluation.Tables;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Platform.Inboxes;

/// <summary>Formats an inbox as localized rows of text, which search and export share.</summary>
internal static class InboxTable
{
    /// <summary>The maximum length of the search text in characters.</summary>
    public const int MaxSearchLength = 100;

    /// <summary>Returns the items whose row contains every search word, ignoring case and character width.</summary>
    public static IEnumerable<InboxItem> Find(IEnumerable<InboxItem> items, string search, PageLocalizer texts)
    {
        var words = ToHalfWidth(search).Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return words.Length == 0 ? items
            : items.Where(item =>
                ToHalfWidth(string.Join(' ', Row(item, texts))) is var row
                && words.All(word => row.Contains(word, StringComparison.OrdinalIgnoreCase)));
    }

    /// <summary>Builds the table for exporting inbox items.</summary>
    /// <param name="origin">The origin that makes each item's URL absolute.</param>
    public static TableFile Of(IEnumerable<InboxItem> items, string origin, PageLocalizer texts) => new(
        texts["待办"],
        [
            texts["事项"], texts["类别"], texts["编号"], texts["名称"], texts["说明"], texts["角色"], texts["状态"], texts["期限（北京时间）"], texts["何时可办"], texts["数量"],
            texts["办理地址"],
        ],
        [.. items.Select(item => (IReadOnlyList<object?>)[.. Row(item, texts), item.Count, origin + item.Address])]);

    private static string?[] Row(InboxItem item, PageLocalizer texts) =>
    [
        item.TitleIn(texts), texts[item.Matter.Word], item.Matter.Number, item.Matter.Name, item.Detail, item.Matter.LocalizerFor(texts)[item.RoleName],
        item.Wait is not null ? texts["还不能办"] : item.IsOptional ? texts[item.Mark] : texts["须办理"],
        item.Due is { } due ? BeijingTime.Deadline(due, texts.IsEnglish) : null,
        item.Wait is not { } wait ? null : wait.From is { } from ? BeijingTime.Second(from) : wait.InTermsOf(item.Matter.LocalizerFor(texts)).In(texts),
    ];

    /// <summary>Converts the full-width characters and spaces of Chinese input methods to ASCII.</summary>
    private static string ToHalfWidth(string text) =>
        string.Concat(text.Select(letter => letter is >= '！' and <= '～' ? (char)(letter - 0xFEE0) : char.IsWhiteSpace(letter) ? ' ' : letter));
}
