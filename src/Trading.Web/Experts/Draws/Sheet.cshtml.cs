using Microsoft.AspNetCore.Mvc;
using Trading.Application.Parties;
using Trading.Grains.Draws;
using Trading.Grains.Log;
using Trading.Proofs.Log;
using Trading.Proofs.Primitives;

namespace Trading.Web.Draws;

/// <summary>密封打印: the draw on one sheet of paper, with all that is needed to compute it again, and no name.</summary>
internal sealed class DrawSheetModel(IGrainFactory grains, IDraws draws, IPublicLog log, NumberedSheets sheets, TimeProvider clock)
    : DrawPage(grains, draws, clock)
{
    /// <summary>The sheet's number; null for a copy.</summary>
    public int? Number { get; private set; }

    public Checkpoint Checkpoint { get; private set; } = null!;

    /// <summary>What the seed's HMAC is keyed with; null before all committed.</summary>
    public Digest? Record => Room.Record is { } text ? Digest.OfUtf8(text) : null;

    public async Task<IActionResult> OnGetAsync(string draw, bool numbered, CancellationToken cancellation)
    {
        if (!await Load(draw))
        {
            return NotFound();
        }

        await LearnTender();
        Checkpoint = Checkpoint.Parse((await log.Checkpoint(cancellation)).Text);
        Number = numbered && await Grain.Dossier() is { } dossier ? sheets.NumberFor(dossier, Person.Of(User)) : null;
        return Page();
    }
}
