using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Ledgers;

/// <summary>
/// One officer's entry that made a good deposit invalid. It awaits <see cref="CheckEntry"/>, and the deposit's standing
/// says so meanwhile.
/// </summary>
/// <param name="Before">The payment as it was; null for the revocation of a guarantee.</param>
/// <param name="Line">The debit that was explained as the payment's reversal, or null.</param>
public sealed record AdverseEntry(int Number, PartyId Party, Actor By, string Reason, Payment? Before, string? Line)
{
    /// <summary>Whether this person, with the current or an earlier key, made the entry.</summary>
    public bool IsBy(Actor officer) => officer.Is(By.Certificate) || By.Is(officer.Certificate);

    /// <summary>Adds an <see cref="AdverseEntryNoted"/> to an entry's events if it spoils a deposit.</summary>
    internal static ImmutableArray<LedgerEvent> Note(Ledger ledger, ImmutableArray<LedgerEvent> events)
    {
        var (payment, line, reason) = events switch
        {
            [PaymentAssigned e] => (e.Payment, null, e.Reason),
            [HourConfirmed e] => (e.Payment, null, e.Reason),
            [LineExplained { Payment: not null } e] => (e.Payment, e.Line, e.Reason),
            [GuaranteeRevoked e] => (null, null, e.Reason),
            _ => ((string?)null, (string?)null, (string?)null),
        };
        if (reason is null)
        {
            return events;
        }

        var (entry, before) = (events[0], payment is null ? null : ledger.Payments[payment]);

        // A further change to the same payment must be undone first, so it is noted too.
        var earlier = ledger.AdverseEntries.LastOrDefault(one => before is not null && one.Before?.Id == before.Id);
        if ((earlier?.Party ?? before?.Party ?? (entry as GuaranteeRevoked)?.Party) is not { } party)
        {
            return events;
        }

        if (!IsInvalid(entry.Evolve(ledger), party) || (earlier is null && IsInvalid(ledger, party)))
        {
            return events;
        }

        var noted = new AdverseEntry(ledger.AdverseEntryCount + 1, party, entry.By, reason, before, line);
        return events.Add(new AdverseEntryNoted(noted) { At = entry.At, By = entry.By });
    }

    internal static bool IsInvalid(Ledger ledger, PartyId party) =>
        DepositValidityRules.StateOf(ledger, party) is not (DepositState.Valid or DepositState.Undecided);

    /// <summary>Whether a bidder lost its deposit by this or an earlier unchecked entry, or gained the payment.</summary>
    internal bool Affects(Ledger ledger, PartyId bidder)
    {
        var gainers = ledger.AdverseEntries.Where(one => one.Party == Party && one.Before is not null)
            .Select(one => ledger.Payments.GetValueOrDefault(one.Before!.Id)?.Party);
        return ledger.MembersWith(bidder).Any(member => member == Party || gainers.Contains(member));
    }
}

/// <summary>An officer's entry made a deposit invalid, and awaits a second officer (待复核的登记).</summary>
[Title("登记致使保证金无效，待复核", "Entry that invalidates a deposit awaits a check")]
[Visible(Visibility.Restricted)]
public sealed record AdverseEntryNoted(AdverseEntry Entry) : LedgerEvent
{
    internal override Ledger Evolve(Ledger ledger) =>
        ledger with { AdverseEntries = ledger.AdverseEntries.Add(Entry), AdverseEntryCount = Entry.Number };
}
