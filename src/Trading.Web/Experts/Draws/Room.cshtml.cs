using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Trading.Grains.Draws;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Web.Components;
using Trading.Web.Identity;
using Trading.Web.Resources;

namespace Trading.Web.Draws;

/// <summary>
/// The draw room (抽取室): the protocol as a story, for everybody. Whoever takes part finds its next step in it. Places are shown,
/// names never.
/// </summary>
internal sealed class DrawRoomModel(
    IGrainFactory grains, IDraws draws, Visitors visitors, Keepers keepers, IPoolFigures figures, TimeProvider clock, Texts texts)
    : DrawPage(grains, draws, clock)
{
    /// <summary>What the pool published last of the specialties drawn.</summary>
    public IEnumerable<(DrawPart Part, int Experts, DateTimeOffset At)> Published =>
        from part in Room.Terms.AllParts()
        let figure = figures.Of(Room.Terms, part)
        where figure is not null
        select (part, figure.Value.Experts, figure.Value.At);

    /// <summary>What the visitor can do now; null for who has no part in this draw.</summary>
    public ImmutableArray<DrawCard>? Cards { get; private set; }

    /// <summary>Whom the draw waits for; null unless the visitor is a party to a running draw.</summary>
    public WaitingNote? Waiting { get; private set; }

    public bool IsProjector { get; private set; }

    /// <summary>Who may look at the names, once the list is open.</summary>
    public bool MaySeeNames { get; private set; }

    /// <summary>The draw that fills the seats missing here; null where none is open.</summary>
    public DrawId? Supplement { get; private set; }

    /// <summary>Whether the next step is the visitor's: the officer opens a supplementary draw.</summary>
    public bool MaySupplement { get; private set; }

    public async Task<IActionResult> OnGetAsync(string draw, string? part, string? mode, CancellationToken cancellation)
    {
        if (!await Load(draw))
        {
            return NotFound();
        }

        IsProjector = mode == "projector";
        Supplement = DrawSupplements.Of(Draws, Room.Id)?.Id;
        if (!IsProjector && await visitors.Find() is { } visitor)
        {
            MaySupplement = visitor.Is(Role.Organisation) && visitor.Serves(Room.Centre) && DrawSupplements.IsDue(Draws, Room);
            MaySeeNames = visitor.Serves(Room.Centre) && visitor.Roles.Any(DrawnNamesAccess.Roles.Contains);
            Cards = await DrawCard.Of(Room, visitor, Grain);
            foreach (var role in visitor.Roles.Intersect(DrawParties.Roles))
            {
                Waiting ??= Room.Stage is DrawStage.Countersigning or DrawStage.Rounds && await Grain.ActionsOf(visitor.As(role)) is { } rounds
                    ? WaitingNote.OfDraw(rounds.Parties, rounds.OthersMayActAt, role, texts) : null;
            }

            if (Cards?.Any(card => card.Command == "send_to_printer") == true)
            {
                var printers = await keepers.Attestation(Room.Centre, cancellation);
                Cards = [.. Cards.Value.Select(card => card with { Printers = printers })];
            }
        }

        if (part == "live")
        {
            return Partial("_Live", this);
        }

        await LearnTender();
        return Page();
    }

    /// <summary>The secrets shown, in the order of the parties: with the record they give the places again.</summary>
    public string Reveals => string.Join(' ', Room.Parties.Select(party => party.Reveal));
}
