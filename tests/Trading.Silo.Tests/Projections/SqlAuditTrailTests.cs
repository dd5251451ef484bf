using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using Trading.Silo.AtRest;
using Trading.Silo.Journal;
using Trading.Silo.Projections;
using Trading.Silo.Storage;
using Trading.Silo.Subscriptions;
using Trading.Silo.Tests.Journal;

namespace Trading.Silo.Tests.Projections;

/// <summary>Tests audit trail queries, including queries with more than 10,000 hits, where counting stops.</summary>
public sealed class SqlAuditTrailTests : IDisposable
{
    private static readonly DateTimeOffset Noon = new(2026, 3, 2, 4, 0, 0, TimeSpan.Zero);
    private static readonly PartyId Party = PartyId.Create("91000000000000301P");
    private static readonly Digest Person = Digest.OfUtf8("person");

    private readonly TestFolder _folder = new();
    private readonly SqlJournal _journal;

    public SqlAuditTrailTests() =>
        _journal = new SqlJournal(new SqliteDatabases(_folder.Path), new SoftwareAtRestKey(new byte[32]));

    public void Dispose()
    {
        _journal.Dispose();
        _folder.Dispose();
    }

    [Fact]
    [Trait(TestTier.Name, TestTier.Standard)]
    public async Task The_count_stops_at_ten_thousand_hits_and_paging_returns_each_row_once()
    {
        var builder = new EventStreamBuilder($"access-{Party}");
        const int ExtraEvents = 12;
        for (var written = 0; written < AuditTrailQuery.CountedHits; written += 200)
        {
            await Append(builder, [.. Enumerable.Range(0, 200).Select(_ => Refused())]);
        }

        using var runner = CreateRunner();
        await runner.Rebuild();
        var tables = new SqlAuditTrail(runner);
        var exact = tables.Find(new AuditTrailQuery(AuditTrailScope.Audit));
        Assert.Equal(((long)AuditTrailQuery.CountedHits, true), (exact.Total, exact.IsCounted));

        await Append(builder, [.. Enumerable.Range(0, ExtraEvents).Select(_ => (AccessEvent)new AccessEvent.LoggedOut { At = Noon, Party = Party, Certificate = Person })]);
        await runner.Rebuild();
        var more = tables.Find(new AuditTrailQuery(AuditTrailScope.Audit));
        Assert.Equal(((long)AuditTrailQuery.CountedHits, false), (more.Total, more.IsCounted));

        var numbers = new List<long>();
        ActPlace? cursor = null;
        do
        {
            var page = tables.Find(new AuditTrailQuery(AuditTrailScope.Audit, Before: cursor, Count: AuditTrailQuery.MaximumCount));
            numbers.AddRange(page.Rows.Select(row => row.Number));
            cursor = page.Next;
        }
        while (cursor is not null);

        Assert.Equal(AuditTrailQuery.CountedHits + ExtraEvents, numbers.Count);
        Assert.Equal(numbers.Count, numbers.Distinct().Count());
        Assert.Equal(ExtraEvents, tables.Find(new AuditTrailQuery(AuditTrailScope.Audit, Certificate: Person)).Total);
        Assert.Equal(0, tables.Find(new AuditTrailQuery(AuditTrailScope.Audit, Certificate: Digest.OfUtf8("another"))).Total);
        Assert.Equal(0, tables.Find(new AuditTrailQuery(AuditTrailScope.Supervision)).Total);
    }

    [Fact]
    public async Task An_experts_refused_attempt_to_write_to_the_authority_is_omitted_from_the_audit_trail()
    {
        foreach (var (stream, command, role) in new[] { ("card-0f", "write_to_authority", Role.Expert), ("venues-first", "add_venue", Role.Organisation) })
        {
            var builder = new EventStreamBuilder(JournalRefusedCommandLog.StreamOf(StreamId.Create(stream)).Value);
            Assert.True(await _journal.Append(builder.Entry(null, builder.Next<RefusedCommandEvent>(new RefusedCommandEvent.ActRefused(CommandId.Create("once"), command, role, "TextWrong", Noon)))));
        }

        using var runner = CreateRunner();
        await runner.Rebuild();

        Assert.Equal("add_venue", Assert.Single(new SqlAuditTrail(runner).Find(new AuditTrailQuery(AuditTrailScope.Audit)).Rows).About);
    }

    [Theory]
    [InlineData("解密", "bid_released shares_released")]
    [InlineData("decrypted", "bid_released shares_released")]
    [InlineData("保管人解封", "shares_released")]
    public async Task Decryptions_are_found_by_the_term_on_the_pages_and_by_their_title_in_dossiers(string words, string expected)
    {
        var builder = new EventStreamBuilder($"tender-{TestTenderTerms.Id}");
        Assert.True(await _journal.Append(builder.Entry(null, [.. TenderStageFixture.Opened.Events.Select(builder.Next<TenderEvent>)])));
        using var runner = CreateRunner();
        await runner.Rebuild();

        var rows = new SqlAuditTrail(runner).Find(new AuditTrailQuery(AuditTrailScope.Supervision, Words: words)).Rows;

        Assert.Superset(expected.Split(' ').ToHashSet(), rows.Select(row => row.Type).ToHashSet());
        Assert.DoesNotContain(rows, row => row.Type == "bid_submitted");
    }

    [Fact]
    public async Task The_plaintext_index_of_an_earlier_release_is_replaced_by_an_encrypted_one()
    {
        await Append(new EventStreamBuilder($"access-{Party}"), Refused());
        using (var plain = CreateRunner())
        {
            await plain.Rebuild();
        }

        Assert.True(IsPartyOnDisk());
        var key = new SoftwareAtRestKey(new byte[32]);
        using (var encrypted = CreateRunner(AuditIndexFile.Prepare(_folder.Path, key)))
        {
            await encrypted.Rebuild();
            Assert.False(IsPartyOnDisk());
        }

        using var restarted = CreateRunner(AuditIndexFile.Prepare(_folder.Path, key));
        Assert.Single(new SqlAuditTrail(restarted).Find(new AuditTrailQuery(AuditTrailScope.Audit, Words: Party.Value)).Rows);
        Assert.False(IsPartyOnDisk());

        bool IsPartyOnDisk() => Directory.GetFiles(_folder.Path).Any(path => File.ReadAllText(path).Contains(Party.Value, StringComparison.Ordinal));
    }

    private async Task Append(EventStreamBuilder builder, params AccessEvent[] events) =>
        Assert.True(await _journal.Append(builder.Entry(null, [.. events.Select(builder.Next<AccessEvent>)])));

    private ProjectionRunner CreateRunner(Digest? key = null) => ProjectionRunner.ForHistory(
        new SubscriptionRuntime(_journal, new SqliteDatabases(_folder.Path), new SoftwareAtRestKey(new byte[32])), _folder.File("history.db"), key);

    private static AccessEvent Refused() => new AccessEvent.LoginRefused("LoginSignatureInvalid") { At = Noon, Party = Party };
}
