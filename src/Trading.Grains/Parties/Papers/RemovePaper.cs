using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Papers;

/// <summary>
/// Removes a company credential (删除企业资料) and erases its personal data. Bids that include the file retain it.
/// </summary>
[Act("删除企业资料", "Removes a company credential and erases its personal data.")]
[By(Role.Bidder)]
public sealed record RemovePaper(int Number) : PaperCommand
{
    internal override Decision<CredentialEvent> Decide(CompanyCredentials papers, CommandEnvelope<PaperCommand> act) =>
        !papers.Papers.ContainsKey(Number) ? CredentialRefusal.PaperUnknown.With("number", Number)
        : new PaperRemoved(Number) { At = act.ReceivedAt, By = act.Actor };
}

[Title("删除企业资料", "Company credential removed")]
[Visible(Visibility.Restricted)]
public sealed record PaperRemoved(int Number) : CredentialEvent
{
    internal override CompanyCredentials Evolve(CompanyCredentials papers) => papers with { Papers = papers.Papers.Remove(Number) };
}
