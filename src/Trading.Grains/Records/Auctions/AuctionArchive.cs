using System.Collections.Immutable;
using System.Text.Json;
using Trading.Grains.Auctions;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Records;

namespace Trading.Grains.Records;

/// <summary>An auction's archive: its events, the signatures of all offers, and the resulting state.</summary>
public sealed partial class AuctionArchive : EventStreamArchive<Auction, AuctionEvent>
{
    private readonly Lazy<ImmutableDictionary<long, JsonElement>> _parts;
    private readonly Lazy<Auction> _auction;

    internal AuctionArchive(ArchiveZipReader archive, Func<Stream>? spool, IReadOnlyCollection<Certificate>? pinned)
        : base(archive, spool, pinned)
    {
        _parts = new(() => PrivateEventDataFile.Read(Archive.Contains(ArchivePaths.PrivateParts) ? Archive.ReadBytes(ArchivePaths.PrivateParts) : []));
        _auction = new(() => Acts.Select(act => act.Event).OfType<AuctionEvent>().Aggregate(AuctionRules.Initial(Id), Auction.Evolve));
    }

    /// <summary>The auction's number.</summary>
    public string Id => Manifest.Head.Project;

    public override string Stream => StreamId.Of(AuctionGrain.Kind, Id).Value;

    /// <summary>
    /// The event data stored apart from the event bodies, such as bidders' signed offers, keyed by event version.
    /// </summary>
    public ImmutableDictionary<long, JsonElement> Parts => _parts.Value;

    /// <summary>The auction's state after all events.</summary>
    public Auction Auction => _auction.Value;

    /// <summary>The trading centre's credit code, taken from the officer who announced the auction.</summary>
    internal override string Centre => Auction.Announced?.By.Party.Value
        ?? throw new CheckFailedException("the archive contains no auction announcement");

    /// <summary>
    /// Whether the event identifies its sender only by bidder number, which keeps the bidder anonymous while the
    /// auction is running.
    /// </summary>
    internal override bool HasAnonymousActor(object @event) => @event is OfferAccepted or BidderWentOn or EndCountersigned;

    internal override IEnumerable<CertificateUse> CertificatesIn(object @event) => @event switch
    {
        BidderApplied e => [new CertificateUse(Certificate.FromPem(e.Certificate), e.By.Party.Value, CertificateUsage.Sign)],
        CertificatePresented e => [new CertificateUse(Certificate.FromPem(e.Certificate), e.By.Party.Value, CertificateUsage.Sign)],
        TermsSigned e => [ConsentChecks.SignerOf(e.Signed, e.By)],
        LetterSigned e => [new CertificateUse(Certificate.FromPem(e.Certificate), e.By.Party.Value, CertificateUsage.Sign)],
        ReserveSealed e => [new CertificateUse(Certificate.FromPem(e.Certificate), e.By.Party.Value, CertificateUsage.Sign)],
        LotteryMoved e => DrawRoundReplay.CertificatesIn(e.Step),
        _ => [],
    };

    private protected override CommandReplay<Auction, AuctionEvent> CreateReplay() => new AuctionReplay(this);

    /// <summary>
    /// Puts a bidder's signed statement back into its event. The archive keeps these statements in a separate private
    /// data file, because the events do not name the bidders. If the statement is missing, the command cannot be
    /// replayed and the check for that event type fails.
    /// </summary>
    private protected override DecodedArchivedEvent<AuctionEvent> WithPrivatePart(DecodedArchivedEvent<AuctionEvent> act)
    {
        if (act.Event is not (OfferAccepted or EndCountersigned)
            || !Parts.TryGetValue(act.Shown.Line.Version, out var part) || !part.TryGetProperty("statement", out var json))
        {
            return act;
        }

        var statement = json.Deserialize<SignedText>(GrainJson.Options);
        return act with
        {
            Event = act.Event is OfferAccepted offer
                ? offer with { Statement = statement }
                : (EndCountersigned)act.Event with { Statement = statement }
        };
    }
}
