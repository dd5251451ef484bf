using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Papers;

/// <summary>Reception staff confirm a credential against its original, or reject it with a reason (核验企业资料).</summary>
/// <param name="Reason">The reason for rejecting the credential; required if <c>IsConfirmed</c> is false.</param>
[Act("核验企业资料", "Reception confirms a company's credential after comparing it with the original, or returns it.")]
[By(Role.Reception)]
public sealed record ReviewPaper(int Number, bool IsConfirmed, string? Reason = null) : PaperCommand
{
    internal override Decision<CredentialEvent> Decide(CompanyCredentials papers, CommandEnvelope<PaperCommand> act)
    {
        if (!papers.Papers.TryGetValue(Number, out var credential))
        {
            return CredentialRefusal.PaperUnknown.With("number", Number);
        }

        if (!credential.IsWaiting)
        {
            return CredentialRefusal.PaperReviewed;
        }

        if (!IsConfirmed && !CredentialRules.IsLine(Reason, 500))
        {
            return CredentialRefusal.PaperReasonMissing;
        }

        return new PaperReviewed(
            Number, IsConfirmed, IsConfirmed ? null : Reason) { At = act.ReceivedAt, By = act.Actor };
    }
}

[Title("核验企业资料", "Company credential reviewed")]
[Visible(Visibility.Restricted)]
public sealed record PaperReviewed(int Number, bool IsConfirmed, string? Reason = null) : CredentialEvent
{
    internal override CompanyCredentials Evolve(CompanyCredentials papers) =>
        papers.Change(Number, credential => IsConfirmed ? credential with { ConfirmedAt = At } : credential with { Returned = Reason ?? "" });
}
