using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Evaluations;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Grains.Feeds;

/// <summary>
/// Builds the private items about one tender for a user's activity feed. They reveal nothing beyond what that user can
/// see on the web pages.
/// </summary>
public sealed class PrivateFeedItemBuilder(FeedUser reader, TenderId tender, string name, TenderParticipantStatus status)
{
    /// <summary>Returns the item that an event adds to this user's private feed; null if it adds none.</summary>
    public AddressedFeedItem? Of(RecordedEvent recorded)
    {
        var @event = EventCodec<TenderEvent>.Instance.Decode(recorded);
        FeedItem Item(FeedKind kind) => PublicFeedItemBuilder.ItemOf(recorded, @event, kind, name);
        var (party, answers) = (reader.Party, status.Answers);
        return @event switch
        {
            ClarificationAsked e when e.Bidder == party =>
                ToBidder(Item(FeedKind.Clarification) with { Number = e.Number, Text = e.Text, Due = e.Until, Command = "answer_clarification" }),
            RoundOpened e when e.Letters.FirstOrDefault(letter => letter.Bidder == party) is { } letter =>
                ToBidder(Item(FeedKind.Talks) with { Number = e.Number, Text = letter.Text, Due = e.Until, Command = "answer_round" }),
            LastOffersCalled e when e.Suppliers.Contains(party) && !e.AreTooFew =>
                ToBidder(Item(FeedKind.Talks) with { Due = e.Until, Command = "seal_last_offer" }),
            QuestionAsked e when e.Asker == party => ToBidder(Item(FeedKind.Receipt) with { Number = e.Number, Digest = EventHashChain.DigestOf(recorded) }),
            { By.Role: Role.Bidder } when @event.By.Party == party => ToBidder(Item(FeedKind.Receipt) with { Digest = EventHashChain.DigestOf(recorded) }),
            // Omit the time of day, as the tenderee's page does, because it could identify the asker.
            QuestionAsked e when answers is { } role =>
                Address(Item(FeedKind.Enquiry) with { At = BeijingDay.StartOf(BeijingDay.Of(e.At)).ToUniversalTime(), Number = e.Number, Text = e.Text }, role),
            WrittenObjectionStated e when answers is { } role => Address(
                Item(FeedKind.Enquiry) with
                {
                    Lot = e.Lot, Number = e.Number,
                    Text = string.Join(
                        '\n',
                        SignedStatementVerifier.TryParse(e.Statement.Text, ObjectionRecord.Parse)?.Paragraphs ?? []),
                },
                role),
            _ => null,
        };
    }

    /// <summary>
    /// Returns a feed item for each current notification letter addressed to the bidder that reads this feed.
    /// </summary>
    public IEnumerable<AddressedFeedItem> Letters() => status.Letters.Select(letter => ToBidder(
        new FeedItem(
            IdOf($"letter\n{letter.Lot}\n{letter.Kind}\n{letter.Winner}\n{UtcText.Of(letter.At)}"), FeedKind.Letter,
            letter.At, tender, name) { Lot = letter.Lot, Letter = letter }));

    /// <summary>
    /// Returns a feed item for each change to the reader's deposit after the given ledger version. Events from one bank
    /// statement have the same time and produce a single item.
    /// </summary>
    /// <param name="events">All events of the ledger.</param>
    public IEnumerable<AddressedFeedItem> Deposits(LotId lot, IReadOnlyList<RecordedEvent> events, long after)
    {
        var (ledger, before) = (LedgerRules.Initial(ILedgerGrain.KeyOf(tender, lot)), (DepositNews?)null);
        foreach (var (index, recorded) in events.Index())
        {
            ledger = LedgerRules.Evolve(ledger, EventCodec<LedgerEvent>.Instance.Decode(recorded));
            if (recorded.Version < after || (recorded.Version > after && index + 1 < events.Count && events[index + 1].RecordedAt == recorded.RecordedAt))
            {
                continue;
            }

            var deposit = DepositOf(ledger, isAwaited: before is not null || status.Bids.Contains(lot));
            if (recorded.Version > after && deposit is not null && deposit != before)
            {
                yield return ToBidder(new FeedItem(
                    IdOf($"deposit\n{EventHashChain.DigestOf(recorded)}"), FeedKind.Deposit, recorded.RecordedAt,
                    tender, name) { Lot = lot, Deposit = deposit });
            }

            before = deposit;
        }
    }

