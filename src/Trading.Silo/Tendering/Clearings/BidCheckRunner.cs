using Microsoft.Extensions.Logging;
using Trading.Evaluation.Bills;
using Trading.Evaluation.Clearing;
using Trading.Evaluation.Papers;
using Trading.Evaluation.Similarity;
using Trading.Grains.Clearings;
using Trading.Grains.Documents;
using Trading.Grains.Evaluations;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Parsing;
using Trading.Proofs.Primitives;
using Trading.Silo.FileWork;
using Trading.Silo.Hosting;

namespace Trading.Silo.Tendering.Clearings;

/// <summary>
/// Checks one lot's bids (清标): gathers the files, builds the reports, stores them as restricted documents and records
/// their digests.
/// </summary>
internal sealed partial class BidCheckRunner(
    IJournal journal, IDocumentStore store, BidCheckFileSource files, BidderFactCollector bidders, IGrainFactory grains, ICommandSequencer sequencer,
    FileWorkQueue queue, FileWorkThreads threads, ILogger<BidCheckRunner> log)
{
    /// <summary>
    /// Runs bid checking for a lot if it is due, and normally returns <c>Done</c>. Returns <c>NoBill</c> for a lot that
    /// has no bill of quantities and was evaluated by an earlier release, which did not check such lots.
    /// </summary>
    public async Task<BidCheckState> CheckLot(
        TenderId id, LotId lot, Action<int, int> reportProgress, CancellationToken cancellation)
    {
        var tender = await LoadTender(id, cancellation);
        if (!BidCheckRules.IsDue(tender.Lots[lot]))
        {
            await SendFindings(id, tender.Lots[lot], cancellation);
            return tender.Lots[lot].Cleared is null ? BidCheckState.NoBill : BidCheckState.Done;
        }

        var states = await queue.RunAll(
            FileWorkPriority.Background, [lot],
            (LotId due) => threads.Run(() => Check(id, tender, due, reportProgress, cancellation)), cancellation);
        return states[0];
    }

    private async Task<BidCheckState> Check(
        TenderId id, Tender tender, LotId lot, Action<int, int> reportProgress, CancellationToken cancellation)
    {
        using var step = NodeTelemetry.StartSpan("clear", $"{id}/{lot}");

        // Bids are checked again after the price coefficient is drawn. That second check reuses the bidder facts stored
        // by the first.
        var platformFacts = tender.Lots[lot].Cleared?.Facts is { } frozen
            ? PlatformFacts.Parse(await files.ReadAll(frozen, cancellation))
            : await bidders.Of(tender, tender.Lots[lot], cancellation);
        var mapping = BillColumnMappingRules.NumberOf(tender.Lots[lot]);
        using var inputs = await BidCheckInputs.Of(
            tender, BillColumnMappingRules.Apply(tender.Lots[lot], mapping), BidCheckInputs.CoefficientOf(tender.Lots[lot]),
            ClearingPack.Works2026, platformFacts, files,
            new BidFileReaderFactory(tender.Lots[lot].Cleared?.Failures ?? []) { Progress = reportProgress }, cancellation);
        foreach (var failures in inputs.Failures.CountBy(failure => failure.Reason))
        {
            OverBudget(log, id, lot, failures.Value, failures.Key);
        }

        var documents = await inputs.CheckBids(cancellation);
        foreach (var document in documents.All)
        {
            await StoreDocument(document, cancellation);
        }

        var facts = await StoreDocument(platformFacts.ToCanonicalJson(), cancellation);
        var command = documents.ToCommand(lot, facts) with
        {
            Failures = inputs.Failures.IsEmpty ? null : inputs.Failures, Mapping = mapping,
            UncheckedBills = mapping is null ? null : documents.UncheckedBills,
        };
        await Send(id, lot, $"clearing{mapping}-{lot}-{(documents.Coefficient is null ? "opened" : "drawn")}", command);
        return BidCheckState.Done;
    }

    public async Task<bool> HasBill(TenderId id, LotId lot, BillColumns? columns, CancellationToken cancellation)
    {
        var tender = await LoadTender(id, cancellation);
        return tender.Lots.TryGetValue(lot, out var found) && await BidCheckInputs.HasBill(
            tender, columns is null ? found : BillColumnMappingRules.With(found, columns), ClearingPack.Works2026.Reader, files,
            new BidFileReaderFactory(found.Cleared?.Failures ?? []) { Queue = ParserQueue.Requests }, cancellation);
    }

    private async Task<Digest> StoreDocument(byte[] document, CancellationToken cancellation)
    {
        using var content = new MemoryStream(document);
        var stored = await store.Put(DocumentClass.Restricted, PartyId.Platform, content, cancellation);
        return stored.Digest;
    }

    private async Task<Tender> LoadTender(TenderId id, CancellationToken cancellation) =>
        await journal.Read(StreamId.Of(TenderGrain.Kind, id.Value), cancellation: cancellation)
            .Select(EventCodec<TenderEvent>.Instance.Decode).AggregateAsync(Tender.Initial(id.Value), Tender.Evolve, cancellation);

    /// <summary>
    /// Passes the serious findings of bid checking to the evaluation committee, whose report must address them. Does
    /// nothing if findings were already passed or the report already exists.
    /// </summary>
    private async Task SendFindings(TenderId id, Lot lot, CancellationToken cancellation)
    {
        if (lot is { Stage: LotStage.Evaluating, Cleared: { } cleared, Evaluation: { Report: null, Stage: not EvaluationStage.Completed } evaluation }
            && !evaluation.Recorded.Any(BidCheckFindings.IsFromBidCheck)
            && BidCheckFindings.Of(await files.Read(cleared, cancellation)) is { IsEmpty: false } findings)
        {
            await Send(id, lot.Id, $"findings{cleared.Mapping}-{lot.Id}", new RecordFindings(lot.Id, findings));
        }
    }

    private async Task Send(TenderId tender, LotId lot, string id, TenderCommand command)
    {
        using var ticket = sequencer.IssueTicket(StreamId.Of(TenderGrain.Kind, tender.Value).Value);
        var answer = await grains.GetGrain<ITenderGrain>(tender.Value).Send(ticket, CommandId.Create(id), Actor.Platform, command);
        if (answer.Refusal is { } refusal)
        {
            // Only log the refusal. It can happen when, for example, the price coefficient was drawn during the check,
            // in which case another check is already queued.
            BidCheckNotRecorded(log, tender, lot, refusal.Code);
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Could not record the bid check of {Tender} {Lot}: {Code}.")]
    private static partial void BidCheckNotRecorded(ILogger log, TenderId tender, LotId lot, string code);

    [LoggerMessage(Level = LogLevel.Information,
        Message = "Bid checking of {Tender} {Lot} gave up {Count} readings ({Reason}); its report lists the files as unread.")]
    private static partial void OverBudget(ILogger log, TenderId tender, LotId lot, int count, UnreadReason reason);
}
