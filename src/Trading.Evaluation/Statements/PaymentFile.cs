using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using Trading.Evaluation.Tables;

namespace Trading.Evaluation.Statements;

/// <summary>An instruction to the bank to make one payment.</summary>
/// <param name="Reference">The reference by which the payment is later matched in the bank statement.</param>
public sealed record PaymentOrder(BankAccount To, Money Amount, string Purpose, string Reference);

/// <summary>The content of a column in a payment file.</summary>
public enum PaymentField
{
    /// <summary>An empty column, whose value the bank derives from the account.</summary>
    None,
    PayerBank,
    PayerAccount,
    PayerName,
    PayeeBank,
    PayeeAccount,
    PayeeName,
    Amount,
    Purpose,
    Reference,
    PurposeWithReference,

    /// <summary>The transfer type: <c>I</c> within the same bank, <c>D</c> to another bank.</summary>
    Within,
}

/// <summary>A column's heading and content.</summary>
public sealed record PaymentColumn(string Heading, PaymentField Field);

/// <summary>
/// A bank's batch payment format (批量支付文件), loaded from <c>Statements/payments</c>. Account numbers are written as text, so that spreadsheets do not
/// truncate them.
/// </summary>
public sealed record PaymentFile(string Id, string Zh, string En, ImmutableArray<PaymentColumn> Columns)
{
    private static readonly JsonSerializerOptions Options = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower, RespectRequiredConstructorParameters = true,
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.SnakeCaseLower, allowIntegerValues: false) },
    };

    /// <summary>All built-in formats, ordered by name.</summary>
    public static ImmutableArray<PaymentFile> All { get; } =
    [
        .. typeof(PaymentFile).Assembly
            .GetManifestResourceNames()
            .Where(name => name.StartsWith("payments/", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal)
            .Select(Read),
    ];

    /// <summary>Returns the format with this id, or null.</summary>
    public static PaymentFile? Find(string? id) => All.FirstOrDefault(one => one.Id == id);

    public TableFile Write(string name, BankAccount payer, IEnumerable<PaymentOrder> orders) => new(
        name,
        [.. Columns.Select(column => column.Heading)],
        [
            .. orders.Select(order =>
                (IReadOnlyList<object?>)[.. Columns.Select(column => Value(column.Field, payer, order))])
        ]);

    private static object? Value(PaymentField field, BankAccount payer, PaymentOrder order) => field switch
    {
        PaymentField.PayerBank => payer.Bank,
        PaymentField.PayerAccount => payer.Number,
        PaymentField.PayerName => payer.Name,
        PaymentField.PayeeBank => order.To.Bank,
        PaymentField.PayeeAccount => order.To.Number,
        PaymentField.PayeeName => order.To.Name,
        PaymentField.Amount => order.Amount,
        PaymentField.Purpose => order.Purpose,
        PaymentField.Reference => order.Reference,
        PaymentField.PurposeWithReference => $"{order.Purpose} {order.Reference}",
        PaymentField.Within => IsSameBank(payer.Bank, order.To.Bank) ? "I" : "D",
        _ => null,
    };

    /// <summary>
    /// Whether two branch names begin with the same bank's name, such as China Construction Bank (中国建设银行股份有限公司…支行).
    /// </summary>
    private static bool IsSameBank(string? one, string? other) =>
        one?.IndexOf("银行", StringComparison.Ordinal) is > 0 and var end && other?.StartsWith(one[..(end + 2)], StringComparison.Ordinal) == true;

    private static PaymentFile Read(string resource)
    {
        using var json = typeof(PaymentFile).Assembly.GetManifestResourceStream(resource)!;
        return JsonSerializer.Deserialize<PaymentFile>(json, Options)!;
    }
}
