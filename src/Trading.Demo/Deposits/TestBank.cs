using System.Globalization;
using Trading.Evaluation;
using Trading.Evaluation.Statements;
using Trading.Evaluation.Tables;

namespace Trading.Demo.Deposits;

/// <summary>
/// A simulated bank account (测试银行) for the demo and tests. It books payments, produces statements and executes payment files. A payment to a closed
/// account bounces immediately.
/// </summary>
internal sealed class TestBank(BankAccount account, TimeProvider clock)
{
    private static readonly TimeSpan Beijing = TimeSpan.FromHours(8);

    private readonly List<IReadOnlyList<object?>> _lines = [];
    private readonly HashSet<string> _closed = [];
    private Money _balance;

    public BankAccount Account => account;

    /// <summary>
    /// Derives a distinct account number for each tender or auction, because each <c>TestBank</c> instance keeps a
    /// separate balance.
    /// </summary>
    public static string NumberFor(string subject) => string.Create(
        CultureInfo.InvariantCulture, $"990100{BitConverter.ToUInt32(Proofs.Primitives.Digest.OfUtf8(subject).AsSpan()):D10}");

    /// <summary>Closes a payee's account, so that payments to it bounce.</summary>
    public void Close(string number) => _closed.Add(number);

    /// <summary>Books a payment, negative if outgoing, and returns its serial number.</summary>
    /// <param name="at">The booking time as the statement prints it; null for the current second.</param>
    public string Book(BankAccount other, Money amount, string purpose, string? at = null)
    {
        _balance += amount;
        var serial = string.Create(CultureInfo.InvariantCulture, $"S{_lines.Count + 1:0000}");
        var time = at ?? clock.GetUtcNow().ToOffset(Beijing).ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture);
        _lines.Add(
            [
                time, amount < Money.Zero ? -amount : null, amount > Money.Zero ? amount : null, _balance, other.Name,
                other.Number, other.Bank, purpose, serial
            ]);
        return serial;
    }

    /// <summary>Returns a CSV statement of all lines since the account was opened.</summary>
    public byte[] Statement() => new TableFile("流水", ["交易时间", "支出", "收入", "余额", "对方户名", "对方账号", "对方开户行", "用途", "流水号"], _lines).ToCsv();

    /// <summary>Executes a payment file in the ICBC (工商银行) format and returns the number of payments.</summary>
    public int Pay(Stream file)
    {
        var table = TableReader.Read(file, [new("收款行名称"), new("收款账号"), new("收款账号名称"), new("金额"), new("汇款用途"), new("备注")], PaymentFileRows)
            ?? throw new InvalidDataException("This is not a payment file.");
        foreach (var row in table.Rows)
        {
            var to = new BankAccount(row["收款账号名称"], row["收款账号"], row["收款行名称"]);
            var (amount, purpose) = (Money.Parse(row["金额"]), $"{row["汇款用途"]} {row["备注"]}");
            Book(to, -amount, purpose);
            if (_closed.Contains(to.Number))
            {
                Book(to, amount, $"退汇 账户已销户 {purpose}");
            }
        }

        return table.Rows.Length;
    }

    private const int PaymentFileRows = 999;
}
