using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Feeds;
using Trading.Application.Pipeline;
using Trading.Client.Messages;
using Trading.Grains.Feeds;
using Trading.Grains.Notifications;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Api;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Feeds;

/// <summary>Manages the party's followed tenders and the user's saved searches, feed URLs and webhooks (关注与推送). Works without JavaScript.</summary>
internal sealed class SubscriptionsModel(
    CurrentUserAccessor visitors, PartySubscriptionsQuery own, IWebhookService webhooks, IGrainFactory grains,
    CentreOrigin origin, INotificationSender messenger,
    FormCommandSender commands) : PageModel
{
    /// <summary>Followed tenders per page.</summary>
    private const int PageSize = 20;

    /// <summary>The number of messages shown per webhook. The API returns more.</summary>
    private const int MaxDeliveries = 10;

    private const string Address = "/me/subscriptions";

    public ImmutableArray<(FollowedTender Followed, string Name)> Followed { get; private set; } = [];

    /// <summary>The offset of the next page of older entries; null on the last page.</summary>
    public int? Older { get; private set; }

    public ImmutableArray<(Webhook Webhook, ImmutableArray<WebhookDelivery> Deliveries)> Webhooks { get; private set; } = [];

    public OwnSearches Own { get; private set; } = null!;

    /// <summary>
    /// The search form's initial values: the portal filters from this page's URL or, if saving was refused, the values
    /// that the user entered.
    /// </summary>
    public PortalFilter Filter { get; private set; } = null!;

    /// <summary>The saved search being edited; null for a new one.</summary>
    public SavedSearch? Edited => Own.Searches.FirstOrDefault(search => search.Query == SavedSearchParser.Normalize(Filter.Address("")));

    /// <summary>
    /// Whether a saved search has email alerts turned on, but the user is not set up to receive email.
    /// </summary>
    public bool LacksMail { get; private set; }

    public bool IsOn => webhooks.IsOn;

    /// <summary>The reason why the request was refused, if it was.</summary>
    public Refusal? Refusal { get; private set; }

    /// <summary>The webhook URL that was entered and refused, to refill the form.</summary>
    public string? Typed { get; private set; }

    public async Task OnGetAsync(int skip, CancellationToken cancellation)
    {
        var actor = await Actor();
        var (all, from) = (await own.ListFollowed(actor), Math.Clamp(skip, 0, FeedLimits.MostFollowed));
        foreach (var followed in all.Skip(from).Take(PageSize))
        {
            Followed = Followed.Add((followed, (await grains.GetGrain<ITenderGrain>(followed.Tender.Value).View())!.Name));
        }

        Own = await own.Searches(actor, origin.Of(Request));
        Filter ??= SavedSearchParser.Read(Request.QueryString.Value ?? "");
        LacksMail = Own.Searches.Any(search => search.ByMail) && !await messenger.AcceptsEmail(Recipient.Of(actor), cancellation);
        Older = all.Length > from + PageSize ? from + PageSize : null;
        foreach (var webhook in await own.Webhooks(actor))
        {
            ImmutableArray<WebhookDelivery> deliveries = [];
            await CaptureRefusal(async () => deliveries = await webhooks.Deliveries(actor, webhook.Id, cancellation));
            Webhooks = Webhooks.Add((webhook, [.. deliveries.Take(MaxDeliveries)]));
        }
    }

    /// <summary>Follows a tender and redirects back to its page.</summary>
    public Task<IActionResult> OnPostFollowAsync(string? tender, CancellationToken cancellation) =>
        RunAndRedirect(() => Send(new FollowTender(TenderId.Create(tender ?? ""))), $"/tenders/{tender}", cancellation);

    /// <summary>Stops following a tender.</summary>
    /// <param name="back">Whether the request came from the tender's page.</param>
    public Task<IActionResult> OnPostUnfollowAsync(string? tender, bool back, CancellationToken cancellation) =>
        RunAndRedirect(() => Send(new UnfollowTender(TenderId.Create(tender ?? ""))), back ? $"/tenders/{tender}" : Address, cancellation);

    /// <summary>Saves a search.</summary>
    /// <param name="others">The search filters other than the keywords, as a query string.</param>
    public Task<IActionResult> OnPostSaveAsync(string? q, string? others, bool byMail, bool inCalendar, CancellationToken cancellation)
    {
        Filter = SavedSearchParser.Read($"{others}&q={Uri.EscapeDataString(q ?? "")}");
        return RunAndRedirect(() => Send(new SaveSearch(Filter.Address(""), byMail, inCalendar)), Address + "#searches", cancellation);
    }

    public Task<IActionResult> OnPostForgetAsync(string? query, CancellationToken cancellation) =>
        RunAndRedirect(() => Send(new RemoveSearch(query ?? "")), Address + "#searches", cancellation);

    public Task<IActionResult> OnPostRenewAsync(CancellationToken cancellation) =>
        RunAndRedirect(() => Send<NewFeedToken, RenewFeedToken>(new()), Address + "#addresses", cancellation);

    public Task<IActionResult> OnPostRevokeAsync(CancellationToken cancellation) =>
        RunAndRedirect(() => Send(new RevokeFeedToken()), Address + "#addresses", cancellation);

    public Task<IActionResult> OnPostAddAsync(string? url, CancellationToken cancellation)
    {
        Typed = url?.Trim() ?? "";
        return RunAndRedirect(
            () => Send<AddWebhookRequest, AddWebhook>(new(Typed)),
            Address + "#webhooks",
            cancellation,
            ignoredRefusal: FeedRefusal.WebhookTwice);
    }

    public Task<IActionResult> OnPostRemoveAsync(string? webhook, CancellationToken cancellation) =>
        RunAndRedirect(
            () => Send(new RemoveWebhook(WebhookId.Create(webhook ?? ""))),
            Address + "#webhooks",
            cancellation,
            ignoredRefusal: FeedRefusal.WebhookUnknown);

    public Task<IActionResult> OnPostTestAsync(string? webhook, CancellationToken cancellation) =>
        RunAndRedirect(
            async () => await webhooks.Test(await Actor(), WebhookId.Create(webhook ?? ""), cancellation),
            $"{Address}#webhook-{webhook}",
            cancellation);

    private async Task<Actor> Actor() => (await visitors.Find())!.Itself;

    private Task Send<TCommand>(TCommand command) => Send<TCommand, TCommand>(command);

    private async Task Send<TRequest, TCommand>(TRequest request)
    {
        var actor = await Actor();
        Refusal = await commands.Send<TRequest, TCommand>(actor.Party.Value, actor, request);
    }

    /// <summary>Runs a form's action and handles its refusal.</summary>
    /// <param name="ignoredRefusal">
    /// The refusal to treat as success because the change is already in effect, as after a double click.
    /// </param>
    private async Task<IActionResult> RunAndRedirect(Func<Task> action, string next, CancellationToken cancellation, Refusal? ignoredRefusal = null)
    {
        try
        {
            await CaptureRefusal(action);
        }
        catch (FormatException)
        {
            return BadRequest();
        }

        if (Refusal is null || Refusal.Code == ignoredRefusal?.Code)
        {
            return LocalRedirect(next);
        }

        Response.StatusCode = RefusalStatusCodes.Of(Refusal.Code);
        await OnGetAsync(0, cancellation);
        return Page();
    }

    private async Task CaptureRefusal(Func<Task> action)
    {
        try
        {
            await action();
        }
        catch (FeedRefusedException e)
        {
            Refusal ??= e.Refusal;
        }
    }
}
