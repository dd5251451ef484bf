using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Trading.Grains.Evaluations;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Web.Platform.Rooms;

/// <summary>Builds each lot's room view from the tender's public view, adding party names.</summary>
internal static partial class RoomViewBuilder
{
    /// <summary>
    /// The number of lines in one page of a bid opening's event feed. A room view includes the same number of lines.
    /// </summary>
    public const int PageLength = 20;

    /// <summary>Returns the parties whose names appear in the tender's online bid opening rooms.</summary>
    public static IEnumerable<PartyId> PartiesOf(TenderView tender) =>
        tender.Lots.Where(lot => lot.Opening is not null).SelectMany(lot => PartiesOf(lot.Opening!)).Distinct();

    public static RoomView Of(TenderView tender, LotView lot, IReadOnlyDictionary<PartyId, string> names)
    {
        var shown = lot.Opening is null ? [] : PartiesOf(lot.Opening).Distinct();
        var named = shown.ToImmutableSortedDictionary(
            party => party.Value, party => names.GetValueOrDefault(party, party.Value), StringComparer.Ordinal);
        return new RoomView(
            tender.Changes, tender.Id, tender.Name, tender.Schedule,
            lot with { Result = null, FirstOpening = null, Opening = lot.Opening is null ? null : WithNames(lot.Opening, named) },
            ColumnsOf(tender, lot.Id), named, InWords(lot.Opening))
        {
            Stopped = tender.Stops.Where(stop => stop.Holds(lot.Id, TenderPhase.Opening)).Select(stop => stop.Notice).ToArray() is [_, ..] notices
                ? string.Join('、', notices) : null,
            Outage = OutageStatusOf(tender, lot),
        };
    }

    private static string? OutageStatusOf(TenderView tender, LotView lot)
    {
        if (tender.IsDeadlineHeld == true)
        {
            return "held";
        }

        if (lot.Opening?.SuspendedAt is not null)
        {
            return "suspended";
        }

        if (PausedClock.IsStopped(lot.Opening?.WindowEnds))
        {
            return "paused";
        }

        var hadOutageDuringWindow =
            tender.Outages?.Any(one => one.Until > lot.Opening?.Began && one.Since < lot.Opening?.WindowEnds) == true;
        return hadOutageDuringWindow ? "restored" : null;
    }

    /// <summary>
    /// Returns one page of a bid opening's event feed, oldest first: the lines before the given line number, or the
    /// latest lines if no number is given.
    /// </summary>
    public static RoomLines LinesBefore(RoomView view, int? before)
    {
        var all = view.Lot.Opening?.Lines ?? [];
        var end = Math.Clamp((before ?? all.Count + 1) - 1, 0, all.Count);
        var start = Math.Max(0, end - PageLength);
        return new RoomLines(
            [.. all.GetRange(start, end - start).Select(line => WithNames(line, view.Names))], start == 0 ? null : start + 1);
    }

    private static ImmutableArray<RoomColumn> ColumnsOf(TenderView tender, LotId lot) =>
    [
        .. from terms in tender.Documents?.Lots ?? []
           where terms.Lot == lot
           from field in terms.OpeningList.Fields
           where field.Kind != OpeningListFieldKind.Price
           let choices = DeclarationChoices.Of(terms, field.Name)
           select new RoomColumn(field.Name, choices?.Heading ?? field.Label) { Options = choices?.Options },
    ];

    private static ImmutableSortedDictionary<string, string> InWords(OpeningView? opening) =>
        (opening?.Rows ?? []).Where(row => row.Price is not null).ToImmutableSortedDictionary(
            row => row.Bidder.Value, row => row.Price!.Value.ToChinese(), StringComparer.Ordinal);

    private static IEnumerable<PartyId> PartiesOf(OpeningView opening) =>
    [
        .. opening.Rows.Select(row => row.Bidder),
        .. opening.Locks.Select(custodian => custodian.Party),
        .. opening.Draw?.Parties.Select(party => party.Party).OfType<PartyId>() ?? [],
        .. opening.Objections.Select(objection => objection.Bidder),
        .. opening.ConfirmedBy,
    ];

    // Replaces the party codes in an opening's event feed with names.
    private static OpeningView WithNames(OpeningView opening, ImmutableSortedDictionary<string, string> names) =>
        opening with
        {
            Feed = [.. opening.Feed.Select(line => WithNames(line, names))],
        };

    private static FeedEntry WithNames(FeedEntry line, ImmutableSortedDictionary<string, string> names) => line with
    {
        Chinese = Replace(line.Chinese, names),
        English = Replace(line.English, names),
    };

    private static string Replace(string text, ImmutableSortedDictionary<string, string> names) =>
        PartyCodePattern().Replace(text, code => names.GetValueOrDefault(code.Value, code.Value));

    [GeneratedRegex("[0-9A-Za-z_-]+")]
    private static partial Regex PartyCodePattern();
}
