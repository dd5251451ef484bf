using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Evaluations;

/// <summary>
/// An entry in a company's public credit record. Whether an active entry bars the company from bidding depends on the
/// kind of entry and the kind of tender (<see cref="CreditRulePack.ExclusionArticle"/>).
/// </summary>
/// <param name="Reference">
/// The number and issuer of the official decision behind the entry, as one line of text.
/// </param>
/// <param name="Until">The expiry date (期限届满之日), exclusive; null if indefinite.</param>
public sealed record CreditEntry(CreditEntryKind Kind, string Reference, DateOnly From, DateOnly? Until)
{
    /// <summary>
    /// The credit code (company id) under which the entry was found; null if it is the code used in the bid. It can be
    /// a former or later code of the bidder, or the code of a consortium member.
    /// </summary>
    public PartyId? Company { get; init; }

    public bool RunsOn(DateOnly day) => day >= From && !(day >= Until);

    internal bool IsValid => Enum.IsDefined(Kind) && CreditAnswer.IsLine(Reference) && !(Until <= From);
}

/// <summary>One bidder's credit check result.</summary>
/// <param name="At">The time of the check.</param>
/// <param name="Source">
/// The name of the connector that made the check; null for a manual check on the Credit China website (信用中国).
/// </param>
/// <param name="Page">SM3 of the stored response; null only if there was none.</param>
/// <param name="Entries">The entries found, if any.</param>
/// <param name="Missing">
/// The reason why the credit source gave no response; null if it responded. A missing response is no ground for
/// rejecting the bid.
/// </param>
public sealed record CreditAnswer(
    PartyId Bidder, DateTimeOffset At, string? Source, Digest? Page, ImmutableArray<CreditEntry> Entries, string? Missing = null)
{
    /// <summary>The maximum length of a reference, source or reason, in characters.</summary>
    public const int TextLimit = 200;

    /// <summary>The maximum number of entries per bidder.</summary>
    public const int EntryLimit = 50;

    /// <summary>
    /// The other consortium members that were checked (联合体其他成员), if any. If any member is barred from bidding, so is
    /// the consortium.
    /// </summary>
    public ImmutableArray<PartyId>? Partners { get; init; }

    internal static bool IsLine(string text) => text.Length is > 0 and <= TextLimit && !text.Any(char.IsControl) && text.Trim().Length > 0;

    /// <summary>
    /// Returns the first entry that bars the company from this kind of tender on that day in Beijing; null if none
    /// does.
    /// </summary>
    public CreditEntry? BarredAt(TransactionKind transaction, DateTimeOffset at) =>
        Entries.FirstOrDefault(entry => entry.RunsOn(BeijingDay.Of(at)) && CreditRulePack.Current.ExclusionArticle(transaction, entry.Kind) is not null);
}

/// <summary>A bidder's credit check as listed in the evaluation report.</summary>
/// <param name="Member">The checking member's seat; null for the tenderee or agency.</param>
public sealed record ReportedCredit(int? Member, CreditAnswer Answer);

/// <summary>A lot's credit checks (信用查询), for tenderee, agency and committee.</summary>
/// <param name="Article">The legal basis of the checks.</param>
/// <param name="IsAwaited">
/// Whether the viewer's side (the committee, or the tenderee and agency) must complete a credit check before it can
/// continue.
/// </param>
public sealed record CreditLookUpView(LotId Lot, string Article, bool IsAwaited, ImmutableArray<CreditOfBidder> Bidders);

/// <summary>The state of one bidder's credit check.</summary>
/// <param name="Answer">
/// The latest credit check by the viewer's side (the committee, or the tenderee and agency), if any.
/// </param>
public sealed record CreditOfBidder(PartyId Bidder, CreditAnswer? Answer)
{
    /// <summary>The other consortium members (联合体其他成员) as last entered.</summary>
    public ImmutableArray<PartyId> Partners { get; init; } = [];

    /// <summary>
    /// The partners who signed the consortium agreement. Every credit check of this bidder must include them.
    /// </summary>
    public ImmutableArray<PartyId> Agreed { get; init; } = [];
}

/// <summary>A consortium (联合体): the bidder and the partners named in its agreement.</summary>
public sealed record Consortium(PartyId Bidder, ImmutableArray<PartyId> Partners)
{
    /// <summary>The maximum number of consortium members, not counting the bidder itself.</summary>
    public const int Limit = 20;

    /// <summary>Whether a list of partners is valid. Null means no consortium.</summary>
    public static bool IsWhole(PartyId bidder, ImmutableArray<PartyId>? partners) => partners is not { } all
        || (!all.IsDefaultOrEmpty
            && all.Length <= Limit
            && all.Distinct().Count() == all.Length
            && all.All(partner => partner != bidder && CreditCode.IsValid(partner.Value)));
}

/// <summary>
/// Connector for automatic credit checks (信用信息查询接口). If it has no answer, a person checks the Credit China website
/// (信用中国).
/// </summary>
public interface ICreditSource
{
    /// <summary>The connector's name, which is recorded with each credit check result.</summary>
    string Name { get; }

    /// <summary>
    /// Returns why this credit source is currently unavailable for a kind of tender, such as the names of its outdated
    /// lists; null if it is available.
    /// </summary>
    string? UnavailableReason(TransactionKind transaction);

    /// <summary>Returns a company's credit entries and the raw response; null if there is no usable response.</summary>
    /// <param name="transaction">The kind of tender. The source receives nothing else about the tender.</param>
    ValueTask<(ImmutableArray<CreditEntry> Entries, ReadOnlyMemory<byte> Text)?> LookUp(
        PartyId company, TransactionKind transaction, CancellationToken cancellation = default);
}
