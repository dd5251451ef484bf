using System.Collections.Immutable;
using System.Text.Json;
using Trading.Grains.Credit;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Silo.Credit;

/// <summary>
/// Looks up a company's public credit record in the lists that the centre imported. It is used when no credit connector
/// is configured. Only lists dated today are used, because an outdated entry could exclude an eligible company.
/// </summary>
public sealed class ListCreditSource(ICreditLists lists, TimeProvider time) : ICreditSource
{
    public string Name => "本中心载入的信用名单";

    public string? UnavailableReason(TransactionKind transaction) =>
        lists.Book.Missing(transaction, Today) is { IsEmpty: false } missing ? string.Join('、', missing.Select(list => list.Zh)) : null;

    public async ValueTask<(ImmutableArray<CreditEntry> Entries, ReadOnlyMemory<byte> Text)?> LookUp(
        PartyId company, TransactionKind transaction, CancellationToken cancellation = default)
    {
        // Refresh first, because the background subscription may not have processed the latest list or penalty yet.
        await lists.Refresh(CancellationToken.None);
        var (today, book) = (Today, lists.Book);
        if (!book.Missing(transaction, today).IsEmpty)
        {
            return null;
        }

        ImmutableArray<UsedList> used =
        [
            .. book.Lists.Values.Where(list => list.Taken == today)
                .Select(list => new UsedList(list.List, list.Taken, list.File, list.Rows))
        ];
        ImmutableArray<CreditEntry> entries =
        [
            .. from one in lists.Of(company)
               where one.Row.RunsOn(today) && (one.List == ICreditLists.OwnList || used.Any(list => list.List == one.List))

               // Disqualifying entries come first, in case the answer is truncated.
               orderby CreditRulePack.Current.ExclusionArticle(transaction, one.Row.Kind) is null, one.Row.From
               select new CreditEntry(one.Row.Kind, one.Row.Reference, one.Row.From, one.Row.Until),
        ];
        entries = [.. entries.Distinct().Take(CreditAnswer.EntryLimit)];
        return (
            entries,
            JsonSerializer.SerializeToUtf8Bytes(
                new ListLookupResponse(
                    Trading.Silo.Tendering.Evaluations.HttpCreditSource.Protocol, company.Value, entries, used),
                GrainJson.Options));
    }

    private DateOnly Today => BeijingDay.Of(time.GetUtcNow());

    /// <summary>
    /// A lookup result in the credit connector's response format. It also names the credit lists used, so that the
    /// result can be reproduced.
    /// </summary>
    private sealed record ListLookupResponse(string Protocol, string CreditCode, ImmutableArray<CreditEntry> Entries, ImmutableArray<UsedList> Lists);

    private sealed record UsedList(string List, DateOnly Taken, Digest File, Digest Rows);
}
