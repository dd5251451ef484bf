using Trading.Evaluation;
using Trading.Evaluation.Statements;
using Trading.Grains.Auctions;
using Trading.Grains.Deposits;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;

namespace Trading.Web.Auctions;

/// <summary>A visitor's progress towards admission to an auction, and the deposit payment details (报名与交保证金).</summary>
/// <param name="IsOpen">Whether admission is still open.</param>
/// <param name="IsStranger">Whether the visitor is anonymous.</param>
/// <param name="TurnedAway">Reception's reason for rejecting the application; null if it was not rejected.</param>
/// <param name="Account">
/// The bank account for the deposit. Null if the finance department has set none, in which case the account in the
/// auction notice applies.
/// </param>
/// <param name="Code">The formatted payment code (缴款码); null for anonymous visitors or if there is no account.</param>
internal sealed record AuctionAdmissionProgress(
    bool IsOpen, bool IsStranger, bool HasApplied, bool HasPaid, string? TurnedAway, BankAccount? Account, string? Code)
{
    /// <summary>
    /// The id that the platform assigned to the visitor, if the visitor is an individual; otherwise null. Finance staff
    /// and joint-bid partners use it to identify that person.
    /// </summary>
    public PartyId? PersonNumber { get; init; }

    /// <summary>
    /// Whether the auction still accepts applications. Pausing the auction before the listing period ends does not stop
    /// applications.
    /// </summary>
    public static bool IsOpenIn(AuctionRoom room) =>
        (room.Stage is AuctionStage.Announced or AuctionStage.Listing || room.PausedAt < room.Moments.Quiet)
        && !((room.PausedAt ?? room.At) >= room.Moments.Applications);

    /// <summary>Loads a visitor's progress towards admission.</summary>
    /// <param name="party">The visitor's party, or null for an anonymous visitor.</param>
    /// <param name="actions">
    /// The party's status and available actions in the auction, or null if it has not applied.
    /// </param>
    public static async Task<AuctionAdmissionProgress> Of(IGrainFactory grains, AuctionRoom room, PartyId? party, AuctionActions? actions)
    {
        // An applicant can still pay and be admitted after applications have closed.
        var isOpen = IsOpenIn(actions is null ? room : room with { Moments = room.Moments with { Applications = null } });
        var progress = new AuctionAdmissionProgress(
            isOpen, party is null, actions is not null, room.Terms.Deposit == Money.Zero, actions?.TurnedAway, null,
            null)
        {
            PersonNumber = party?.IsIndividual() == true ? party : null,
        };
        if (!progress.IsOpen || progress.HasPaid)
        {
            return progress;
        }

        var key = ILedgerGrain.KeyOf(room.Id.Value);
        var account = await grains.GetGrain<ILedgerGrain>(key).Account();
        return party is not { } payer ? progress with { Account = account?.Account } : progress with
        {
            HasPaid = (await grains.GetGrain<IDepositGrain>(room.Id.Value).All())
                .Any(one => one.Party == payer && one is { Returned: null, AwaitsConfirmation: false } && one.Amount >= room.Terms.Deposit),
            Account = account?.Account,
            Code = account is null ? null : PaymentCode.Format(PaymentCode.Of(account.Codes.AsSpan(), key, payer)),
        };
    }
}
