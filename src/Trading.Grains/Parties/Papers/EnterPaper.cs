using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Papers;

/// <summary>Adds a credential to a company's records (录入企业资料).</summary>
/// <param name="Size">The file's size in bytes; set by the server.</param>
[Act("录入企业资料", "Adds a company credential and its file for use in bids.")]
[By(Role.Bidder)]
public sealed record EnterPaper(PaperKind Kind, Digest File, PaperWords Words, DateOnly? Until = null, long Size = 0) : PaperCommand
{
    internal override Decision<CredentialEvent> Decide(CompanyCredentials papers, CommandEnvelope<PaperCommand> act) =>
        FindInvalidField() is { } field ? CredentialRefusal.PaperMalformed.With("field", field)
        : BeijingDay.Of(act.ReceivedAt) > Until ? CredentialRefusal.PaperOver
        : papers.Papers.Values.Any(paper => paper.File == File && paper.Returned is null) ? CredentialRefusal.PaperTwice
        : papers.Papers.Count >= CompanyCredentials.Limit ? CredentialRefusal.TooManyCompanyPapers
        : new PaperEntered(papers.Last + 1, Kind, File, Size, Until) { Words = Words, At = act.ReceivedAt, By = act.Actor };

    private string? FindInvalidField() =>
        !Enum.IsDefined(Kind) ? "kind"
        : File == default ? "file"
        : Words is null || !CredentialRules.IsLine(Words.Title) ? "title"
        : Words.Certificate is { } certificate && !CredentialRules.IsLine(certificate) ? "certificate"
        : Kind == PaperKind.Person != Words.Person is not null || (Words.Person is { } person && !CredentialRules.IsLine(person)) ? "person"
        : Kind == PaperKind.BasicAccount != Words.Account is not null || Words.Account is { IsWhole: false } ? "account"
        : null;
}

/// <summary>A credential was added. Its details may name a person and are erasable.</summary>
[Title("录入企业资料", "Company credential added")]
[Visible(Visibility.Restricted)]
public sealed record PaperEntered(int Number, PaperKind Kind, Digest File, long Size, DateOnly? Until) : CredentialEvent, IReferencesDocuments
{
    public IEnumerable<Digest> ReferencedDocuments() => [File];

    [Private]
    public PaperWords? Words { get; init; }

    internal override CompanyCredentials Evolve(CompanyCredentials papers) =>
        papers with { Papers = papers.Papers.SetItem(Number, new CompanyPaper(Number, Kind, File, Size, Until, Words, At)), Last = Math.Max(papers.Last, Number) };
}
