using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// A person's status in a tender across all their roles, used to build their personal feed. It must never be sent to a
/// client.
/// </summary>
/// <param name="Version">
/// The version of the tender's event stream when the status was read. Every bid submission changes it.
/// </param>
/// <param name="TakesPart">
/// Whether the person's company is the tenderee or agency, or has submitted a bid, made an enquiry, confirmed an
/// amendment or been invited.
/// </param>
/// <param name="Bids">The lots on which the party has a live bid.</param>
/// <param name="Lots">All lots of the tender, each with the time of its first public opening.</param>
public sealed record TenderParticipantStatus(
    long Version,
    bool TakesPart,
    ImmutableArray<RoleTask> Tasks,
    ImmutableArray<OwnLetter> Letters,
    ImmutableArray<LotId> Bids,
    ImmutableArray<LotOpeningTime> Lots)
{
    /// <summary>
    /// The role in which the person answers questions and objections; null if none of the person's roles does.
    /// </summary>
    public Role? Answers { get; init; }

    public static TenderParticipantStatus Of(Tender tender, long version, ImmutableArray<Actor> actors, DateTimeOffset now) => new(
        version,
        actors.Any(actor => Participates(tender, actor)),
        [.. actors.SelectMany(actor => TenderTasks.Of(tender, actor, now).Select(task => new RoleTask(actor.Role, task with { Text = null }))).Distinct()],
        [.. actors.SelectMany(actor => BidderLetterViews.Of(tender, actor))],
        [.. actors.SelectMany(actor => TenderViews.OwnBids(tender, actor)).Where(bid => !bid.IsWithdrawn).Select(bid => bid.Lot)],
        [.. ResponseConfidentialityRules.PublicOf(tender).LotsInOrder.Select(lot => new LotOpeningTime(lot.Id, lot.Openings.FirstOrDefault()?.Begun.At))])
    {
        Answers = actors.FirstOrDefault(actor => EnquiryViews.Queue(tender, actor) is not null)?.Role,
    };

    /// <summary>
    /// Whether the lot's public opening, which discloses who bid, had begun by the given time. If the lot is null, this
    /// must be true of every lot.
    /// </summary>
    public bool WereBiddersPublic(LotId? lot, DateTimeOffset at) => !Lots.IsEmpty && Lots.Where(one => lot is null || one.Lot == lot).All(one => one.At <= at);

    private static bool Participates(Tender tender, Actor actor) => actor.Role switch
    {
        Role.Tenderee or Role.Agency => TenderPreconditions.IsOpenTo(tender, actor),
        Role.Bidder => tender.Lots.Values.Any(lot => lot.Bids.ContainsKey(actor.Party) || lot.Confirmed.ContainsKey(actor.Party))
            || !EnquiryViews.Own(tender, actor).IsEmpty || !InvitationViews.For(tender, actor).IsEmpty,
        _ => false,
    };
}

public sealed record RoleTask(Role Role, OpenTask Task);

/// <summary>The time at which a lot was first opened in public.</summary>
/// <param name="At">The start of the lot's first public opening; null if there has been none.</param>
public sealed record LotOpeningTime(LotId Lot, DateTimeOffset? At);
