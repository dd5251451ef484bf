using System.Collections.Immutable;
using Trading.Evaluation;

namespace Trading.Grains.Tenders;

/// <summary>
/// The contract's main terms (合同主要条款), which must match the documents and the bid (招标投标法实施条例 第五十七条, 政府采购法 第四十六条). They
/// are public; the full text is in the files.
/// </summary>
/// <param name="Price">The contract price (合同价).</param>
/// <param name="Items">
/// The terms other than the price, each listed once: the opening list's fields, the subject, the payment terms and any
/// other <see cref="StandardContractTerms"/>.
/// </param>
/// <param name="Files">The full text to be signed, visible only to the parties and the supervisor.</param>
/// <param name="Differences">Differences from the documents or the bid, each with a reason; null if none.</param>
public sealed record ContractTerms(
    Money Price, ImmutableArray<ContractItem> Items, ImmutableArray<PublishedFile> Files, ImmutableArray<ContractDifference>? Differences = null)
{
    /// <summary>The maximum number of items in a contract: the opening list's fields and a few more.</summary>
    public const int ItemLimit = OpeningListReader.MaximumFields + 8;

    /// <summary>The maximum number of files in a contract or its publication.</summary>
    public const int FileLimit = 20;

    /// <summary>
    /// Returns the first missing or malformed field, or null. The rules check separately that the required items are
    /// present.
    /// </summary>
    internal string? FindInvalidField()
    {
        if (Price <= Money.Zero)
        {
            return "price";
        }

        if (Items.IsDefaultOrEmpty
            || Items.Length > ItemLimit
            || Items.Any(one => one is null)
            || Items.DistinctBy(one => one.Name).Count() != Items.Length)
        {
            return "items";
        }

        var malformed = Items.FirstOrDefault(
            one => !EnquiryRules.IsValidText(one.Text) || one.Name is not { Length: > 0 and <= 32 });
        if (malformed is not null)
        {
            return malformed.Name ?? "items";
        }

        if (!AreValidFiles(Files))
        {
            return "files";
        }

        if (Differences is { } declared
            && (declared.IsDefaultOrEmpty
                || declared.Length > ItemLimit + 1
                || declared.Any(one => one is null || !EnquiryRules.IsValidText(one.Reason))
                || declared.DistinctBy(one => one.Item).Count() != declared.Length))
        {
            return "differences";
        }

        return null;
    }

    /// <summary>
    /// Returns the contract files that an event adds to an archive: the published files and, in a restricted archive,
    /// the full text.
    /// </summary>
    public static IEnumerable<PublishedFile> FilesIn(TenderEvent e, bool restricted) => e switch
    {
        ContractPublished published => published.Files,
        ContractDrafted drafted when restricted => drafted.Terms.Files,
        _ => [],
    };

    /// <summary>Whether there is at least one file and each has a displayable name.</summary>
    internal static bool AreValidFiles(ImmutableArray<PublishedFile> files) =>
        !files.IsDefaultOrEmpty && files.Length <= FileLimit && files.DistinctBy(file => file?.Digest).Count() == files.Length
        && files.All(file => file is not null && ResultNotice.IsValidLine(file.Name) && file.Size > 0 && ResultNotice.IsValidLine(file.MediaType));
}

/// <summary>One contract term.</summary>
/// <param name="Name">
/// The term's name: the name of an opening-list field, or one of <see cref="StandardContractTerms"/>.
/// </param>
public sealed record ContractItem(string Name, string Text);

/// <summary>A declared difference between the contract and the tender documents or bid, with its reason.</summary>
/// <param name="Item">The item's name, or <see cref="StandardContractTerms.Price"/>.</param>
public sealed record ContractDifference(string Item, string Reason);

/// <summary>The standard contract terms, which do not depend on the opening list.</summary>
public static class StandardContractTerms
{
    /// <summary>
    /// The item name that identifies the contract price (合同价) when a difference from the tender documents or bid is
    /// declared.
    /// </summary>
    public const string Price = "price";

    /// <summary>The subject matter of the contract (标的).</summary>
    public const string Subject = "subject";

    /// <summary>The payment terms (付款方式).</summary>
    public const string Payment = "payment";

    /// <summary>
    /// The performance period (履行期限). Used if the bid summary that is read out at the opening has no such field.
    /// </summary>
    public const string Term = "term";

    /// <summary>The quality standard (质量标准), used if the opening list has no such field.</summary>
    public const string Quality = "quality";

    /// <summary>
    /// The contract term that names the project manager (项目负责人). It is used only if the bid summary form has no field
    /// for the project manager.
    /// </summary>
    public const string Leader = "leader";

    /// <summary>The terms with their labels. The first two are required.</summary>
    public static ImmutableArray<(string Name, string Label)> All { get; } =
        [(Subject, "标的"), (Payment, "付款方式"), (Term, "履行期限"), (Quality, "质量标准"), (Leader, "项目负责人")];

    internal static bool IsNeeded(string name) => name is Subject or Payment;
}