    /// <summary>
    /// Returns items for the tasks closed or opened since the last read, and the updated list of known tasks.
    /// </summary>
    public (ImmutableArray<AddressedFeedItem> Items, ImmutableArray<NotifiedTask> Told) Tasks(ImmutableArray<NotifiedTask> notified, DateTimeOffset now)
    {
        var open = status.Tasks.DistinctBy(KeyOf).ToDictionary(KeyOf, StringComparer.Ordinal);
        var known = notified.ToDictionary(task => task.Key, StringComparer.Ordinal);
        var items = ImmutableArray.CreateBuilder<AddressedFeedItem>();
        foreach (var task in notified.Where(task => task.Open is not null && !open.ContainsKey(task.Key)))
        {
            var item = task.Open!.Item;
            items.Add(task.Open with { Item = item with { Id = IdOf($"closed\n{item.Id}"), Kind = FeedKind.TaskClosed, At = now, Closes = item.Id } });
            known[task.Key] = task with { Open = null };
        }

        foreach (var (key, (role, task)) in open.Where(pair => known.GetValueOrDefault(pair.Key)?.Open is null))
        {
            var round = (known.GetValueOrDefault(key)?.Round ?? 0) + 1;
            var item = new FeedItem(IdOf($"task\n{key}\n{round}"), FeedKind.Task, now, tender, name)
            {
                Lot = task.Lot,
                Command = task.Command,
                Due = task.Due,
                Article = task.Article
            };
            items.Add(Address(item, role));
            known[key] = new NotifiedTask(key, round, items[^1]);
        }

        return (items.ToImmutable(), [.. known.Values]);
    }

    private static string KeyOf(RoleTask own) => $"{own.Role}\n{own.Task.Lot}\n{own.Task.Command}\n{own.Task.Due?.ToUnixTimeMilliseconds()}";

    /// <summary>
    /// Returns the deposit status to show in this user's feed, or null if there is nothing to report.
    /// </summary>
    /// <param name="isAwaited">Whether to report a missing deposit.</param>
    private DepositNews? DepositOf(Ledger ledger, bool isAwaited)
    {
        var payments = ledger.PaymentsOf(reader.Party).ToList();
        Money Sum(Func<Payment, bool> counts) => Money.Sum(payments.Where(counts).Select(payment => payment.Amount));
        var deposit = DepositValidityRules.Of(ledger, reader.Party);
        return payments.Count == 0 && deposit.Guarantee is null && (!isAwaited || ledger.Terms is null) ? null : new DepositNews(
            deposit.State, deposit.Paid, Sum(one => one.Stage == PaymentStage.Refunding), Sum(one => one.Stage == PaymentStage.Refunded),
            Sum(one => one.Forfeited is not null), Sum(one => one.Used is not null), ledger.Claims.Count(claim => claim.Party == reader.Party));
    }

    private string IdOf(string what) => FeedItem.IdOf($"{reader.Party}\n{tender}\n{what}");

    private AddressedFeedItem ToBidder(FeedItem item) => Address(item, Role.Bidder);

    /// <summary>
    /// Sets which role may read a feed item, and whether a webhook may deliver it. Webhook traffic can reveal who takes
    /// part in a tender (招标投标法 第二十二条, 第三十七条). Webhooks therefore carry only events after the lot's public bid opening.
    /// They go only to bidders, tenderees and agencies, never to experts.
    /// </summary>
    private AddressedFeedItem Address(FeedItem item, Role role) =>
        new(item, role, role is Role.Bidder or Role.Tenderee or Role.Agency && status.WereBiddersPublic(item.Lot, item.At));
}

/// <summary>A task that has already been announced in a user's feed.</summary>
/// <param name="Key">Identifies the task by its role, lot, command and due time.</param>
/// <param name="Round">The number of times that the task has become pending.</param>
/// <param name="Open">The feed item that announced the task; null while the task is closed.</param>
public sealed record NotifiedTask(string Key, int Round, AddressedFeedItem? Open);
