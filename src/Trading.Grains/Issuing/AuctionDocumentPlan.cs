using Trading.Grains.Auctions;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Issuing;

/// <summary>
/// Plans an auction's only official document, the sale confirmation. It is issued once the seller, the buyer and any
/// auction firm have signed.
/// </summary>
internal sealed record AuctionDocumentPlan(Auction Auction) : DocumentPlan(StreamId.Of(AuctionGrain.Kind, Auction.Id.Value))
{
    public override string Key => Auction.Id.Value;

    public override string? Name => Auction.Terms?.Asset.Name;

    public override CentreId? Centre => Auction.Announced?.Centre;

    public AuctionDocumentPlan Apply(AuctionEvent auctionEvent)
    {
        var auction = Auction.Evolve(Auction, auctionEvent);
        if (auctionEvent is not LetterSigned)
        {
            return this with { Auction = auction };
        }

        var (code, title) = IssuedDocumentKinds.NamesOf(IssuedKind.SaleConfirmation);
        var isSigned = auction.Letter.Count == 2 && (auction.FirmSignature is not null || !AuctioneerRules.FirmSigns(auction));
        var document = new PlannedDocument(
            IssuedKind.SaleConfirmation, $"{code}-1", $"{Key}-{code}-1", title, auctionEvent.At, context => SaleConfirmationContent.Write(auction, context))
        {
            IsPending = !isSigned,
            IsPublic = auction.Letter.Count >= 2,
            Confirmations =
            [
                .. SaleConfirmationContent.Signed(auction).Select(one =>
                    IssuerConfirmation.Of(SaleConfirmationContent.PlaceOf(auction, one.By), one.By, one.At))
            ],
            WriteAnnex = context => SaleConfirmationContent.Signatures(auction, context),
        };
        return this with { Auction = auction, Documents = [document] };
    }

    private protected override DocumentPlan Evolve(RecordedEvent recorded, LawInForce law) =>
        (this with { Auction = Auction with { Law = law } }).Apply(EventCodec<AuctionEvent>.Instance.Decode(recorded));

    private protected override bool IsReadableBy(PlannedDocument document, Actor actor) =>
        actor.Party == Auction.Terms!.Seller || actor.Party.Value == Auction.Deal?.Buyer || AuctioneerRules.SignsForFirm(Auction, actor);

    private protected override DocumentStatus StatusOfLatest(PlannedDocument document) =>
        Auction.Default is null ? DocumentStatus.Current : DocumentStatus.Withdrawn;
}
