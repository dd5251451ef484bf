using System.Collections.Immutable;
using Trading.Evaluation.Statements;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Papers;

/// <summary>The kind of credential.</summary>
public enum PaperKind
{
    /// <summary>A company qualification or licence (企业资质、许可证).</summary>
    Qualification,

    /// <summary>An employee's certificate (人员证书).</summary>
    Person,

    /// <summary>Proof of a past project (业绩): a completed contract and its acceptance.</summary>
    Work,

    /// <summary>Any other document (其他材料), such as an audit report or proof of tax payment.</summary>
    Other,

    /// <summary>The company's basic bank account (基本存款账户), with the bank's certificate.</summary>
    BasicAccount,
}

/// <summary>
/// The details of a company's credential. They may name a person, so they are stored in a way that lets them be erased.
/// </summary>
/// <param name="Title">The credential's name, such as a contractor's grade (建筑工程施工总承包一级).</param>
/// <param name="Certificate">The certificate number (证书编号); null if it has none.</param>
/// <param name="Person">
/// The name of the employee who holds the credential; set only for an employee's certificate.
/// </param>
/// <param name="Account">
/// The company's basic bank account (基本账户); set only for a credential of kind <c>BasicAccount</c>.
/// </param>
public sealed record PaperWords(string Title, string? Certificate = null, string? Person = null, BankAccount? Account = null)
{
    /// <summary>The maximum length of each field.</summary>
    public const int TextLimit = 100;
}

/// <summary>A company credential, reusable across bids.</summary>
/// <param name="Number">The credential's sequence number within the company, starting at 1.</param>
/// <param name="File">The SM3 digest of the credential's file, which is not public.</param>
/// <param name="Size">
/// The file's size in bytes. To find the credential in a bid, only bid files of the same size are compared with it.
/// </param>
/// <param name="Until">The last valid day; null if it never expires.</param>
/// <param name="Words">
/// The credential's details, such as its title and certificate number; null once they have been erased.
/// </param>
public sealed record CompanyPaper(int Number, PaperKind Kind, Digest File, long Size, DateOnly? Until, PaperWords? Words, DateTimeOffset EnteredAt)
{
    /// <summary>The days before expiry at which the company is warned.</summary>
    public const int WarningDays = 60;

    /// <summary>When reception staff verified the credential against the original; null until then.</summary>
    public DateTimeOffset? ConfirmedAt { get; init; }

    /// <summary>The reason why reception staff rejected the credential, or null.</summary>
    public string? Returned { get; init; }

    public bool IsWaiting => ConfirmedAt is null && Returned is null;

    public bool IsInForce(DateOnly day) => !(day > Until);

    /// <summary>Whether the credential is verified by reception and unexpired.</summary>
    public bool IsUsable(DateOnly day) => ConfirmedAt is not null && IsInForce(day);

    public bool EndsSoon(DateOnly day) => Until is { } until && until.AddDays(-WarningDays) <= day;
}

/// <summary>
/// A company's credentials (企业资料). A credential counts as confirmed only after reception staff have compared it with
/// the original.
/// </summary>
/// <param name="Company">The owning company.</param>
public sealed record CompanyCredentials(PartyId Company)
{
    /// <summary>The maximum credentials per company.</summary>
    public const int Limit = 1_000;

    /// <summary>The company's credentials, keyed by number. Removed credentials are left out.</summary>
    public ImmutableSortedDictionary<int, CompanyPaper> Papers { get; init; } = ImmutableSortedDictionary<int, CompanyPaper>.Empty;

    /// <summary>The last credential number; numbers are never reused.</summary>
    public int Last { get; init; }

    /// <summary>
    /// Returns a company's basic bank account (基本账户) on a date, or null if none is confirmed. A new account applies
    /// from its confirmation date. The first applies retroactively, because the company may have paid before entering
    /// it.
    /// </summary>
    /// <param name="credentials">One company's credentials.</param>
    public static BankAccount? BasicAccountOn(IEnumerable<CompanyPaper> credentials, DateOnly day)
    {
        var confirmed = credentials.Where(credential =>
            credential is { Kind: PaperKind.BasicAccount, ConfirmedAt: not null, Words.Account: not null })
            .OrderBy(credential => credential.ConfirmedAt)
            .ToList();
        return (confirmed.LastOrDefault(credential => BeijingDay.Of(credential.ConfirmedAt!.Value) <= day) ?? confirmed.FirstOrDefault())?.Words!.Account;
    }

    internal CompanyCredentials Change(int number, Func<CompanyPaper, CompanyPaper> change) =>
        Papers.TryGetValue(number, out var credential) ? this with { Papers = Papers.SetItem(number, change(credential)) } : this;
}
