using System.Collections.Immutable;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Records;

/// <summary>A tender's archive: its events and the resulting state.</summary>
public sealed class TenderArchive : PublishedRecord
{
    private readonly Lazy<ImmutableArray<DecodedArchivedEvent<TenderEvent>>> _decodedEvents;
    private readonly Lazy<ImmutableArray<ArchivedComplaintRuling>> _rulings;
    private readonly Lazy<Tender> _tender;
    private readonly Lazy<CommandReplayResult<Tender>> _replayResult;

    internal TenderArchive(ArchiveZipReader archive, Func<Stream>? spool, IReadOnlyCollection<Certificate>? pinned)
        : base(archive, spool, pinned)
    {
        _decodedEvents = new(() => [.. Events.Select(DecodedArchivedEvent<TenderEvent>.Of)]);
        _tender = UnderCodeRules(() => Acts.Select(act => act.Event).OfType<TenderEvent>()
            .Aggregate(Tender.Initial(Manifest.Head.Project), Tender.Evolve));
        _replayResult = UnderCodeRules(() => new TenderReplay(this).Decide());
        _rulings = new(() => archive.Contains(ArchivePaths.Rulings)
            ? [
                .. ReadProvenEvents(ArchivePaths.Rulings, ArchivePaths.RulingProofs)
                    .Select(one => ArchivedComplaintRuling.Read(this, one.Shown, one.Proof))
            ]
            : []);
    }

    public override string Stream => StreamId.Of(TenderGrain.Kind, Manifest.Head.Project).Value;

    /// <summary>The events, with their decoded bodies unless withheld.</summary>
    public ImmutableArray<DecodedArchivedEvent<TenderEvent>> Acts => _decodedEvents.Value;

    /// <summary>The authority's rulings on complaints about the tender; empty if it published none.</summary>
    public ImmutableArray<ArchivedComplaintRuling> Rulings => _rulings.Value;

    /// <summary>The tender's state after its visible events.</summary>
    public Tender Tender => _tender.Value;

    /// <summary>
    /// The result of re-running, through the tender's rules, the commands behind all events that the archive discloses.
    /// </summary>
    public CommandReplayResult<Tender> Redecision => _replayResult.Value;

    /// <summary>The trading centre's credit code, taken from the officer who registered the tender.</summary>
    internal override string Centre =>
        Tender.Registration?.By.Party.Value
            ?? throw new CheckFailedException("the archive contains no tender registration");

    internal override IEnumerable<VisibleArchivedEvent> Said =>
        Acts.Where(act => act.Event is not null).Select(act => new VisibleArchivedEvent(act.Shown.Line, act.Event!, act.Event!.At, act.Event.By));

    /// <summary>Opens a tender's archive; <see cref="ArchiveKinds.Open"/> opens an archive of any kind.</summary>
    /// <param name="zip">A seekable stream, which is disposed with the archive.</param>
    /// <param name="spool">
    /// Creates an empty seekable stream for a file too large for memory; null if there is no temporary storage.
    /// </param>
    /// <param name="pinned">The root certificates that the user trusts; null to use those in the archive.</param>
    /// <exception cref="InvalidDataException">
    /// The stream is not a valid archive within <see cref="ArchiveLimits"/>.
    /// </exception>
    public static TenderArchive Open(
        Stream zip, Func<Stream>? spool = null, IReadOnlyCollection<Certificate>? pinned = null) =>
        new(ArchiveZipReader.Open(zip), spool, pinned);

    /// <summary>
    /// Returns the <c>LawNote</c> (calendars and rules revision) that applied at the time of an event; null if none had
    /// been recorded yet.
    /// </summary>
    internal LawNote? LawNoteAt(TenderEvent @event) =>
        Acts.Select(act => act.Event).OfType<TenderEvent>().TakeWhile(one => one.At <= @event.At).Select(one => one.Law).LastOrDefault(law => law is not null);

    /// <summary>
    /// Returns the decryption secrets that the archive discloses for a lot's sealed files. Each file has two: the
    /// bidder's secret and the secret shared among the custodians.
    /// </summary>
    public ImmutableArray<KeptSecret> SecretsOf(LotId lot) =>
    [
        .. from act in Acts
           let secrets = act.Event switch
           {
               BidsOpened e when e.Lot == lot => e.SummarySecrets,
               SecretsKept e when e.Lot == lot => e.Secrets,
               _ => [],
           }
           from secret in secrets
           select secret,
    ];

