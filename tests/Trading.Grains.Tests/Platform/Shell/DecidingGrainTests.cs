using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tests.Support;

namespace Trading.Grains.Tests.Shell;

[Trait(TestTier.Name, TestTier.Standard)]
public sealed class DecidingGrainTests : IAsyncLifetime
{
    private static readonly DateTimeOffset Noon = new(2026, 3, 2, 4, 0, 0, TimeSpan.Zero);
    private static readonly Actor Sender = new(PartyId.Create("91350100M000100Y43"), default, Role.Bidder);
    private static readonly StreamId Stream = StreamId.Of("till", "a");

    private readonly MemoryJournal _journal = new();
    private GrainHost _host = null!;

    public async ValueTask InitializeAsync() => _host = await GrainHost.Start(_journal);

    public async ValueTask DisposeAsync() => await _host.DisposeAsync();

    [Fact]
    public async Task An_accepted_command_returns_the_data_for_a_receipt()
    {
        var answer = await Till.Execute(Envelope("1", new TillCommand.Put(700)));

        var recorded = Assert.Single(_journal.Of(Stream));
        var receipt = Assert.Single(answer.Events);
        Assert.True(answer.IsAccepted);
        Assert.Equal("money_put", receipt.Type);
        Assert.Equal(EventHashChain.DigestOf(recorded), receipt.Digest);
        Assert.Equal(EventHashChain.LeafSalt(recorded.Salt), receipt.LeafSalt);
        Assert.Equal(Noon, receipt.RecordedAt);
        Assert.Equal(700, await Till.Sum());
    }

    [Fact]
    public async Task A_command_is_neither_acknowledged_nor_visible_before_it_is_durable()
    {
        _journal.Hold();
        var answer = Till.Execute(Envelope("1", new TillCommand.Put(700)));
        await _journal.WaitUntilHeld(1);

        Assert.False(answer.IsCompleted);
        Assert.Equal(0, await Till.Sum());

        _journal.Release();
        Assert.True((await answer).IsAccepted);
        Assert.Equal(700, await Till.Sum());
    }

    [Fact]
    public async Task A_subscribers_query_includes_a_write_that_the_grain_has_not_seen_confirmed()
    {
        var sum = await QueryAsSubscriberDuringWrite();

        _journal.Release();

        Assert.Equal(700, await sum);
    }

    [Fact]
    public async Task A_subscribers_query_fails_if_the_outcome_of_a_pending_write_is_unknown()
    {
        var sum = await QueryAsSubscriberDuringWrite();

        _journal.LoseNextAckFor = Stream;
        _journal.Release();

        await Assert.ThrowsAsync<RetryCommandException>(() => sum);
    }

    [Fact]
    public async Task The_next_command_is_processed_while_the_previous_commands_write_is_still_pending()
    {
        _journal.Hold();
        var put = Till.Execute(Envelope("1", new TillCommand.Put(700)));
        await _journal.WaitUntilHeld(1);
        var take = Till.Execute(Envelope("2", new TillCommand.Take(700)));
        await _journal.WaitUntilHeld(2);

        _journal.Release();

        Assert.True((await put).IsAccepted);
        Assert.True((await take).IsAccepted);
        Assert.Equal(0, await Till.Sum());
    }

    [Fact]
    public async Task A_refusal_waits_until_the_events_it_depends_on_are_durable()
    {
        await Till.Execute(Envelope("1", new TillCommand.Put(700)));
        _journal.Hold();
        var take = Till.Execute(Envelope("2", new TillCommand.Take(600)));
        await _journal.WaitUntilHeld(1);
        var refused = Till.Execute(Envelope("3", new TillCommand.Take(600)));
        Assert.Equal(700, await Till.Sum());
        Assert.False(refused.IsCompleted);

        _journal.Release();

        Assert.True((await take).IsAccepted);
        Assert.Equal("TooLittle", (await refused).Refusal!.Code);
    }

