using System.Text.RegularExpressions;

namespace Trading.Evaluation.Bills.Forms;

/// <summary>
/// Uses the serial numbers of a bill's rows to tell items from fees and division headings. Prices are ignored, so that
/// the tender's unpriced bill and the bidders' priced bills yield the same items.
/// </summary>
internal sealed partial class ListNumbering
{
    private const int MaxNameLength = 30;

    private decimal _lastSerial;
    private bool _isNumbered;
    private bool _followsQuantity;

    /// <summary>Whether a total or subtotal row has been read, and no item row since then.</summary>
    public bool IsBelowSum { get; private set; }

    public void NoteItem(FormRow row)
    {
        (_lastSerial, IsBelowSum, _followsQuantity) = (Serial(row), false, row.IsFilled(BillColumnRole.Quantity));
        _isNumbered |= _lastSerial > 0;
    }

    public void NoteSum() => (_lastSerial, IsBelowSum) = (0, true);

    public void NoteDivision() => _lastSerial = 0;

    public bool Continues(FormRow row) => _lastSerial > 0 && Serial(row) == _lastSerial + 1;

    /// <summary>
    /// Whether a row in a numbered list has no serial number of its own. Such a row is typically one component of an
    /// item that is supplied as a set.
    /// </summary>
    public bool IsUnnumbered(FormRow row) => _isNumbered && (!row.IsFigure(BillColumnRole.Serial) || row.IsInherited(BillColumnRole.Serial));

    /// <summary>
    /// Whether a row counts as a bill item although it has no unit or quantity. In a numbered list, it must have the
    /// next serial number. In an unnumbered list, it must have an item description.
    /// </summary>
    public bool IsBareItem(FormRow row, BillText name) => name.Text.Length is > 0 and <= MaxNameLength && !row.IsInherited(BillColumnRole.Name)
        && (row.Headings!.Has(BillColumnRole.Serial)
            ? Continues(row)
            : _followsQuantity
                && !IsBelowSum
                && !row.Headings.Has(BillColumnRole.Code)
                && row.IsFilled(BillColumnRole.Feature))
        && CellText.Heading(name.Text) is var label && !NoItem().IsMatch(label) && !RowLabelClassifier.Surcharge().IsMatch(label);

    /// <summary>
    /// Whether a row is a fee, even though it has a unit or quantity like an item. Only rows that follow a total or
    /// subtotal, with no item in between, can be fees.
    /// </summary>
    public bool IsFee(FormRow row, BillText name) => IsBelowSum && _isNumbered && !row.IsFilled(BillColumnRole.Code)
        && !row.Text(BillColumnRole.Serial).Text.Any(char.IsDigit) && (name.Text.Has("费") || name.Text.Has("税"))
        && !name.Text.Has("安全") && !name.Text.Has("暂")
        && (row.Figure(row.Headings![BillColumnRole.Quantity]) <= 1 || row.Text(BillColumnRole.Unit).Text is "%" or "％" or "元");

    private static decimal Serial(FormRow row) => row.Figure(row.Headings![BillColumnRole.Serial]);

    [GeneratedRegex(@"^\(?[一二三四五六七八九十]+[、,.)]|^第|[:。…]|\.\.|(工程|部分|项目|类)$|备注|说明|直接费|税|大写|总|以[上下]")]
    private static partial Regex NoItem();
}
