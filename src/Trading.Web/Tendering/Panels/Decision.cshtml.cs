using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Trading.Application.Parties;
using Trading.Application.Tendering.Awards;
using Trading.Grains.Issuing;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Issuing;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Tendering.Panels;

/// <summary>The award decision (定标) by an award panel (评定分离). The public sees the rule and the report, and the tenderee's panel votes here.</summary>
internal sealed class AwardDecisionModel(IGrainFactory grains, IPartyNames names, TimeProvider clock, CurrentUserAccessor visitors)
    : DocumentPage(grains, names, clock)
{
    public CurrentUser? Visitor { get; private set; }

    public DecisionTerms Rule => Terms!.Decision!;

    /// <summary>The award panel's state; null unless a decision is awaited and the visitor may follow it.</summary>
    public PanelView? Panel { get; private set; }

    public bool IsTenderee => Visitor?.Id == Tender.Tenderee && Visitor.Is(Role.Tenderee);

    /// <summary>The lot's decision reports, newest first.</summary>
    public List<OfficialDocumentViewModel> Reports { get; } = [];

    public bool MaySign { get; private set; }

    public bool ReadsBids { get; private set; }

    public bool MustForm => Panel is { } panel && (panel.Seats.IsEmpty || panel.Seats.Any(seat => seat.HasInterest == true));

    public ImmutableArray<string> Commands
    {
        get
        {
            if (MaySign)
            {
                return ["sign_decision_report"];
            }

            if (!IsTenderee || Panel is not { Wait: null, Candidates.IsEmpty: false })
            {
                return [];
            }

            if (Panel.Next is { } next)
            {
                return [next, "form_award_panel"];
            }

            return ["form_award_panel"];
        }
    }

    public ImmutableArray<PanelMember> Staff => [.. FormAwardPanelHandler.StaffOf(Visitor!.Party, Now).ExceptBy(Panel!.Barred, one => one.Certificate)];

    public static string StateOf(PanelSeatView seat) => seat switch
    {
        { HasInterest: null } => "待声明",
        { HasInterest: true } => "已回避，须更换",
        { HasReleased: true } => "选票已开启",
        { HasSealed: true } => "选票已密封",
        _ => "待投票",
    };

    public async Task<IActionResult> OnGetAsync(string tender, string lot, CancellationToken cancellation)
    {
        if (!await Load(tender, lot, cancellation) || Terms?.Decision is null)
        {
            return NotFound();
        }

        Visitor = await visitors.Find();
        var role = IsTenderee ? Role.Tenderee : Role.Supervisor;
        if (Visitor?.Is(role) == true && await Grain.ViewFor(Visitor.As(role)) is { } mine)
        {
            Panel = mine.Panels.FirstOrDefault(one => one.Lot == Lot.Id);
            MaySign = mine.Tasks.Any(task => task.Lot == Lot.Id && task.Command == "sign_decision_report");
            ReadsBids = mine.CandidateBids?.Any(one => one.Lot == Lot.Id) == true;
        }

        var documents = Lot.Decisions is null ? [] : await LoadDocuments();
        foreach (var report in documents.Where(one => one.Lot == Lot.Id && one.Kind == IssuedKind.DecisionReport).Reverse())
        {
            Reports.Add(await ViewModelOf(report));
        }

        var counted = (Lot.Decisions ?? []).SelectMany(one => one.Rounds[0].Points).Select(one => one.Candidate);
        await LoadPartyNames(counted.Concat(Lot.Result?.Candidates ?? []), cancellation);
        return Page();
    }
}
