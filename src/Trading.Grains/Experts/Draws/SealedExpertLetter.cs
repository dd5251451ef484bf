using System.Collections.Immutable;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Draws;

/// <summary>
/// The content of the sealed letter (密封函), which lists the experts in the order drawn. It is encrypted to both
/// key-share holders and decrypted only in the printing computer's memory.
/// </summary>
public sealed record SealedExpertLetter(string Draw, ImmutableArray<SealedLetterExpert> People)
{
    /// <summary>Returns the plaintext to encrypt.</summary>
    public byte[] ToCanonicalJson() => CanonicalJson.Serialize(this);

    /// <summary>Parses canonical JSON strictly.</summary>
    /// <exception cref="FormatException">The JSON is malformed.</exception>
    public static SealedExpertLetter Parse(ReadOnlySpan<byte> json) => CanonicalJson.Deserialize<SealedExpertLetter>(json);
}

/// <summary>A drawn expert's details as printed in the sealed letter.</summary>
/// <param name="Place">The expert's position in the frozen candidate pool.</param>
/// <param name="Employer">The employer's name; null if there is none.</param>
public sealed record SealedLetterExpert(int Place, string Name, string? Employer, string Phone);

/// <summary>An encrypted file's digest and its header. Submitted key shares are checked against the header.</summary>
public sealed record ClosedFile(Digest File, string Header);

/// <summary>The status of a printed copy of the sealed letter that contains a draw's result.</summary>
public enum LetterStep
{
    /// <summary>Printing has started (正在打印). Each numbered copy can be sent to the printer only once.</summary>
    Printing,

    /// <summary>The copy was printed (已打印).</summary>
    Printed,

    /// <summary>
    /// Printing failed or was incomplete (没有打印出来). The copy is destroyed, and a reprint gets a new number.
    /// </summary>
    Failed,

    /// <summary>
    /// The printed copy of the sealed letter was handed over (已交出), to be taken to the evaluation site.
    /// </summary>
    HandedOver,

    /// <summary>
    /// This printed copy of the sealed letter was opened at the entrance of the evaluation site (已当场开启).
    /// </summary>
    Opened,
}

/// <summary>
/// A numbered copy of the sealed letter that contains a draw's result, with its print approvals and status.
/// </summary>
/// <param name="Number">The copy number, starting at 1.</param>
/// <param name="Printer">The printing computer's encryption certificate, PEM.</param>
/// <param name="Reason">The reason for a reprint.</param>
public sealed record LetterCopy(int Number, string Printer, string? Reason)
{
    /// <summary>
    /// The approvals to print this copy, keyed by the number of the key-share holder who gave each. The value is that
    /// holder's share of the letter's key, encrypted for the printing computer. It is an empty string if the draw's
    /// result is public.
    /// </summary>
    public ImmutableSortedDictionary<int, string> Halves { get; init; } = ImmutableSortedDictionary<int, string>.Empty;

    /// <summary>The copy's latest status change; null if none is recorded yet.</summary>
    public LetterNoted? Last { get; init; }

    /// <summary>Whether printing of this copy has finished or failed, so that another copy may be started.</summary>
    public bool IsOver => Last is { Step: not LetterStep.Printing };

    public bool IsReady => Halves.Count == DrawKeyShareHolders.Parties.Length;
}

/// <summary>The public status of a copy of a draw's sealed letter, without names, reasons or key shares.</summary>
/// <param name="Sent">The holders that have sent their key shares.</param>
/// <param name="Step">The copy's latest status; null until printing starts or fails.</param>
public sealed record LetterView(int Number, ImmutableArray<int> Sent, LetterStep? Step, DateTimeOffset? At)
{
    /// <summary>The id of the printing computer's encryption certificate.</summary>
    public Digest? Printer { get; init; }

    internal static LetterView? Of(LetterCopy? copy) => copy is null ? null : new LetterView(
        copy.Number, [.. copy.Halves.Keys], copy.Last?.Step, copy.Last?.At) { Printer = SignedStatementVerifier.IdOf(copy.Printer) };
}

/// <summary>A print job for one copy of the sealed letter that lists the drawn experts.</summary>
/// <param name="Letter">The encrypted file.</param>
/// <param name="Keepers">The holders' encryption certificates, PEM, in share order.</param>
/// <param name="Halves">Key shares encrypted to the printer, base64.</param>
/// <param name="Seats">
/// The pool positions of the experts who will attend, not counting replacements called later.
/// </param>
/// <param name="From">The earliest time at which the printed letter may be opened.</param>
/// <param name="IsBegun">Whether printing started and its outcome is unknown.</param>
public sealed record LetterJob(
    DrawId Draw, int Number, string Printer, ClosedFile Letter, ImmutableArray<string> Keepers, ImmutableArray<string> Halves, ImmutableArray<int> Seats,
    DateTimeOffset From, DateTimeOffset Meeting, bool IsBegun)
{
    /// <summary>The names of the project and lot, for the cover.</summary>
    public string? Project { get; init; }

    /// <summary>
    /// The drawn experts, identified by their positions in the candidate pool, each with their current status. They are
    /// grouped by specialty and listed in the order drawn.
    /// </summary>
    public ImmutableArray<LetterEntry>? Entries { get; init; }

    /// <summary>
    /// Returns the pending job to print the sealed list of experts. Returns null if there is none, or if the caller is
    /// not a printer or attestation staff of the draw's centre.
    /// </summary>
    internal static LetterJob? Of(Draw draw, Actor actor) =>
        !SealedPrintingRules.Roles.Contains(actor.Role) || !actor.Serves(draw.Opened?.Centre)
        || draw is not { Letter: { } letter, Terms: { } terms, Copy: { IsReady: true, IsOver: false } copy } ? null : new LetterJob(
            draw.Id, copy.Number, copy.Printer, new ClosedFile(letter.File, letter.Header),
            [.. DrawKeyShareHolders.Of(draw).Select(one => one.ToPem())], [.. copy.Halves.Values],
            [.. draw.Seated], terms.Meeting - DrawRules.UnsealingTime, terms.Meeting, copy.Last is not null)
        {
            Entries = [.. LetterEntry.AllOf(draw)],
        };
}
