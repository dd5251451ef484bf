namespace Trading.Proofs.Records;

/// <summary>The kind of institution that issues a guarantee.</summary>
public enum GuarantorKind
{
    /// <summary>A bank (银行).</summary>
    Bank,

    /// <summary>A finance company (财务公司) or other financial institution.</summary>
    FinanceCompany,

    /// <summary>An insurance company (保险公司), which issues surety insurance (保证保险).</summary>
    Insurer,

    /// <summary>
    /// A guarantee company (担保公司). Its guarantee may be an ordinary surety instead of one that is payable on demand.
    /// </summary>
    GuaranteeCompany,
}

/// <summary>The payment condition of a guarantee.</summary>
public enum GuaranteePayable
{
    /// <summary>Irrevocable and payable on demand (见索即付).</summary>
    OnDemand,

    /// <summary>Revocable, or payable only on a condition such as a court judgment.</summary>
    Conditional,
}

/// <summary>
/// An electronic bid guarantee (电子投标保函, <c>guarantee/1</c>), signed by its issuer and sealed inside the bid, so that
/// nobody learns of it before the opening.
/// </summary>
/// <param name="Number">The number that the issuer assigned to the guarantee (保函编号).</param>
/// <param name="Beneficiary">The tenderee (招标人).</param>
/// <param name="Applicant">The bidder (投标人), or a member of its consortium.</param>
/// <param name="AmountFen">The maximum amount payable.</param>
/// <param name="Until">The expiry time, exclusive.</param>
/// <param name="PremiumAccount">The account that paid the premium, if the issuer states it.</param>
public sealed record GuaranteeRecord(
    string Number, string Tender, string Lot, string Beneficiary, string Applicant, string Guarantor, string GuarantorName, GuarantorKind Kind, long AmountFen,
    GuaranteePayable Payable, DateTimeOffset From, DateTimeOffset Until, string? PremiumAccount, DateTimeOffset Time) : LineRecord
{
    /// <summary>The schema of the <c>guarantee/1</c> statement: its lines and their formats.</summary>
    public static RecordShape Layout { get; } = new("guarantee/1", "电子投标保函", "出函机构",
    [
        new("number", "保函编号", RecordForm.Tender),
        CommonStatementFields.Tender,
        CommonStatementFields.Lot,
        new("beneficiary", "受益人统一社会信用代码", RecordForm.Code),
        new("applicant", "申请人统一社会信用代码", RecordForm.Code),
        new("guarantor", "出函机构统一社会信用代码", RecordForm.Code),
        new("guarantor-name", "出函机构名称", RecordForm.NameText),
        new("kind", "出函机构类别", RecordForm.OneOf<GuarantorKind>()),
        new("amount-fen", "担保金额(分)", RecordForm.Number(1, CanonicalJson.MaxInteger)),
        new("payable", "付款条件", RecordForm.OneOf<GuaranteePayable>()),
        CommonStatementFields.TimeOf("from", "生效时间"),
        CommonStatementFields.TimeOf("until", "失效时间"),
        new("premium-account", "保费付款账号", RecordForm.Short) { Min = 0 },
        CommonStatementFields.Time,
    ]);

    /// <inheritdoc/>
    public override RecordShape Shape => Layout;

    /// <summary>Reads a guarantee strictly.</summary>
    /// <exception cref="RecordException">The text is malformed or inconsistent.</exception>
    public static GuaranteeRecord Parse(string text) => Read(text, Layout, g => new GuaranteeRecord(
        g.Text("number"), g.Text("tender"), g.Text("lot"), g.Text("beneficiary"), g.Text("applicant"), g.Text("guarantor"), g.Text("guarantor-name"),
        StatementEnumNames.Parse<GuarantorKind>(g.Text("kind")), g.Number("amount-fen"),
        StatementEnumNames.Parse<GuaranteePayable>(g.Text("payable")), g.Time("from"), g.Time("until"),
        g.OptionalText("premium-account"), g.Time("time")));

    /// <inheritdoc/>
    protected override void Write(LineWriter lines) => lines
        .Line("number", Number)
        .Line("tender", Tender)
        .Line("lot", Lot)
        .Line("beneficiary", Beneficiary)
        .Line("applicant", Applicant)
        .Line("guarantor", Guarantor)
        .Line("guarantor-name", GuarantorName)
        .Line("kind", StatementEnumNames.Of(Kind))
        .Line("amount-fen", AmountFen)
        .Line("payable", StatementEnumNames.Of(Payable))
        .Line("from", From)
        .Line("until", Until)
        .Optional("premium-account", PremiumAccount)
        .Line("time", Time);
}
