using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Trading.Evaluation.Similarity;

/// <summary>
/// The kind of bid metadata that is compared to detect collusion. Kinds that belong to the same collusion rule are
/// compared with each other. docs/spec/bills.md lists the source of each kind.
/// </summary>
[JsonConverter(typeof(SnakeCaseEnumConverter<FactKind>))]
public enum FactKind
{
    /// <summary>The MAC address of a network card (网卡).</summary>
    NetworkCard,

    /// <summary>The CPU's serial number.</summary>
    Processor,

    /// <summary>The main board's serial number (主板序列号).</summary>
    MainBoard,

    /// <summary>The hard disk's serial number (硬盘序列号).</summary>
    Disk,

    /// <summary>The number of the pricing software's licence dongle (造价软件加密锁号).</summary>
    SoftwareKey,

    /// <summary>The identifier assigned when the file was created (文件创建标识码).</summary>
    FileId,

    Author,

    /// <summary>The user who last saved the file (最后保存者).</summary>
    SavedBy,

    Company,

    /// <summary>The file's creation time, held in <see cref="PackageFact.At"/>.</summary>
    Created,

    /// <summary>The IP address of a download, upload or decryption.</summary>
    Address,

    /// <summary>The wireless network (BSSID) of a download, upload or decryption.</summary>
    Wireless,

    /// <summary>The bidder's contact person (经办人).</summary>
    Contact,

    Phone,

    Email,

    /// <summary>The bidder's authorised representative (委托代理人).</summary>
    Agent,

    /// <summary>The account from which the bid deposit was paid (投标保证金转出账户).</summary>
    BondAccount,

    /// <summary>The account that paid for a guarantee.</summary>
    GuaranteeAccount,

    /// <summary>The hash of a picture.</summary>
    Image,

    /// <summary>The camera serial number in a picture's metadata.</summary>
    Camera,

    ProjectLeader,

    /// <summary>A member of the project management team (项目管理成员).</summary>
    Staff,

    /// <summary>The employer that pays a staff member's social insurance (社保缴纳单位).</summary>
    InsuranceUnit,

    /// <summary>The person or body that ultimately controls the bidder (实际控制人).</summary>
    Controller,

    /// <summary>The head of the bidding organisation (单位负责人).</summary>
    Head,

    Shareholder,

    /// <summary>The identifier that the bid page gives a browser for one tender.</summary>
    Browser,

    /// <summary>
    /// The hash of a picture in a file whose name suggests a manufacturer's material, such as a brochure.
    /// </summary>
    BrochureImage,
}

/// <summary>One fact about how a bid was made or by whom.</summary>
/// <param name="Value">The code or name, or its digest salted for this tender. Values are compared only for equality.</param>
/// <param name="At">The time, for kinds that have one.</param>
/// <param name="Maker">
/// The vendor prefix (first three bytes) of a MAC address, kept separately when the value is hashed.
/// </param>
public sealed record PackageFact(FactKind Kind, string Value = "", DateTimeOffset? At = null, string? Maker = null);

/// <summary>
/// The metadata of one bidder's bid package, collected by the client that encrypted it, by the platform or from a
/// registry.
/// </summary>
public sealed record PackageFacts(string Bidder, ImmutableArray<PackageFact> Facts)
{
    /// <summary>The maximum number of facts per package.</summary>
    public const int MaxFacts = 2_000;

    /// <summary>The maximum length of a value.</summary>
    public const int MaxLength = 200;

    private const int MaxText = 16 * 1024 * 1024;

    /// <summary>Parses a JSON list with the metadata of each bid package.</summary>
    /// <exception cref="FormatException">The JSON is malformed, a bidder is duplicated, or a limit is exceeded.</exception>
    public static ImmutableArray<PackageFacts> ParseAll(string json)
    {
        var all = EvaluationJson.Read<ImmutableArray<PackageFacts>>(json, MaxText);
        if (FindError(all) is { } error)
        {
            throw new FormatException($"The facts cannot be used: {error}.");
        }

        return all;
    }

    private static string? FindError(ImmutableArray<PackageFacts> all)
    {
        var byBidder = all.GroupBy(one => one.Bidder, StringComparer.Ordinal);
        if (byBidder.FirstOrDefault(same => same.Count() > 1) is { } duplicate)
        {
            return $"the bidder {duplicate.Key} is there twice";
        }

        if (all.FirstOrDefault(one => one.Facts.IsDefault || one.Facts.Length > MaxFacts) is { } oversized)
        {
            return $"the bidder {oversized.Bidder} has no list of at most {MaxFacts} facts";
        }

        if (all.SelectMany(one => one.Facts).FirstOrDefault(IsInvalid) is { } fact)
        {
            return $"a fact {EvaluationJson.EnumName(fact.Kind)} has no value of 1 to {MaxLength} characters, or no time";
        }

        return null;
    }

    /// <summary>
    /// Writes the metadata that a bid package declares about itself as indented JSON, for the bidder to review before
    /// submitting.
    /// </summary>
    public static string WriteOwn(ImmutableArray<PackageFact> facts) => EvaluationJson.WriteFile(facts);

    /// <summary>
    /// Parses the metadata that a bidder declares in its own bid package. The metadata is compared between bids to
    /// detect collusion.
    /// </summary>
    /// <returns>The facts, or null if the JSON is invalid or exceeds a limit.</returns>
    public static ImmutableArray<PackageFact>? ParseOwn(string json)
    {
        try
        {
            var facts = EvaluationJson.Read<ImmutableArray<PackageFact>>(json, MaxText);

            // Bidders do not declare FactKind.Browser or any kind after it in the enum, so a file that contains one is
            // invalid. This also keeps the result consistent with reports that are already recorded.
            return facts.IsDefault || facts.Length > MaxFacts || facts.Any(fact => IsInvalid(fact) || fact.Kind >= FactKind.Browser) ? null : facts;
        }
        catch (FormatException)
        {
            return null;
        }
    }

    private static bool IsInvalid(PackageFact fact) =>
        fact.Value.Length > MaxLength || (fact.Kind == FactKind.Created ? fact.At is null : fact.Value.Length == 0);
}
