using Trading.Grains.Contracts;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Supervision;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Contracts;

/// <summary>Read model of all contracts. Only active contracts stay in memory.</summary>
internal sealed class ContractProjection : JournalSubscriber, IContractIndex
{
    private const string PublishedArrearsTerm = "published arrears";
    private const string WarnedTerm = "warned";

    private readonly ReadTable<Contract> _contracts;

    public ContractProjection(SubscriptionRuntime runtime)
        : base(runtime, "contracts", version: 3, EventFilter.Kind(ContractGrain.Kind)) =>
        _contracts = Table<Contract>("contracts", IsActive, TermsOf, one => one.Entered!.At.UtcTicks);

    public IEnumerable<Contract> WithArrears => _contracts.Find(PublishedArrearsTerm);

    public IEnumerable<Contract> WithWarnings => _contracts.Find(WarnedTerm);

    public Contract? Find(ContractId contract) => _contracts.Get(contract.Value);

    public Paged<Contract> Page(int page, int size) => _contracts.PageOf(null, page, size);

    public IEnumerable<Contract> ActiveAt(DateTimeOffset now) => _contracts.Open.Values
        .UnionBy(_contracts.Find(OwedAtEndOf(BeijingDay.Of(now).Year - 1)), one => one.Id)
        .OrderByDescending(one => one.Entered!.At).ThenBy(one => one.Id.Value, StringComparer.Ordinal);

    public IEnumerable<Contract> OfSource(string id) => _contracts.Find($"source {id}").Reverse();

    protected override ValueTask Handle(RecordedEvent recorded, CancellationToken cancellation)
    {
        var key = recorded.Stream.KeyOf(ContractGrain.Kind)!;
        var contract = ContractRules.Evolve(
            _contracts.Get(key) ?? ContractRules.Initial(key), EventCodec<ContractEvent>.Instance.Decode(recorded));
        if (contract.Entered is not null)
        {
            _contracts.Put(key, contract);
        }

        return ValueTask.CompletedTask;
    }

    private static bool IsActive(Contract contract) => contract switch
    {
        // A call-off (an order under a framework agreement) is inactive until something is recorded in it. It has no
        // tasks before then, and a supplier may have thousands.
        { Basis.Framework: not null, Papers: [], Deliveries: [], Payables: [], Securities: [] } => false,
        { Ended: null } or { Basis.WinnerPays: true, Certificate: null, Ended.IsTerminated: false } => true,
        _ => contract.Papers.Any(one => one.IsOpen) || contract.Unpaid.Any() || contract.Unpublished.Any() || !contract.Holds.IsEmpty
            || contract.Securities.Any(one => one.Released is null),
    };

    private static string OwedAtEndOf(int year) => FormattableString.Invariant($"owed {year}");

    private static IEnumerable<string> TermsOf(Contract contract)
    {
        if ((contract.Basis.Tender?.Value ?? contract.Basis.Auction) is { } source)
        {
            yield return $"source {source}";
        }

        if (!contract.Arrears.IsEmpty)
        {
            yield return PublishedArrearsTerm;
        }

        if (IsActive(contract))
        {
            yield break;
        }

        if (!ContractWarnings.Of(contract, LawInForce.OfRelease.Calendar, contract.Entered!.At).IsEmpty)
        {
            yield return WarnedTerm;
        }

        // Amounts owed to a small firm at the end of a year must be published, even if they were paid later. So index
        // the contract under each year from its signing up to, but excluding, the year of its last payment.
        if (contract is { Firm.IsSmall: true, SignedOn: { } signed })
        {
            var lastPaid = contract.Payables.SelectMany(one => one.Payments).Max(one => (int?)one.Day.Year);
            for (var year = signed.Year; year < lastPaid; year++)
            {
                yield return OwedAtEndOf(year);
            }
        }
    }
}
