using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Pipeline;
using Trading.Grains.Cards;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Api;
using Trading.Web.Identity;

namespace Trading.Web.Cards;

/// <summary>提醒与线索: a person's cards, and the forms by which staff note conduct and a member writes to the authority. It works without script.</summary>
internal sealed class CardsModel(
    FormCommands commands, Visitors visitors, OwnCards own, ICards cards, ISupervisedTenders running, IGrainFactory grains, TimeProvider clock) : PageModel
{
    /// <summary>Which cards the list shows, by the word in its address.</summary>
    public static ImmutableArray<(string Name, string Words, Func<Card, bool> Shows)> Filters { get; } =
    [
        ("", "全部", _ => true),
        ("open", "未办结", card => card.Stage != CardStage.Ended),
        ("reminders", "提醒和提示", card => card.Row.Kind != CardKind.Clue),
        ("clues", "违法线索", card => card.Row.Kind == CardKind.Clue),
        ("unfounded", "不成立", card => card.Outcome == CardOutcome.Unfounded),
    ];

    [BindProperty(SupportsGet = true)]
    public string? Tender { get; set; }

    [BindProperty(SupportsGet = true)]
    public string? Only { get; set; }

    [BindProperty(Name = "")]
    public NoteForm Form { get; set; } = new();

    public CardList List { get; private set; } = null!;

    public OnsitePack Pack => cards.Pack;

    /// <summary>Where this person, of the staff, can note conduct.</summary>
    public ImmutableArray<(string Place, string Name)> Places { get; private set; } = [];

    /// <summary>On whose committees this person sits.</summary>
    public ImmutableArray<(string Place, string Name)> Seats { get; private set; } = [];

    public bool IsInForce { get; private set; }

    /// <summary>Whether a note was just taken that nobody sees before the opening.</summary>
    public bool IsSealed { get; private set; }

    public Refusal? Refusal { get; private set; }

    public string Address(int page) => "/cards" + QueryString.Create(
        new (string Name, string? Value)[] { ("tender", Tender), ("only", Only), ("at", $"{page}") }.Where(one => !string.IsNullOrEmpty(one.Value)).Select(one => KeyValuePair.Create(one.Name, one.Value)));

    public async Task<IActionResult> OnGetAsync(int at, bool kept, CancellationToken cancellation)
    {
        var actors = CardModel.ActorsOf((await visitors.Find())!);
        var tender = CardModel.Read<TenderId>(Tender?.Trim());
        var shows = tender is null && !string.IsNullOrWhiteSpace(Tender) ? _ => false : Filters.FirstOrDefault(filter => filter.Name == Only, Filters[0]).Shows;
        (List, IsInForce, IsSealed) = (await own.List(actors, tender, shows, at, cancellation), Pack.IsInForceAt(clock.GetUtcNow()), kept);
        foreach (var one in IsInForce ? running.All.Where(known => known.Registration is not null) : [])
        {
            (string, string) Place(Lot? lot) => ($"{one.Id}/{lot?.Id}", lot is null ? $"{one.Registration!.Name} · {one.Id}" : $"{one.Registration!.Name} · {one.Id} · {lot.Plan.Name}");

            if (actors.Any(actor => Grains.Tenders.Tender.IsDepartment(actor.Role) && actor.Serves(one.Registration!.Centre)))
            {
                Places = Places.AddRange(one.LotsInOrder.Select(Place)).AddRange(one.Lots.Count > 1 ? [Place(null)] : Enumerable.Empty<(string, string)>());
            }

            foreach (var member in actors.Where(actor => actor.Role == Role.Expert || (actor.Role == Role.Tenderee && actor.Party == one.Registration!.Tenderee)))
            {
                var seats = one.Lots.Values.Any(lot => lot.Stage > LotStage.Bidding) ? (await grains.GetGrain<ITenderGrain>(one.Id.Value).ViewFor(member))?.Seats : null;
                Seats = Seats.AddRange((seats ?? []).Select(seat => Place(one.Lots[seat.Lot])));
            }
        }

        return Page();
    }

    public async Task<IActionResult> OnPostNoteAsync(string? command, CancellationToken cancellation)
    {
        var (note, refusal) = Form.ToNote();
        return await Do<ConductNote, NoteConduct>(command, Grains.Tenders.Tender.IsDepartment, note, refusal, cancellation);
    }

    public Task<IActionResult> OnPostWriteAsync(string? command, CancellationToken cancellation) => Do<MemberLetter, WriteToAuthority>(
        command, role => role is Role.Expert or Role.Tenderee, Form.ToLetter(), CardRefusal.CardTenderUnknown, cancellation);

    private async Task<IActionResult> Do<TRequest, TCommand>(
        string? command, Func<Role, bool> may, TRequest? request, Refusal? malformed, CancellationToken cancellation)
    {
        if (CardModel.ActorsOf((await visitors.Find())!).FirstOrDefault(actor => may(actor.Role)) is not { } writer)
        {
            return StatusCode(StatusCodes.Status403Forbidden);
        }

        if (CardModel.Read<CommandId>(command) is not { } id)
        {
            return BadRequest();
        }

        Refusal = request is null ? malformed : await commands.Send<TRequest, TCommand>(CardId.Of(writer.Certificate, id).Value, writer, request, id);
        if (Refusal is null)
        {
            return LocalRedirect(await cards.Find(CardId.Of(writer.Certificate, id), cancellation) is { } card ? $"/cards/{card.Id}" : "/cards?kept=true");
        }

        Response.StatusCode = RefusalStatus.Of(Refusal.Code);
        return await OnGetAsync(1, kept: false, cancellation);
    }
}
