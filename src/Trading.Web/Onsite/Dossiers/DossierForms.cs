using Trading.Grains.Dossiers;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Resources;
using static Trading.Web.Platform.Components.FormFields;

namespace Trading.Web.Onsite.Dossiers;

/// <summary>Defines the forms that make a dossier and give an authority access to it.</summary>
internal sealed class DossierForms(PageLocalizer t)
{
    /// <summary>Compiles a volume. The page's script then asks for its countersignature.</summary>
    public CommandForm Make(TenderId tender, LotId lot, int number, string title, bool holdsKeys) => new(
        typeof(MakeVolume), TargetOf($"dossiers/{tender}"), title, t["现有的材料入卷，缺少的列入目录。形成之后不能改动，随即核对目录并会签。"])
    {
        Button = title, Fixed = new { lot }, Next = $"/dossiers?tender={tender}&lot={lot}",
        ScriptData = new { tender, number }, HoldsKeys = holdsKeys,
    };

    public CommandForm Countersign(TenderId tender, LotId lot, int number, Digest digest) => new(
        typeof(CountersignVolume), TargetOf($"dossiers/{tender}"), t["会签卷宗"], t["核对卷内文件之后，在交易中心已经签名的卷宗目录上签名。"])
    {
        Button = t["会签卷宗"], Fixed = new { lot, number }, HoldsKeys = true,
        ScriptAdds = ["signature", "certificate"], ScriptData = new { tender, digest },
    };

    public CommandForm Open(string id, string? tender) => new(
        typeof(OpenCase), TargetOf($"cases/{id}"), t["登记调阅"], t["核对文书和两名办案人员的证件之后登记。"],
        Identifier("tender", "项目编号", 64) with { Value = tender, Wrong = "请填写项目编号。" },
        Name("authority", "调阅机关"), Name("paper", "文号"), RestrictedFile("scan", "文书扫描件"),
        Name("officer", "办案人员一"), Name("second_officer", "办案人员二"), Date("until", "调阅期限"),
        Line("purpose", "调阅事由") with { Length = AuthorityCase.PurposeCharacters },
        Selection("folders", "调阅范围（不选为全卷；只有全卷可以整册复制）", DossierFolders.All
            .Select(one => (one, t[DossierFolders.TitleOf(one)]))) with { IsOptional = true },
        Identifier("reader", "调阅机关的统一社会信用代码（可以不填）", 18) with
        {
            Hint = "已在本平台登记的机关，填写之后可以自行登录查阅；不填的，在见证人员处查阅。", IsOptional = true,
        })
    {
        Button = t["登记调阅"], Next = $"/cases?case={id}", HoldsKeys = true,
        Confirmation = FormConfirmation.WithoutAmount(t["卷宗调阅"], id),
    };

    public CommandForm Close(string id) =>
        new(typeof(CloseCase), TargetOf($"cases/{id}"), t["结束调阅"], t["结束之后不能再凭这份文书查阅，查阅记录保留。"]) { Button = t["结束调阅"] };

    private static CommandFormField Name(string name, string label) =>
        Line(name, label) with { Length = AuthorityCase.NameCharacters };

    private static FormTarget TargetOf(string path) => new($"/api/{path}/acts", Role.Attestation);
}
