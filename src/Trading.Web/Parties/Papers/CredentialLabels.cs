using Trading.Grains.Papers;

namespace Trading.Web.Parties.Papers;

/// <summary>Labels of company credentials.</summary>
internal static class CredentialLabels
{
    /// <summary>The fixed title of a credential for a basic bank account.</summary>
    public const string BasicAccountTitle = "基本存款账户信息";

    public static string Kind(PaperKind kind) => kind switch
    {
        PaperKind.Qualification => "企业资质、许可证",
        PaperKind.Person => "人员证书",
        PaperKind.Work => "业绩",
        PaperKind.BasicAccount => "基本账户",
        _ => "其他材料",
    };

    public static (string Word, string Look) State(CompanyPaper credential, DateOnly today)
    {
        if (credential.Returned is not null)
        {
            return ("已退回", "bad");
        }

        if (!credential.IsInForce(today))
        {
            return ("已过期", "bad");
        }

        if (credential.ConfirmedAt is null)
        {
            return ("待核验", "wait");
        }

        if (credential.EndsSoon(today))
        {
            return ("将到期", "wait");
        }

        return ("已核验", "good");
    }

    /// <summary>Returns a descriptive download name. Its extension is always .pdf, whatever the content.</summary>
    public static string FileName(CompanyPaper credential) =>
        string.Concat($"{credential.Number:000}-{credential.Words?.Title}{(credential.Words?.Person is { } person ? "-" + person : "")}"
            .Select(letter => "\\/:*?\"<>|".Contains(letter, StringComparison.Ordinal) ? '_' : letter))
        + ".pdf";
}
