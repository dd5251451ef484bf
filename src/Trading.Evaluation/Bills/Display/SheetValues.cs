using System.Runtime.InteropServices;

namespace Trading.Evaluation.Bills.Display;

/// <summary>A formula's text and the cell for which it was written, from which a shared formula is shifted.</summary>
internal sealed record CellFormula(string Text, int Row, int Column);

/// <summary>A figure in a cell. Arithmetic converts a figure that is stored as text, but a sum ignores it.</summary>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct StoredFigure(int Key, double Value, bool IsText) : IComparable<StoredFigure>
{
    public int CompareTo(StoredFigure other) => Key.CompareTo(other.Key);
}

/// <summary>The stored figures and formulas of a sheet. The limit on a workbook's unpacked size bounds them.</summary>
internal sealed class SheetValues
{
    private const int KeysPerRow = 128;

    private readonly List<StoredFigure> _figures = [];
    private readonly Dictionary<int, CellFormula> _formulas = [];
    private readonly Dictionary<string, CellFormula> _shared = [];

    /// <summary>The last row that was read. The values below it are unknown.</summary>
    public int LastRow { get; set; }

    public bool HasFormulas => _formulas.Count > 0;

    public static int KeyOf(int row, int column) => (row * KeysPerRow) + column;

    public void Add(int key, double value, bool isText) => _figures.Add(new StoredFigure(key, value, isText));

    public void AddFormula(CellFormula formula, string? sharedId)
    {
        if (sharedId is not null && formula.Text.Length > 0)
        {
            _shared[sharedId] = formula;
        }

        _formulas[KeyOf(formula.Row, formula.Column)] =
            sharedId is null ? formula : _shared.GetValueOrDefault(sharedId, formula);
    }

    public CellFormula? FormulaAt(CellPlace at) => _formulas.GetValueOrDefault(KeyOf(at.Row, at.Column));

    public StoredFigure? FigureAt(CellPlace at) =>
        _figures.BinarySearch(new StoredFigure(KeyOf(at.Row, at.Column), 0, IsText: false)) is >= 0 and var index
            ? _figures[index] : null;
}