    internal override bool IsOfficer(Digest certificate) => Tender.Departments.ContainsKey(certificate);

    /// <summary>
    /// Whether an event hides who caused it. Questions and written objections do, because potential bidders must not be
    /// named (招标投标法 第二十二条).
    /// </summary>
    internal override bool HasAnonymousActor(object @event) => @event is QuestionAsked or WrittenObjectionLodged or WrittenObjectionWithdrawn;

    /// <summary>
    /// Returns an event type's visibility. For procurement methods without a public opening, events about suppliers'
    /// responses are restricted, whatever visibility their type declares.
    /// </summary>
    internal override Visibility VisibilityOf(string type) =>
        !ProcurementMethodDefinition.Of(Tender).HasPublicOpening && ResponseConfidentialityRules.IsWithheld(type)
            ? Visibility.Restricted
            : EventCodec<TenderEvent>.Instance.VisibilityOf(type);

    /// <summary>
    /// Whether the archive withholds the participants and their offers. This is true of the public archive for
    /// procurement methods without a public opening.
    /// </summary>
    internal bool HidesOffers => !Manifest.Restricted && !ProcurementMethodDefinition.Of(Tender).HasPublicOpening;

    /// <summary>Marks the current check as not applicable, by throwing, if the archive withholds the bids.</summary>
    /// <exception cref="CheckNotApplicableException">This form of the archive withholds all bids.</exception>
    internal void RequireVisibleBids()
    {
        if (HidesOffers)
        {
            throw new CheckNotApplicableException("this procurement method keeps suppliers and their offers confidential; the restricted archive shows them");
        }
    }

    /// <summary>
    /// Whether the public archive may withhold this event type. That includes events naming the bidders of a lot that
    /// was never opened (招标投标法 第二十二条).
    /// </summary>
    internal override bool MayWithhold(string type) =>
        base.MayWithhold(type) || (VisibilityOf(type) == Visibility.AtOpening && Tender.LotsInOrder.Any(lot => lot.Opening is null));

    internal override string CheckReplay(params ReadOnlySpan<string> types) => Redecision.Check(types);

    internal override IEnumerable<CertificateUse> CertificatesIn(object @event) => @event switch
    {
        TenderPublished e => SigningUses(e.Certificates, e.Successors, Tender.Registration?.Tenderee.Value).Concat(
            PolicyRecord.Parse(e.Policy.Text).Custodians.SelectMany(custodian => new[]
            {
                new CertificateUse(Certificate.FromDer(custodian.SignCertificate.AsSpan()), custodian.Code, CertificateUsage.Sign),
                new CertificateUse(Certificate.FromDer(custodian.EncryptCertificate.AsSpan()), custodian.Code, CertificateUsage.Encrypt),
            })),
        DocumentsAmended e => SigningUses(e.Certificates, e.Successors, Tender.Registration?.Tenderee.Value),
        CustodianKeyConfirmed e => SigningUses([e.Certificate]).Concat(
            SigningUses([e.SuccessorCertificate], e.Successors, Tender.Notice?.Policy.Custodians.FirstOrDefault(one => one.Number == e.Custodian)?.Code)),
        BidSubmitted e => EncryptionUses(e.EncryptionCertificates, e.Bidder),
        BidReplaced e => EncryptionUses(e.EncryptionCertificates, e.Bidder),
        DrawCommitted e => EncryptionUses([e.EncryptionCertificate], e.By.Party),
        _ => [],
    };

    /// <summary>Parses PEM certificates as signing certificates for the chain check.</summary>
    /// <param name="successors">
    /// The credit codes of the holder's legal successors, whose signatures count as the holder's.
    /// </param>
    private static IEnumerable<CertificateUse> SigningUses(IEnumerable<string> pems, ImmutableArray<PartyId>? successors = null, string? holder = null) =>
        pems.Select(Certificate.FromPem).Select(certificate => new CertificateUse(
            certificate, successors?.Any(one => one.Value == certificate.CreditCode) == true ? holder : null, CertificateUsage.Sign));

    private static IEnumerable<CertificateUse> EncryptionUses(IEnumerable<string> pems, PartyId holder) =>
        pems.Select(pem => new CertificateUse(Certificate.FromPem(pem), holder.Value, CertificateUsage.Encrypt));
}
