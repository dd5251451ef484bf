using System.Collections.Concurrent;
using System.Collections.Immutable;
using Microsoft.AspNetCore.Authentication;
using Trading.Application.Parties;
using Trading.Application.Platform.Access;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Web.Platform.Identity;

/// <summary>
/// Tracks active sessions. A cookie or token is accepted only while its session has neither been ended nor expired. Logins and logouts are
/// stored in the party's access stream, which is loaded once per party, so ended sessions stay ended after a restart. The cookie carries
/// the time of last activity, accurate to a minute.
/// </summary>
internal sealed class SessionManager(
    AccessLog accessLog, IAccessHistory history, SessionLimits options, AdministratorLoginGuard administrators, Entropy entropy, TimeProvider time)
{
    /// <summary>The cache size at which parties without sessions are evicted. They are reloaded on demand.</summary>
    public const int MaxCachedParties = 4096;

    /// <summary>
    /// How much further back than necessary the access history is read, because concurrent entries may be written out
    /// of order.
    /// </summary>
    private static readonly TimeSpan HistoryMargin = TimeSpan.FromMinutes(1);

    private readonly ConcurrentDictionary<PartyId, PartySessionCache> _caches = [];

    /// <summary>
    /// Begins a session and records it. If the user exceeds the limit on concurrent logins, older sessions are ended
    /// instead of refusing this one.
    /// </summary>
    /// <param name="http">The login request.</param>
    /// <param name="person">The user.</param>
    /// <param name="scheme">The authentication scheme.</param>
    /// <param name="notAfter">The certificate's expiry time, which also limits the session.</param>
    /// <param name="dutiesVersion">
    /// The version of the notices of rights and duties that the user acknowledges by logging in.
    /// </param>
    /// <param name="level">The level of additional administrator checks that the login passed.</param>
    public async Task<SessionTicket> Begin(
        HttpContext http,
        AuthenticatedUser person,
        string scheme,
        DateTimeOffset notAfter,
        int? dutiesVersion = null,
        LoginAssuranceLevel level = LoginAssuranceLevel.Certificate)
    {
        var since = DateTimeOffset.FromUnixTimeMilliseconds(time.GetUtcNow().ToUnixTimeMilliseconds());
        var until = since + (scheme == IdentitySetup.CookieScheme ? options.Lifetime : options.TokenLifetime);
        var secret = new byte[Digest.Size];
        entropy(secret);
        var ticket = new SessionTicket(person, new Digest(secret), scheme, since, until < notAfter ? until : notAfter) { Level = level };
        var cache = await GetCache(person.Party, http.RequestAborted);
        await accessLog.Record(http, person, new AccessEvent.LoggedIn(scheme, ticket.Id) { At = default, DutiesVersion = dutiesVersion });
        foreach (var oldest in Add(cache, http, ticket))
        {
            // The session has already ended, so record that even if the client disconnects.
            await history.Record(
                new AccessEvent.SessionEnded(oldest)
                {
                    At = time.GetUtcNow(),
                    Party = person.Party,
                    Certificate = person.Certificate,
                    Address = http.Connection.RemoteIpAddress?.ToString(),
                    Refusal = nameof(LoginRefusal.SessionDisplaced),
                },
                CancellationToken.None);
        }

        return ticket;
    }

    /// <summary>Returns a ticket's session; null if it has ended.</summary>
    /// <param name="ticket">The content of the cookie or token.</param>
    /// <param name="lastRenewal">The cookie's last renewal, which serves as the time of last activity after a restart.</param>
    /// <param name="isActivity">Whether the request counts as activity and extends the session.</param>
    /// <param name="cancellation">Cancels the lookup.</param>
    public async ValueTask<Session?> Find(
        SessionTicket ticket, DateTimeOffset? lastRenewal, bool isActivity, CancellationToken cancellation)
    {
        var cache = await GetCache(ticket.Person.Party, cancellation);
        var now = time.GetUtcNow();
        if (cache.Ended.ContainsKey(ticket.Id) || now >= ticket.Until || await administrators.IsUnchecked(ticket, cancellation))
        {
            return null;
        }

        var known = cache.Open.GetOrAdd(ticket.Id, id => new Session(
            id, ticket.Person.Certificate, ticket.Way, ticket.Since, ticket.Until, Address: null, LastAct: null));
        var session = known with { Until = ticket.Until, LastAct = known.LastAct ?? lastRenewal ?? ticket.Since };
        if (now >= session.EndsAt(options))
        {
            return null;
        }

        session = isActivity ? session with { LastAct = now } : session;
        return session == known || cache.Open.TryUpdate(ticket.Id, session, known) || cache.Open.ContainsKey(ticket.Id) ? session : null;
    }

    /// <summary>
    /// Explains why <see cref="Find"/> rejected a session ticket: a newer login displaced the session, or an
    /// administrator login is required. Returns null for any other cause.
    /// </summary>
    public async ValueTask<Refusal?> CauseOfEnd(SessionTicket ticket, CancellationToken cancellation)
    {
        if ((await GetCache(ticket.Person.Party, cancellation)).Ended.TryGetValue(ticket.Id, out var end))
        {
            return end.IsDisplaced ? LoginRefusal.SessionDisplaced : null;
        }

        if (await administrators.IsUnchecked(ticket, cancellation))
        {
            return LoginRefusal.AdministratorLoginNeeded;
        }

        return null;
    }

    /// <summary>Checks whether a session is active, without extending it.</summary>
    public async ValueTask<bool> IsOpen(SessionTicket ticket, CancellationToken cancellation) =>
        await Find(ticket, lastRenewal: null, isActivity: false, cancellation) is not null;

    /// <summary>Lists the user's active sessions: the current one, then the others, newest first.</summary>
    public async Task<ImmutableArray<SessionView>> Of(SessionTicket current, CancellationToken cancellation)
    {
        var cache = await GetCache(current.Person.Party, cancellation);
        var now = time.GetUtcNow();
        return
        [
            .. cache.Open.Values
                .Where(one => one.Certificate == current.Person.Certificate && !cache.Ended.ContainsKey(one.Id) && now < one.EndsAt(options))
                .OrderBy(one => one.Id == current.Id ? 0 : 1).ThenByDescending(one => one.Since)
                .Select(one => new SessionView(one.Id, one.Way, one.Since, one.LastAct, one.Address, one.Id == current.Id)),
        ];
    }

    /// <summary>Gives the browser a session's cookie, and ends the session whose cookie it overwrites.</summary>
    public async Task SetCookie(HttpContext http, SessionTicket session)
    {
        if (SessionTicket.Of(http.User) is { } replaced)
        {
            await LogOut(http, replaced);
        }

        SessionEndNotice.ClearCookie(http);
        await http.SignInAsync(IdentitySetup.CookieScheme, session.ToPrincipal());
    }

    /// <summary>Ends the current session and records the logout.</summary>
    public async Task LogOut(HttpContext http, SessionTicket ticket)
    {
        await accessLog.Record(http, ticket.Person, new AccessEvent.LoggedOut(ticket.Id) { At = default });
        (await GetCache(ticket.Person.Party, http.RequestAborted)).End(ticket.Id, ticket.Until);
    }

    /// <summary>Ends one or all of the user's other sessions, and returns how many were ended.</summary>
    public async Task<int> EndOthers(HttpContext http, SessionTicket current, Digest? only)
    {
        var others = (await Of(current, http.RequestAborted)).Where(one => !one.IsThis && (only ?? one.Id) == one.Id).ToArray();
        var cache = await GetCache(current.Person.Party, http.RequestAborted);
        foreach (var other in others)
        {
            await accessLog.Record(http, current.Person, new AccessEvent.SessionEnded(other.Id) { At = default });
            cache.End(other.Id, time.GetUtcNow() + options.Longest);
        }

        return others.Length;
    }

    public SessionState StateOf(Session session) => new(time.GetUtcNow(), session.EndsAt(options), session.Until);

    /// <summary>Adds a session, ends the user's oldest ones beyond the limit and returns their ids.</summary>
    private Digest[] Add(PartySessionCache cache, HttpContext http, SessionTicket ticket)
    {
        // Exclude the browser's current session from the concurrent login limit, because the new cookie replaces it.
        var replaced = ticket.Way == IdentitySetup.CookieScheme ? SessionTicket.Of(http.User)?.Id : null;
        lock (cache.LoginLock)
        {
            // Find the oldest sessions beyond the concurrent login limit. A session whose last activity is unknown
            // after a restart counts as active until its absolute expiry.
            Digest[] excess = options.PerUser == 0 ? [] :
            [
                .. cache.Open.Values
                    .Where(one => one.Certificate == ticket.Person.Certificate && one.Id != replaced && !cache.Ended.ContainsKey(one.Id)
                        && ticket.Since < (one.LastAct is null ? one.Until : one.EndsAt(options)))
                    .OrderByDescending(one => one.Since).Skip(options.PerUser - 1).Select(one => one.Id),
            ];
            foreach (var id in excess)
            {
                cache.End(id, ticket.Since + options.Longest, isDisplaced: true);
            }

            cache.Open[ticket.Id] = new Session(
                ticket.Id, ticket.Person.Certificate, ticket.Way, ticket.Since, ticket.Until, http.Connection.RemoteIpAddress?.ToString(), ticket.Since);
            return excess;
        }
    }

    private async ValueTask<PartySessionCache> GetCache(PartyId party, CancellationToken cancellation)
    {
        if (_caches.TryGetValue(party, out var known) && known.IsRead)
        {
            return known;
        }

        EvictIdleParties();
        var cache = _caches.GetOrAdd(party, _ => new PartySessionCache());
        await cache.Gate.WaitAsync(cancellation);
        try
        {
            if (!cache.IsRead)
            {
                LoadHistory(cache, await history.Since(party, time.GetUtcNow() - options.Longest - HistoryMargin, cancellation));
            }
        }
        finally
        {
            cache.Gate.Release();
        }

        return cache;
    }

    private void LoadHistory(PartySessionCache cache, ImmutableArray<AccessEvent> entries)
    {
        foreach (var entry in entries)
        {
            switch (entry)
            {
                case AccessEvent.LoggedIn { Session: { } id, Certificate: { } certificate } began:
                    var lifetime = began.Way == IdentitySetup.CookieScheme ? options.Lifetime : options.TokenLifetime;
                    cache.Open.TryAdd(
                        id, new Session(id, certificate, began.Way, began.At, began.At + lifetime, began.Address, LastAct: null));
                    break;
                case AccessEvent.LoggedOut { Session: { } id }:
                    cache.End(id, entry.At + options.Longest);
                    break;
                case AccessEvent.SessionEnded ended:
                    cache.End(ended.Session, entry.At + options.Longest, isDisplaced: ended.Refusal is not null);
                    break;
                default:
                    break;
            }
        }

        cache.IsRead = true;
    }

    private void EvictIdleParties()
    {
        if (_caches.Count < MaxCachedParties)
        {
            return;
        }

        var now = time.GetUtcNow();
        foreach (var (party, cache) in _caches.ToArray())
        {
            cache.RemoveExpired(now);
            if (cache.IsRead && cache.Open.IsEmpty && cache.Ended.IsEmpty)
            {
                _caches.TryRemove(new(party, cache));
            }
        }
    }

    /// <summary>The cached sessions of one party.</summary>
    private sealed class PartySessionCache
    {
        private volatile bool _isLoaded;

        public SemaphoreSlim Gate { get; } = new(1, 1);

        /// <summary>Serialises logins, so that concurrent ones cannot exceed the limit together.</summary>
        public Lock LoginLock { get; } = new();

        /// <summary>
        /// Whether the party's recorded logins and logouts have been loaded. No session may be validated before that.
        /// </summary>
        public bool IsRead
        {
            get => _isLoaded;
            set => _isLoaded = value;
        }

        public ConcurrentDictionary<Digest, Session> Open { get; } = [];

        /// <summary>
        /// The sessions that were ended early. Each entry holds the time by which the session's cookie or token will
        /// have expired, after which the entry can be removed.
        /// </summary>
        public ConcurrentDictionary<Digest, (DateTimeOffset Until, bool IsDisplaced)> Ended { get; } = [];

        public void End(Digest session, DateTimeOffset until, bool isDisplaced = false)
        {
            Ended[session] = (until, isDisplaced);
            Open.TryRemove(session, out _);
        }

        public void RemoveExpired(DateTimeOffset now)
        {
            foreach (var (id, _) in Open.Where(one => now >= one.Value.Until).ToArray())
            {
                Open.TryRemove(id, out _);
            }

            foreach (var (id, _) in Ended.Where(one => now >= one.Value.Until).ToArray())
            {
                Ended.TryRemove(id, out _);
            }
        }
    }
}
