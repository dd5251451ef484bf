using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using Trading.Client.Messages;
using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Deposits;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Proofs.Sealing;

namespace Trading.Client;

/// <summary>Client methods for listings and timed auctions.</summary>
public sealed partial class CentreClient
{
    /// <summary>
    /// Sends an auction command as is. Commands that have a separate request type have their own methods.
    /// </summary>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public Task<ActAnswer> Execute(AuctionId auction, AuctionCommand command, CommandId? id = null, CancellationToken cancellation = default) =>
        PostCommand($"api/auctions/{auction}/acts/{GrainJson.NameOf(command.GetType())}", command, id, cancellation);

    /// <summary>Returns the current public view of an auction.</summary>
    public Task<AuctionRoom> Auction(AuctionId auction, CancellationToken cancellation = default) =>
        Send<AuctionRoom>(HttpMethod.Get, $"api/auctions/{auction}", null, cancellation);

    /// <summary>
    /// Lists the offers numbered below <paramref name="below"/>, or else the latest ones, newest first.
    /// </summary>
    public Task<ImmutableArray<OfferView>> Offers(AuctionId auction, long? below = null, CancellationToken cancellation = default) =>
        Send<ImmutableArray<OfferView>>(
            HttpMethod.Get,
            string.Create(
                CultureInfo.InvariantCulture,
                $"api/auctions/{auction}/offers{(below is null ? "" : $"?below={below}")}"),
            null,
            cancellation);

    /// <summary>Returns the caller's status and available actions in an auction.</summary>
    public Task<AuctionActions> AuctionActions(AuctionId auction, CancellationToken cancellation = default) =>
        Send<AuctionActions>(HttpMethod.Get, $"api/auctions/{auction}/hand", null, cancellation);

    /// <summary>
    /// Signs the terms that await the caller: those of a proposed supplementary notice, which the seller's signature
    /// publishes, or else the current ones. Called by the centre's staff or the seller.
    /// </summary>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public async Task<ActAnswer> SignTerms(AuctionId auction, CancellationToken cancellation = default)
    {
        var terms = await ProposedTerms(auction, cancellation) ?? (await Auction(auction, cancellation)).Terms;
        return await Execute(
            auction, new SignTerms(SignConsent(RecordSubject.Auction, auction.Value, terms.ToDigest())), cancellation: cancellation);
    }

    /// <summary>Returns the terms that await the seller; null for the centre's staff, who have no actions.</summary>
    private async Task<AuctionTerms?> ProposedTerms(AuctionId auction, CancellationToken cancellation)
    {
        try
        {
            return (await AuctionActions(auction, cancellation)).ProposedTerms;
        }
        catch (CentreRefusedException refused) when (refused.Problem.Status == 404)
        {
            return null;
        }
    }

    /// <summary>
    /// Countersigns, as a bidder, the server's statement of how the auction ended, after bidding time has run out.
    /// </summary>
    /// <param name="seen">How many offers the caller has seen.</param>
    /// <exception cref="CentreNotTrustedException">
    /// The server's end-of-auction statement is missing, or states a different auction or number of offers. Nothing was
    /// signed.
    /// </exception>
    public async Task<ActAnswer> CountersignEnd(AuctionId auction, long seen, CancellationToken cancellation = default)
    {
        var text = (await AuctionActions(auction, cancellation)).End;
        return text is not null && AuctionEndRecord.Parse(text) is { } end && end.Auction == auction.Value && end.Offers == seen
            ? await Execute(auction, new CountersignEnd(Identity.Sign(end)), cancellation: cancellation)
            : throw new CentreNotTrustedException($"Auction {auction} did not end with {seen} offers.");
    }

    /// <summary>Applies to bid in an auction, using the certificate that this client is logged in with.</summary>
    /// <param name="papers">
    /// Application documents (报名材料): PDFs already uploaded as restricted documents, or null.
    /// </param>
    public Task<ActAnswer> ApplyToBid(AuctionId auction, ImmutableArray<Digest>? papers = null, CancellationToken cancellation = default) =>
        Execute(auction, new ApplyToBid(Identity.Certificate.ToPem(), papers), cancellation: cancellation);

