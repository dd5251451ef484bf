using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Grains.Duties;
using Trading.Grains.Journal;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Identity;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Parties.Duties;

/// <summary>
/// Shows any version of the notice of rights and duties for one audience, such as bidders or experts. Reception staff
/// can revise the notice on this page.
/// </summary>
internal sealed class DutiesModel(
    IGrainFactory grains,
    CurrentUserAccessor visitors,
    InstalledCentres centres,
    IVisibleEventReader events,
    PageLocalizer t) : PageModel
{
    public DutyNoticeState Lists { get; private set; } = null!;

    public InstalledCentre Centre { get; private set; } = null!;

    public DutyAudience Audience { get; private set; }

    public int Version { get; private set; }

    /// <summary>
    /// The tender named in the URL, if any. The page then shows the version of the notice that was in force when that
    /// tender was published.
    /// </summary>
    public TenderId? Tender { get; private set; }

    public bool MayRevise { get; private set; }

    public async Task<IActionResult> OnGetAsync(string? centre, DutyAudience? audience, int? version, string? tender)
    {
        Actor[] reader = [.. (await visitors.Find())?.InEachRole ?? []];
        Lists = await RightsAndDutiesApi.Grain(grains).View();
        (Audience, Version) = (audience ?? DutyAudience.Bidder, version ?? Lists.Version);
        if (!ModelState.IsValid || !Lists.Has(Version) || centres.Resolve(centre, reader) is not { } chosen)
        {
            return NotFound();
        }

        Centre = chosen;
        if (tender is not null && !await SelectVersionOf(tender))
        {
            return NotFound();
        }

        MayRevise = Version == Lists.Version && reader.Any(actor => actor.Role == Role.Reception && actor.Serves(Centre.Id));
        return Page();
    }

    public string Address(DutyAudience audience, int? version = null) =>
        $"/duties?centre={Centre.Word}&audience={audience}{(version is null ? "" : $"&version={version}")}";

    public string Label(DutyAudience audience) => audience switch
    {
        DutyAudience.Tenderee => t["招标人"],
        DutyAudience.Bidder => t["投标人"],
        DutyAudience.Expert => t["评标专家"],
        DutyAudience.Agency => t["代理机构"],
        DutyAudience.Authority => t["行政监督部门"],
        _ => t["交易中心"],
    };

    public string Label(DutyKind kind) => kind switch { DutyKind.Right => t["权利"], DutyKind.Duty => t["义务"], _ => t["禁止行为"] };

    private async Task<bool> SelectVersionOf(string tender)
    {
        StreamId stream;
        try
        {
            stream = StreamId.Of(TenderGrain.Kind, TenderId.Create(tender).Value);
        }
        catch (FormatException)
        {
            return false;
        }

        await foreach (var recorded in events.Read(stream, cancellation: HttpContext.RequestAborted))
        {
            switch (EventCodec<TenderEvent>.Instance.Decode(recorded))
            {
                case TenderRegistered registered:
                    (Tender, Centre) = (registered.Tender, centres.Of(registered.Centre));
                    break;
                case TenderPublished published:
                    Version = Lists.VersionAt(published.At);
                    return true;
            }
        }

        return false;
    }
}
