using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Trading.Application.Parties;
using Trading.Application.Pipeline;
using Trading.Grains.Documents;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Web.Platform.Api;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Tendering.SiteVisits;

/// <summary>A lot's site visits (踏勘现场): public notices and minutes, and the attendance that the visitor may see. Works without script.</summary>
[RequestSizeLimit(2 * MaxFileBytes)]
[RequestFormLimits(MemoryBufferThreshold = 2 * MaxFileBytes)]
internal sealed class SiteVisitsModel(
    IGrainFactory grains, IPartyNames names, TimeProvider clock, CurrentUserAccessor visitors, FormCommandSender commands, IDocumentStore store)
    : TenderPage(grains, names, clock)
{
    /// <summary>
    /// The size limit of an uploaded file. A request may be twice as large, so that a slightly oversized file gets a
    /// readable refusal.
    /// </summary>
    private const int MaxFileBytes = 20 << 20;

    [BindProperty(Name = "")]
    public SiteVisitForm Form { get; set; } = new();

    /// <summary>
    /// The current user acting as this tender's tenderee or agency. Null if the user is neither, or if the lot is not
    /// accepting bids.
    /// </summary>
    public Actor? Organiser { get; private set; }

    /// <summary>The current user acting as a bidder; null unless the user's company may bid on the lot now.</summary>
    public Actor? Bidder { get; private set; }

    public ImmutableArray<SiteAttendance> Attendances { get; private set; } = [];

    public Refusal? Refusal { get; private set; }

    /// <summary>
    /// Whether the author must confirm the site visit minutes before they are published, because they seem to name or
    /// count the attending companies.
    /// </summary>
    public bool NeedsConfirmation { get; private set; }

    /// <summary>Returns the visitor as this tender's tenderee or agency, or null.</summary>
    public static Actor? OwnerOf(TenderView tender, CurrentUser? visitor) =>
        visitor?.InEachRole.FirstOrDefault(actor => actor.Role is Role.Tenderee or Role.Agency && TenderAccessRules.Includes(tender, actor));

    public async Task<IActionResult> OnGetAsync(string tender, string lot, CancellationToken cancellation) =>
        await TryLoadPage(tender, lot, cancellation) ? Page() : NotFound();

    public Task<IActionResult> OnPostAnnounceAsync(string tender, string lot, IFormFile? file, CancellationToken cancellation) =>
        Send(
            tender, lot, () => Organiser, file,
            attached =>
                new AnnounceSiteVisit(Lot.Id, Form.Time(), Form.Place?.Trim() ?? "", Form.Paragraphs(), attached),
            cancellation);

    public async Task<IActionResult> OnPostRecordAsync(string tender, string lot, IFormFile? file, CancellationToken cancellation)
    {
        NeedsConfirmation = Form.MayNameParticipants() && !Form.NamesNobody;
        return NeedsConfirmation ? await OnGetAsync(tender, lot, cancellation)
            : await Send(
                tender, lot, () => Organiser, file,
                attached => new RecordSiteVisit(Lot.Id, Form.Visit ?? 0, Form.Paragraphs(), attached), cancellation);
    }

    public Task<IActionResult> OnPostAttendAsync(string tender, string lot, CancellationToken cancellation) =>
        Send(tender, lot, () => Bidder, null, _ => new NoteSiteAttendance(Lot.Id, Form.Visit ?? 0, Form.Representatives?.Trim() ?? ""), cancellation);

    private async Task<IActionResult> Send(
        string tender, string lot, Func<Actor?> sender, IFormFile? file, Func<SiteVisitFile?, TenderCommand> command, CancellationToken cancellation)
    {
        if (!await TryLoadPage(tender, lot, cancellation))
        {
            return NotFound();
        }

        try
        {
            Refusal = await CheckAndSend(sender, file, command, cancellation);
        }
        catch (DocumentRefusedException e)
        {
            Refusal = e.Refusal;
        }

        // Treat NotedAlready as success, because a double click sends the form twice.
        if (Refusal?.Code is null or nameof(TenderRefusal.NotedAlready))
        {
            return LocalRedirect($"{LotAddress}/site-visits");
        }

        Response.StatusCode = RefusalStatusCodes.Of(Refusal.Code);
        return Page();
    }

    private async Task<Refusal?> CheckAndSend(
        Func<Actor?> sender, IFormFile? file, Func<SiteVisitFile?, TenderCommand> command,
        CancellationToken cancellation)
    {
        if (StageOf(Lot) != LotStage.Bidding)
        {
            return TenderRefusal.WrongStage;
        }

        if (sender() is not { } actor)
        {
            return TenderRefusal.PartyNotAllowed;
        }

        if (file is { Length: 0 or > MaxFileBytes })
        {
            return SiteVisitRefusal.SiteVisitFileWrong;
        }

        return await commands.Send(
            Tender.Id.Value, actor, command(file is null ? null : await Store(actor, file, cancellation)));
    }

    private async Task<SiteVisitFile> Store(Actor owner, IFormFile file, CancellationToken cancellation)
    {
        using var content = new MemoryStream();
        await file.CopyToAsync(content, cancellation);
        var bytes = content.ToArray();
        return new SiteVisitFile(file.FileName, (await store.UploadWhole(owner.Party, DocumentClass.Public, Digest.Of(bytes), bytes, cancellation)).Digest);
    }

    private async Task<bool> TryLoadPage(string tender, string lot, CancellationToken cancellation)
    {
        if (!await Load(tender, lot, cancellation))
        {
            return false;
        }

        if (await visitors.Find() is not { } visitor)
        {
            return true;
        }

        foreach (var actor in visitor.InEachRole)
        {
            var seen = (await Grain.ViewFor(actor))?.SiteAttendances ?? [];
            Attendances = [.. Attendances.Union(seen.Where(one => one.Lot == Lot.Id))];
        }

        if (StageOf(Lot) == LotStage.Bidding)
        {
            Organiser = OwnerOf(Tender, visitor);
            Bidder = MayBid(visitor) && !await IsUninvited(visitor) ? visitor.As(Role.Bidder) : null;
        }

        await LoadPartyNames(Attendances.Select(one => one.Party), cancellation);
        return true;
    }
}
