using System.Globalization;
using Trading.Grains.Journal;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Tendering.Tenders;

/// <summary>Stores the last passed test of each custodian's keys in each month.</summary>
internal sealed class CustodyTestProjection : JournalSubscriber, ICustodyTestIndex
{
    private readonly ReadTable<PassedKeyTest> _tests;

    public CustodyTestProjection(SubscriptionRuntime runtime)
        : base(runtime, "custody-tests", version: 1, EventFilter.Kind(TenderGrain.Kind, typeof(CustodyAccepted))) =>
        _tests = Table<PassedKeyTest>("tests");

    public PassedKeyTest? InMonthOf(DateTimeOffset time, CustodianKeyPair keys) => _tests.Get(KeyOf(time, keys));

    protected override ValueTask Handle(RecordedEvent recorded, CancellationToken cancellation)
    {
        var accepted = (CustodyAccepted)EventCodec<TenderEvent>.Instance.Decode(recorded);
        var statement = CustodyRecord.Parse(accepted.Statement.Text);
        var keys = new CustodianKeyPair(accepted.By.Certificate, statement.Certificate);
        _tests.Put(KeyOf(accepted.At, keys), new PassedKeyTest(new(statement.Tender), accepted.At));
        return ValueTask.CompletedTask;
    }

    private static string KeyOf(DateTimeOffset time, CustodianKeyPair keys) =>
        string.Create(CultureInfo.InvariantCulture, $"{keys.Signing}/{keys.Encryption}/{time.UtcDateTime:yyyyMM}");
}
