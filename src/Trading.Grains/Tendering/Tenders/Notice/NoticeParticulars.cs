namespace Trading.Grains.Tenders;

/// <summary>A notice's descriptive text (招标公告和公示信息发布管理办法 第五条). Omitted parts are null.</summary>
/// <param name="Scope">The project's content and scope (内容、范围).</param>
/// <param name="Size">The project's scale (规模).</param>
/// <param name="Funding">The source of funds (资金来源).</param>
/// <param name="Site">The project's location (项目地点).</param>
/// <param name="Qualifications">The qualifications required of bidders (投标资格能力要求).</param>
/// <param name="Tenderee">The tenderee's contact.</param>
/// <param name="Agency">The agency's contact.</param>
public sealed record NoticeParticulars(
    string? Scope = null, string? Size = null, string? Funding = null, string? Site = null, string? Qualifications = null,
    NoticeContact? Tenderee = null, NoticeContact? Agency = null)
{
    /// <summary>The maximum length of the scope and of the qualifications, which may have several lines.</summary>
    public const int MaximumText = 4_000;

    /// <summary>
    /// The maximum length, in characters, of a single-line field, which is every field except the scope and the
    /// qualifications.
    /// </summary>
    public const int MaximumLine = 200;

    /// <summary>The construction or delivery period (实施时间).</summary>
    public string? Period { get; init; }

    /// <summary>The fixed-asset investment project code (固定资产投资项目代码), as it was typed.</summary>
    public string? ProjectCode { get; init; }

    /// <summary>The name of the tendering agency's project manager (招标代理机构的项目负责人).</summary>
    public string? AgencyLeader { get; init; }

    /// <summary>Instructions for paying the deposit, if the tenderee adds to the standard wording.</summary>
    public string? DepositPayment { get; init; }

    /// <summary>The amount, form and refund terms of the performance bond (履约保证金).</summary>
    public string? PerformanceBond { get; init; }

    /// <summary>Who pays the agency's fee, and on what basis (财库〔2018〕2号 第十五条).</summary>
    public string? AgencyFee { get; init; }

    /// <summary>
    /// Returns the JSON name of the first field that is blank, too long or contains control characters; null if all
    /// fields are valid.
    /// </summary>
    internal string? FindInvalidField()
    {
        if (!IsText(Scope))
        {
            return "scope";
        }

        if (!IsLine(Size))
        {
            return "size";
        }

        if (!IsLine(Funding))
        {
            return "funding";
        }

        if (!IsLine(Site))
        {
            return "site";
        }

        if (!IsText(Qualifications))
        {
            return "qualifications";
        }

        if (!IsContact(Tenderee))
        {
            return "tenderee";
        }

        if (!IsContact(Agency))
        {
            return "agency";
        }

        if (!IsLine(Period))
        {
            return "period";
        }

        if (!IsLine(ProjectCode))
        {
            return "project_code";
        }

        if (!IsLine(AgencyLeader))
        {
            return "agency_leader";
        }

        if (!IsLine(DepositPayment))
        {
            return "deposit_payment";
        }

        if (!IsLine(PerformanceBond))
        {
            return "performance_bond";
        }

        if (!IsLine(AgencyFee))
        {
            return "agency_fee";
        }

        return null;
    }

    internal static bool IsLine(string? text) => text is null || (IsText(text) && text.Length <= MaximumLine && !text.Contains('\n', StringComparison.Ordinal));

    private static bool IsText(string? text) =>
        text is null || (!string.IsNullOrWhiteSpace(text) && text.Length <= MaximumText && !text.Any(c => char.IsControl(c) && c != '\n'));

    private static bool IsContact(NoticeContact? contact) => contact is null || (IsLine(contact.Address) && IsLine(contact.Person) && IsLine(contact.Phone));
}

/// <summary>
/// An address, contact person and contact details (地址、联系人及联系方式); each is null if the notice omits it.
/// </summary>
public sealed record NoticeContact(string? Address = null, string? Person = null, string? Phone = null);
