using Trading.Grains.Shell;

namespace Trading.Silo.Subscriptions;

/// <summary>Paged reads of a table's committed rows, in descending order.</summary>
public static class ReadTableQueries
{
    public static Paged<T> PageOf<T>(this ReadTable<T> table, string? term, int page, int size)
        where T : class =>
        Paged.Of(table.Count(term), page, size, skip => table.Page(term, skip, size));

    /// <summary>Reads rows as the caller enumerates them. A concurrent insert can make a row appear twice.</summary>
    public static IEnumerable<T> Scan<T>(this ReadTable<T> table, string? term = null)
        where T : class
    {
        for (var (skip, take) = (0, 32); ; (skip, take) = (skip + take, Math.Min(2 * take, 1024)))
        {
            var rows = table.Page(term, skip, take);
            foreach (var row in rows)
            {
                yield return row;
            }

            if (rows.Count < take)
            {
                yield break;
            }
        }
    }
}
