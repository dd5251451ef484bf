using Microsoft.AspNetCore.Mvc;
using Trading.Application.Parties;
using Trading.Application.Tendering.Clearings;
using Trading.Evaluation.Clearing;
using Trading.Evaluation.Papers;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Parsing;
using Trading.Web.Parties.Papers;
using Trading.Web.Platform.Api;
using Trading.Web.Platform.Identity;
using Trading.Web.Platform.Resources;
using Trading.Web.Tendering.BidEvidence;
using Trading.Web.Tendering.Evaluations;

namespace Trading.Web.Tendering.Viewer;

/// <summary>Shows one opened bid to its committee, the purchaser that checks qualifications, or the supervisor.</summary>
internal sealed partial class BidViewerModel(
    IGrainFactory grains, IPartyNames names, TimeProvider clock, ViewerResources resources, CurrentUserAccessor visitors, OpenedBidFileReader fileReader,
    BidTextExtractor bidTexts, ConfirmedCredentialMatcher confirmed, BidCheckReportAccess checkReports,
    BidAccessLog accessLog, EvidencePictures pictures, CentreOptions centre, PageLocalizer texts)
    : ViewerPage(grains, names, clock, ParserQueue.Requests)
{
    public const int MaximumLabel = 200;

    private static readonly Role[] Readers = [Role.Expert, Role.Tenderee, Role.Agency, Role.Supervisor];

    private readonly OrderedDictionary<string, BidFileLocation> _locations = [];
    private CurrentUser _visitor = null!;
    private MarkedBid _bid = null!;
    private IEnumerable<MarkedBid> _laterBids = [];
    private Role _role;

    /// <summary>
    /// Returns the locations in the bid that match a criterion, or null while its text is still being extracted.
    /// </summary>
    public async Task<IActionResult> OnGetFindAsync(string? label)
    {
        if (!await LoadFiles())
        {
            return NotFound();
        }

        if (label is not { Length: <= MaximumLabel })
        {
            return BadRequest();
        }

        if ((await bidTexts.Of([_bid], TimeSpan.FromSeconds(2), Aborted))[0] is not { } text)
        {
            return new JsonResult(null);
        }

        foreach (var place in text.Places.DistinctBy(one => one.Part.Content))
        {
            await LogAccess(place);
        }

        // The page that shows a proof comes before those that only name it.
        var found = ProofPages.Search(text, label);
        var proofs = ProofPages.Named(text, label).Where(one => text.Papers[one.Paper].HasPages).Select(one =>
            found.FirstOrDefault(place => (place.Paper, place.Page) == (one.Paper, one.Number))
            ?? new FoundPlace(one.Paper, one.Number, FoundBy.Heading, Excerpt: ""));
        return new JsonResult(
            proofs.Take(PageSearch.MostPlaces).Union(found).Select(one => ViewerLocation.Of(text, one)));
    }

    /// <summary>
    /// Returns the places that the bidder marked for a criterion, or null while a marked heading cannot be looked up yet.
    /// </summary>
    public async Task<IActionResult> OnGetMarksAsync(string? label)
    {
        if (!await LoadFiles())
        {
            return NotFound();
        }

        var marks = await new BidCriteria(Tender, Terms!).FindMarkedPages(_bid, label ?? "", fileReader, Aborted);
        var needsText = marks.Any(mark => mark.Heading is not null);
        var text = needsText ? (await bidTexts.Of([_bid], TimeSpan.FromSeconds(2), Aborted))[0] : null;
        return new JsonResult(needsText && text is null ? null : marks.Select(mark => mark.Locate(text)));
    }

    /// <summary>
    /// Unpacks or anonymizes the largest files of this bid and the next in advance, so that the reader does not wait
    /// for them.
    /// </summary>
    public async Task<IActionResult> OnGetPrepareAsync()
    {
        if (!await LoadFiles())
        {
            return NotFound();
        }

        bidTexts.ReadScansAhead(_laterBids);
        foreach (var bid in _laterBids.Take(1).Prepend(_bid))
        {
            var places = new List<BidFileLocation>();
            foreach (var part in bid.Parts)
            {
                places.AddRange((await fileReader.List(part, Aborted)).Select(paper => new BidFileLocation(part, paper)));
            }

            foreach (var (part, paper) in places.Where(one => ViewerFile.FormatOf(one.Paper.Extension) is not null)
                         .OrderByDescending(one => one.Paper.Length).Take(2))
            {
                await using var prepared = await fileReader.OpenRanges(part, paper.Number, Aborted);
            }
        }

        return new NoContentResult();
    }

    /// <summary>Returns the labels and values of the bid's summary form (开标一览表), as announced at bid opening.</summary>
    public async Task<IActionResult> OnGetFieldsAsync() => await LoadFiles() && Requested is { Format: "fields" }
        ? new JsonResult(OpeningListOf(_bid.Bidder).Select(one => new[] { one.Label, one.Value })) : NotFound();

    /// <summary>
    /// Returns the time at which the centre's reception staff verified the requested file against the original
    /// document, or null if they did not.
    /// </summary>
    public async Task<IActionResult> OnGetConfirmationAsync()
    {
        if (!await LoadFiles() || Requested is not { } file)
        {
            return NotFound();
        }

        var (part, paper) = _locations[file.Id];
        var found = part.IsBlind == true ? null : await confirmed.FindInBid(
            _bid.Bidder, part.Content, [(paper.Number, paper.Length)], number => fileReader.OpenRanges(part, number, Aborted), Aborted);
        return new JsonResult(found?.Values.Select(one => new { one.ConfirmedAt, one.Until }).FirstOrDefault());
    }

    /// <summary>
    /// Returns the verification result of a file's electronic seals. Returns null for a blind (anonymous) bid, because
    /// its seals would identify the bidder.
    /// </summary>
    public async Task<IActionResult> OnGetSealsAsync()
    {
        if (!await LoadFiles() || Requested is not { Refusal: null, Format: "pdf" or "ofd" } file)
        {
            return NotFound();
        }

        if (_locations[file.Id].Part.IsBlind == true)
        {
            return new JsonResult(null);
        }

        var verdict = await resources.Seals.Of(_locations[file.Id], Aborted);
        return verdict is null ? new UnprocessableEntityResult() : new JsonResult(ViewerSeals.Of(verdict, _bid.Bidder.Value, texts.IsEnglish));
    }

    protected override async Task<bool> LoadFiles()
    {
        _visitor = (await visitors.Find())!;
        if (!await Load((string)RouteData.Values["tender"]!, (string)RouteData.Values["lot"]!, Aborted) || !await FindBid())
        {
            return false;
        }

        var (unlisted, files) = (0, new List<ViewerFile>());
        foreach (var part in _bid.Parts)
        {
            unlisted += await fileReader.CountUnlisted(part, Aborted);
            var masks = await fileReader.MasksOf(part, Aborted);
            foreach (var paper in await fileReader.List(part, Aborted))
            {
                var (id, place) = (ViewerFile.IdOf(part.Content, paper.Number), new BidFileLocation(part, paper));
                if (_locations.TryAdd(id, place))
                {
                    files.Add(Describe(id, place).WithMasks([.. masks[paper.Number]], texts));
                }
            }
        }

        Files = [.. files];
        Notice = unlisted > 0 ? texts["文件太多，另有 {0} 个没有列出。", unlisted]
            : _role == Role.Supervisor && Terms?.IsBlind == true && _bid.Parts.All(part => part.Part != "technical")
                ? texts["技术标为暗标，揭晓投标人名称后才能查阅。"] : null;
        if (Requested is { } file)
        {
            await LogAccess(_locations[file.Id]);
        }

        return true;
    }

    protected override Task<Stream?> Open(ViewerFile file) =>
        fileReader.OpenRanges(_locations[file.Id].Part, _locations[file.Id].Paper.Number, Aborted);

    protected override Task<ConvertedWordFile?> OpenAsPdf(ViewerFile file) =>
        resources.Conversions.Open(_locations[file.Id], Aborted);

    protected override async Task<CellFinding[]> FindingsIn(string sheet)
    {
        var (part, paper) = _locations[Requested!.Id];
        if (part.IsBlind == true || await checkReports.RoleOf(_visitor.Person, [_role], Tender.Id, Lot.Id) is null
            || await checkReports.Read(HttpContext.ToReadContext(), _visitor.Person, _role, Tender.Id, Lot.Id) is not { } checkReport
            || checkReport.Recorded.Bids.FirstOrDefault(one => one.Bidder == _bid.Bidder)?.Bill != (paper.IsWhole ? part.Part : paper.Name))
        {
            return [];
        }

        return
        [
            .. from one in checkReport.Lot.Findings()
               let found = one.Finding
               where one.Bidder == _bid.Bidder.Value && found.Cell?.StartsWith($"{sheet}!", StringComparison.Ordinal) == true
               select new CellFinding(
                   found.Cell![(sheet.Length + 1)..], found.Severity == Severity.Red, found.Rule,
                   texts.IsEnglish ? found.En : found.Zh, found.Expected, found.Found),
        ];
    }

    /// <summary>Finds the bid that the query names by bidder or file id, or else the first one.</summary>
    private async Task<bool> FindBid()
    {
        var (bidder, file) = (Request.Query["bid"].ToString(), Request.Query["file"].ToString());
        bool HasFile(MarkedBid bid) => bid.Parts.Any(part => file.StartsWith($"{part.Content}-", StringComparison.Ordinal));
        foreach (var role in Readers.Where(_visitor.Is))
        {
            var actor = _visitor.As(role);
            var room = role == Role.Supervisor ? null : await Grain.EvaluationFor(Lot.Id, actor);
            var item = room?.ByItem?.FirstOrDefault(one => one.Bids.Any(HasFile))?.Item ?? Request.Query["item"].ToString();
            var bids = room?.OfItem(item).Bids ?? (role == Role.Supervisor
                ? await Grain.SupervisedBids(Lot.Id, actor) : [.. await DocumentApi.PurchasersBids(Grain, Lot.Id, actor)]);
            if (bids.FirstOrDefault(one => bidder.Length > 0 ? one.Bidder.Value == bidder : file.Length == 0 || HasFile(one)) is { } bid)
            {
                (_bid, _laterBids, _role) = (bid, bids.Skip(bids.IndexOf(bid) + 1), role);
                await LoadPartyNames(room?.IsBlind == true ? [] : [bid.Bidder], Aborted);
                Title = room?.IsBlind == true ? texts["暗标 {0}", bids.IndexOf(bid) + 1] : NameOf(bid.Bidder);
                Source = $"{LotAddress}/viewer{QueryString.Create("bid", bid.Bidder.Value).Add("item", room?.ByItem is null ? "" : item)}";
                Watermark = WatermarkOf(this, room?.Own is { } seat ? texts["{0} 号评委席位", seat] : _visitor.Name);
                return true;
            }

            if (room is not null)
            {
                // Do not try the user's other roles: a committee member may read only the bids that the evaluation room
                // allows.
                return false;
            }
        }

        return false;
    }

    private ViewerFile Describe(string id, BidFileLocation place)
    {
        var (part, paper) = place;
        var (address, partName) = ($"/api{LotAddress}/contents/{part.Content}", texts[DomainLabels.OfPart(part.Part)]);
        var mayDownload = centre.BidDownloads && _role != Role.Supervisor;
        var isWithheld = part.IsBlind == true && paper.Extension.Length == 0;
        var file = new ViewerFile(id, paper.Name, place.IsOpeningList ? "fields" : ViewerFile.FormatOf(paper.Extension), paper.Length)
        {
            Part = part.Part,
            IsBlind = part.IsBlind == true,
            Label = place.IsOpeningList ? partName : paper.IsWhole ? $"{partName}.{paper.Extension}".TrimEnd('.') : paper.Name,
            Download = mayDownload && !isWithheld ? $"{address}/papers/{paper.Number}?role={_role}" : null,
            DownloadAll = _role == Role.Supervisor ? $"/api/documents/{part.Content}"
                : mayDownload && !paper.IsWhole ? $"{address}?role={_role}" : null,
            Refusal = isWithheld ? texts["这种文件可能带有制作人信息，暗评期间不能查阅。"] : null,
        };
        return resources.Conversions.MarkIfConvertible(file, paper.Extension).WithSupportCheck(texts);
    }

    private Task LogAccess(BidFileLocation place) => accessLog.Record(this, _visitor, _role, "bid_paper", place);
}
