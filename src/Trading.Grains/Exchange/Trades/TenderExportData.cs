using System.Collections.Immutable;
using Trading.Grains.Codes;
using Trading.Grains.Contracts;
using Trading.Grains.Particulars;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Trades;

/// <summary>A tender's export data: its visible events in order, and related facts.</summary>
/// <param name="Codes">The lots' unified deal codes.</param>
/// <param name="Number">
/// The tender's sequence number, starting at 1, among this centre's tenders that have a deal code. Reported project
/// codes are built from this number.
/// </param>
/// <param name="Particulars">
/// Every version of the project details that staff entered for reporting, oldest first.
/// </param>
/// <param name="NameOf">Returns a party's name at a given time.</param>
public sealed record TenderExportData(
    TenderId Id, ImmutableArray<ExportedTenderEvent> Events, ImmutableSortedDictionary<string, DealCode> Codes,
    int Number, ImmutableArray<ParticularsStated> Particulars,
    Func<PartyId, DateTimeOffset, string> NameOf)
{
    /// <summary>The public events of the contracts for the tender's lots, in order.</summary>
    public ImmutableArray<ExportedContractEvent> Contracts { get; init; } = [];

    /// <summary>
    /// The number of times each lot has been tendered (招标次数), including this tender. A lot missing from the dictionary
    /// counts as 1.
    /// </summary>
    public ImmutableDictionary<LotId, int> Turns { get; init; } = ImmutableDictionary<LotId, int>.Empty;

    public DealCode? CodeOf(LotId lot) => Codes.TryGetValue(lot.Value, out var code) ? code : null;
}

/// <summary>A tender event for export, with its digest.</summary>
/// <param name="Digest">The event's digest in the hash chain, which locates it in the tender's archive.</param>
public sealed record ExportedTenderEvent(TenderEvent Event, Digest Digest);

/// <summary>A public contract event for export, with its digest.</summary>
/// <param name="Digest">The event's digest, which locates it in the contract's archive.</param>
public sealed record ExportedContractEvent(ContractTold Event, Digest Digest);
