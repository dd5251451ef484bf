using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Feeds;

/// <summary>Saves a search of the notices (保存搜索). Saving it again updates its notification settings.</summary>
/// <param name="Query">
/// Notice filters as a query string without <c>?</c>, such as <c>kind=works&amp;q=road</c>; dates are dropped.
/// </param>
/// <param name="ByMail">Whether each day's new notices are sent by mail.</param>
/// <param name="InCalendar">Whether matching tenders appear in the user's calendar while open for bids.</param>
[Act("保存搜索", "Saves a notice search, or changes how the caller is notified of its results.")]
[By(IsForItself = true)]
public sealed record SaveSearch(string Query, bool ByMail = false, bool InCalendar = false) : SubscriptionCommand
{
    internal override Decision<SubscriptionEvent> Decide(
        Subscriptions subscriptions, CommandEnvelope<SubscriptionCommand> act)
    {
        var own = subscriptions.SearchesOf(act.Actor);
        var before = own.FirstOrDefault(one => one.Query == Query);
        if (Query.Length is 0 or > FeedLimits.SearchCharacters)
        {
            return FeedRefusal.SearchWrong;
        }

        if (before is null && own.Length >= FeedLimits.MostSearches)
        {
            return FeedRefusal.TooManySearches;
        }

        var isUnchanged = before?.ByMail == ByMail && before.InCalendar == InCalendar;
        if (isUnchanged)
        {
            return Nothing;
        }

        return new SearchSaved(Query, ByMail, InCalendar) { At = act.ReceivedAt, By = act.Actor };
    }
}

[Title("保存搜索", "Search saved")]
[Visible(Visibility.Restricted)]
public sealed record SearchSaved([property: Private] string? Query, bool ByMail, bool InCalendar) : SubscriptionEvent
{
    internal override Subscriptions Evolve(Subscriptions subscriptions)
    {
        if (Query is null)
        {
            return subscriptions;
        }

        var before = subscriptions.Searches.FirstOrDefault(one => By.Is(one.Owner) && one.Search.Query == Query);
        var saved = new UserSavedSearch(By.Certificate, new SavedSearch(Query, ByMail, InCalendar, before?.Search.ByMail == ByMail ? before.Search.Since : At));
        return subscriptions with { Searches = before is null ? subscriptions.Searches.Add(saved) : subscriptions.Searches.Replace(before, saved) };
    }
}

/// <summary>删除搜索: removes a saved search. Idempotent.</summary>
[Act("删除保存的搜索", "The caller removes a saved search of its own.")]
[By(IsForItself = true)]
public sealed record RemoveSearch(string Query) : SubscriptionCommand
{
    internal override Decision<SubscriptionEvent> Decide(Subscriptions subscriptions, CommandEnvelope<SubscriptionCommand> act) =>
        subscriptions.SearchesOf(act.Actor).All(one => one.Query != Query) ? Nothing : new SearchRemoved(Query) { At = act.ReceivedAt, By = act.Actor };
}

[Title("删除保存的搜索", "Saved search removed")]
[Visible(Visibility.Restricted)]
public sealed record SearchRemoved([property: Private] string? Query) : SubscriptionEvent
{
    internal override Subscriptions Evolve(Subscriptions subscriptions) =>
        subscriptions with { Searches = subscriptions.Searches.RemoveAll(one => By.Is(one.Owner) && one.Search.Query == Query) };
}

/// <summary>A saved search and the user who owns it.</summary>
/// <param name="Owner">The key of the user who saved the search.</param>
public sealed record UserSavedSearch(Proofs.Primitives.Digest Owner, SavedSearch Search);

/// <summary>A user's saved search of the public notices, with its notification settings.</summary>
/// <param name="Query">The filters as a query string, sorted by name.</param>
/// <param name="Since">
/// When the search was saved, or when email was last turned on or off for it. Older notices are not emailed.
/// </param>
public sealed record SavedSearch(string Query, bool ByMail, bool InCalendar, DateTimeOffset Since);
