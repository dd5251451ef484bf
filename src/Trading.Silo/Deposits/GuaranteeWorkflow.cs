using System.Collections.Immutable;
using System.Text;
using Trading.Grains.Evaluations;
using Trading.Grains.Journal;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;
using Trading.Silo.Journal;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Deposits;

/// <summary>
/// Finds the consortia and guarantee letters in a lot's opened bids, and records them in the lot's deposit ledger. This
/// happens even if the bid opening is not public.
/// </summary>
internal sealed class GuaranteeWorkflow : JournalSubscriber
{
    private readonly IGrainFactory _grains;
    private readonly OpenedBidFileReader _bidFiles;
    private readonly GuaranteeLetterVerifier _letters;
    private readonly ICommandSequencer _sequencer;
    private readonly TimeProvider _clock;
    private readonly WorkQueue _lots;

    public GuaranteeWorkflow(
        SubscriptionRuntime runtime,
        IGrainFactory grains,
        OpenedBidFileReader bidFiles,
        GuaranteeLetterVerifier letters,
        ICommandSequencer sequencer,
        TimeProvider clock)
        : base(runtime, "guarantee-workflow", version: 2, EventFilter.Kind(TenderGrain.Kind, typeof(BidsOpened), typeof(RecordClosed)))
    {
        (_grains, _bidFiles, _letters, _sequencer, _clock) = (grains, bidFiles, letters, sequencer, clock);
        _lots = Queue("lots", (key, cancellation) => RecordGuarantees(new TenderId(key.Split('/')[0]), new LotId(key.Split('/')[1]), cancellation));
    }

    protected internal override TimeSpan RetryDelay => TimeSpan.FromSeconds(10);

    protected override ValueTask Handle(RecordedEvent recorded, CancellationToken cancellation)
    {
        if (EventCodec<TenderEvent>.Instance.Decode(recorded) is LotEvent happened)
        {
            Action<string> change = happened is BidsOpened ? _lots.Add : _lots.Remove;
            change($"{recorded.Stream.KeyOf(TenderGrain.Kind)}/{happened.Lot}");
        }

        return ValueTask.CompletedTask;
    }

    private async Task RecordGuarantees(TenderId tender, LotId lot, CancellationToken cancellation)
    {
        var key = ILedgerGrain.KeyOf(tender, lot);
        var ledger = _grains.GetGrain<ILedgerGrain>(key);
        var lotBonds = LotBonds.Of(await Journal.ReplayTender(tender.Value, cancellation), lot, _clock.GetUtcNow(), reveal: _ => true);
        if (lotBonds is not { Needed.Fen: > 0, Bonds: { } bonds })
        {
            return;
        }

        var state = await ledger.Read();
        if (state.Consortia.IsEmpty && LotDeposits.ConsortiaOf(lotBonds) is { IsEmpty: false } consortia)
        {
            await Send(key, "consortia", new NoteConsortia(consortia));
        }

        if (state.Guarantees is not null)
        {
            return;
        }

        var terms = new GuaranteeTerms(tender, lot, lotBonds.Sides, lotBonds.Needed, lotBonds.Deadline, lotBonds.Valid);
        var found = ImmutableArray.CreateBuilder<FoundGuarantee>();
        foreach (var bond in bonds)
        {
            foreach (var part in bond.Parts)
            {
                foreach (var file in (await _bidFiles.List(part, cancellation)).Where(file => file.Extension == GuaranteeLetter.Extension))
                {
                    found.Add(_letters.Verify(
                        bond.Bidder,
                        part.Content,
                        await ReadLetterText(part, file, cancellation),
                        terms with { Partners = bond.Partners }));
                }
            }
        }

        await Send(key, "guarantees", new NoteGuarantees(found.ToImmutable(), tender, lot));
    }

    private async Task Send(string key, string name, LedgerCommand command)
    {
        using var ticket = _sequencer.IssueTicket(StreamId.Of(ILedgerGrain.Kind, key).Value);
        await _grains.GetGrain<ILedgerGrain>(key).Send(ticket, CommandId.Create($"{name}-{key}"), Actor.Platform, command);
    }

    /// <summary>
    /// Reads a guarantee letter's text from an opened bid. Returns an empty string if the file is missing or too large.
    /// </summary>
    private async Task<string> ReadLetterText(OpenedPart part, OpenedBidFile file, CancellationToken cancellation)
    {
        if (file.Length > GuaranteeLetter.MaxBytes || await _bidFiles.Open(part, file.Number, cancellation) is not { } content)
        {
            return "";
        }

        using var reader = new StreamReader(content, Encoding.UTF8);
        return await reader.ReadToEndAsync(cancellation);
    }
}
