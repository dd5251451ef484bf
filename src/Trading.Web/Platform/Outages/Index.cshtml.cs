using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Platform;
using Trading.Application.Platform.Outages;
using Trading.Grains.Acts;
using Trading.Grains.Draws;
using Trading.Grains.Outages;
using Trading.Grains.Selections;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Identity;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Platform.Outages;

/// <summary>
/// Lists the outages. Participants present receipts here, and staff and supervisors report outages, decide on them and
/// end their pauses.
/// </summary>
internal sealed class OutagesModel(
    IGrainFactory grains, IPausedProcedures paused, ISupervisedTenders running, CurrentUserAccessor visitors,
    PageLocalizer texts, TimeProvider clock) : PageModel
{
    private readonly OutageForms _forms = new(texts);
    private readonly LossForms _lossForms = new(texts);

    public OutageRegister Register { get; private set; } = new();

    public List<CommandForm> Forms { get; } = [];

    /// <summary>The losses that the visitor must review as their supervisor.</summary>
    public List<ProvenLoss> Losses { get; } = [];

    /// <summary>The tender whose task led here, or null.</summary>
    public TenderView? Tender { get; private set; }

    public async Task OnGetAsync(string? tender, CancellationToken cancellation)
    {
        Register = await grains.GetGrain<IOutageGrain>(IOutageGrain.Key).View();
        if (await visitors.Find() is not { } visitor)
        {
            return;
        }

        foreach (var role in OutageAccess.RolesOf(visitor).Concat(visitor.Roles.Where(one => one == Role.Tenderee)))
        {
            await AddTenderForms(tender, visitor.As(role));
        }

        foreach (var loss in await OutageAccess.LossesOf(visitor, grains))
        {
            Losses.Add(loss);
            if (!await OutageAccess.IsDecidedInTender(loss, grains))
            {
                Forms.Add(_lossForms.Review(loss.Number, loss.Acts.Length, loss.Procedure.Name));
            }
        }

        foreach (var (procedure, role) in await OutageAccess.PausesOf(visitor, paused, clock.GetUtcNow(), cancellation))
        {
            Forms.Add(procedure.Kind switch
            {
                DrawGrain.Kind => _forms.DrawResumption(procedure.Id, procedure.Name, role == Role.Supervisor),
                SelectionGrain.Kind => _forms.SelectionResumption(procedure.Id, procedure.Name, role == Role.Supervisor),
                _ => _forms.FrameworkResumption(procedure.Id, procedure.Name, role == Role.Supervisor),
            });
        }

        if (Register.Report is { } report && OutageAccess.MayActAs(visitor, Role.Supervisor))
        {
            Forms.Add(_forms.Decision(report.Report, report.Outage.Reason!, PeriodOf(report.Outage.Since, report.Outage.Until)));
        }

        if (OutageAccess.MayActAs(visitor, Role.Organisation) && Tender is null)
        {
            Forms.Add(_forms.Report());
        }

        var presenters = CommandDefinition.Of(typeof(PresentReceipt)).By.Roles;
        Forms.AddRange(presenters.Where(visitor.Is).Take(Tender is null ? 1 : 0)
            .Select(role => _lossForms.Receipt(role, isOpen: Request.Query.ContainsKey("present"))));
    }

    private static string PeriodOf(DateTimeOffset since, DateTimeOffset until) => $"{BeijingTime.Second(since)} – {BeijingTime.Second(until)}";

    private CommandForm? DrawFormOf(OpenTask task, Role role)
    {
        if (Tender!.Lots.FirstOrDefault(one => one.Id == task.Lot) is not { } lot)
        {
            return null;
        }

        var draw = lot.Opening?.Draw;
        ImmutableArray<string> stated = [.. new[] { draw?.Lost?.Disputed, draw?.Lost?.Earlier }.OfType<string>()];
        return task.Command switch
        {
            "note_lost_draw" => _lossForms.EarlierDraw(Tender.Id.Value, lot.Id.Value, lot.Name, role, stated),
            "decide_lost_draw" => _lossForms.DrawDecision(
                Tender.Id.Value, lot.Id.Value, lot.Name, stated, draw?.DescribeCoefficients() ?? ""),
            _ => null,
        };
    }

    private async Task AddTenderForms(string? id, Actor actor)
    {
        if (running.All.FirstOrDefault(one => one.Id.Value == id)?.Id is not { } tender)
        {
            return;
        }

        var grain = grains.GetGrain<ITenderGrain>(tender.Value);
        var open = (await grain.ViewFor(actor))?.Tasks ?? [];
        var tasks = open.Select(task => task.Command).ToList();
        Tender = await grain.View();
        Forms.AddRange(open.Select(task => DrawFormOf(task, actor.Role)).OfType<CommandForm>());
        if (tasks.Contains("announce_tender_resumption"))
        {
            Forms.Add(_forms.TenderResumption(tender.Value, Tender!.Name, actor.Role == Role.Supervisor));
        }

        if (OutageForms.PeriodToDecide(Tender!, tasks) is { } lost)
        {
            var coversDeadline = Tender!.Schedule!.Deadline < lost.Until;
            Forms.Add(_forms.LostPeriod(tender.Value, Tender.Name, PeriodOf(lost.Since, lost.Until), lost.Until, coversDeadline));
        }
    }
}
