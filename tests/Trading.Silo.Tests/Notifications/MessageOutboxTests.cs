using System.Text.Json;
using Trading.Grains.Notifications;
using Trading.Grains.Shell;
using Trading.Silo.Notifications;

namespace Trading.Silo.Tests.Notifications;

public sealed class MessageOutboxTests
{
    private const MessageChannel Sms = MessageChannel.Sms;

    [Fact]
    public async Task No_queue_is_delivered_before_the_server_has_started()
    {
        await using var fixture = new MessagingFixture(new MessageOptions());
        using var stop = new CancellationTokenSource(TimeSpan.FromMinutes(3));
        var woken = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);

        var watching = fixture.CreateOutbox().Watch(_ => woken.TrySetResult(), stop.Token);

        Assert.False(woken.Task.IsCompleted);
        fixture.Application.NotifyStarted();
        await woken.Task.WaitAsync(stop.Token);
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => watching);
    }

    [Fact]
    public async Task A_gateway_failure_for_one_recipient_neither_blocks_others_nor_loses_the_message()
    {
        await using var gateway = await MockMessageGateway.Start();
        await using var fixture = new MessagingFixture(OptionsOf(gateway));
        var released = new TaskCompletionSource();
        gateway.Respond = (message, http) =>
        {
            http.Response.StatusCode = To(message) switch { "refused" => 422, "busy" or "broken" => 503, _ => 200 };
            http.Response.Headers.RetryAfter = "60";
            if (To(message) == "broken")
            {
                http.Abort();
            }

            return To(message) == "slow" ? released.Task : Task.CompletedTask;
        };
        var (slow, refused, busy, broken, member) = (
            fixture.Add(Sms, "slow"), fixture.Add(Sms, "refused"), fixture.Add(Sms, "busy"), fixture.Add(Sms, "broken"), fixture.Add(MessageChannel.WechatWork, "member"));
        var last = fixture.Add(Sms, "last");
        await fixture.Start();
        await fixture.Notify(fixture.CreateNotification(MessageTemplates.Ended) with { Details = new Wording("资金未落实", "") }, slow, refused, busy, broken, member, last);
        await Task.WhenAll(
            fixture.WaitForState(last, MessageState.Sent), fixture.WaitForState(member, MessageState.Sent), fixture.WaitForState(refused, MessageState.Refused), fixture.WaitForState(busy, MessageState.Retrying),
            fixture.WaitForState(broken, MessageState.Retrying));

        Assert.Equal((60, 5), ((fixture.DeliveriesOf(busy)[0].At - fixture.Clock.GetUtcNow()).TotalSeconds, (fixture.DeliveriesOf(broken)[0].At - fixture.Clock.GetUtcNow()).TotalSeconds));
        Assert.Equal(
            $$"""
            {"id":"{{fixture.DeliveriesOf(member)[0].Id}}","channel":"wechat_work","to":"member","language":"zh","template":"ended","values":{"lot":"1","name":"测试道路","tender":"T1"},"subject":"标段已终止或失败：测试道路","text":"测试道路（T1）标段 1 已结束，没有中标（成交）人。\n\n资金未落实","link":"https://centre.example/tenders/T1","urgent":false,"expires":"2026-03-05T01:00:00.000Z"}
            """,
            gateway.Accepted.Single(one => To(one) == "member").GetRawText());
        Assert.DoesNotContain("资金", gateway.Accepted.Single(one => To(one) == "last").GetProperty("text").GetString(), StringComparison.Ordinal);

        gateway.Respond = (_, _) => Task.CompletedTask;
        released.SetResult();
        fixture.Clock.Advance(TimeSpan.FromMinutes(1));
        await Task.WhenAll(new[] { slow, busy, broken }.Select(person => fixture.WaitForState(person, MessageState.Sent)));
        Assert.Equal(["broken", "busy", "last", "member", "slow"], gateway.Accepted.Select(To).Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task A_message_to_an_unresponsive_gateway_is_retried_until_it_expires()
    {
        await using var gateway = await MockMessageGateway.Start();
        await using var fixture = new MessagingFixture(OptionsOf(gateway) with { Patience = TimeSpan.FromMilliseconds(100) });
        gateway.Respond = (_, http) => Task.Delay(Timeout.Infinite, http.RequestAborted);
        var person = fixture.Add(Sms, "one");
        await fixture.Start();
        await fixture.Notify(fixture.CreateNotification(MessageTemplates.Question).WithDeadline(fixture.Clock.GetUtcNow().AddHours(1)), person);
        await fixture.WaitForState(person, MessageState.Retrying);

        fixture.Clock.Advance(TimeSpan.FromHours(1));
        await fixture.WaitForState(person, MessageState.Expired);
    }

    [Fact]
    [Trait(TestTier.Name, TestTier.Standard)]
    public async Task Ten_thousand_followers_are_each_notified_once_and_an_urgent_message_overtakes_them()
    {
        await using var gateway = await MockMessageGateway.Start();
        await using var fixture = new MessagingFixture(OptionsOf(gateway));
        var released = new TaskCompletionSource();
        gateway.Respond = (message, _) => message.GetProperty("urgent").GetBoolean() ? Task.CompletedTask : released.Task;
        var followers = Enumerable.Range(0, 10_000).Select(number => fixture.Add(Sms, $"{number}")).ToArray();
        await fixture.Start();
        await fixture.Queue.EnqueueForFollowers(fixture.CreateNotification(MessageTemplates.Answers), followers, CancellationToken.None);
        await fixture.Notify(fixture.CreateNotification(MessageTemplates.Question), followers[^1]);
        await fixture.WaitForState(followers[^1], MessageState.Sent);
        Assert.Single(gateway.Accepted);

        released.SetResult();
        await MessagingFixture.WaitUntil(() => fixture.Store.Database.Read(connection => fixture.Store.Next(connection, MessageStore.LaneOf(Sms, isUrgent: false), 1)).Count == 0);
        var batch = gateway.Accepted.Skip(1).ToArray();
        Assert.Equal((10_000, 10_000), (batch.Length, batch.DistinctBy(To).Count()));
        Assert.Single(batch.DistinctBy(one => one.GetProperty("text").GetString()));
    }

    [Fact]
    public async Task Quiet_hours_delay_non_urgent_messages_and_recipients_are_rechecked_before_sending()
    {
        await using var gateway = await MockMessageGateway.Start();
        await using var fixture = new MessagingFixture(OptionsOf(gateway));
        var (staying, gone, muting, unconfirmed) = (fixture.Add(Sms, "staying"), fixture.Add(Sms, "gone"), fixture.Add(Sms, "muting"), fixture.Add(Sms, "unconfirmed", isConfirmed: false));
        var dismissed = fixture.Add(Sms, "dismissed");
        fixture.Clock.Advance(TimeSpan.FromHours(14));
        await fixture.Start();
        await fixture.Notify(fixture.CreateNotification(MessageTemplates.Awarded), staying, gone, muting, unconfirmed);
        await fixture.Notify(fixture.CreateNotification(MessageTemplates.TaskDue) with { Role = Role.Reception }, dismissed);
        await fixture.Notify(fixture.CreateNotification(MessageTemplates.Question), staying);
        await fixture.WaitForState(staying, MessageState.Sent);
        Assert.Equal((MessageState.Held, fixture.Clock.GetUtcNow().AddHours(8)), (fixture.DeliveriesOf(staying)[1].State, fixture.DeliveriesOf(staying)[1].At));

        fixture.InactiveParties[gone.Person!.Party] = true;
        fixture.Add(Sms, "muting", NotificationPreferences.Usual with { Muted = [new MessageRoute(MessageTopic.Followed, Sms)] });
        fixture.Clock.Advance(TimeSpan.FromHours(8));
        await Task.WhenAll(new[] { gone, muting, dismissed }.Select(person => fixture.WaitForState(person, MessageState.Cancelled)));
        await MessagingFixture.WaitUntil(() => fixture.DeliveriesOf(staying)[1].State == MessageState.Sent);
        Assert.Equal(["staying", "staying"], gateway.Accepted.Select(To));
        Assert.Empty(fixture.DeliveriesOf(unconfirmed));
    }

    [Theory]
    [InlineData(false, TestMailServer.Password)]
    [InlineData(true, "another")]
    public async Task Mail_is_retried_if_the_server_lacks_TLS_or_rejects_the_login(bool isInClear, string password)
    {
        await using var server = new TestMailServer();
        await using var fixture = new MessagingFixture(MailTests.OptionsOf(server) with { SmtpInClear = isInClear, SmtpPassword = password });
        var person = fixture.Add(MessageChannel.Email, "one@example.com");
        await fixture.Start();
        await fixture.Notify(fixture.CreateNotification(MessageTemplates.Awarded), person);

        await fixture.WaitForState(person, MessageState.Retrying);
        Assert.Empty(server.MessagesTo("one@example.com"));
    }

    [Fact]
    public void Validation_names_the_invalid_setting()
    {
        (MessageOptions Options, string Name)[] wrong =
        [
            (new() { Smtp = "mail.example:25" }, "Smtp"), (new() { Smtp = "smtp://mail.example" }, "From"), (new() { Gateway = "ftp://gateway.example" }, "Gateway"),
            (new() { Gateway = "https://gateway.example", GatewaySecret = "whsec_c2hvcnQ=" }, "GatewaySecret"), (new() { Patience = TimeSpan.Zero }, "Patience"),
        ];
        Assert.All(wrong, one => Assert.StartsWith($"{one.Name} ", one.Options.Error(), StringComparison.Ordinal));
        Assert.Null(new MessageOptions { Smtp = "smtps://mail.example", From = "centre@example.com", Gateway = "https://gateway.example", GatewaySecret = MockMessageGateway.Secret }.Error());
    }

    private static MessageOptions OptionsOf(MockMessageGateway gateway) => new() { Gateway = gateway.Url, GatewaySecret = MockMessageGateway.Secret, Patience = TimeSpan.FromHours(1) };

    private static string To(JsonElement message) => message.GetProperty("to").GetString()!;
}
