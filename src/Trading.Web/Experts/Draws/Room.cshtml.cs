using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Trading.Application.Experts.Draws;
using Trading.Application.Parties;
using Trading.Grains.Draws;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Identity;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Experts.Draws;

/// <summary>
/// The public page of an expert draw (抽取室), with the draw's progress and each participant's next step. Drawn experts
/// appear only as positions in the pool, never by name.
/// </summary>
internal sealed class DrawRoomModel(
    IGrainFactory grains, IExpertDrawIndex draws, CurrentUserAccessor visitors, EncryptionRecipientQuery recipients,
    IExpertPoolCounts poolCounts, TimeProvider clock, PageLocalizer texts,
    IPartyNames names)
    : DrawPage(grains, draws, clock)
{
    /// <summary>For each specialty in this draw, the most recently published number of experts in the pool.</summary>
    public IEnumerable<(DrawPart Part, int Experts, DateTimeOffset At)> Published =>
        from part in Room.Terms.AllParts()
        let figure = poolCounts.Of(Room.Terms, part)
        where figure is not null
        select (part, figure.Value.Experts, figure.Value.At);

    /// <summary>The visitor's available actions; null if the visitor is not involved in this draw.</summary>
    public ImmutableArray<DrawActionForm>? Cards { get; private set; }

    /// <summary>
    /// The message that names the parties for which the draw is waiting; null unless the visitor is a party to a
    /// running draw.
    /// </summary>
    public WaitingStatusMessage? Waiting { get; private set; }

    /// <summary>
    /// The names of the organisations whose experts are excluded from the draw. They are loaded only for a full page
    /// render, so that live updates need no name lookups.
    /// </summary>
    public ImmutableArray<string> RecusedNames { get; private set; } = [];

    public bool IsProjector { get; private set; }

    /// <summary>Whether the visitor may view the names once the list is unsealed.</summary>
    public bool MaySeeNames { get; private set; }

    /// <summary>The supplementary draw that fills this draw's vacant seats; null if none is open.</summary>
    public DrawId? Supplement { get; private set; }

    /// <summary>Whether the visitor is the officer who should now open a supplementary draw.</summary>
    public bool MaySupplement { get; private set; }

    public async Task<IActionResult> OnGetAsync(string draw, string? part, string? mode, CancellationToken cancellation)
    {
        if (!await Load(draw))
        {
            return Unavailable();
        }

        IsProjector = mode == "projector";
        Supplement = SupplementaryDrawQuery.Of(Draws, Room.Id)?.Id;
        if (!IsProjector && await visitors.Find() is { } visitor)
        {
            MaySupplement = visitor.Is(Role.Organisation) && visitor.Serves(Room.Centre) && SupplementaryDrawQuery.IsDue(Draws, Room);
            MaySeeNames = visitor.Serves(Room.Centre) && visitor.Roles.Any(DrawnNamesAccess.Roles.Contains);
            Cards = await DrawActionForm.Of(visitor.InEachRole, Grain);
            foreach (var role in visitor.Roles.Intersect(DrawParties.Roles))
            {
                Waiting ??= Room.Stage is DrawStage.Countersigning or DrawStage.Rounds && await Grain.ActionsOf(visitor.As(role)) is { } rounds
                    ? WaitingStatusMessage.OfDraw(rounds.Parties, rounds.OthersMayActAt, role, texts) : null;
            }

            if (Cards?.Any(card => card.Command == "send_to_printer") == true)
            {
                var printers = await recipients.Printers(Room.Centre, cancellation);
                Cards = [.. Cards.Value.Select(card => card with { Printers = printers })];
            }
        }

        if (part == "live")
        {
            return Partial("_Live", this);
        }

        foreach (var party in Room.Terms.Recused)
        {
            RecusedNames = RecusedNames.Add(await names.NameOf(party, cancellation));
        }

        await LoadTender();
        return Page();
    }

    /// <summary>
    /// The parties' revealed secrets, in party order and separated by spaces. Anyone can recompute the drawn positions
    /// from these secrets and the draw record.
    /// </summary>
    public string Reveals => string.Join(' ', Room.Parties.Select(party => party.Reveal));
}
