using Trading.Grains.Journal;
using Trading.Grains.Selections;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;

namespace Trading.Grains.Records;

/// <summary>
/// The archive of an agency selection. It is written only after applications close, so nothing in it is confidential.
/// </summary>
public sealed partial class SelectionArchive : EventStreamArchive<Selection, SelectionEvent>
{
    private readonly Lazy<Selection> _selection;

    internal SelectionArchive(ArchiveZipReader archive, Func<Stream>? spool, IReadOnlyCollection<Certificate>? pinned)
        : base(archive, spool, pinned) =>
        _selection = new(() => Acts.Select(act => act.Event).OfType<SelectionEvent>().Aggregate(SelectionRules.Initial(Id), Selection.Evolve));

    /// <summary>The selection's number.</summary>
    public string Id => Manifest.Head.Project;

    public override string Stream => StreamId.Of(SelectionGrain.Kind, Id).Value;

    /// <summary>The selection's state after all events.</summary>
    public Selection Selection => _selection.Value;

    /// <summary>
    /// The trading centre's credit code, taken from the officer who approved or returned the selection's terms.
    /// </summary>
    internal override string Centre => Said.FirstOrDefault(act => act.By.Role == Role.Organisation)?.By.Party.Value
        ?? throw new CheckFailedException(
            "the trading centre cannot be identified: the archive has no event recorded by the centre's department "
            + "that organises transactions");

    internal override IEnumerable<CertificateUse> CertificatesIn(object @event) => @event switch
    {
        SelectionApproved e =>
        [
            .. e.Certificate is { } pem
                ? [new CertificateUse(Certificate.FromPem(pem), e.By.Party.Value, CertificateUsage.Encrypt)]
                : Array.Empty<CertificateUse>(),
            .. e.Signed is { } signed ? [ConsentChecks.SignerOf(signed, e.By)] : Array.Empty<CertificateUse>(),
        ],
        AgencyEntered { Certificate: { } pem } e => [new CertificateUse(Certificate.FromPem(pem), e.Party.Value, CertificateUsage.Sign)],
        RoundTaken e => DrawRoundReplay.CertificatesIn(e.Step),
        _ => [],
    };

    private protected override CommandReplay<Selection, SelectionEvent> CreateReplay() => new SelectionReplay(this);
}
