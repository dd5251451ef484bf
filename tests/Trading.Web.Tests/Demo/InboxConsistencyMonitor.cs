using System.Diagnostics;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Authentication.BearerToken;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Trading.Application.Parties;
using Trading.Application.Platform.Inboxes;
using Trading.Demo;
using Trading.Grains.Frameworks;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Web.Demo;
using Trading.Web.Platform.Api;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Tests.Demo;

/// <summary>
/// Intercepts a demo's commands and checks them against the sender's inbox. The task for an accepted command must be in
/// the inbox before the command, and disappear afterwards. A refused command must not be offered as available, although
/// it may be listed as not yet available. Every task must be done eventually. <see cref="InboxCheckExemptions"/> lists
/// the exemptions.
/// </summary>
/// <param name="leftUndone">
/// The commands whose inbox tasks this demo may leave open. A name may be followed by a space and an inbox item's
/// <c>Part</c> to exempt only that item.
/// </param>
internal sealed class InboxConsistencyMonitor(HashSet<string> leftUndone) : IDemoObserver
{
    /// <summary>
    /// Timeouts for an eventually consistent inbox to update: one minute normally, and one second after the first
    /// failure, so that further failures are collected quickly.
    /// </summary>
    private static readonly TimeSpan LongTimeout = TimeSpan.FromMinutes(1), ShortTimeout = TimeSpan.FromSeconds(1);

    private static readonly HashSet<string> CommandNames = [.. ApiEndpointCatalog.All.Where(one => one.Method == "POST" && one.Path.EndsWith($"/{one.Name}", StringComparison.Ordinal)).Select(one => one.Name)];

    private readonly Dictionary<string, AuthenticatedUser> _tokens = [];
    private readonly List<ObservedCommand> _done = [];
    private readonly Dictionary<string, InboxItem> _waitingItems = [];
    private readonly SortedSet<string> _faults = [];
    private IServiceProvider _centre = null!;

    public IReadOnlyCollection<string> Faults => _faults;

    /// <summary>Commands that were listed in an inbox before they were sent.</summary>
    public HashSet<string> ListedCommands { get; } = [];

    /// <summary>
    /// Commands that were refused while the inbox listed them as not yet available and gave their start time.
    /// </summary>
    public HashSet<string> Announced { get; } = [];

    /// <summary>
    /// Names of the read models that are checked, when the demo ends, for restarting correctly from a checkpoint.
    /// </summary>
    public string[] ReadModels { get; init; } = [];

    public CommandConsistencyProbe Commands { get; } = new();

    public void Configure(IServiceCollection services) => Commands.Configure(services);

    public HttpMessageHandler CreateHttpHandler(IServiceProvider centre)
    {
        _centre = centre;
        return new InboxCheckHandler(this);
    }

    public async Task OnEnded()
    {
        foreach (var person in _tokens.Values.Distinct())
        {
            if (await WaitForInbox(person, items => !items.Any(IsLeft)) is { } items)
            {
                _faults.UnionWith(items.Where(IsLeft).Select(item => $"{item.Command} still waits for {item.Role} in {item.Matter.Id}"));
            }
        }

        _faults.UnionWith(
            from item in _waitingItems.Values
            where IsLeft(item) && !_done.Exists(step => step.Completes(item))
            select $"{item.Role} was asked for {item.Command} in {item.Matter.Id}, and the play went on without it");

        await Commands.Documents.Read(_centre!);
        await Support.CheckpointRestartVerifier.Check(_centre!, ReadModels);

        bool IsLeft(InboxItem item) => item.IsWaiting && !leftUndone.Overlaps([item.Command, $"{item.Command} {item.Part}"]);
    }

    private async Task<HttpResponseMessage> SendAndCheck(AuthenticatedUser person, ObservedCommand step, Func<Task<HttpResponseMessage>> send)
    {
        bool IsOffered(InboxItem item) => item.Wait is null && step.Completes(item);
        bool IsOfferedForLot(InboxItem item) => IsOffered(item) && (step.Lot is null || item.Part is null || item.Part == step.Lot);

        if (DemoTenderContext.ExpectedRefusal is { } code)
        {
            if (!InboxCheckExemptions.InvalidInputCodes.Contains(code) && await WaitForInbox(person, items => !items.Any(IsOfferedForLot)) is not null)
            {
                _faults.Add($"{step.Command} was offered, and is refused with {code}");
            }

            Announced.UnionWith((await ReadInbox(person)).Where(item => item.Wait?.From is not null && step.Completes(item)).Select(item => item.Command));
            return await send();
        }

        // The first time that each kind of command is sent, read every known user's inbox to record the tasks waiting
        // there.
        foreach (var other in _done.Exists(one => one.Command == step.Command) ? [] : _tokens.Values.Distinct())
        {
            await ReadInbox(other);
        }

        InboxItem? before = null;
        var isUserInitiated = InboxCheckExemptions.UserInitiated.Contains(step.Command) || InboxCheckExemptions.UserInitiated.Contains($"{step.Command} by {step.Role}");
        var inbox = await WaitForInbox(person, items => (before = items.FirstOrDefault(IsOffered)) is not null || isUserInitiated);
        var response = await send();
        if (!response.IsSuccessStatusCode)
        {
            return response;
        }

        _done.Add(step);
        if (before is null)
        {
            _faults.UnionWith(isUserInitiated ? [] : [$"{step.Command} by {step.Role} stood nowhere; there were: {string.Join(' ', inbox!.Select(item => item.Key))}"]);
            return response;
        }

        ListedCommands.Add(step.Command);
        if (before.IsWaiting && before.Command == step.Command && !InboxCheckExemptions.Repeated.Contains(step.Command)
            && await WaitForInbox(person, items => !items.Any(item => item.IsWaiting && (item.Key, item.Count) == (before.Key, before.Count))) is not null)
        {
            _faults.Add($"{step.Command} is done, and is asked of {step.Role} again");
        }

        return response;
    }

