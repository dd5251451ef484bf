using Trading.Grains.Agencies;
using Trading.Grains.Law;

namespace Trading.Grains.Selections;

/// <summary>
/// An applicant's result, with the Chinese text shown in the selection record and the sealed printout.
/// </summary>
/// <param name="IsOut">Whether the agency was selected but then declined or was replaced.</param>
public sealed record SelectionResultRow(AgencyStanding Agency, string Result, bool IsOut)
{
    /// <summary>Lists replaced agencies, the selected one, the reserves and then the other applicants.</summary>
    public static IEnumerable<SelectionResultRow> AllOf(SelectionRoom room) =>
        from entrant in room.Entrants
        let party = entrant.Standing.Party
        let declinedIndex = room.Declined.IndexOf(party)
        let reserve = room.Waiting.IndexOf(party)
        let isSelected = party == room.Selected?.Party
        orderby declinedIndex < 0, declinedIndex, !isSelected, reserve < 0, reserve
        select new SelectionResultRow(entrant.Standing, ResultOf(room, entrant), declinedIndex >= 0);

    private static string ResultOf(SelectionRoom room, Entrant entrant)
    {
        var party = entrant.Standing.Party;
        if (party == room.Selected?.Party)
        {
            return "中选";
        }

        if (room.Declined.Contains(party))
        {
            return room.PassedOver?.Contains(party) == true ? "逾期未确认，视为放弃" : "放弃中选";
        }

        var reserve = room.Waiting.IndexOf(party);
        if (reserve >= 0)
        {
            return room.Terms.Mode == SelectionMode.CreditChoice ? "入围" : $"候补 {reserve + 1}";
        }

        if (entrant.Against is not null)
        {
            return "不符合选取条件";
        }

        var hasInvalidQuote = room.Quotes.Any(quote => quote.Party == party && quote.Fault is not null);
        return hasInvalidQuote ? "报价无效" : "未中选";
    }
}