    [Fact]
    public async Task A_command_refused_because_of_pending_events_throws_RetryCommandException_if_writing_those_events_fails()
    {
        await Till.Execute(Envelope("1", new TillCommand.Put(700)));
        _journal.Hold();
        var take = Till.Execute(Envelope("2", new TillCommand.Take(600)));
        await _journal.WaitUntilHeld(1);
        var tooMuch = Till.Execute(Envelope("3", new TillCommand.Take(600)));
        Assert.Equal(700, await Till.Sum());
        _journal.AppendFailure = stream => stream == Stream ? new IOException("The disk is full.") : null;
        _journal.Release();

        await Assert.ThrowsAsync<RetryCommandException>(() => take);
        await Assert.ThrowsAsync<RetryCommandException>(() => tooMuch);

        _journal.AppendFailure = null;
        Assert.True((await Till.Execute(Envelope("3", new TillCommand.Take(600)))).IsAccepted);
    }

    [Fact]
    public async Task A_repeated_command_returns_the_same_result_without_new_events()
    {
        var first = await Till.Execute(Envelope("1", new TillCommand.Put(700, "secret")));
        var again = await Till.Execute(Envelope("1", new TillCommand.Put(700, "secret"), Noon.AddHours(1)));

        Assert.Equal(first.Events.AsEnumerable(), again.Events);
        Assert.Single(_journal.Of(Stream));
    }

    [Fact]
    public async Task A_command_that_arrives_out_of_order_takes_the_previous_commands_time()
    {
        await Till.Execute(Envelope("1", new TillCommand.Put(700), Noon.AddSeconds(5)));
        await Till.Execute(Envelope("2", new TillCommand.Put(1), Noon));
        await Till.Execute(Envelope("3", new TillCommand.Put(1), Noon.AddSeconds(6)));
        Assert.Equal([Noon.AddSeconds(5), Noon.AddSeconds(5), Noon.AddSeconds(6)], _journal.Of(Stream).Select(recorded => recorded.RecordedAt));
    }

    [Fact]
    public async Task Concurrent_duplicates_of_a_command_are_applied_once()
    {
        _journal.Hold();
        var first = Till.Execute(Envelope("1", new TillCommand.Put(700)));
        await _journal.WaitUntilHeld(1);
        var second = Till.Execute(Envelope("1", new TillCommand.Put(700)));
        var other = Till.Execute(Envelope("1", new TillCommand.Put(701)));

        Assert.Equal("command.fen", (await other).Refusal!.Facts["differs"]);
        _journal.Release();

        Assert.Equal((await first).Events.AsEnumerable(), (await second).Events);
        Assert.Equal(700, await Till.Sum());
    }

    [Fact]
    public async Task A_reused_command_id_with_different_content_is_refused_with_the_differing_fields()
    {
        await Till.Execute(Envelope("1", new TillCommand.Put(700, "a")));

        var fields = await Till.Execute(Envelope("1", new TillCommand.Put(701)));
        var type = await Till.Execute(Envelope("1", new TillCommand.Take(700)));
        var role = await Till.Execute(
            Envelope("1", new TillCommand.Put(700, "a")) with { Actor = Sender with { Role = Role.Tenderee } });
        var party = await Till.Execute(
            Envelope("1", new TillCommand.Put(700, "a")) with { Actor = Sender with { Party = PartyId.Create("X") } });

        Assert.Equal("CommandIdReused", fields.Refusal!.Code);
        Assert.Equal("command.fen, command.note", fields.Refusal.Facts["differs"]);
        Assert.Equal("command.note, command.type", type.Refusal!.Facts["differs"]);
        Assert.Equal("role", role.Refusal!.Facts["differs"]);
        Assert.Equal("party", party.Refusal!.Facts["differs"]);
        Assert.Single(_journal.Of(Stream));
    }

    [Fact]
    public async Task A_refused_command_is_decided_again_on_retry()
    {
        Assert.False((await Till.Execute(Envelope("2", new TillCommand.Take(5)))).IsAccepted);
        await Till.Execute(Envelope("1", new TillCommand.Put(700)));

        Assert.True((await Till.Execute(Envelope("2", new TillCommand.Take(5)))).IsAccepted);
    }

