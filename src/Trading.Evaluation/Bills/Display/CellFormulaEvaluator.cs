using System.Globalization;
using System.Text.RegularExpressions;

namespace Trading.Evaluation.Bills.Display;

/// <summary>
/// Calculates one formula from the stored values of the cells that it names. The result is NaN for anything but
/// arithmetic, comparisons and <see cref="SpreadsheetFunctions"/>.
/// </summary>
internal sealed partial class CellFormulaEvaluator(FormulaAudit cells, CellPlace at, CellFormula formula)
{
    private const int MaxDepth = 32;

    private static readonly string[][] OperatorsByPrecedence =
        [["<=", ">=", "<>", "=", "<", ">"], ["+", "-"], ["*", "/"], ["^"]];

    private readonly string _text = formula.Text;
    private int _position;
    private int _depth;
    private bool _hasFailed;

    public double Evaluate()
    {
        Take("=");
        var value = Expression(0);
        return _hasFailed || _position < _text.Length ? double.NaN : value;
    }

    private double Expression(int level)
    {
        if (level == OperatorsByPrecedence.Length)
        {
            var operand = ++_depth > MaxDepth ? Fail() : Operand();
            _depth--;
            return Take("%") ? operand / 100 : operand;
        }

        var value = Expression(level + 1);
        while (_position < _text.Length && Array.Find(OperatorsByPrecedence[level], Take) is { } symbol)
        {
            value = SpreadsheetFunctions.Operate(symbol, value, Expression(level + 1));
        }

        return value;
    }

    private double Operand()
    {
        if (Take("-") || Take("+"))
        {
            return (_text[_position - 1] == '-' ? -1 : 1) * Expression(OperatorsByPrecedence.Length);
        }

        if (Take("("))
        {
            var inner = Expression(0);
            return Take(")") ? inner : Fail();
        }

        if (Take(Reference()) is { } reference)
        {
            return Read(reference, function: null) is [var only] ? only ?? 0 : Fail();
        }

        if (Take(Function()) is { } function)
        {
            return Call(function.Value[..^1].ToUpperInvariant());
        }

        // Formulas use the empty text for a blank cell.
        if (Take("\"\""))
        {
            return 0;
        }

        return Take(Number()) is { } number ? double.Parse(number.ValueSpan, CultureInfo.InvariantCulture) : Fail();
    }

    private double Call(string function)
    {
        var arguments = new List<double?[]>();
        do
        {
            var reference = Reference().Match(_text, _position);
            var isRange = reference.Success && _text.AsSpan(_position + reference.Length) is [',' or ')', ..]
                && SpreadsheetFunctions.TakesRanges(function);
            _position += isRange ? reference.Length : 0;
            arguments.Add(isRange ? Read(reference, function) : [Expression(0)]);
        }
        while (Take(","));
        return Take(")") ? SpreadsheetFunctions.Call(function, arguments) : Fail();
    }

    private double?[] Read(Match reference, string? function)
    {
        var (rows, columns) = (reference.Groups["row"].Captures, reference.Groups["column"].Captures);
        var range = new MergedCells(Row(rows[0]), Column(columns[0]), Row(rows[^1]), Column(columns[^1]));
        var sheet = reference.Groups["sheet"] is { Success: true } name ? cells.SheetNamed(name.Value) : at.Sheet;
        return cells.Read(sheet, range, function) ?? [Fail()];

        int Row(Capture row) => int.Parse(row.ValueSpan.TrimStart('$'), CultureInfo.InvariantCulture)
            + (row.ValueSpan[0] == '$' ? 0 : at.Row - formula.Row);

        int Column(Capture column) => WorksheetRowReader.Column(column.ValueSpan.TrimStart('$'))
            + (column.ValueSpan[0] == '$' ? 0 : at.Column - formula.Column);
    }

    private bool Take(string symbol)
    {
        while (_position < _text.Length && char.IsWhiteSpace(_text[_position]))
        {
            _position++;
        }

        var isNext = _text.AsSpan(_position).StartsWith(symbol, StringComparison.Ordinal);
        _position += isNext ? symbol.Length : 0;
        return isNext;
    }

    private Match? Take(Regex token)
    {
        var match = token.Match(_text, _position);
        _position += match.Length;
        return match.Success ? match : null;
    }

    private double Fail()
    {
        (_hasFailed, _position) = (true, _text.Length);
        return double.NaN;
    }

    [GeneratedRegex(@"\G(?:'(?<sheet>[^']+)'!|(?<sheet>[\w.]+)!)?"
        + @"(?::?(?<column>\$?[A-Z]{1,3})(?<row>\$?[0-9]{1,7})(?![\w(])){1,2}")]
    private static partial Regex Reference();

    [GeneratedRegex(@"\G[A-Za-z]+\(")]
    private static partial Regex Function();

    [GeneratedRegex(@"\G(?:[0-9]+\.?[0-9]*|\.[0-9]+)(?:[Ee][-+]?[0-9]{1,3})?")]
    private static partial Regex Number();
}
