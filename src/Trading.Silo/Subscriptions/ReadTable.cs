using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using System.Text.Json;
using Trading.Grains.Shell;
using Trading.Silo.Storage;

namespace Trading.Silo.Subscriptions;

/// <summary>
/// A subscriber's table of immutable rows. The subscriber's handler reads its own uncommitted changes; all other
/// callers see committed rows only.
/// </summary>
public sealed class ReadTable<T> : IReadTable
    where T : class
{
    private const string AllTerm = "all";
    private const string OpenTerm = "open";

    private readonly JournalSubscriber _owner;
    private readonly string _name;
    private readonly Func<T, bool> _isOpen;
    private readonly Func<T, IEnumerable<string>> _terms;
    private readonly Func<T, long> _order;
    private readonly CooperativeLock _caching = new();
    private readonly WeakReference<StrongBox<ImmutableDictionary<string, T>>?> _all = new(null);
    private volatile ImmutableDictionary<string, T> _open = [];
    private Draft _accepted = new([], []);
    private Draft _draft = new([], []);

    internal ReadTable(
        JournalSubscriber owner, string name, Func<T, bool> isOpen, Func<T, IEnumerable<string>> terms, Func<T, long> order) =>
        (_owner, _name, _isOpen, _terms, _order) = (owner, name, isOpen, terms, order);

    /// <summary>
    /// An unordered snapshot of the rows that are kept in memory, which are those selected by the table's <c>isOpen</c>
    /// predicate.
    /// </summary>
    public IReadOnlyDictionary<string, T> Open
    {
        get
        {
            _owner.Load();
            return _owner.IsWriting ? _draft.Open : _open;
        }
    }

    private ReadModelStore Store => _owner.Runtime.Store;

    public T? Get(string key)
    {
        if (Open.TryGetValue(key, out var open))
        {
            return open;
        }

        if (_owner.IsWriting && _draft.Changes.TryGetValue(key, out var change))
        {
            return change.Value;
        }

        if (Store.Get(_name, key) is { } json)
        {
            return Parse(json).Value;
        }

        return null;
    }

    public void Put(string key, T row) => Write(key, row);

    public void Delete(string key) => Write(key, null);

    /// <summary>
    /// Returns all rows that are indexed under the given term, in ascending order. Use it only for terms that match few
    /// rows.
    /// </summary>
    public IReadOnlyList<T> Find(string term)
    {
        _owner.Load();
        var stored = Read(TermOf(term), 0, int.MaxValue, descending: false);
        if (!_owner.IsWriting)
        {
            return [.. stored.Select(row => row.Value)];
        }

        var (changes, values) = (_draft.Changes, stored.ToDictionary(row => row.Key, row => row.Value));
        return
        [
            .. stored.Select(row => row.Key).Union(changes.OrderBy(one => one.Value.Sequence).Select(one => one.Key))
                .Select(key => changes.TryGetValue(key, out var change) ? change.Value : values[key])
                .OfType<T>().Where(row => _terms(row).Contains(term)).OrderBy(_order),
        ];
    }

    /// <summary>
    /// Returns one page of the committed rows that are indexed under <c>term</c>. A null term selects all rows.
    /// </summary>
    public IReadOnlyList<T> Page(string? term, int skip, int take, bool descending = true)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(skip);
        ArgumentOutOfRangeException.ThrowIfNegative(take);
        _owner.Load();
        return [.. Read(TermOf(term), skip, take, descending).Select(row => row.Value)];
    }

    /// <summary>
    /// Returns the committed rows that are indexed under any of the given lookup terms. Each row appears once, in
    /// descending sort order.
    /// </summary>
    /// <param name="except">The keys of rows to leave out.</param>
    public LazyPagedList<T> WithAny(IEnumerable<string> terms, IEnumerable<string>? except = null)
    {
        _owner.Load();
        var (count, page) = Store.Union(_name, terms.Select(TermOf), except ?? []);
        return new(count, (skip, take) => page(skip, take).Select(json => Parse(json).Value));
    }

    /// <summary>Returns the committed rows whose sort key exceeds a value, in ascending order.</summary>
    public IReadOnlyList<T> After(long order)
    {
        _owner.Load();
        return Store.Page(_name, AllTerm, 0, int.MaxValue, descending: false, order).ConvertAll(json => Parse(json).Value);
    }

    /// <summary>
    /// Returns all committed rows in no order, for statistics and searches that no index serves. The rows stay cached
    /// until the garbage collector reclaims them.
    /// </summary>
    public IEnumerable<T> All()
    {
        _owner.Load();
        using (_caching.Enter())
        {
            if (!_all.TryGetTarget(out var cache))
            {
                // Allocate the weakly referenced wrapper before loading the rows, so that it reaches an old GC
                // generation while a large table loads and is not collected straight away.
                cache = new();
                cache.Value = ReadByKey(AllTerm);
                _all.SetTarget(cache);
            }

            return cache.Value!.Values;
        }
    }

    /// <summary>
    /// Evicts from memory the rows that no longer satisfy the table's <c>isOpen</c> predicate because time has passed.
    /// The rows remain stored.
    /// </summary>
    public void CloseExpired()
    {
        foreach (var (key, row) in Open.Where(one => !_isOpen(one.Value)))
        {
            Put(key, row);
        }
    }

    /// <summary>Counts the committed rows with an index term, or all rows if the term is null.</summary>
    public int Count(string? term = null)
    {
        _owner.Load();
        return Store.Count(_name, TermOf(term));
    }

    void IReadTable.Load()
    {
        _open = ReadByKey(OpenTerm);
        _accepted = _draft = new Draft(_open, []);
    }

    void IReadTable.Accept() => _accepted = _draft;

    void IReadTable.Reject() => _draft = _accepted;

    IEnumerable<RowChange> IReadTable.Changes() => _accepted.Changes.IsEmpty ? []
        : _accepted.Changes.OrderBy(one => one.Value.Sequence).Select(one => ChangeOf(one.Key, one.Value.Value));

    void IReadTable.Publish()
    {
        foreach (var (key, change) in _accepted.Changes)
        {
            using (_caching.Enter())
            {
                if (_all.TryGetTarget(out var cache))
                {
                    var others = cache.Value!.Remove(key);
                    cache.Value = change.Value is { } row ? others.Add(key, row) : others;
                }
            }
        }

        _open = _accepted.Open;
        _accepted = _draft = new Draft(_open, []);
    }

    private static string TermOf(string? term) => term is null ? AllTerm : "=" + term;

    private static Row Parse(byte[] json) => JsonSerializer.Deserialize<Row>(json, StateJson.Options)!;

    private List<Row> Read(string term, int skip, int take, bool descending) =>
        Store.Page(_name, term, skip, take, descending).ConvertAll(Parse);

    private ImmutableDictionary<string, T> ReadByKey(string term) =>
        Read(term, 0, int.MaxValue, descending: false).ToImmutableDictionary(row => row.Key, row => row.Value);

    private RowChange ChangeOf(string key, T? row)
    {
        if (row is null)
        {
            return new RowChange(_name, key, null, [], 0);
        }

        string[] builtIn = _accepted.Open.ContainsKey(key) ? [AllTerm, OpenTerm] : [AllTerm];
        var json = JsonSerializer.SerializeToUtf8Bytes(new Row(key, row), StateJson.Options);
        return new RowChange(_name, key, json, [.. builtIn.Union(_terms(row).Select(TermOf))], _order(row));
    }

    private void Write(string key, T? row)
    {
        _owner.RequireWriting();
        var sequence = _draft.Changes.TryGetValue(key, out var earlier) ? earlier.Sequence : _draft.Changes.Count;
        _draft = new Draft(
            row is not null && _isOpen(row) ? _draft.Open.Remove(key).Add(key, row) : _draft.Open.Remove(key),
            _draft.Changes.Remove(key).Add(key, new Change(row, sequence)));
    }

    private sealed record Row(string Key, T Value);

    private sealed record Change(T? Value, int Sequence);

    private sealed record Draft(ImmutableDictionary<string, T> Open, ImmutableDictionary<string, Change> Changes);
}

/// <summary>The table operations that a subscriber uses to commit or discard changes.</summary>
internal interface IReadTable
{
    void Load();

    /// <summary>
    /// Keeps the row changes made while handling the current event, so that the next commit writes them.
    /// </summary>
    void Accept();

    /// <summary>Discards the changes made to the table while handling the current event.</summary>
    void Reject();

    IEnumerable<RowChange> Changes();

    /// <summary>Makes the committed changes visible in memory.</summary>
    void Publish();
}
