using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Trading.Grains.Auctions;
using Trading.Grains.Codes;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Silo.Hosting;
using Trading.Silo.Storage;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Exchange;

/// <summary>
/// Assigns each lot and auction its unified deal code once its notice is published. The code contains the system
/// operator's credit code, so lots and auctions wait in a table until that credit code is configured.
/// </summary>
internal sealed partial class DealCodeAssigner : JournalSubscriber
{
    private const int PageSize = 256;

    private readonly IGrainFactory _grains;
    private readonly ICommandSequencer _sequencer;
    private readonly ExchangeOptions _options;
    private readonly InstalledCentres? _centres;
    private readonly IHostApplicationLifetime _application;
    private readonly ReadTable<TenderRegistered> _unpublished;
    private readonly ReadTable<SubjectAwaitingCode> _uncoded;
    private readonly AsyncSignal _added = new();

    public DealCodeAssigner(
        SubscriptionRuntime runtime, IGrainFactory grains, ICommandSequencer sequencer, ExchangeOptions options,
        IHostApplicationLifetime application, InstalledCentres? centres = null)
        : base(runtime, "deal-codes", version: 1,
            EventFilter.Kind(TenderGrain.Kind, typeof(TenderRegistered), typeof(TenderPublished))
            | EventFilter.Kind(AuctionGrain.Kind, typeof(AuctionAnnounced))
            | EventFilter.Kind(ICodeGrain.Kind, typeof(CodeAssigned)))
    {
        (_grains, _sequencer, _options, _centres, _application) = (grains, sequencer, options, centres, application);
        _unpublished = Table<TenderRegistered>("unpublished");
        _uncoded = Table<SubjectAwaitingCode>("uncoded", order: row => row.At.UtcTicks);
    }

    protected override ValueTask Handle(RecordedEvent recorded, CancellationToken cancellation)
    {
        if (recorded.Stream.KeyOf(TenderGrain.Kind) is { } tender)
        {
            HandleTender(tender, EventCodec<TenderEvent>.Instance.Decode(recorded));
        }
        else if (recorded.Stream.KeyOf(AuctionGrain.Kind) is { } auction)
        {
            var announced = (AuctionAnnounced)EventCodec<AuctionEvent>.Instance.Decode(recorded);
            Add(new SubjectAwaitingCode(
                DealSubject.Of(new AuctionId(auction)), TransactionClass.OfAuction(announced.Terms.Pack).Code, recorded.RecordedAt,
                announced.Centre));
        }
        else
        {
            _uncoded.Delete(((CodeAssigned)EventCodec<DealCodeEvent>.Instance.Decode(recorded)).Subject.Key);
        }

        return ValueTask.CompletedTask;
    }

    protected override async Task RunAfterCatchUp(CancellationToken cancellation)
    {
        await _application.WaitUntilStarted(cancellation);

        // Lots and auctions whose code assignment was refused are skipped but stay in the table, so that they get a
        // code after the settings are corrected.
        var refused = new HashSet<string>();
        while (CreditCode.IsValid(_options.Operator))
        {
            var added = _added.Next;
            await RetryUntilSuccess(() => AssignAll(refused, cancellation), cancellation);
            await added.WaitAsync(cancellation);
        }
    }

    private void HandleTender(string tender, TenderEvent @event)
    {
        if (@event is TenderRegistered registration)
        {
            _unpublished.Put(tender, registration);
        }
        else if (@event is TenderPublished published && _unpublished.Get(tender) is { } registered)
        {
            _unpublished.Delete(tender);
            foreach (var (plan, terms) in registered.Lots.Join(
                published.Documents.Lots, plan => plan.Id, terms => terms.Lot, (plan, terms) => (plan, terms)))
            {
                Add(new SubjectAwaitingCode(DealSubject.Of(registered.Tender, plan.Id), LotTransactionClass.Of(plan, terms), registered.At, registered.Centre));
            }
        }
    }

    private void Add(SubjectAwaitingCode uncoded)
    {
        _uncoded.Put(uncoded.Subject.Key, uncoded);
        AfterCommit(_added.Notify);
    }

    private async Task AssignAll(HashSet<string> refused, CancellationToken cancellation)
    {
        while (_uncoded.Page(null, 0, refused.Count + PageSize, descending: false)
            .Where(row => !refused.Contains(row.Subject.Key)).ToList() is { Count: > 0 } page)
        {
            foreach (var uncoded in page.OrderBy(row => row.At).ThenBy(row => row.Subject.Key, StringComparer.Ordinal))
            {
                cancellation.ThrowIfCancellationRequested();
                var key = uncoded.Subject.Key;
                if (await Assign(key, uncoded) is { } refusal && refusal.Code != DealCodeRefusal.CodedAlready.Code)
                {
                    DealCodeAssignmentFailed(Log, key, refusal.Code);
                    refused.Add(key);
                }
                else
                {
                    await Update(() => _uncoded.Delete(key));
                }
            }
        }
    }

    private async Task<Refusal?> Assign(string key, SubjectAwaitingCode uncoded)
    {
        var registerKey = DealCodeRegister.KeyOf(BeijingDay.Of(uncoded.At));
        using var ticket = _sequencer.IssueTicket(StreamId.Of(ICodeGrain.Kind, registerKey).Value);
        var answer = await _grains.GetGrain<ICodeGrain>(registerKey).Send(
            ticket,
            CommandId.Create($"code-{Digest.OfUtf8(key).ToString()[..32]}"),
            Actor.Platform,
            new AssignCode(uncoded.Subject, uncoded.Class, OperatorOf(uncoded.Centre)));
        return answer.Refusal;
    }

    /// <summary>
    /// Returns the credit code of the organisation that operates a centre's trading system. It determines which
    /// sequence of deal codes is used. A centre without its own operator uses the operator of the installation's first
    /// centre.
    /// </summary>
    private PartyId OperatorOf(CentreId? centre) => new(_centres?.Of(centre).Operator is { Length: > 0 } own ? own : _options.Operator);

    [LoggerMessage(Level = LogLevel.Error, Message = "Could not assign a unified deal code to {Subject}: {Code}")]
    private static partial void DealCodeAssignmentFailed(ILogger log, string subject, string code);

    private sealed record SubjectAwaitingCode(DealSubject Subject, string Class, DateTimeOffset At, CentreId? Centre);
}
