using System.Collections.Immutable;
using System.Net;
using Trading.Evaluation.Clearing;
using Trading.Evaluation.Similarity;
using Trading.Grains.Clearings;
using Trading.Grains.Journal;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Traders;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;

namespace Trading.Silo.Tendering.Clearings;

/// <summary>
/// Collects the platform's own facts about a lot's bidders: submission IP addresses and signers, contacts, controlling
/// companies and earlier co-bidders. The facts are stored at the first bid check, so that the check can be repeated
/// after personal data is erased.
/// </summary>
internal sealed class BidderFactCollector(
    IJournal journal, IAccessHistory history, IConsistentQuery<ICompanyTrackRecords> credit, IConsistentQuery<IPartyIndex> parties, Entropy entropy)
{
    /// <summary>
    /// The maximum length of a login session. It limits how far back to search for the login that preceded a bid
    /// submission.
    /// </summary>
    private static readonly TimeSpan LongestSession = TimeSpan.FromDays(1);

    public async Task<PlatformFacts> Of(Tender tender, Lot lot, CancellationToken cancellation)
    {
        var (companies, earlierBids) = (await parties.Read(cancellation), await credit.Read(cancellation));
        var submissions = await journal.Read(StreamId.Of(TenderGrain.Kind, tender.Id.Value), cancellation: cancellation)
            .Select(EventCodec<TenderEvent>.Instance.Decode).Select(Submission.Of).OfType<Submission>().Where(one => one.Lot == lot.Id)
            .ToLookupAsync(one => one.By.Party, cancellationToken: cancellation);
        var addresses = await StoredCommandOutcome.AllOf(journal, StreamId.Of(TenderGrain.Kind, tender.Id.Value), cancellation)
            .Where(answer => answer is { Sender.Origin.Address: not null, Events.IsEmpty: false })
            .ToLookupAsync(
                answer => (answer.Sender!.Certificate, answer.Events[0].RecordedAt),
                answer => answer.Sender!.Origin.Address!,
                cancellationToken: cancellation);
        var limits = (lot.Terms!.Clearing?.Parameters ?? ClearingPack.Works2026.Parameters).Similarity;
        var mask = new PersonalDataMasker(entropy);
        var bidders = BidCheckInputs.OpenedBids(lot).Select(verdict => verdict.Bidder).ToImmutableArray();
        var people = new List<BidRepresentatives>();
        foreach (var bidder in bidders)
        {
            people.Add(new BidRepresentatives(
                bidder, await TradersOf(bidder, submissions[bidder], cancellation), [.. submissions[bidder].Select(one => Certificate.FromPem(one.Signed))]));
        }

        var representatives = BidRepresentativeFacts.Of(people);
        var known = ImmutableArray.CreateBuilder<PackageFacts>(bidders.Length);
        foreach (var bidder in bidders)
        {
            var facts = representatives[bidder]
                .Concat(await AddressesOf(bidder, [.. submissions[bidder]], addresses, cancellation)).Concat(await ReadContactFacts(bidder, cancellation))
                .Concat(companies.ControllersOf(bidder).Select(company => new PackageFact(FactKind.Controller, company.Value)));
            known.Add(new PackageFacts(
                bidder.Value, [.. facts.Where(fact => fact.Value.Length > 0 && !limits.Ignores(fact)).Select(mask.Mask).Distinct()]));
        }

        return new PlatformFacts(known.MoveToImmutable(), earlierBids.PastTendersOf(bidders));
    }

    /// <summary>Returns the staff authorised to bid for a bidder at the time of any of its submissions.</summary>
    private async Task<IReadOnlyList<TraderPersonalData>> TradersOf(PartyId bidder, IEnumerable<Submission> submissions, CancellationToken cancellation)
    {
        var register = await journal.Read(StreamId.Of(ITraderGrain.Kind, bidder.Value), cancellation: cancellation)
            .Select(EventCodec<TraderEvent>.Instance.Decode)
            .AggregateAsync(TraderRules.Initial(bidder.Value), TraderRules.Evolve, cancellation);
        return [.. register.BiddingAt(submissions.Select(one => one.At))];
    }

    /// <summary>
    /// Returns the IP address of each bid submission. For an older submission with no recorded address, uses the
    /// address of the certificate's last login before it.
    /// </summary>
    private async Task<IEnumerable<PackageFact>> AddressesOf(
        PartyId bidder, ImmutableArray<Submission> submissions, ILookup<(Digest, DateTimeOffset), string> addresses, CancellationToken cancellation)
    {
        var logins = submissions.IsEmpty ? []
            : (await history.Since(bidder, submissions[0].At - LongestSession, cancellation)).OfType<AccessEvent.LoggedIn>().ToList();
        return
            from submission in submissions
            let login = logins.FindLast(login => login.Certificate == submission.By.Certificate && login.At <= submission.At)
            select new PackageFact(
                FactKind.Address,
                addresses[(submission.By.Certificate, submission.At)].FirstOrDefault()
                    ?? NormalizeAddress(login?.Address),
                submission.At);
    }

    /// <summary>
    /// Normalizes IPv4-mapped addresses, because allowlists use plain IPv4. Returns an empty string for an erased
    /// address.
    /// </summary>
    private static string NormalizeAddress(string? address) =>
        IPAddress.TryParse(address, out var read) && read.IsIPv4MappedToIPv6 ? read.MapToIPv4().ToString() : address ?? "";

    /// <summary>
    /// Returns the bidder's latest declared contact details and head of company, unless they were erased.
    /// </summary>
    private async Task<IEnumerable<PackageFact>> ReadContactFacts(PartyId bidder, CancellationToken cancellation)
    {
        var events = await journal.Read(StreamId.Of("party", bidder.Value), cancellation: cancellation)
            .Select(EventCodec<PartyEvent>.Instance.Decode).ToListAsync(cancellation);
        var contact = events.OfType<PartyRegistered>().LastOrDefault()?.Contact;
        return
        [
            new PackageFact(FactKind.Contact, contact?.Person ?? ""), new PackageFact(FactKind.Phone, contact?.Phone ?? ""),
            new PackageFact(FactKind.Email, contact?.Mail ?? ""),
            new PackageFact(FactKind.Head, events.OfType<ControlStated>().LastOrDefault()?.Head ?? ""),
        ];
    }

    /// <param name="By">The logged-in user who submitted the bid.</param>
    /// <param name="Signed">The signer's certificate, as PEM.</param>
    private sealed record Submission(LotId Lot, DateTimeOffset At, Actor By, string Signed)
    {
        public static Submission? Of(TenderEvent @event) => @event switch
        {
            BidSubmitted e => new Submission(e.Lot, e.At, e.By, e.Certificate),
            BidReplaced e => new Submission(e.Lot, e.At, e.By, e.Certificate),
            _ => null,
        };
    }
}
