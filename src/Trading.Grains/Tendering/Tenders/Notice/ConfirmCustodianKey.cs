using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>The tenderee or another custodian confirms a custodian's new key (确认保管人的新密钥).</summary>
/// <param name="Custodian">The number, in the opening policy, of the custodian whose key is being replaced.</param>
/// <param name="Signature">The confirmer's signature on the succession statement.</param>
/// <param name="Certificate">The confirmer's certificate, as PEM.</param>
/// <param name="Succession">Set by the server: the proof of the key change, or null.</param>
/// <param name="Successor">Set by the server: the new key's certificate, PEM.</param>
/// <param name="Earlier">
/// Any intermediate keys that the custodian held between the key known to this tender and the new key, oldest first.
/// Set by the server.
/// </param>
[Act("确认保管人的新密钥", "Confirms another custodian's new key, as the tenderee or a custodian.")]
[By(Role.Tenderee, Role.Custodian)]
public sealed record ConfirmCustodianKey(
    int Custodian, RecordSignature Signature, string Certificate, Succession? Succession, string? Successor,
    ImmutableArray<SucceededKey>? Earlier = null) : TenderCommand
{
    /// <summary>
    /// The credit codes of the custodian's legal successors; null if there are none. Set by the server.
    /// </summary>
    public ImmutableArray<PartyId>? Successors { get; init; }

    internal override Decision<TenderEvent> Decide(Tender tender, CommandEnvelope<TenderCommand> act)
    {
        if (tender.Notice is not { } notice)
        {
            return TenderRefusal.NotPublished;
        }

        var own = notice.CustodianOf(act.Actor);
        var custodian = notice.Policy.Custodians.FirstOrDefault(one => one.Number == Custodian);
        if (act.Actor.Role == Role.Custodian && (own is null || own == custodian))
        {
            return TenderRefusal.NotCustodian;
        }

        if (custodian is null || Succession is not { Offices: not null } succession || SignedStatementVerifier.ReadCertificate(Successor) is not { } successor
            || !IsInKeyChain(notice, custodian, Earlier, succession.Former)
            || succession.Fault(new PartyId(custodian.Code), successor, former: null) is not null
            || SignedStatementVerifier.CheckHolder(successor, new PartyId(custodian.Code), CertificateUsage.Sign, act.ReceivedAt, Successors) is not null)
        {
            return TenderRefusal.CustodianKeyUnknown;
        }

        var signer = SignedStatementVerifier.ReadCertificate(Certificate);
        var confirmed = notice.AskedKeys.GetValueOrDefault(Custodian) is { } asked && asked.Successor == successor.Id ? asked.Confirmed : [];
        var refusal = signer is null ? TenderRefusal.CertificateMalformed
            : signer.Id != act.Actor.Certificate || Signature.Certificate != signer.Id ? TenderRefusal.CertificateNotActors
            : SignedStatementVerifier.CheckHolder(signer, act.Actor, CertificateUsage.Sign, act.ReceivedAt)
                ?? (confirmed.Contains(NumberOf(own)) ? TenderRefusal.AlreadySigned
                    : SignedStatementVerifier.Verifies(succession.Statement.Text, Signature, signer) ? null : TenderRefusal.SignatureInvalid);
        if (refusal is not null)
        {
            return refusal;
        }

        var all = confirmed.Add(NumberOf(own));
        var isComplete = Needed(notice, custodian, act.ReceivedAt).All(all.Contains);
        return new CustodianKeyConfirmed(
            Custodian, successor.Id, NumberOf(own), Signature, Certificate, succession, Successor!, isComplete ? true : null, Earlier)
            {
                At = act.ReceivedAt, By = act.Actor, Successors = Successors,
            };
    }

    /// <summary>
    /// Returns the parties that must confirm a custodian's new key. 0 stands for the tenderee, and any other value is a
    /// custodian's number.
    /// </summary>
    public static IEnumerable<int> Needed(Notice notice, Custodian custodian, DateTimeOffset at) => notice.Policy.Custodians
        .Where(one => one != custodian && (notice.CustodianKeys.ContainsKey(one.Number)
            || Notice.Read(one.SignCertificate) is { } certificate && at < certificate.NotAfter.AddSeconds(1)))
        .Select(one => one.Number).Prepend(0);

    /// <summary>
    /// Whether the given key is the custodian's current signing key in this tender, or follows from it through a chain
    /// of proven key changes.
    /// </summary>
    private static bool IsInKeyChain(Notice notice, Custodian custodian, ImmutableArray<SucceededKey>? earlier, Digest key)
    {
        var known = notice.SigningCertificateOf(custodian);
        foreach (var one in earlier ?? [])
        {
            var next = SignedStatementVerifier.ReadCertificate(one.Certificate);
            if (known is null
                || next is null
                || one.Succession.Former != known.Id
                || one.Succession.Fault(new PartyId(custodian.Code), next, known) is not null)
            {
                return false;
            }

            known = next;
        }

        return known?.Id == key;
    }

    private static int NumberOf(Custodian? own) => own?.Number ?? 0;
}

/// <summary>The tenderee or another custodian confirmed a custodian's new key.</summary>
/// <param name="Confirmer">
/// The party that confirmed the key: 0 for the tenderee, otherwise a custodian's number.
/// </param>
/// <param name="IsComplete">True if this is the last required confirmation; otherwise null.</param>
/// <param name="Earlier">
/// The intermediate keys that the custodian held between the key known to this tender and the new key; null if there
/// are none.
/// </param>
[Title("确认保管人的新密钥", "Custodian's new key confirmed")]
[ReplayCheck("custody")]
public sealed record CustodianKeyConfirmed(
    int Custodian, Digest Successor, int Confirmer, RecordSignature Signature, string Certificate, Succession Succession, string SuccessorCertificate,
    bool? IsComplete = null, ImmutableArray<SucceededKey>? Earlier = null) : TenderEvent
{
    /// <summary>The credit codes of the custodian's legal successors; null if there are none.</summary>
    public ImmutableArray<PartyId>? Successors { get; init; }

    internal override Tender Evolve(Tender tender) => tender with { Notice = tender.Notice?.Confirm(this) };

    internal override TenderCommand ToCommand(IReplayContext replay) =>
        new ConfirmCustodianKey(Custodian, Signature, Certificate, Succession, SuccessorCertificate, Earlier) { Successors = Successors };
}

/// <summary>
/// A custodian's new key that still awaits confirmation. <c>Confirmed</c> lists who has confirmed it so far: 0 means
/// the tenderee, and any other value is a custodian's number.
/// </summary>
public sealed record AskedCustodianKey(Digest Successor, ImmutableSortedSet<int> Confirmed);
