using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Dossiers;

/// <summary>The number of an authority's case: 1 to 64 characters.</summary>
[JsonConverter(typeof(TextIdConverter<CaseId>))]
public readonly record struct CaseId(string Value) : ITextId<CaseId>
{
    public static CaseId Create(string value) => new(TextId.Check(value, 64, nameof(CaseId)));

    public override string ToString() => Value;
}

/// <summary>
/// 调阅: access to a dossier by the police or a disciplinary, audit or supervisory authority. Hidden from the tenderee
/// and bidders.
/// </summary>
public sealed record AuthorityCase(CaseId Id)
{
    public const int NameCharacters = 60;

    public const int PurposeCharacters = 200;

    public const int LongestDays = 366;

    /// <summary>The event with which attestation staff opened the case; null until then.</summary>
    public CaseOpened? Opened { get; init; }

    /// <summary>When attestation staff closed the case early; null if they have not.</summary>
    public DateTimeOffset? ClosedAt { get; init; }

    /// <summary>The access log, oldest first.</summary>
    public ImmutableList<CaseLook> Looks { get; init; } = [];

    public bool IsOpenAt(DateTimeOffset at) => Opened is not null && ClosedAt is null && BeijingDay.Of(at) <= Opened.Terms.Until;

    /// <summary>
    /// Whether the user may read the dossier under this access request. The requesting authority's own users may read
    /// it. So may the centre's attestation staff, who show it to the authority's visiting officers.
    /// </summary>
    public bool IsLookedAtBy(Actor actor) =>
        Opened is not null
        && (actor.Party == Opened.Terms.Reader || (actor.Role == Role.Attestation && actor.Serves(Opened.Centre)));

    /// <summary>
    /// Whether the caller may see this case, in which an authority requests a tender's dossier, and the case's access
    /// log.
    /// </summary>
    public bool IsKnownTo(Actor actor) =>
        IsLookedAtBy(actor)
        || (Opened is not null && actor.Role is Role.Supervisor or Role.Auditor && actor.Serves(Opened.Centre));
}

/// <summary>The details of an authority's written request to access a tender's dossier.</summary>
/// <param name="Authority">The name of the requesting authority.</param>
/// <param name="Paper">The request's official reference number (文号).</param>
/// <param name="Scan">SM3 of the request's scan, uploaded as a restricted document.</param>
/// <param name="Officer">The first of the two visiting officers.</param>
/// <param name="Purpose">The purpose of access.</param>
/// <param name="Until">The last day on which access is allowed.</param>
/// <param name="Folders">The permitted folders; null for the whole dossier.</param>
/// <param name="Reader">
/// The authority's party id, if its staff use their own logins; null if they visit in person.
/// </param>
public sealed record CaseTerms(
    TenderId Tender, string Authority, string Officer, string SecondOfficer, string Purpose, DateOnly Until, string? Paper = null, Digest? Scan = null,
    ImmutableArray<DossierFolder>? Folders = null, PartyId? Reader = null)
{
    /// <summary>
    /// Whether the authority may read the file at <c>path</c>, or a whole dossier volume if <c>path</c> is null. An
    /// authority that is limited to certain folders may not read top-level files, because those list all other files.
    /// </summary>
    public bool Covers(string? path) =>
        Folders is not { IsDefaultOrEmpty: false } some || (path is not null && DossierFolders.Of(path) is { } folder && some.Contains(folder));
}

/// <summary>An access log entry: a view of one file, or a copy of a whole dossier volume.</summary>
/// <param name="Number">The entry's sequence number within the case, starting at 1.</param>
/// <param name="Volume">The number of the dossier volume.</param>
/// <param name="Path">The path of the viewed file; null if the whole volume was copied.</param>
/// <param name="Sm3">
/// The SM3 digest of the viewed file or, for a copy, of the volume's manifest (format dossier/1).
/// </param>
/// <param name="By">The logged-in user who accessed the dossier.</param>
public sealed record CaseLook(int Number, DateTimeOffset At, Actor By, LotId Lot, int Volume, string? Path, Digest Sm3);
