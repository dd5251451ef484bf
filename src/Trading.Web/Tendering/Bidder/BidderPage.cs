using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Web.Platform.Identity;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Tendering.Bidder;

/// <summary>Base class of a bidder's pages for one lot. Loads the public view and the bidder's private view.</summary>
internal abstract class BidderPage(IGrainFactory grains, IPartyNames names, TimeProvider clock, CurrentUserAccessor visitors)
    : TenderPage(grains, names, clock)
{
    private readonly IGrainFactory _grains = grains;

    public CurrentUser Visitor { get; private set; } = null!;

    public OwnBid? Own { get; private set; }

    /// <summary>The bidder's open tasks in this tender.</summary>
    protected ImmutableArray<OpenTask> Tasks { get; private set; } = [];

    public bool IsLive => Own is { IsWithdrawn: false };

    /// <summary>Whether bids are accepted now. This is checked again when the command is processed.</summary>
    public bool IsOpen => Tender.Schedule is { } schedule && (Now < schedule.Deadline || Tender.IsDeadlineSuspended) && Lot.Stage == LotStage.Bidding
        && !Tender.Stops.Any(stop => stop.Holds(Lot.Id, TenderPhase.Bidding));

    /// <summary>The expiry time of the visitor's certificate if it expires by the opening; otherwise null.</summary>
    public DateTimeOffset? EndsBeforeOpening =>
        Visitor.Party.Live(Visitor.Person.Certificate) is { } own && own.NotAfter <= Tender.Schedule?.Opening
            ? own.NotAfter
            : null;

    /// <summary>
    /// The bidder's own certificates for which its bid is encrypted: up to four valid encryption certificates, in order
    /// of registration.
    /// </summary>
    public IReadOnlyList<CertificateView> EncryptionKeys =>
    [
        .. Visitor.Party.Certificates
            .Where(c => c.RevokedAt is null && c.Usage.HasFlag(CertificateUsage.Encrypt) && Now >= c.NotBefore && Now < c.NotAfter)
            .OrderBy(c => c.AddedAt).Take(4),
    ];

    /// <summary>Adapts a document's text to this transaction's terminology. The text stays Chinese for every reader.</summary>
    public string AdaptTerminology(string chinese) => new PageLocalizer(Language.Chinese) { Kind = Rules.Kind, Method = Rules.Method }[chinese];

    protected async Task<bool> LoadOwn(string tender, string lot, CancellationToken cancellation)
    {
        if (!await Load(tender, lot, cancellation))
        {
            return false;
        }

        Visitor = (await visitors.Find())!;
        var mine = await _grains.GetGrain<ITenderGrain>(Tender.Id.Value).ViewFor(Visitor.As(Role.Bidder));
        Tasks = mine?.Tasks ?? [];
        Own = mine?.OwnBids.FirstOrDefault(bid => bid.Lot == Lot.Id);
        return true;
    }
}
