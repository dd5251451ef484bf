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
    internal override Decision<CredentialEvent> Decide(CompanyCredentials papers, CommandEnvelope<PaperCommand> act)
    {
        if (FindInvalidField() is { } field)
        {
            return CredentialRefusal.PaperMalformed.With("field", field);
        }

        if (BeijingDay.Of(act.ReceivedAt) > Until)
        {
            return CredentialRefusal.PaperOver;
        }

        if (papers.Papers.Values.Any(paper => paper.File == File && paper.Returned is null))
        {
            return CredentialRefusal.PaperTwice;
        }

        if (papers.Papers.Count >= CompanyCredentials.Limit)
        {
            return CredentialRefusal.TooManyCompanyPapers;
        }

        return new PaperEntered(papers.Last + 1, Kind, File, Size, Until)
        {
            Words = Words,
            At = act.ReceivedAt,
            By = act.Actor
        };
    }

    private string? FindInvalidField()
    {
        if (!Enum.IsDefined(Kind))
        {
            return "kind";
        }

        if (File == default)
        {
            return "file";
        }

        if (Words is null || !CredentialRules.IsLine(Words.Title))
        {
            return "title";
        }

        if (Words.Certificate is { } certificate && !CredentialRules.IsLine(certificate))
        {
            return "certificate";
        }

        var needsPerson = Kind == PaperKind.Person;
        var hasPerson = Words.Person is not null;
        if (needsPerson != hasPerson || (Words.Person is { } person && !CredentialRules.IsLine(person)))
        {
            return "person";
        }

        var needsAccount = Kind == PaperKind.BasicAccount;
        var hasAccount = Words.Account is not null;
        if (needsAccount != hasAccount || Words.Account is { IsWhole: false })
        {
            return "account";
        }

        return null;
    }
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
        papers with
        {
            Papers = papers.Papers.SetItem(Number, new CompanyPaper(Number, Kind, File, Size, Until, Words, At)),
            Last = Math.Max(papers.Last, Number)
        };
}
