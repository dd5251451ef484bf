using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Evaluations;

/// <summary>What public credit says of a company. Its kind and the tender's say whether it keeps the company out while it runs (<see cref="CreditPack.Excludes"/>).</summary>
/// <param name="Reference">Number of the decision and who made it; one line.</param>
/// <param name="Until">期限届满之日, from which on it keeps nobody out; null where it has no end.</param>
public sealed record CreditEntry(CreditEntryKind Kind, string Reference, DateOnly From, DateOnly? Until)
{
    /// <summary>Under whose code it stands: another one of the company, from before or after a change, or a member of its consortium. Null for the bidder's own.</summary>
    public PartyId? Company { get; init; }

    public bool RunsOn(DateOnly day) => day >= From && !(day >= Until);

    internal bool IsWhole => Enum.IsDefined(Kind) && CreditAnswer.IsLine(Reference) && !(Until <= From);
}

/// <summary>What the look-up of one bidder said.</summary>
/// <param name="At">When it was answered, or looked at.</param>
/// <param name="Source">The connector that answered; null where a person looked at 信用中国.</param>
/// <param name="Page">SM3 of what was shown, which is kept; null only where no answer came.</param>
/// <param name="Entries">What it says of the company; none where there is nothing.</param>
/// <param name="Missing">Why no answer came; null where one did. Nobody is rejected for it.</param>
public sealed record CreditAnswer(
    PartyId Bidder, DateTimeOffset At, string? Source, Digest? Page, ImmutableArray<CreditEntry> Entries, string? Missing = null)
{
    /// <summary>Characters of a reference, a source or a reason.</summary>
    public const int TextLimit = 200;

    /// <summary>Entries of one bidder.</summary>
    public const int EntryLimit = 50;

    /// <summary>联合体其他成员, who were looked up with it: what keeps one of them out keeps the bid out. Null where it bids alone.</summary>
    public ImmutableArray<PartyId>? Partners { get; init; }

    internal static bool IsLine(string text) => text.Length is > 0 and <= TextLimit && !text.Any(char.IsControl) && text.Trim().Length > 0;

    /// <summary>The first entry that keeps the company out of such a tender on the Beijing day of a moment; null where none does.</summary>
    public CreditEntry? BarredAt(TransactionKind transaction, DateTimeOffset at) =>
        Entries.FirstOrDefault(entry => entry.RunsOn(BeijingDay.Of(at)) && CreditPack.Current.Excludes(transaction, entry.Kind) is not null);
}

/// <summary>A look-up as the report has it.</summary>
/// <param name="Member">The number of the member who made it; null where the tenderee or its agency did.</param>
public sealed record ReportedCredit(int? Member, CreditAnswer Answer);

/// <summary>信用查询 of one lot, for the tenderee, its agency and the committee.</summary>
/// <param name="Article">By which they look up every bidder.</param>
/// <param name="IsAwaited">Whether the viewer's side has still to look somebody up before it can go on.</param>
public sealed record CreditLookUpView(LotId Lot, string Article, bool IsAwaited, ImmutableArray<CreditOfBidder> Bidders);

/// <param name="Answer">The last one of the viewer's side; null where it has none.</param>
public sealed record CreditOfBidder(PartyId Bidder, CreditAnswer? Answer)
{
    /// <summary>联合体其他成员, as they were named last; none where it bids alone.</summary>
    public ImmutableArray<PartyId> Partners { get; init; } = [];

    /// <summary>Those of them who signed the agreement in its bid: no look-up leaves one out.</summary>
    public ImmutableArray<PartyId> Agreed { get; init; } = [];
}

/// <summary>联合体: a bidder with those who bid together with it, as their agreement in the bid names them.</summary>
public sealed record Consortium(PartyId Bidder, ImmutableArray<PartyId> Partners)
{
    /// <summary>Members beside the bidder.</summary>
    public const int Limit = 20;

    /// <summary>Whether these can be the others of a bidder's consortium; null is none.</summary>
    public static bool IsWhole(PartyId bidder, ImmutableArray<PartyId>? partners) => partners is not { } all
        || (!all.IsDefaultOrEmpty && all.Length <= Limit && all.Distinct().Count() == all.Length && all.All(partner => partner != bidder && CreditCode.IsValid(partner.Value)));
}

/// <summary>信用信息查询接口: where public credit is looked up by machine. Whenever it says nothing, a person looks at 信用中国.</summary>
public interface ICreditSource
{
    /// <summary>What it is called in records.</summary>
    string Name { get; }

    /// <summary>Why it answers nothing about bidders of such a tender now, such as the names of lists that are not of today; null where it can.</summary>
    string? SilentFor(TransactionKind transaction);

    /// <summary>The public credit of a company, and the answer as it came; null where none came, or none that can be used.</summary>
    /// <param name="transaction">Of what kind the tender is: no more is told of it.</param>
    ValueTask<(ImmutableArray<CreditEntry> Entries, ReadOnlyMemory<byte> Text)?> LookUp(
        PartyId company, TransactionKind transaction, CancellationToken cancellation = default);
}
