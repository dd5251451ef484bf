using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>A notification letter (通知书) to one bidder, with the data for its printable page.</summary>
/// <param name="Page">The path of the letter's printable page on the trading centre's website.</param>
public sealed record OwnLetter(TenderId Tender, LotId Lot, OwnLetterKind Kind, DateTimeOffset At, string Page)
{
    /// <summary>The winning bidder; set only in award and result letters.</summary>
    public PartyId? Winner { get; init; }

    public Money? Price { get; init; }

    /// <summary>
    /// The award notice that the tenderee signed (format <c>award/1</c>); set only in the winner's letter.
    /// </summary>
    public SignedText? Statement { get; init; }

    /// <summary>The deadline for signing the contract.</summary>
    public DateTimeOffset? ContractDue { get; init; }

    /// <summary>The recipient's rank; null if unranked.</summary>
    public int? Rank { get; init; }

    /// <summary>The grounds for rejecting the bid, or null.</summary>
    public ImmutableArray<OwnFault>? Faults { get; init; }

    /// <summary>
    /// The recorded reason why the lot failed, or why the recipient was passed over as a candidate; null if there is
    /// none.
    /// </summary>
    public string? Reason { get; init; }

    /// <summary>The legal article under which the lot failed.</summary>
    public string? Article { get; init; }

    /// <summary>Whether the recipient is shortlisted; null except in shortlist letters.</summary>
    public bool? IsShortlisted { get; init; }
}

public enum OwnLetterKind
{
    /// <summary>An invitation to bid (投标邀请书).</summary>
    Invitation,

    /// <summary>The result of a prequalification (资格预审结果通知书) or of another shortlist.</summary>
    Shortlist,

    /// <summary>The award letter to the winner (中标通知书).</summary>
    Award,

    /// <summary>The letter that informs a bidder that another one won (中标结果通知书).</summary>
    Result,

    /// <summary>The notification that the lot failed (流标通知书).</summary>
    Failure,

    /// <summary>The notification that the tender was terminated (终止招标通知书).</summary>
    Termination,
}

/// <summary>Builds a bidder's current letters: the invitation and the outcome of each lot.</summary>
internal static class BidderLetterViews
{
    public static ImmutableArray<OwnLetter> Of(Tender tender, Actor actor) => actor.Role != Role.Bidder ? [] :
    [
        .. InvitationViews.For(tender, actor).Select(list => Invitation(tender, tender.Lots[list.Lot])),
        .. TenderViews.OwnBids(tender, actor)
            .Where(bid => !bid.IsWithdrawn)
            .Select(bid => OutcomeLetter(tender, tender.Lots[bid.Lot], bid, actor))
            .OfType<OwnLetter>(),
    ];

    private static OwnLetter Invitation(Tender tender, Lot lot) => Letter(
        tender, lot, OwnLetterKind.Invitation,
        lot.Invitation.Closed?.At is { } closed && closed > tender.Notice!.PublishedAt
            ? closed
            : tender.Notice!.PublishedAt,
        tender.Sources.ContainsKey(lot.Id) ? "source" : "invitation");

    private static OwnLetter? OutcomeLetter(Tender tender, Lot lot, OwnBid bid, Actor actor)
    {
        var party = actor.Party;
        var faults = lot.Shortlist is null ? bid.Faults : ShortlistViews.For(tender, actor).Single(one => one.Lot == lot.Id).Out.FirstOrDefault()?.Faults ?? [];
        var letter = lot switch
        {
            { Failed: not null } when FailureView.Of(tender, lot) is { } failure =>
                Letter(tender, lot, failure.Cause == FailureCause.Terminated ? OwnLetterKind.Termination : OwnLetterKind.Failure, failure.At, "notices")
                    with { Reason = failure.Reason, Article = failure.Article },
            { Shortlist: { } list } =>
                Letter(tender, lot, OwnLetterKind.Shortlist, list.At, "shortlist") with { IsShortlisted = list.Parties.Any(one => one.Party == party) },
            { Award.Awarded: { } award } when award.Winner == party => Letter(tender, lot, OwnLetterKind.Award, award.At, "notices")
                with { Winner = award.Winner, Price = award.Price, Statement = award.Statement, ContractDue = TenderDeadlines.ContractDue(tender, lot)?.At },
            { Award.Awarded: { } award } => Letter(tender, lot, OwnLetterKind.Result, award.At, "notices")
                with { Winner = award.Winner, Price = award.Price, Reason = lot.Award.PassedOver.LastOrDefault(one => one.Candidate == party)?.Reason },
            _ => null,
        };
        return letter is null ? null : letter with
        {
            Rank = bid.Score?.Rank ?? lot.Award.Published?.Result.Ranking.FirstOrDefault(one => one.Bid.Bidder == party.Value)?.Rank,
            Faults = faults.IsEmpty ? null : faults,
        };
    }

    private static OwnLetter Letter(Tender tender, Lot lot, OwnLetterKind kind, DateTimeOffset at, string page) =>
        new(tender.Id, lot.Id, kind, at, $"/tenders/{tender.Id}/lots/{lot.Id}/{page}");
}
