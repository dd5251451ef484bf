using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Notifications;
using Trading.Application.Parties;
using Trading.Application.Pipeline;
using Trading.Grains.Notifications;
using Trading.Grains.Shell;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Notifications;

/// <summary>Shows a user's contact addresses, topics per channel and recent messages (消息通知). Works without JavaScript.</summary>
internal sealed class MessagesModel(CurrentUserAccessor visitors, IUserMessageQuery messages, FormCommandSender commands) : PageModel
{
    private const string Address = "/me/messages";

    public UserContactSettings Contacts { get; private set; } = null!;

    public ImmutableArray<MessageDelivery> Deliveries { get; private set; } = [];

    /// <summary>The topics that apply to the user's roles.</summary>
    public ImmutableArray<MessageTopic> Topics { get; private set; } = [];

    public bool SeesOutbox { get; private set; }

    /// <summary>The refusal, with its channel and the user's input; null if nothing was refused.</summary>
    public (Refusal Refusal, MessageChannel? Channel, string? Typed)? Refused { get; private set; }

    public bool IsConnected(MessageChannel channel) => messages.IsConnected(channel);

    public async Task OnGetAsync(CancellationToken cancellation)
    {
        var visitor = (await visitors.Find())!;
        Contacts = await messages.ContactsOf(visitor.Itself);
        Deliveries = await messages.Deliveries(visitor.Itself, cancellation);
        Topics = TopicsOf(visitor);
        SeesOutbox = visitor.Roles.Any(role => role is Role.Organisation or Role.Supervisor or Role.SystemAdministrator);
    }

    public Task<IActionResult> OnPostEnterAsync(MessageChannel? channel, string? address, CancellationToken cancellation) =>
        RunAndRedirect(channel, address, (person, known) => Send<EnterAddress>(person, known, address), cancellation);

    public Task<IActionResult> OnPostConfirmAsync(MessageChannel? channel, string? code, CancellationToken cancellation) =>
        RunAndRedirect(channel, null, (person, known) => Send<ConfirmAddress>(person, known, code), cancellation);

    public Task<IActionResult> OnPostRemoveAsync(MessageChannel? channel, CancellationToken cancellation) =>
        RunAndRedirect(
            channel,
            null,
            (person, known) => commands.Send(KeyOf(person), person, new RemoveAddress(known)),
            cancellation);

    /// <summary>Saves the user's notification preferences.</summary>
    /// <param name="take">The checked boxes, each as <c>Topic-Channel</c>.</param>
    public async Task<IActionResult> OnPostChooseAsync(string[] take, int? from, int? until, string? language, CancellationToken cancellation)
    {
        var visitor = (await visitors.Find())!;
        var (shown, before) = (TopicsOf(visitor), (await messages.ContactsOf(visitor.Itself)).Choice);
        var muted = NotificationPreferences.Topics.SelectMany(_ => Enum.GetValues<MessageChannel>(), (topic, channel) => new MessageRoute(topic, channel))
            .Where(route => shown.Contains(route.Topic) ? !take.Contains($"{route.Topic}-{route.Channel}") : before.Muted.Contains(route));
        var choice = new NotificationPreferences(language == "en", from ?? -1, until ?? -1, [.. muted]);
        return await commands.Send(KeyOf(visitor.Itself), visitor.Itself, new ChooseMessages(choice)) is { } refusal
            ? await ShowRefusal(refusal, null, null, cancellation) : LocalRedirect($"{Address}?saved=true#choice");
    }

    private static ImmutableArray<MessageTopic> TopicsOf(CurrentUser visitor) => NotificationPreferences.Topics.RemoveAll(topic => topic switch
    {
        MessageTopic.Bids or MessageTopic.Auctions => !visitor.Is(Role.Bidder),
        MessageTopic.Tasks => visitor.Roles.All(role => role is Role.Bidder or Role.Expert),
        _ => false,
    });

    private static string KeyOf(Actor person) => UserContactSettings.KeyOf(Recipient.Of(person));

    private Task<Refusal?> Send<TCommand>(Actor person, MessageChannel channel, string? text) =>
        commands.Send<AddressRequest, TCommand>(KeyOf(person), person, new AddressRequest(channel, text ?? ""));

    private async Task<IActionResult> RunAndRedirect(
        MessageChannel? channel,
        string? input,
        Func<Actor, MessageChannel, Task<Refusal?>> action,
        CancellationToken cancellation) =>
        channel is not { } known || !Enum.IsDefined(known) ? BadRequest()
        : await action((await visitors.Find())!.Itself, known) is { } refusal ? await ShowRefusal(refusal, known, input, cancellation)
        : LocalRedirect($"{Address}#{known}");

    private async Task<IActionResult> ShowRefusal(Refusal refusal, MessageChannel? channel, string? input, CancellationToken cancellation)
    {
        Refused = (refusal, channel, input?.Length > MessageLimits.AddressCharacters ? null : input);
        Response.StatusCode = StatusCodes.Status422UnprocessableEntity;
        await OnGetAsync(cancellation);
        return Page();
    }
}
