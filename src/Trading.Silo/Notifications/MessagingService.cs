using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Data.Common;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Trading.Grains.Feeds;
using Trading.Grains.Notifications;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Silo.AtRest;

namespace Trading.Silo.Notifications;

/// <summary>
/// The entry point to messaging: queries a user's deliveries, sends and checks address confirmation codes, and queues
/// emails for other features.
/// </summary>
internal sealed class MessagingService(
    IGrainFactory grains, IFeedUserResolver readers, IAtRestKey key, MessageStore store, MessageQueue queue,
    MessageOptions options, TimeProvider clock) : IUserMessageQuery, INotificationSender, IAddressVerificationCodes
{
    public bool IsConnected(MessageChannel channel) => options.IsConnected(channel);

    public Task<UserContactSettings> ContactsOf(Actor person) => Grain(Recipient.Of(person)).View();

    public async Task<long> CountRecent(string address) =>
        await Read(connection => store.CountCodesSentTo(connection, address, clock.GetUtcNow().AddDays(-1)), 0, CancellationToken.None);

    public async Task Send(UserContactSettings contacts, MessageChannel channel)
    {
        if (IsConnected(channel) && contacts.Of(channel) is { } entered)
        {
            var code = new Notification($"code\n{entered.Number}", MessageTemplates.Code, "/me/messages", entered.Since)
            {
                Until = entered.Since + MessageLimits.CodeLifetime,
                Matter = store.AddressHashOf(entered.Address),
                Part = entered.Number.ToString(CultureInfo.InvariantCulture),
            };
            await queue.Enqueue([(contacts, code.With("code", CodeOf(contacts, entered)))], CancellationToken.None, only: channel);
        }
    }

    public bool Matches(UserContactSettings contacts, ContactAddress address, string code) =>
        code.Length <= MessageLimits.AddressCharacters && CryptographicOperations.FixedTimeEquals(
            Encoding.UTF8.GetBytes(ContactAddressParser.Digits(code)), Encoding.UTF8.GetBytes(CodeOf(contacts, address)));

    public Task<ImmutableArray<MessageDelivery>> Deliveries(Actor person, CancellationToken cancellation) =>
        Read(connection => store.Of(connection, Recipient.Of(person)), [], cancellation);

    public Task<ImmutableArray<MessageDelivery>> Deliveries(Actor person, string matter, string command, CancellationToken cancellation) =>
        Read(connection => store.Of(connection, Recipient.Of(person), matter, command), [], cancellation);

    public async Task<OutboxView?> Outbox(TenderId tender, CancellationToken cancellation)
    {
        if (await grains.GetGrain<ITenderGrain>(tender.Value).View() is not { } view)
        {
            return null;
        }

        var batches = await Read(connection => store.Batches(connection, tender.Value), [], cancellation);
        var deliveries = ImmutableArray.CreateBuilder<BidderDelivery>();
        foreach (var bidder in OutboxAccess.PubliclyNamedBidders(view))
        {
            deliveries.AddRange(
                from delivery in await Read(connection => store.Of(connection, bidder, tender.Value), [], cancellation)
                where OutboxAccess.IsVisible(view, bidder, delivery)
                select new BidderDelivery(bidder, delivery with { Text = "" }));
        }

        return new OutboxView(
            tender, view.Name, view.Centre, batches, view.Lots.Any(lot => lot.Opening is not null), [.. deliveries]);
    }

    public async Task<bool> AcceptsEmail(Recipient person, CancellationToken cancellation) => await FindEmailRecipient(person, cancellation) is not null;

    public async Task<bool> QueueEmail(Recipient person, string key, Wording subject, Wording text, string link, CancellationToken cancellation)
    {
        if (link is not ['/', ..])
        {
            throw new ArgumentException("Expected an address below the centre's, which begins with /.", nameof(link));
        }

        if (await FindEmailRecipient(person, cancellation) is not { } contacts)
        {
            return false;
        }

        var template = new MessageTemplate("requested", MessageTopic.Requested, IsUrgent: false, subject, text);
        var now = clock.GetUtcNow();
        await queue.Enqueue(
            [
                (contacts,
                    new Notification($"requested\n{key}", template, link, now) { Until = now + MessageLimits.TriedFor })
            ],
            cancellation,
            only: MessageChannel.Email);
        return true;
    }

    private IContactsGrain Grain(Recipient person) => grains.GetGrain<IContactsGrain>(UserContactSettings.KeyOf(person));

    private async Task<UserContactSettings?> FindEmailRecipient(Recipient person, CancellationToken cancellation) =>
        await Grain(person).View() is var contacts && contacts.For(MessageTopic.Requested, MessageChannel.Email, IsConnected(MessageChannel.Email)) is not null
        && await readers.Find(person.Party, person.Key, cancellation) is not null ? contacts : null;

    private async Task<T> Read<T>(Func<DbConnection, Task<T>> work, T fallback, CancellationToken cancellation) =>
        await store.Exists() ? await store.Database.ReadAsync(work, cancellation) : fallback;

    /// <summary>
    /// Derives the code that confirms a contact address, using the server's data encryption key. The code can be
    /// recomputed, so it is stored only in the message that delivers it.
    /// </summary>
    private string CodeOf(UserContactSettings contacts, ContactAddress address) =>
        (BinaryPrimitives.ReadUInt64BigEndian(key.KeyedHash(
            Encoding.UTF8.GetBytes($"address code\n{contacts.Key}\n{address.Number}\n{address.Address}"))
            .AsSpan()) % 1_000_000)
        .ToString("D6", CultureInfo.InvariantCulture);
}
