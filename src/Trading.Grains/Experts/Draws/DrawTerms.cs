using System.Collections.Immutable;
using System.Text.Json;
using Trading.Grains.Experts;
using Trading.Grains.Law;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Draws;

/// <summary>抽取条件: for whom experts are drawn, how many, and who must not be among them. Fixed before anybody commits.</summary>
/// <param name="Tender">The tender whose committee it is.</param>
/// <param name="Kind">By whose law; the platform takes it from the tender.</param>
/// <param name="Pool">The expert pool's region.</param>
/// <param name="Specialty">Code of the public classification.</param>
/// <param name="Take">Seats, 1 or more.</param>
/// <param name="Reserve">Who takes the place of one who declines, strictly in order.</param>
/// <param name="Recused">回避单位: whose people are left out; tenderee and agency always are.</param>
/// <param name="Meeting">When the evaluation begins.</param>
/// <param name="Place">Where. Drawn experts are told time and place and nothing else.</param>
/// <param name="After">Earlier draws of the same committee: who was drawn there is left out here.</param>
/// <param name="Replaces">The void draw in whose place this one stands.</param>
/// <param name="OnePerEmployer">Whether of several from one employer only the first drawn keeps its place; null where they all do.</param>
/// <param name="Meetings">Who sat on committees too recently; null without such a limit.</param>
/// <param name="Lent">异地抽取: regions that lend their experts to <paramref name="Pool"/>, drawn from with it as one pool; null where none does.</param>
/// <param name="LentAlone">True where only the lent ones are drawn from: seats for another region are a draw of their own.</param>
/// <param name="Supplements">补充抽取: the draw whose reserves were used up, and whose free seats are drawn here.</param>
/// <param name="Widening">放宽专业: why the parent specialty is drawn from, 1 to 500 characters in one line; null where the specialty's own experts are enough.</param>
/// <param name="Parts">Several specialties that are drawn together, the first one as <paramref name="Specialty"/>, with <paramref name="Take"/> and <paramref name="Reserve"/> as their
/// sums; null where there is one.</param>
/// <param name="Notifier">The encryption certificate of who calls the experts, PEM; null where nobody is called.</param>
public sealed record DrawTerms(
    TenderId Tender,
    LotId Lot,
    TransactionKind Kind,
    string Pool,
    string Specialty,
    int Take,
    int Reserve,
    ImmutableArray<PartyId> Recused,
    DateTimeOffset Meeting,
    string Place,
    ImmutableArray<DrawId> After,
    DrawId? Replaces = null,
    string? Notifier = null,
    bool? OnePerEmployer = null,
    MeetingLimit? Meetings = null,
    ImmutableArray<string>? Lent = null,
    bool? LentAlone = null,
    DrawId? Supplements = null,
    string? Widening = null,
    ImmutableArray<DrawPart>? Parts = null)
{
    /// <summary>True for a group that talks, which may be drawn at any time before it meets (财库〔2016〕198号 第十四条); null else. By the platform.</summary>
    public bool? IsForTalks { get; init; }

    /// <summary>Seats of one draw.</summary>
    public const int TakeLimit = 50;

    /// <summary>Reserves of one draw.</summary>
    public const int ReserveLimit = 200;

    /// <summary>Regions that lend experts to one draw.</summary>
    public const int LentLimit = 20;

    private const int ListLimit = 100;

    /// <summary>What is drawn, one specialty or several.</summary>
    public ImmutableArray<DrawPart> AllParts() => Parts ?? [new DrawPart(Specialty, Take, Reserve, Lent, LentAlone)];

    /// <summary>The same conditions for one part alone.</summary>
    public DrawTerms Of(DrawPart part) => Parts is null ? this : this with
    {
        Specialty = part.Specialty, Take = part.Take, Reserve = part.Reserve, Lent = part.Lent, LentAlone = part.LentAlone, Parts = null,
    };

    /// <summary>For which part somebody is a candidate, from 0; −1 for none.</summary>
    public int PartOf(ExpertEntry entry) => AllParts().ToList().FindIndex(part =>
        Of(part).Fits(entry.Specialty) && (entry.LentBy is { } region ? part.Lent?.Contains(region) == true : part.LentAlone != true));

    /// <summary>Whose experts are candidates: the specialty's, or its parent's and everybody's below that.</summary>
    public string Sought() => SoughtFor(Specialty, Widening);

    /// <summary>The same of conditions that are still to be made.</summary>
    public static string SoughtFor(string specialty, string? widening) => (widening is null ? null : Expert.ParentOf(specialty)) ?? specialty;

    /// <summary>Whether who has a specialty may be drawn for it.</summary>
    public bool Fits(string specialty) => specialty == Specialty || Widening is not null && specialty.StartsWith(Sought(), StringComparison.Ordinal);

    /// <summary>Fewer candidates than twice the seats, or than seats and reserves, would name people in effect.</summary>
    public int LeastPool() => Math.Max(2 * Take, Take + Reserve);

    /// <summary>What a countersignature names.</summary>
    public Digest ToDigest() => Digest.Of(CanonicalJson.Write(JsonSerializer.SerializeToElement(this, GrainJson.Options)));

    /// <summary>The first field that cannot be used; null where all can.</summary>
    public string? Fault() =>
        Take is < 1 or > TakeLimit ? "take"
        : Reserve is < 0 or > ReserveLimit ? "reserve"
        : !Expert.IsSpecialty(Specialty) ? "specialty"
        : Pool is not { Length: > 0 and <= 64 } ? "pool"
        : Place is not { Length: > 0 and <= 200 } || Place.Any(char.IsControl) ? "place"
        : Recused.IsDefault || Recused.Length > ListLimit ? "recused"
        : After.IsDefault || After.Length > ListLimit ? "after"
        : Meetings is { IsWellFormed: false } ? "meetings"
        : Lent is { } lent && (lent.IsDefault || lent.Length is 0 or > LentLimit || lent.Distinct(StringComparer.Ordinal).Count() != lent.Length
            || lent.Any(region => region is not { Length: > 0 and <= 64 } || region == Pool)) || LentAlone == true && Lent is null ? "lent"
        : Widening is not null && (!DrawRules.IsReason(Widening) || Expert.ParentOf(Specialty) is null) ? "widening"
        : Supplements is { } first && !After.Contains(first) ? "supplements"
        : Parts is { } parts && !AreParts(parts) ? "parts"
        : null;

    /// <summary>Two parts or more, each whole, no two of which could have the same candidate; their sums stand above.</summary>
    private bool AreParts(ImmutableArray<DrawPart> parts) =>
        !parts.IsDefault && parts.Length is >= 2 and <= DrawPart.Limit && Widening is null && Lent is null && LentAlone is null
        && parts.All(part => part is not null && Of(part).Fault() is null)
        && parts[0].Specialty == Specialty && parts.Sum(part => part.Take) == Take && parts.Sum(part => part.Reserve) == Reserve
        && parts.SelectMany((one, i) => parts.Skip(i + 1).Select(other => (one, other))).All(pair => pair.one.IsApartFrom(pair.other));
}
