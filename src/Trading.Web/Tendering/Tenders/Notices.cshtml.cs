using Microsoft.AspNetCore.Mvc;
using Trading.Application.Parties;
using Trading.Application.Platform;
using Trading.Grains.Issuing;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Issuing;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Tendering.Tenders;

/// <summary>
/// The page with a lot's award letter and the result letters that the current user may read. For a failed lot, it shows
/// the failure letter instead.
/// </summary>
internal sealed class ResultLettersModel(IGrainFactory grains, IPartyNames names, TimeProvider clock, ILawProvider law, CurrentUserAccessor visitors)
    : DocumentPage(grains, names, clock)
{
    public ListPage<PlannedDocument> Letters { get; private set; } = null!;

    public List<OfficialDocumentViewModel> Sheets { get; } = [];

    public bool IsProcured => Rules.IsProcurement;

    /// <summary>Adapts a letter's text to the procurement method's terminology. Letters stay Chinese whatever the page's language.</summary>
    public string AdaptTerminology(string text) =>
        IsProcured
            ? NonTenderTerminology.Of(
                GovernmentProcurementTerminology.Of(text, isEnglish: false), Rules.Method, isEnglish: false)
            : text;

    public async Task<IActionResult> OnGetAsync(string tender, string lot, int? withdrawn, CancellationToken cancellation)
    {
        if (!await Load(tender, lot, cancellation) || !ShowWithdrawn(withdrawn ??= LastWithdrawnAward()))
        {
            return NotFound();
        }

        if (Lot.Failure is not null && Withdrawn is null)
        {
            await FindOwn(cancellation);
            return Page();
        }

        var letters = (await LoadDocuments())
            .Where(one => one.Lot == Lot.Id && one.Kind is IssuedKind.AwardLetter or IssuedKind.ResultLetter && one.Withdrawal == withdrawn);

        // The visitor's own letter comes first, so that it is on the first page.
        Letters = Request.PageOf(letters.OrderByDescending(one => Roles.Any(actor => actor.Party == one.Addressee)));
        foreach (var letter in Letters.Items)
        {
            Sheets.Add(await ViewModelOf(letter));
        }

        return Sheets.Count == 0 ? NotFound() : Page();
    }

    /// <summary>
    /// The current user's company and its bid, used to address the letter that announces the lot's failure (流标通知书).
    /// Null if the user has no active bid, in which case the letter has a generic addressee.
    /// </summary>
    public (PartyId Party, OwnBid Bid)? Own { get; private set; }

    /// <summary>The sentence that states a failed lot's refund deadline; null if no bond was required.</summary>
    public string? FailedRefund => Terms?.Bond is not { Fen: > 0 } || Lot.Failure is not { } failure ? null
        : EnquiryRulePack.For(Rules.Kind)
            .DueIfDefined(EnquiryTimeLimitIds.FailedRefund, failure.At, law.InForce.Calendar)
            is { IsKept: true, Before: { } at } check
            ? $"投标保证金最迟于 {BeijingTime.Deadline(at)}退还（{check.Article}）。" : "投标保证金依法及时退还。";

    /// <summary>Finds the visitor's bid. Each bidder gets its own letter, so that it does not learn who else bid.</summary>
    private async Task FindOwn(CancellationToken cancellation)
    {
        if (await visitors.Find() is { } visitor && visitor.Is(Role.Bidder)
            && (await Grain.ViewFor(visitor.As(Role.Bidder)))?.OwnBids.FirstOrDefault(bid => bid.Lot == Lot.Id && !bid.IsWithdrawn) is { } bid)
        {
            Own = (visitor.Id, bid);
            await LoadPartyNames([visitor.Id], cancellation);
        }
    }

    /// <summary>
    /// Returns the number of the latest withdrawn award, whose letters the page shows until the next award. Null if the
    /// lot has a winner or has failed.
    /// </summary>
    private int? LastWithdrawnAward() => Lot.Failure is not null || Lot.Result?.Winner is not null ? null
        : Lot.Withdrawals.Index().Where(one => one.Item.Statement is not null).Select(one => (int?)(one.Index + 1)).LastOrDefault();
}
