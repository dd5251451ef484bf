using System.Collections.Immutable;
using Trading.Grains.Auctions;
using Trading.Grains.Contracts;
using Trading.Grains.Frameworks;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Records;
using Trading.Grains.Rounds;
using Trading.Grains.Selections;
using Trading.Grains.Tenders;

namespace Trading.Web.Records;

/// <summary>
/// What is checked of records of one kind, as the tool has it. A page writes it down and its script makes the checks and sets how each
/// ended: so numbers, sentences and types of event stand in one place.
/// </summary>
/// <param name="Subject">What such a record is of, as the first line of its manifest says it: <c>tender</c>, <c>draw</c> …</param>
/// <param name="Checks">All checks in their order.</param>
/// <param name="Events">Every type of event that can stand in it.</param>
/// <param name="Restricted">Those of them whose content the public form may withhold.</param>
/// <param name="Masked">Those that it withholds too of a lot that was never opened.</param>
internal sealed record CheckedKind(
    string Subject, ImmutableArray<CheckedLine> Checks, ImmutableArray<string> Events, ImmutableArray<string> Restricted,
    ImmutableArray<string> Masked)
{
    /// <summary>Rule packs of methods whose responses are opened to the group alone; there the public form may withhold <see cref="Confidential"/> too.</summary>
    public ImmutableArray<string> ConfidentialPacks { get; init; } = [];

    public ImmutableArray<string> Confidential { get; init; } = [];

    /// <summary>Rule packs under which a lot is opened with another number of bids than three, each as <c>name=number</c>.</summary>
    public ImmutableArray<string> Fewest { get; init; } = [];

    public static ImmutableArray<CheckedKind> All { get; } =
    [
        Of("tender", RecordVerifier.Checks, EventCodec<TenderEvent>.Instance) with
        {
            ConfidentialPacks = [.. RulePacks.All.Where(pack => !MethodPlan.Of(pack).HasPublicOpening).Select(pack => pack.Name).Distinct()],
            Confidential = [.. Confidentiality.Types],
            Fewest =
            [
                .. RulePacks.All.Where(pack => pack.HasLimit(RuleIds.MinimumBidders))
                    .Select(pack => (pack.Name, Bids: (int)(pack.Limit(RuleIds.MinimumBidders).AtLeast ?? 1).Floor())).Where(one => one.Bids != 3)
                    .Select(one => FormattableString.Invariant($"{one.Name}={one.Bids}")).Distinct(),
            ],
        },
        Of("draw", DrawVerifier.Checks, EventCodec<DrawEvent>.Instance),
        Of("selection", SelectionVerifier.Checks, EventCodec<SelectionEvent>.Instance),
        Of("auction", AuctionVerifier.Checks, EventCodec<AuctionEvent>.Instance),
        Of("contract", ContractVerifier.Checks, EventCodec<ContractEvent>.Instance),
        Of("framework", FrameworkVerifier.Checks, EventCodec<FrameworkEvent>.Instance),
    ];

    private static CheckedKind Of<TRecord, TEvent>(
        string subject, ImmutableArray<RecordCheck<TRecord>> checks, EventCodec<TEvent> codec)
        where TRecord : PublishedRecord
        where TEvent : class => new(
            subject,
            [.. checks.Select(check => new CheckedLine(check.Number, check.Id, check.Chinese, check.English, check.Types))],
            [.. codec.Types],
            [.. codec.Types.Where(type => codec.VisibilityOf(type) == Visibility.Restricted)],
            subject == "tender" ? [.. codec.Types.Where(type => codec.VisibilityOf(type) == Visibility.AtOpening)] : []);
}

/// <summary>One numbered check: its sentence in both languages, and the types of event whose acts it is of.</summary>
internal sealed record CheckedLine(int Number, string Id, string Chinese, string English, ImmutableArray<string> Types);
