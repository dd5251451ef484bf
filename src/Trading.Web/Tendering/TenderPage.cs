using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Parties;
using Trading.Evaluation.PriceMethods;
using Trading.Evaluation.Scoring;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;
using Trading.Web.Platform.Identity;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Tendering;

/// <summary>Base class of a tender's pages. Loads the public view, the selected lot, party names and the published opening policy.</summary>
internal abstract class TenderPage(IGrainFactory grains, IPartyNames names, TimeProvider clock) : PageModel
{
    // Every live update of every viewer loads the page.
    private static readonly ConditionalWeakTable<string, PolicyRecord> ParsedPolicies = [];

    private Dictionary<PartyId, string> _partyNames = [];

    public TenderView Tender { get; private set; } = null!;

    public LotView Lot { get; private set; } = null!;

    public LotTerms? Terms { get; private set; }

    public PolicyRecord? Policy { get; private set; }

    public DateTimeOffset Now { get; private set; }

    /// <summary>The rule pack that applies to this tender.</summary>
    public RulePack Rules => Tender.Rules;

    public string NameOf(PartyId party) => _partyNames.GetValueOrDefault(party, party.Value);

    /// <summary>
    /// Returns the lot's stage for display. The public view hides the close of bidding until the opening, so that stage
    /// is derived from the deadline. A failed lot is still shown as failed after its archive is closed.
    /// </summary>
    public LotStage StageOf(LotView lot) => StageOf(Tender, lot, Now);

    public static LotStage StageOf(TenderView tender, LotView lot, DateTimeOffset now) => lot.Failure is not null ? LotStage.Failed
        : lot.Stage == LotStage.Bidding
            && tender.Schedule is { } schedule
            && now >= schedule.Deadline
            && !tender.IsDeadlineSuspended
            ? LotStage.Closed
            : lot.Stage;

    public StageBadge BadgeOf(LotView lot) => StageBadge.Of(Tender, lot.Id, StageOf(lot));

    /// <summary>
    /// Whether the current user may bid or ask questions in this tender. Returns true for anonymous users, who may
    /// still log in, and false for the tender's own tenderee, agency and key custodians.
    /// </summary>
    public bool MayBid(CurrentUser? visitor) => visitor is null
        || (visitor.Is(Role.Bidder) && visitor.Id != Tender.Tenderee && visitor.Id != Tender.Agency
            && Policy?.Custodians.Any(custodian => custodian.Code == visitor.Id.Value) != true);

    /// <summary>Whether the lot is by invitation only and the visitor's company is not invited.</summary>
    public async Task<bool> IsUninvited(CurrentUser? visitor) => Lot.Invitation is not null && visitor?.Is(Role.Bidder) == true
        && (await Grain.ViewFor(visitor.As(Role.Bidder)))?.Invitations.Any(one => one.Lot == Lot.Id) != true;

    /// <summary>Whether a bid was rejected in the purchaser's qualification check rather than the committee's review.</summary>
    public bool IsUnqualified(IEnumerable<RejectionGround> grounds) =>
        grounds.Any(ground => EvaluationRulePack.For(Rules.Kind).IsQualification(ground.Ground, Terms?.Review));

    /// <summary>
    /// Returns the text that explains why a bid has no rank. A bid that failed the purchaser's qualification check gets
    /// a different text from one that the committee rejected.
    /// </summary>
    public string UnrankedReasonOf(BidResult bid) => bid.Standing switch
    {
        BidStanding.NotConforming when IsUnqualified(GroundsOf(new PartyId(bid.Bidder))) => "资格审查未通过",
        BidStanding.NotConforming when Terms?.OtherMethod is StepMethod => "未通过评审",
        var standing => DomainLabels.Of(standing),
    };

    /// <summary>Returns a bid's published rejection grounds; empty if it was not rejected or the result is not published.</summary>
    public ImmutableArray<RejectionGround> GroundsOf(PartyId bidder) =>
        Lot.Result?.Evaluation?.Rejections?.FirstOrDefault(one => one.Bidder == bidder)?.Grounds ?? [];

    /// <summary>Returns a bidder's opening list (开标一览表) as read out; empty if its bid was not opened.</summary>
    public ImmutableArray<RowField> OpeningListOf(PartyId bidder) =>
        [.. (Lot.Opening?.Rows.FirstOrDefault(row => row.Bidder == bidder)?.Fields ?? []).Select(field => DeclarationChoices.Show(Terms, field))];

    protected IGrainFactory Grains => grains;

    protected ITenderGrain Grain => grains.GetGrain<ITenderGrain>(Tender.Id.Value);

    /// <summary>Returns the role in which the visitor acts for this tender's tenderee; null if there is none.</summary>
    protected Role? PurchasingRoleOf(CurrentUser visitor)
    {
        if (visitor.Is(Role.Tenderee) && visitor.Id == Tender.Tenderee)
        {
            return Role.Tenderee;
        }

        return visitor.Is(Role.Agency) && visitor.Id == Tender.Agency ? Role.Agency : null;
    }

