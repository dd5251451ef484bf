using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Proofs.Records;

namespace Trading.Web.Tendering.Custody;

/// <summary>A tender whose opening policy names the visitor as a custodian, with the custodian's tasks.</summary>
/// <param name="Custodian">The custodian's entry in the policy.</param>
/// <param name="Encryption">
/// The custodian's encryption certificate, which bidders use when they seal their bids.
/// </param>
/// <param name="Tasks">The open tasks.</param>
internal sealed record CustodianAssignment(
    TenderView Tender, PolicyRecord Policy, Custodian Custodian, Certificate Encryption, ImmutableArray<OpenTask> Tasks)
{
    /// <summary>Whether the encryption certificate expires before the opening.</summary>
    public bool EndsBeforeOpening => Tender.Schedule is { } schedule && Encryption.NotAfter < schedule.Opening;

    public bool CanAccept => Tasks.Any(task => task.Command == "accept_custody");

    /// <summary>
    /// Returns the visitor's custodian assignment; null if the visitor is not a custodian of this tender.
    /// </summary>
    public static CustodianAssignment? Of(TenderView? tender, CurrentUser visitor, ImmutableArray<OpenTask> tasks)
    {
        if (tender is not { Policy: { } text } || PolicyRecord.Parse(text) is not { } policy
            || policy.Custodians.FirstOrDefault(one => visitor.As(Role.Custodian).IsByItself(Notice.IdOf(one.SignCertificate))) is not { } own)
        {
            return null;
        }

        return new CustodianAssignment(tender, policy, own, own.ReadEncryptCertificate(), tasks);
    }
}
