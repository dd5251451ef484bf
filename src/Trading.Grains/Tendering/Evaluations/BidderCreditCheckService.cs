using System.Collections.Concurrent;
using System.Collections.Immutable;
using Trading.Grains.Documents;
using Trading.Grains.Law;
using Trading.Grains.Parties;
using Trading.Grains.Shell;

namespace Trading.Grains.Evaluations;

/// <summary>Queries the public credit source about bidders whose bids are open, and stores the responses.</summary>
public sealed class BidderCreditCheckService(IDocumentStore store, TimeProvider time, ICreditSource source, IConsistentQuery<IPartyIndex> parties)
{
    private const int MaxParallelQueries = 4;

    /// <summary>
    /// The total timeout for the credit queries of one command, needed because the tender's other commands wait while
    /// they run. Bidders without a response by then must be queried again or checked manually.
    /// </summary>
    private static readonly TimeSpan QueryTimeout = TimeSpan.FromSeconds(20);

    /// <inheritdoc cref="ICreditSource.UnavailableReason"/>
    public string? UnavailableReason(TransactionKind transaction) => source.UnavailableReason(transaction);

    /// <summary>The current time, truncated to milliseconds like a command's receive time.</summary>
    public DateTimeOffset Now => time.GetUtcNow() is var now ? now.AddTicks(-(now.Ticks % TimeSpan.TicksPerMillisecond)) : default;

    /// <summary>
    /// Looks up the credit records of bidders and their consortium members, under every unified social credit code
    /// (company id) that they have had. If any query for a bidder fails, that bidder's whole result is discarded.
    /// </summary>
    /// <param name="owner">The owner of the stored responses.</param>
    /// <returns>The results in bidder order, omitting bidders without a response.</returns>
    public async Task<ImmutableArray<CreditAnswer>> CheckBidders(
        PartyId owner, ImmutableArray<Consortium> bidders, TransactionKind transaction, CancellationToken cancellation)
    {
        var companies = await parties.Read(cancellation);
        var found = new ConcurrentDictionary<PartyId, CreditAnswer>();
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        timeout.CancelAfter(QueryTimeout);
        var distinctBidders = bidders.DistinctBy(one => one.Bidder).ToList();
        await Parallel.ForEachAsync(
            distinctBidders,
            new ParallelOptions { MaxDegreeOfParallelism = MaxParallelQueries, CancellationToken = cancellation },
            async (one, _) =>
            {
                if (await QueryBidder(one, companies, transaction, timeout.Token) is var (entries, text))
                {
                    using var content = new MemoryStream(text, writable: false);
                    var page = await store.Put(DocumentClass.Restricted, owner, content, cancellation);
                    found[one.Bidder] = new CreditAnswer(one.Bidder, Now, source.Name, page.Digest, entries)
                    {
                        Partners = one.Partners.IsEmpty ? null : one.Partners
                    };
                }
            });
        return [.. distinctBidders.Where(one => found.ContainsKey(one.Bidder)).Select(one => found[one.Bidder])];
    }

    /// <summary>
    /// Queries every credit code of a bidder and its consortium partners, and joins the raw responses, one per line.
    /// Returns null if any query fails.
    /// </summary>
    private async Task<(ImmutableArray<CreditEntry> Entries, byte[] Text)?> QueryBidder(
        Consortium bidder, IPartyIndex companies, TransactionKind transaction, CancellationToken timeout)
    {
        var (entries, text) = (new List<CreditEntry>(), new MemoryStream());
        foreach (var company in bidder.Partners.Prepend(bidder.Bidder).SelectMany(company => companies.CodesOf(company)).Distinct())
        {
            if (await source.LookUp(company, transaction, timeout) is not var (found, answer))
            {
                return null;
            }

            entries.AddRange(company == bidder.Bidder ? found : found.Select(entry => entry with { Company = company }));
            text.Write(text.Length == 0 ? [] : "\n"u8);
            text.Write(answer.Span);
        }

        // Sort the entries that bar bidding first, so that they survive truncation to the entry limit.
        return (
            [
                .. entries.OrderBy(entry => CreditRulePack.Current.ExclusionArticle(transaction, entry.Kind) is null)
                    .Take(CreditAnswer.EntryLimit)
            ],
            text.ToArray());
    }
}
