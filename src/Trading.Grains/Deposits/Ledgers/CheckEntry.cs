using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Ledgers;

/// <summary>
/// A second finance officer confirms an entry that made a deposit invalid (复核登记). Either officer can undo it instead.
/// </summary>
/// <param name="Number">The number of the entry.</param>
[Act("复核致使保证金无效的登记", "Confirms or undoes another officer's entry that made a deposit invalid.")]
[By(Role.Finance)]
public sealed record CheckEntry(int Number, bool IsConfirmed) : LedgerCommand
{
    internal override bool NeedsAccount => false;

    internal override Decision<LedgerEvent> Decide(Ledger ledger, CommandEnvelope<LedgerCommand> act)
    {
        if (ledger.EntriesToCheck.FirstOrDefault(one => one.Number == Number) is not { } entry)
        {
            return LedgerRefusal.EntryNotAwaited;
        }

        if (IsConfirmed && entry.IsBy(act.Actor))
        {
            return LedgerRefusal.EntryOfOwn;
        }

        var stageAfterEntry = entry.Line is null ? PaymentStage.Held : PaymentStage.Reversed;
        if (!IsConfirmed && entry.Before is { Id: var id }
            && (ledger.Payments.GetValueOrDefault(id) is not { IsSpent: false } now || now.Stage != stageAfterEntry))
        {
            return LedgerRefusal.PaymentMoved.With("payment", id);
        }

        return new EntryChecked(Number, IsConfirmed) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>An entry that made a deposit invalid was confirmed or undone (复核登记).</summary>
[Title("复核致使保证金无效的登记", "Entry that invalidates a deposit checked")]
[Visible(Visibility.Restricted)]
public sealed record EntryChecked(int Number, bool IsConfirmed) : LedgerEvent
{
    internal override Ledger Evolve(Ledger ledger)
    {
        var rest = ledger with { AdverseEntries = ledger.AdverseEntries.RemoveAll(one => one.Number == Number) };
        if (IsConfirmed || ledger.AdverseEntries.FirstOrDefault(one => one.Number == Number) is not { } entry)
        {
            return rest;
        }

        return entry.Before is { } before ? Restore(rest, before, entry.Line) : Reinstate(rest, entry);
    }

    private Ledger Restore(Ledger ledger, Payment before, string? line)
    {
        if (!ledger.Payments.TryGetValue(before.Id, out var current))
        {
            return ledger;
        }

        var restored = ledger.With(before.Id, _ => before);
        if (line is not null && ledger.Others.TryGetValue(line, out var debit))
        {
            return (restored with { Others = ledger.Others.SetItem(line, debit with { Explained = null }) })
                .Post(At, BookAccount.Unexplained, before.Place, before.Amount, line);
        }

        return current.Place == before.Place
            ? restored
            : restored.Post(At, current.Place, before.Place, before.Amount, before.Id);
    }

    private static Ledger Reinstate(Ledger ledger, AdverseEntry entry) => ledger with
    {
        Guarantees =
        [
            .. (ledger.Guarantees ?? []).Select(letter => letter.Bidder == entry.Party && letter.Revoked == entry.Reason
                ? letter with { Fault = null, Revoked = null, RevokedBy = null }
                : letter),
        ],
    };
}