    public string Address => $"/tenders/{Tender.Id}";

    public string LotAddress => $"{Address}/lots/{Lot.Id}";

    /// <summary>Loads the tender. If no lot is given, selects the least advanced one.</summary>
    /// <returns>False where there is no such tender or lot.</returns>
    protected async Task<bool> Load(string tender, string? lot, CancellationToken cancellation)
    {
        if (!TryParseId(tender, out TenderId id) || await grains.GetGrain<ITenderGrain>(id.Value).View() is not { } view)
        {
            return false;
        }

        return await LoadFromView(view.With(await OwnOpeningsOf(view)), cancellation, lot);
    }

    /// <summary>Makes this model a section of another page, which has loaded the tender.</summary>
    protected void AttachTo(TenderPage page)
    {
        (PageContext, Tender, Lot, Terms, Policy, Now) = (page.PageContext, page.Tender, page.Lot, page.Terms, page.Policy, page.Now);
        _partyNames = page._partyNames;
    }

    /// <summary>The withdrawn result that the page shows in place of the current one, or null.</summary>
    public WithdrawalView? Withdrawn { get; private set; }

    /// <summary>Makes the page show an earlier, withdrawn result of the lot instead of the current result.</summary>
    /// <param name="number">The withdrawal, counted from 1; null keeps the current result.</param>
    /// <returns>False if there is no such withdrawal.</returns>
    protected bool ShowWithdrawn(int? number)
    {
        if (number is not { } chosen || chosen < 1 || chosen > Lot.Withdrawals.Length)
        {
            return number is null;
        }

        var withdrawn = Withdrawn = Lot.Withdrawals[chosen - 1];
        Lot = Lot with { Result = withdrawn.Result, Refusals = Lot.Refusals.RemoveAll(one => one.At >= withdrawn.At) };
        return true;
    }

    /// <summary>
    /// Returns what the logged-in user may see of the tender's bid openings, in any of the user's roles. Empty if the
    /// procurement method has a public opening.
    /// </summary>
    private async Task<List<OwnOpening>> OwnOpeningsOf(TenderView view)
    {
        var own = new List<OwnOpening>();
        if (!ProcurementMethodDefinition.Of(view.Rules).HasPublicOpening
            && await HttpContext.RequestServices.GetRequiredService<CurrentUserAccessor>().Find() is { } visitor)
        {
            foreach (var role in visitor.Roles)
            {
                own.AddRange((await grains.GetGrain<ITenderGrain>(view.Id.Value).ViewFor(visitor.As(role)))?.Openings ?? []);
            }
        }

        return own;
    }

    /// <summary>
    /// Initialises the page from a view of the tender. If no lot is given, selects the lot that is at the earliest
    /// stage.
    /// </summary>
    protected async Task<bool> LoadFromView(TenderView view, CancellationToken cancellation, string? lot = null)
    {
        var selectedLot = lot is null
            ? view.Lots.OrderBy(one => one.Stage).FirstOrDefault()
            : view.Lots.FirstOrDefault(one => one.Id.Value == lot);
        if (selectedLot is null)
        {
            return false;
        }

        (Tender, Lot, Now) = (view, selectedLot, clock.GetUtcNow());
        var texts = HttpContext.RequestServices.GetRequiredService<PageLocalizer>();
        (texts.Kind, texts.Method) = (Rules.Kind, Rules.Method);
        if (view.Centre is { } centre && HttpContext.RequestServices.GetRequiredService<InstalledCentres>().Of(centre).Phone is var phone
            && !PhoneNumber.IsPlaceholder(phone))
        {
            texts.Phone = phone;
        }

        Terms = view.Documents?.Lots.FirstOrDefault(terms => terms.Lot == selectedLot.Id);
        Policy = view.Policy is null ? null : ParsedPolicies.GetValue(view.Policy, PolicyRecord.Parse);
        await LoadPartyNames([view.Tenderee, .. view.Agency is { } agency ? [agency] : Array.Empty<PartyId>()], cancellation);
        return true;
    }

    /// <summary>Loads the party names that are not cached yet.</summary>
    protected async Task LoadPartyNames(IEnumerable<PartyId> parties, CancellationToken cancellation)
    {
        foreach (var party in parties.Where(party => !_partyNames.ContainsKey(party)).Distinct().ToArray())
        {
            _partyNames[party] = await names.NameOf(party, cancellation);
        }
    }

    private static bool TryParseId<T>(string text, out T id) where T : struct, ITextId<T>
    {
        try
        {
            id = T.Create(text);
            return true;
        }
        catch (FormatException)
        {
            id = default;
            return false;
        }
    }
}