    /// <summary>
    /// Admits a bidder to an auction, confirming its documents and deposit. Called by the centre's reception staff.
    /// </summary>
    public Task<ActAnswer> AdmitBidder(AuctionId auction, int number, CancellationToken cancellation = default) =>
        PostCommand($"api/auctions/{auction}/acts/admit_bidder", new AdmitBidderRequest(number), null, cancellation);

    /// <summary>Lists an auction's applicants. Called by the centre's reception staff.</summary>
    public Task<ImmutableArray<AuctionApplicant>> AuctionApplicants(AuctionId auction, CancellationToken cancellation = default) =>
        Send<ImmutableArray<AuctionApplicant>>(HttpMethod.Get, $"api/auctions/{auction}/applicants", null, cancellation);

    /// <summary>
    /// Downloads an auction applicant's document, for the centre's reception staff. The access is logged.
    /// </summary>
    public Task<Stream> AuctionPaper(AuctionId auction, Digest paper, CancellationToken cancellation = default) =>
        Download($"api/auctions/{auction}/papers/{paper}", cancellation);

    /// <summary>
    /// Signs and submits a bidder's offer. Once the server accepts the offer, it is binding even if the connection then
    /// fails.
    /// </summary>
    /// <param name="number">The caller's bidder number.</param>
    /// <param name="price">The total price, or the unit price if the auction's terms specify bidding per unit.</param>
    /// <param name="seen">How many offers the caller has seen.</param>
    /// <param name="quantity">
    /// The quantity offered, in an auction where bidders compete on an additional quantity once the price has reached
    /// its ceiling. Otherwise null.
    /// </param>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public Task<ActAnswer> MakeOffer(
        AuctionId auction, int number, Money price, long seen, long? quantity = null, CommandId? id = null, CancellationToken cancellation = default) =>
        Execute(
            auction, new MakeOffer(Identity.Sign(new OfferRecord(auction.Value, number, price.Fen, seen, Now) { Quantity = quantity })),
            id ?? CommandId.At(Now, _entropy), cancellation);

    /// <summary>
    /// Seller: signs its reserve price and encrypts it for the key-share holders named in the notice.
    /// </summary>
    /// <param name="own">The caller's encryption certificate, for the sealed file's header.</param>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public async Task<ActAnswer> SealReserve(AuctionId auction, Money price, Certificate own, CancellationToken cancellation = default) =>
        await PostCommand($"api/auctions/{auction}/acts/seal_reserve", new SealPriceRequest(
            await SealPrice(auction, SealPart.Reserve, new ReserveRecord(auction.Value, Identity.Party.Value, price.Fen, Now), own, cancellation),
            Identity.Certificate.ToPem()), null, cancellation);

    /// <summary>
    /// Signs, encrypts and submits a bidder's single final offer, after the auction's price has reached its ceiling.
    /// </summary>
    /// <param name="own">The caller's encryption certificate, for the sealed file's header.</param>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public async Task<ActAnswer> SealFinalOffer(
        AuctionId auction,
        int number,
        Money price,
        long seen,
        Certificate own,
        CancellationToken cancellation = default) =>
        await PostCommand($"api/auctions/{auction}/acts/seal_final_offer", new SealPriceRequest(
            await SealPrice(auction, SealPart.Price, new OfferRecord(auction.Value, number, price.Fen, seen, Now), own, cancellation)), null, cancellation);

    /// <summary>
    /// Decrypts and submits the caller's key share for each sealed price in the auction, so that the prices can be
    /// opened. Called by a key-share holder.
    /// </summary>
    /// <exception cref="CentreNotTrustedException">The key cannot decrypt a share; nothing was sent.</exception>
    public async Task<ActAnswer> ReleasePrices(AuctionId auction, ISm2PrivateKey key, CancellationToken cancellation = default)
    {
        var role = Role ?? throw new InvalidOperationException("Set Role to the role in which you hold key shares of the sealed prices.");
        var holderNumber = AuctionKeyShareHolders.Roles.IndexOf(role) + 1;
        var shares = ((await AuctionActions(auction, cancellation)).Headers ?? [])
            .Select(header => KeyShareSealedFile.DecryptKeyShare(header, holderNumber, key)
                ?? throw new CentreNotTrustedException("This key cannot decrypt a key share of a sealed price.")).Select(Convert.ToBase64String);
        return await Execute(auction, new ReleasePrices([.. shares]), cancellation: cancellation);
    }

    private async Task<string> SealPrice(AuctionId auction, SealPart part, LineRecord record, Certificate own, CancellationToken cancellation)
    {
        var terms = (await Auction(auction, cancellation)).Terms;
        using var plain = new MemoryStream(Encoding.UTF8.GetBytes(Identity.Sign(record).ToFile()));
        using var encrypted = new MemoryStream();
        await Sealer.SealAsync(
            AuctionKeyShareHolders.RequestOf(auction, terms, part, Identity.Party, own), SealSecrets.Draw(_entropy),
            plain, encrypted, cancellation: cancellation);
        return Convert.ToBase64String(encrypted.ToArray());
    }

    /// <summary>Buyer or seller: signs the sale confirmation that the server prepared.</summary>
    /// <exception cref="CentreNotTrustedException">There is no confirmation to sign for this auction.</exception>
    public async Task<ActAnswer> SignLetter(AuctionId auction, CancellationToken cancellation = default)
    {
        var letter = (await AuctionActions(auction, cancellation)).Letter;
        return letter is not null && DealRecord.Parse(letter) is { } deal && deal.Auction == auction.Value
            ? await Execute(auction, new SignLetter(Identity.Sign(deal), Identity.Certificate.ToPem()), cancellation: cancellation)
            : throw new CentreNotTrustedException($"There is no letter of auction {auction} to sign.");
    }

    /// <summary>
    /// Performs round 1 of an auction's lottery: generates the caller's random secret and submits a commitment to it.
    /// Keep the returned secret for rounds 2 and 3.
    /// </summary>
    /// <param name="encryption">
    /// The caller's encryption certificate, with which the other parties encrypt the shares of their secrets for the
    /// caller.
    /// </param>
    /// <param name="others">
    /// The encryption certificates of the other parties in the lottery, keyed by party number.
    /// </param>
    /// <param name="lottery">The lottery's id: the auction's id, a dot and the attempt number.</param>
    public async Task<DrawSecret> CommitToLottery(
        AuctionId auction, string lottery, Certificate encryption, IReadOnlyDictionary<int, Certificate> others, CancellationToken cancellation = default)
    {
        var (secret, commit) = NewDrawSecret(lottery, encryption, others);
        await Execute(auction, new DrawLots(commit), cancellation: cancellation);
        return secret;
    }

    /// <summary>Downloads the auction's public archive (auction-record/1).</summary>
    public Task<Stream> AuctionRecord(AuctionId auction, CancellationToken cancellation = default) =>
        Download($"api/auctions/{auction}/record", cancellation);

    /// <summary>Lists an auction's deposits. Called by the centre's finance staff.</summary>
    public Task<ImmutableArray<Deposit>> Deposits(AuctionId auction, CancellationToken cancellation = default) =>
        Send<ImmutableArray<Deposit>>(HttpMethod.Get, $"api/auctions/{auction}/deposits", null, cancellation);

    /// <summary>Records or refunds an auction deposit. Called by the centre's finance staff.</summary>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public Task<ActAnswer> Execute(AuctionId auction, DepositCommand command, CommandId? id = null, CancellationToken cancellation = default) =>
        PostCommand($"api/auctions/{auction}/deposits/{GrainJson.NameOf(command.GetType())}", command, id, cancellation);
}