    [Fact]
    public async Task A_command_without_events_still_uses_up_its_id()
    {
        Assert.True((await Till.Execute(Envelope("1", new TillCommand.Look()))).IsAccepted);

        Assert.Equal("CommandIdReused", (await Till.Execute(Envelope("1", new TillCommand.Put(1)))).Refusal!.Code);
    }

    [Fact]
    public async Task All_events_of_a_command_are_stored_together()
    {
        var answer = await Till.Execute(Envelope("1", new TillCommand.PutTwice(10)));

        Assert.Equal(2, answer.Events.Length);
        Assert.Equal([1L, 2L], _journal.Of(Stream).Select(e => e.Version));
        Assert.Equal(20, await Till.Sum());
    }

    [Fact]
    public async Task A_failed_write_discards_all_uncommitted_state_and_the_command_can_be_retried()
    {
        await Till.Execute(Envelope("1", new TillCommand.Put(700)));
        _journal.Hold();
        var lost = new[] { "2", "3" }.Select(id => Till.Execute(Envelope(id, new TillCommand.Put(5)))).ToArray();
        await _journal.WaitUntilHeld(2);
        _journal.AppendFailure = stream => stream == Stream ? new IOException("The disk is full.") : null;
        _journal.Release();
        foreach (var call in lost)
        {
            await Assert.ThrowsAsync<RetryCommandException>(() => call);
        }

        _journal.AppendFailure = null;
        Assert.Equal(700, await Till.Sum());
        Assert.True((await Till.Send(Envelope("2", new TillCommand.Put(5)))).IsAccepted);
        Assert.Equal(705, await Till.Sum());
    }

    [Fact]
    public async Task A_retry_finds_a_write_whose_acknowledgement_was_lost()
    {
        _journal.LoseNextAckFor = Stream;

        var answer = await Till.Send(Envelope("1", new TillCommand.Put(700)));

        Assert.Equal(EventHashChain.DigestOf(Assert.Single(_journal.Of(Stream))), Assert.Single(answer.Events).Digest);
        Assert.Equal(700, await Till.Sum());
    }

    [Fact]
    public async Task A_persistent_store_failure_is_thrown_to_the_caller()
    {
        _journal.AppendFailure = _ => new IOException("The disk is full.");

        await Assert.ThrowsAsync<RetryCommandException>(() => Till.Send(Envelope("1", new TillCommand.Put(700))));

        Assert.Empty(_journal.Events);
    }

    [Fact]
    public async Task A_stale_activation_cannot_write()
    {
        await Till.Execute(Envelope("1", new TillCommand.Put(700)));
        await using var other = await GrainHost.Start(_journal);
        await other.Grains.GetGrain<ITillGrain>("a").Execute(Envelope("2", new TillCommand.Take(700)));

        await Assert.ThrowsAsync<RetryCommandException>(() => Till.Execute(Envelope("3", new TillCommand.Take(700))));

        Assert.Equal("TooLittle", (await Till.Execute(Envelope("3", new TillCommand.Take(700)))).Refusal!.Code);
        Assert.Equal(0, await Till.Sum());
    }

    [Fact]
    public async Task A_stale_activation_requests_a_retry_instead_of_refusing()
    {
        await Till.Execute(Envelope("1", new TillCommand.Put(700)));
        await using var other = await GrainHost.Start(_journal);
        await other.Grains.GetGrain<ITillGrain>("a").Execute(Envelope("2", new TillCommand.Put(700)));

        await Assert.ThrowsAsync<RetryCommandException>(() => Till.Execute(Envelope("3", new TillCommand.Take(1400))));

        Assert.True((await Till.Execute(Envelope("3", new TillCommand.Take(1400)))).IsAccepted);
    }

    [Fact]
    public async Task An_exception_in_a_rule_does_not_affect_later_commands()
    {
        await Assert.ThrowsAsync<InvalidOperationException>(() => Till.Execute(Envelope("1", new TillCommand.Break())));

        Assert.True((await Till.Execute(Envelope("2", new TillCommand.Put(1)))).IsAccepted);
    }