    /// <summary>Returns null once the inbox satisfies the condition, or its last content on timeout.</summary>
    private async Task<InboxItem[]?> WaitForInbox(AuthenticatedUser person, Func<InboxItem[], bool> condition)
    {
        for (var waited = Stopwatch.StartNew(); ; await Task.Delay(20))
        {
            var items = await ReadInbox(person);
            if (condition(items))
            {
                return null;
            }

            if (waited.Elapsed > (_faults.Count == 0 ? LongTimeout : ShortTimeout))
            {
                return items;
            }
        }
    }

    private async Task<InboxItem[]> ReadInbox(AuthenticatedUser person)
    {
        await using var scope = _centre.CreateAsyncScope();
        var party = (await scope.ServiceProvider.GetRequiredService<UserDirectory>().View(person.Party, CancellationToken.None))!;
        var items = await scope.ServiceProvider.GetRequiredService<Inbox>().Of(new CurrentUser(person, party, party.RolesOf(person.Certificate)), CancellationToken.None);
        foreach (var item in items.Where(item => item.IsWaiting))
        {
            _waitingItems[item.Key] = item;
        }

        return [.. items];
    }

    private AuthenticatedUser ResolveUser(string token) => _tokens.TryGetValue(token, out var known) ? known : _tokens[token] = AuthenticatedUser.Of(
        _centre.GetRequiredService<IOptionsMonitor<BearerTokenOptions>>().Get(IdentitySetup.TokenScheme).BearerTokenProtector.Unprotect(token)!.Principal)!;

    /// <summary>A command that the monitor intercepted.</summary>
    /// <param name="Path">The URL segments, ending with the command name.</param>
    private sealed record ObservedCommand(string[] Path, string? Role, string? Lot)
    {
        public string Command => Path[^1];

        /// <summary>
        /// Returns whether this command completes the given inbox item: the command name must match, and the URL must
        /// address the item's subject.
        /// </summary>
        public bool Completes(InboxItem item) => item.IsDoneBy(Command) && Path switch
        {
            [_, "ledgers", var key, ..] when key == ILedgerGrain.KeyOf(item.Matter.Id) => true,
            [_, "ledgers", var key, ..] => item.Part is { } lot && key == ILedgerGrain.KeyOf(new TenderId(item.Matter.Id), new LotId(lot)),
            // The id of a new draw or framework agreement derives from its tender.
            [_, _, var draw, .., "open_draw"] => draw.StartsWith($"{item.Matter.Id}-E", StringComparison.Ordinal),
            [_, _, var framework, .., "begin_framework"] => framework == FrameworkId.Of(new TenderId(item.Matter.Id)).Value,
            // Routes for entry control, venues and recordings contain no tender id, so the command name alone must
            // match.
            [_, "doors" or "venues" or "recordings", ..] => true,
            _ => Path[2] == item.Matter.Id || Path[2] == item.Part || item is { Matter.Kind: InboxSubjectKind.General, Part: null },
        };
    }

    private sealed class InboxCheckHandler(InboxConsistencyMonitor monitor) : DelegatingHandler(monitor.Commands.CreateHttpHandler(monitor._centre))
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var path = request.RequestUri!.AbsolutePath.Split('/', StringSplitOptions.RemoveEmptyEntries);
            if (path is ["api", "login"])
            {
                var response = await base.SendAsync(request, cancellationToken);
                var body = await response.Content.ReadAsByteArrayAsync(cancellationToken);
                if (JsonSerializer.Deserialize<JsonElement>(body).TryGetProperty("token", out var given))
                {
                    monitor.ResolveUser(given.GetString()!);
                }

                // Restore the consumed body for the caller.
                response.Content = new ByteArrayContent(body) { Headers = { ContentType = response.Content.Headers.ContentType } };
                return response;
            }

            return request.Method == HttpMethod.Post && path.Length > 2 && CommandNames.Contains(path[^1]) && request.Headers.Authorization?.Parameter is { } token
                ? await monitor.SendAndCheck(
                    monitor.ResolveUser(token),
                    new ObservedCommand(path, request.Headers.TryGetValues(ApiRouteMapper.RoleHeader, out var role) ? role.First() : null, await LotOf(request)),
                    () => base.SendAsync(request, cancellationToken))
                : await base.SendAsync(request, cancellationToken);
        }

        private static async Task<string?> LotOf(HttpRequestMessage request) =>
            DemoTenderContext.ExpectedRefusal is null || request.Content is null ? null
                : JsonNode.Parse(await request.Content.ReadAsStringAsync())?["command"]?["lot"]?.ToString();
    }
}
