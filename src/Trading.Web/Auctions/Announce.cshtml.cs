using System.Collections.Immutable;
using System.Text.Json;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Platform;
using Trading.Grains.Auctions;
using Trading.Grains.Drafts;
using Trading.Grains.Law;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Auctions;

/// <summary>The officer's form for announcing an auction (发布竞价公告), prefilled with the default terms.</summary>
internal sealed class AnnounceModel(
    IAuctionIndex auctions,
    EncryptionRecipientQuery keepers,
    CentreKeys keys,
    ILawProvider law,
    TimeProvider clock,
    CurrentUserAccessor visitors,
    InstalledCentres centres) : PageModel
{
    /// <summary>The first unused auction number.</summary>
    public string Number { get; private set; } = "";

    /// <summary>The centres for which this officer may announce auctions.</summary>
    public ImmutableArray<InstalledCentre> Centres { get; private set; } = [];

    /// <summary>
    /// The people who can be chosen to hold the two shares of the key to the auction's encrypted prices. One list has
    /// the centre's staff, and the other has supervisors.
    /// </summary>
    public ImmutableArray<ImmutableArray<EncryptionRecipient>> Keepers { get; private set; } = [];

    /// <summary>Proposes the earliest lawful listing period as form field values, allowing 15 minutes to fill in the form.</summary>
    public (string Start, string End) Propose(AuctionRulePack pack) =>
        LawParameterOverrides.ApplyTo(pack, law.InForce.Parameters)
            .ProposeListingPeriod(clock.GetUtcNow().AddMinutes(15), law.InForce.Calendar) is var (start, end)
            ? (DraftContentMapper.Write(start), DraftContentMapper.Write(end))
            : ("", "");

    /// <summary>Checks the draft terms of one auction and returns the warnings as JSON.</summary>
    public IActionResult OnGetWarnings(string? terms)
    {
        try
        {
            return JsonSerializer.Deserialize<AuctionTerms>(terms ?? "null", GrainJson.Options) is { } read
                ? new JsonResult(AuctionTermsChecker.Of(read).ToList(), GrainJson.Options) : BadRequest();
        }
        catch (JsonException)
        {
            return BadRequest();
        }
    }

    public async Task OnGetAsync(CancellationToken cancellation)
    {
        var officer = (await visitors.Find())!.As(Role.Organisation);
        var found = await keepers.ForOwner(keys.Party, officer.Centre, cancellation);
        Keepers = [found[1], found[3]];
        var taken = auctions.Recent.Select(room => room.Id.Value).ToHashSet(StringComparer.Ordinal);
        var year = BeijingTime.Second(clock.GetUtcNow())[..4];
        Centres = [.. centres.All.Where(one => officer.Serves(one.Id))];

        // Each centre has its own number sequence.
        var prefix = officer.Centre is { } centre && centre != CentreId.All ? $"{centre}-" : "";
        Number = Enumerable.Range(1, taken.Count + 1).Select(n => $"ZC{prefix}{year}-{n:D3}").First(number => !taken.Contains(number));
    }
}
