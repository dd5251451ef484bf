using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Trading.Evaluation.Bills;
using Trading.Evaluation.Tables;
using static Trading.Evaluation.Statements.StatementField;

namespace Trading.Evaluation.Statements;

/// <summary>Reads one row below the headings. Invalid cells throw <see cref="StatementException"/>.</summary>
/// <param name="titleAccount">The account named above the sheet's headings.</param>
/// <param name="oneIsIncoming">
/// Whether the numeric debit/credit flag 1 means money in. Used only if no saved column mapping defines the flag.
/// </param>
internal sealed partial class StatementRowReader(
    string? sheet, SourceRow row, StatementLayout layout, string? titleAccount, bool? oneIsIncoming = null)
{
    public SourceRow Row => row;

    public string? TitleAccount => titleAccount;

    /// <summary>
    /// The bank's serial number for the transaction; empty if the cell holds only a placeholder such as zeros or
    /// dashes.
    /// </summary>
    public string Reference => layout[Serial].Select(at => row[at].Text).FirstOrDefault(text => text.Trim('0', '-', '/').Length > 0) ?? "";

    /// <summary>Whether the row holds only the labels of totals, with their figures in the next row.</summary>
    public bool IsTotalsHeading => Texts.Any(SummaryPattern().IsMatch) && !Texts.Any(text => text.Any(char.IsAsciiDigit));

    /// <summary>
    /// Whether the payment's direction (in or out) must be guessed from the sign of the amount. False once finance
    /// staff have confirmed the layout by saving a column mapping.
    /// </summary>
    public bool ReliesOnSign => !HasTwoAmounts && !layout.IsSaved && IsIncoming is null;

    public bool HasSign => CellText.Normalize(Cell(Amount).Text) is ['-' or '+', ..];

    /// <summary>
    /// The amount, if the row is marked as a debit. A negative value is a reversal, unless the bank writes all debits
    /// with a minus sign.
    /// </summary>
    public Money? Debit => HasTwoAmounts ? MoneyOf(Out) : IsIncoming == false ? MoneyOf(Amount) : null;

    /// <summary>
    /// Whether the statement has account columns for both payer and payee. In that layout, a debit is money out
    /// regardless of its sign.
    /// </summary>
    public bool NamesBothParties => layout.Has(PayerNumber) && layout.Has(PayeeNumber);

    /// <summary>
    /// The digit in the column that says whether money came in or went out; null if no such digit is used. Banks
    /// disagree on what 0, 1 and 2 mean.
    /// </summary>
    public char? NumericFlag =>
        !HasTwoAmounts && CellText.Heading(Cell(Side).Text) is ([_] or ['0', _]) and [.., >= '0' and <= '2' and var digit] ? digit : null;

    public bool HasUnexplainedFlag => NumericFlag is not null && OneIsIncoming is null;

    private bool? OneIsIncoming => layout.Has(SideOneIn) || layout.Has(SideOneOut) ? layout.Has(SideOneIn) : oneIsIncoming;

    private bool HasTwoAmounts => layout.Has(In) && layout.Has(Out);

    private IEnumerable<string> Texts => row.Cells.Where(cell => cell.Text.Length > 0).Select(cell => CellText.Heading(cell.Text));

    private string? OwnAccount => Digits(Account) is { Length: > 0 } account ? account : null;

    private bool? IsIncoming
    {
        get
        {
            if (NumericFlag is { } flag)
            {
                return flag == '1' ? OneIsIncoming : !OneIsIncoming;
            }

            if (layout.Has(Side))
            {
                return DirectionOf(Cell(Side).Text);
            }

            if ((OwnAccount ?? titleAccount) is { } own)
            {
                var isPayee = own == Digits(PayeeNumber);
                var isPayer = own == Digits(PayerNumber);
                if (isPayee != isPayer)
                {
                    return isPayee;
                }
            }

            return layout.Unread.Where(at => row[at].Text.Length == 2)
                .Select(at => DirectionOf(row[at].Text))
                .FirstOrDefault(one => one is not null);
        }
    }

    public StatementRowReader Assuming(bool oneMeansIn) => new(sheet, row, layout, titleAccount, oneMeansIn);

    /// <summary>Returns true for a blank row, repeated headings, totals or a note, but not for a payment with a bad date.</summary>
    public bool IsNote(bool followsTotalsHeading)
    {
        if (!Texts.Any())
        {
            return !row.EndsFile;
        }

        if (BankTimeReader.Read(Cell(Time), new SourceCell("")) is not null)
        {
            return false;
        }

        if (followsTotalsHeading && Texts.All(text => CellText.TryAmount(text, percent: false, out _)))
        {
            return true;
        }

        if (Cell(Time).Text is [>= '0' and <= '9', _, _, _, _, ..] && !SummaryPattern().IsMatch(Texts.First()))
        {
            return false;
        }

        var hasAccount = new[] { Number, PayerNumber }.Any(one => Digits(one) is { Length: >= 8 } digits && digits.All(char.IsAsciiDigit));
        var hasAmount = new[] { In, Out, Amount }.Any(one => default(ColumnHeading).TryRead(Cell(one), out var yuan) && yuan is not null);
        return !hasAccount && (Texts.Any(SummaryPattern().IsMatch) || (!hasAmount && !row.EndsFile));
    }

    /// <param name="signedDebits">True if the bank writes ordinary debits with a minus sign.</param>
    public StatementLine Read(bool signedDebits)
    {
        CheckIdentifiers();
        var at = BankTimeReader.Read(Cell(Time), Cell(Hour))
            ?? throw Error(StatementFault.TimeWrong, BankTimeReader.Read(Cell(Time), new SourceCell("")) is null ? Time : Hour);
        if (!Renminbi().IsMatch(Cell(Currency).Text))
        {
            throw Error(StatementFault.ForeignCurrency, Currency);
        }

        var (amount, balance) = (SignedAmount(signedDebits), MoneyOf(Balance));
        var other = new BankAccount(
            Cell(Party(Name, PayerName, PayeeName)).Text, Digits(Party(Number, PayerNumber, PayeeNumber)),
            Cell(Party(Bank, PayerBank, PayeeBank)).Text is { Length: > 0 } bank ? bank : null);
        var text = string.Join(" ", layout[Text].Select(column => row[column].Text).Where(one => one.Length > 0).Distinct());

        // Without a bank serial number, identify the line by a hash. Never change the hash input, because ledgers use
        // it to recognise lines already booked.
        var serial = Reference.Length > 0 ? Reference : "M" + Convert.ToHexStringLower(SHA256.HashData(
            Encoding.UTF8.GetBytes($"{OwnAccount}\n{at}\n{amount.Fen}\n{other.Number}\n{balance?.Fen}")))[..24];
        var into = OwnAccount ?? (NamesBothParties && amount > Money.Zero && Digits(PayeeNumber) is { Length: > 0 } paid ? paid : null);
        return new StatementLine(serial, at, amount, balance, other, text, row.Number, into);

        StatementField Party(StatementField either, StatementField payer, StatementField payee) =>
            layout.Has(either) ? either : !(IsIncoming ?? amount > Money.Zero) && NamesBothParties ? payee : payer;
    }

    public StatementException Error(StatementFault fault, StatementField field) => new(fault, sheet, row, ColumnOf(field));

    public StatementException DirectionError() => Error(StatementFault.DirectionUnknown, HasTwoAmounts ? Out : Amount);

    /// <summary>
    /// Rejects identifiers stored in numeric cells, where a spreadsheet drops leading zeros and every digit after the
    /// fifteenth.
    /// </summary>
    private void CheckIdentifiers()
    {
        foreach (var field in new[] { Number, PayerNumber, PayeeNumber, Account })
        {
            if (Cell(field).IsNumber || NumberFormatPattern().IsMatch(CellText.Normalize(Cell(field).Text)))
            {
                throw Error(StatementFault.AccountIsNumber, field);
            }
        }

        if (Cell(Serial) is { IsNumber: true, Text.Length: > CellText.SignificantDigits } || Reference.Contains("E+", StringComparison.Ordinal))
        {
            throw Error(StatementFault.AccountIsNumber, Serial);
        }
    }

    private Money SignedAmount(bool signedDebits)
    {
        var (credit, debit) = (HasTwoAmounts ? MoneyOf(In) : IsIncoming == false ? null : MoneyOf(Amount), Debit);
        if (credit is null && debit is null)
        {
            // A balance carried forward has no amount, but a payment must have one.
            return Reference.Length + Digits(Number).Length + Digits(PayerNumber).Length == 0 ? Money.Zero
                : throw Error(StatementFault.AmountWrong, HasTwoAmounts ? In : Amount);
        }

        return !HasTwoAmounts && layout.Has(Side) && IsIncoming is null ? throw Error(StatementFault.AmountWrong, Side)
            : (credit ?? Money.Zero) + (signedDebits ? debit ?? Money.Zero : -(debit ?? Money.Zero));
    }

    private Money? MoneyOf(StatementField field)
    {
        if (!layout.Has(field))
        {
            return null;
        }

        if (!layout.Headings[ColumnOf(field)].TryRead(Cell(field), out var yuan))
        {
            throw Error(StatementFault.AmountWrong, field);
        }

        if (yuan is not { } value)
        {
            return null;
        }

        var isWholeFen = decimal.Round(value, 2) == value;
        if (!isWholeFen)
        {
            throw Error(StatementFault.AmountWrong, field);
        }

        return new Money((long)(value * 100));
    }

    /// <summary>Returns the field's first filled column, else its first column, else -1.</summary>
    private int ColumnOf(StatementField field) => layout[field].FirstOrDefault(at => row[at].Text.Length > 0, layout[field].FirstOrDefault(-1));

    private SourceCell Cell(StatementField field) => row[ColumnOf(field)];

    private string Digits(StatementField field) => CellText.Heading(Cell(field).Text).Replace("-", "", StringComparison.Ordinal);

    private static bool? DirectionOf(string text) => CellText.Heading(text).Replace('帐', '账') switch
    {
        "贷" or "贷方" or "贷记" or "收" or "收入" or "来账" or "转入" or "入账" or "进" or "C" or "+" => true,
        "借" or "借方" or "借记" or "支" or "支出" or "往账" or "转出" or "出账" or "出" or "付" or "D" or "-" => false,
        _ => null,
    };

    [GeneratedRegex("[合总小累共]计|笔数|汇总|总(?:收入|支出|金?额)|^(?:#|本页|注:|备注:|说明|制表|打印|导出|以上|温馨|期[初末]|承前|Total)|[一-龥][。.]$")]
    private static partial Regex SummaryPattern();

    /// <summary>
    /// Matches the currency values accepted as renminbi. Any numeric code is accepted, because banks' own currency
    /// codes cannot be interpreted.
    /// </summary>
    [GeneratedRegex("人民币|CNY|RMB|^[-0-9元]*$", RegexOptions.IgnoreCase)]
    private static partial Regex Renminbi();

    [GeneratedRegex(@"^(?:\d(?:\.\d+)?[Ee]\+?\d{1,2}|\d{1,3}(?:,\d{3})+(?:\.\d*)?|\d+\.\d*)$")]
    private static partial Regex NumberFormatPattern();
}

/// <summary>
/// Thrown to reject a bank statement. Identifies the invalid cell, or the whole row if the column is negative.
/// </summary>
internal sealed class StatementException(StatementFault fault, string? sheet, SourceRow row, int column = -1) : Exception
{
    public ReadStatement Result => new(null, fault, row.Number, column < 0 ? null : string.Concat(row[column].Text.EnumerateRunes().Take(100)))
    {
        Sheet = sheet,
        Cell = column < 0 ? null : row.Address(column),
    };
}
