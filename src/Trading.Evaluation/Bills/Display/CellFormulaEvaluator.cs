using System.Buffers;
using System.Globalization;

namespace Trading.Evaluation.Bills.Display;

/// <summary>
/// Calculates one formula from the stored values of the cells that it names. The result is NaN for anything but
/// arithmetic, comparisons and <see cref="SpreadsheetFunctions"/>.
/// </summary>
internal sealed class CellFormulaEvaluator(FormulaAudit cells, CellPlace at, CellFormula formula)
{
    private const int MaxDepth = 32;
    private const int UnaryPrecedence = 5;

    private static readonly SearchValues<char> Delimiters = SearchValues.Create("+-*/^%<=>(),:! \n");

    private readonly string _text = formula.Text;
    private int _position;
    private int _depth;
    private bool _hasFailed;

    public double Evaluate()
    {
        Take('=');
        var value = Expression(0);
        return _hasFailed || _position < _text.Length ? double.NaN : value;
    }

    private double Expression(int outerPrecedence)
    {
        var value = ++_depth > MaxDepth ? Fail() : Operand();
        _depth--;
        value = Take('%') ? value / 100 : value;
        while (PrecedenceOf(Peek()) is var precedence && precedence > outerPrecedence)
        {
            var symbol = _text.AsSpan(_position, _text.AsSpan(_position) is ['<' or '>', '=' or '>', ..] ? 2 : 1);
            _position += symbol.Length;
            value = SpreadsheetFunctions.Operate(symbol, value, Expression(precedence));
        }

        return value;
    }

    private static int PrecedenceOf(char symbol) => symbol switch
    {
        '<' or '=' or '>' => 1,
        '+' or '-' => 2,
        '*' or '/' => 3,
        '^' => 4,
        _ => 0,
    };

    private double Operand()
    {
        switch (Peek())
        {
            case '-' or '+':
                return (_text[_position++] == '-' ? -1 : 1) * Expression(UnaryPrecedence);
            case '(':
                _position++;
                var inner = Expression(0);
                return Take(')') ? inner : Fail();
            case '"':
                _position++;
                return Take('"') ? 0 : Fail(); // Formulas use the empty text for a blank cell.
        }

        if (TakeRange() is var (sheet, range))
        {
            return cells.Read(sheet, range, function: null) is [var only] ? only ?? 0 : Fail();
        }

        var word = TakeWord();
        if (Take('('))
        {
            return Call(word.ToString().ToUpperInvariant());
        }

        return CellText.TryNumberCell(word, out var number) ? (double)number : Fail();
    }

    private double Call(string function)
    {
        var arguments = new List<double?[]>();
        do
        {
            var start = _position;
            if (SpreadsheetFunctions.TakesRanges(function) && TakeRange() is var (sheet, range) && Peek() is ',' or ')')
            {
                arguments.Add(cells.Read(sheet, range, function) ?? [Fail()]);
                continue;
            }

            _position = start;
            arguments.Add([Expression(0)]);
        }
        while (Take(','));
        return Take(')') ? SpreadsheetFunctions.Call(function, arguments) : Fail();
    }

    /// <summary>Reads a reference such as <c>'Sheet 1'!A1:$B$2</c>, if one follows.</summary>
    private (short Sheet, MergedCells Range)? TakeRange()
    {
        var (start, sheet) = (_position, at.Sheet);
        var word = TakeWord();
        if (Take('!'))
        {
            sheet = cells.SheetNamed(word.Trim('\'').ToString());
            word = TakeWord();
        }

        if (CellOf(word) is var (top, left) && (Take(':') ? CellOf(TakeWord()) : (top, left)) is var (bottom, right))
        {
            return (sheet, new MergedCells(top, left, bottom, right));
        }

        _position = start;
        return null;
    }

    private (int Row, int Column)? CellOf(ReadOnlySpan<char> word)
    {
        var digits = word.IndexOfAnyInRange('0', '9');
        if (digits < 1 || word[..digits].Trim('$') is not { Length: > 0 and <= 3 } letters
            || letters.ContainsAnyExceptInRange('A', 'Z')
            || !int.TryParse(word[digits..], CultureInfo.InvariantCulture, out var row)
            || row > WorksheetRowReader.MaxRow)
        {
            return null;
        }

        return (
            row + (word[digits - 1] == '$' ? 0 : at.Row - formula.Row),
            WorksheetRowReader.Column(letters) + (word[0] == '$' ? 0 : at.Column - formula.Column));
    }

    private ReadOnlySpan<char> TakeWord()
    {
        var isQuoted = Peek() == '\'';
        var rest = _text.AsSpan(_position);
        var end = isQuoted ? rest[1..].IndexOf('\'') + 2 : rest.IndexOfAny(Delimiters);
        var word = end < 0 ? rest : rest[..end];
        _position += word.Length;
        return word;
    }

    private char Peek()
    {
        while (_position < _text.Length && _text[_position] <= ' ')
        {
            _position++;
        }

        return _position < _text.Length ? _text[_position] : default;
    }

    private bool Take(char symbol)
    {
        var isNext = Peek() == symbol;
        _position += isNext ? 1 : 0;
        return isNext;
    }

    private double Fail()
    {
        (_hasFailed, _position) = (true, _text.Length);
        return double.NaN;
    }
}