    [Fact]
    public async Task The_recorded_receive_time_is_truncated_to_the_millisecond_and_stored_in_UTC()
    {
        var at = Noon.AddMilliseconds(1).AddTicks(-1).ToOffset(TimeSpan.FromHours(8));

        var answer = await Till.Execute(Envelope("1", new TillCommand.Put(1), at));

        Assert.Equal(Noon, answer.Events[0].RecordedAt);
        Assert.Equal(TimeSpan.Zero, _journal.Of(Stream)[0].RecordedAt.Offset);
    }

    [Fact]
    public async Task A_new_activation_rebuilds_the_same_state_from_the_journal()
    {
        await Till.Execute(Envelope("1", new TillCommand.Put(700, "kept")));
        await Till.Execute(Envelope("2", new TillCommand.Take(1)));
        await using var again = await GrainHost.Start(_journal);
        var till = again.Grains.GetGrain<ITillGrain>("a");

        Assert.Equal(699, await till.Sum());
        Assert.Equal(["kept"], (await till.Notes()).AsEnumerable());
    }

    [Fact]
    public async Task A_grain_still_activates_after_the_private_part_of_an_event_is_erased()
    {
        await Till.Execute(Envelope("1", new TillCommand.Put(700, "kept")));
        await Till.Execute(Envelope("2", new TillCommand.Take(1)));
        _journal.Erase(Stream, 1);
        await using var again = await GrainHost.Start(_journal);
        var till = again.Grains.GetGrain<ITillGrain>("a");

        Assert.Equal(699, await till.Sum());
        Assert.Empty(await till.Notes());
    }

    [Fact]
    public async Task A_tampered_stream_fails_to_activate()
    {
        await Till.Execute(Envelope("1", new TillCommand.Put(700)));
        await Till.Execute(Envelope("2", new TillCommand.Put(1)));
        _journal.Tamper(Stream, 1, e => e with { Body = e.Body.Replace("700", "800", StringComparison.Ordinal) });
        await using var again = await GrainHost.Start(_journal);

        await Assert.ThrowsAsync<InvalidDataException>(() => again.Grains.GetGrain<ITillGrain>("a").Sum());
    }

    [Fact]
    public async Task A_refused_command_is_recorded_in_a_separate_stream()
    {
        await Till.Execute(Envelope("1", new TillCommand.Take(5)));

        var refusedEvent = Assert.Single(_journal.Of(StreamId.Create("acts-till-a")));
        Assert.Equal(Visibility.Restricted, refusedEvent.Visibility);
        Assert.Matches("""^\{"party":"91350100M000100Y43","salt":"[0-9a-f]{64}"\}$""", refusedEvent.Private);
        Assert.Equal(
            """{"at":"2026-03-02T04:00:00.000Z","command":"1","command_type":"take","refusal":"TooLittle","role":"bidder","type":"act_refused"}""",
            refusedEvent.Body);
    }

    [Fact]
    public async Task Commands_beyond_the_in_flight_limit_are_rejected_as_busy()
    {
        _journal.Hold();
        var limit = TillGrain.InFlightLimit;
        var flood = Enumerable.Range(0, limit).Select(i => Till.Execute(Envelope($"{i}", new TillCommand.Put(1)))).ToArray();
        await _journal.WaitUntilHeld(limit);

        await Assert.ThrowsAsync<GrainBusyException>(() => Till.Execute(Envelope("more", new TillCommand.Put(1))));

        _journal.Release();
        await Task.WhenAll(flood);
        Assert.Equal(limit, await Till.Sum());
    }

    private ITillGrain Till => _host.Grains.GetGrain<ITillGrain>("a");

    private async Task<Task<long>> QueryAsSubscriberDuringWrite()
    {
        _journal.Hold();
        _ = Till.Execute(Envelope("1", new TillCommand.Put(700)));
        await _journal.WaitUntilHeld(1);
        CurrentReads.Require();
        var sum = Till.Sum();

        // Calls arrive in order, so the query has reached the grain once this command has. A command does not wait.
        _ = Till.Execute(Envelope("2", new TillCommand.Look()));
        await _journal.WaitUntilHeld(2);
        return sum;
    }

    private static CommandEnvelope<TillCommand> Envelope(string id, TillCommand command, DateTimeOffset? at = null) =>
        new(CommandId.Create(id), Sender, at ?? Noon, command);
}
