using Microsoft.AspNetCore.Mvc;
using Trading.Application.Parties;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Tendering.Sources;

/// <summary>
/// A lot's single-source procurement page (单一来源). Everyone sees the legal justification, opinions, objections and
/// approval. Participants also see the actions available to them.
/// </summary>
internal sealed class SingleSourceModel(
    IGrainFactory grains,
    IPartyNames names,
    TimeProvider clock,
    CurrentUserAccessor visitors) : TenderPage(grains, names, clock)
{
    public SourceView View => Lot.Invitation!.Source!;

    /// <summary>The current stage of the single-source procedure; null until its notice is entered.</summary>
    public SourceStage? Stage => View.Source?.StageAt(Now);

    public bool IsLoggedIn { get; private set; }

    /// <summary>The role in which the visitor acts for the purchaser while the single-source procedure is open, or null.</summary>
    public Role? Purchaser { get; private set; }

    /// <summary>The role in which the visitor can object now, or register an objection received on paper; otherwise null.</summary>
    public Role? Objector { get; private set; }

    public bool MayState => Purchaser is not null && !SingleSourceRules.HasReachedStatementLimit(View.Source);

    public static string LabelOf(SourceGround ground) => ground switch
    {
        SourceGround.OnlySupplier => "只能从唯一供应商处采购",
        SourceGround.Unforeseeable => "发生了不可预见的紧急情况，不能从其他供应商处采购",
        _ => "为保证一致性或者服务配套，向原供应商添购",
    };

    public static (string Word, string Look) LabelOf(SourceStage? stage) => stage switch
    {
        null => ("尚未说明理由", ""),
        SourceStage.Publicity => ("正在公示", "wait"),
        SourceStage.Objected => ("待补充论证", "wait"),
        SourceStage.AwaitsApproval => ("待财政部门批准", "wait"),
        SourceStage.Cleared => ("手续齐备", "good"),
        _ => ("异议成立，改用其他方式", "bad"),
    };

    public async Task<IActionResult> OnGetAsync(string tender, string lot, CancellationToken cancellation)
    {
        if (!await Load(tender, lot, cancellation) || Lot.Invitation?.Source is null)
        {
            return NotFound();
        }

        await LoadPartyNames(View.Source?.Objections.Select(one => one.By.Party) ?? [], cancellation);
        if (await visitors.Find() is not { } visitor)
        {
            return Page();
        }

        IsLoggedIn = true;
        var isProcedureOpen = Lot.Stage == LotStage.Registered && Stage != SourceStage.Abandoned;
        Purchaser = isProcedureOpen ? PurchasingRoleOf(visitor) : null;
        Objector = Stage == SourceStage.Publicity ? Purchaser ?? ObjectingRoleOf(visitor) : null;
        return Page();
    }

    private Role? ObjectingRoleOf(CurrentUser visitor)
    {
        if (visitor.Is(Role.Supervisor) && visitor.As(Role.Supervisor).Serves(Tender.Centre))
        {
            return Role.Supervisor;
        }

        if (visitor.Is(Role.Bidder))
        {
            return Role.Bidder;
        }

        return visitor.Is(Role.Expert) ? Role.Expert : null;
    }
}
