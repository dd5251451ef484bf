using System.Collections.Immutable;

namespace Trading.Evaluation.Bills;

/// <summary>Repeats the value of a merged range in each of its rows. A spreadsheet stores it only in the first cell.</summary>
internal sealed class MergedCellFiller(IEnumerable<MergedCells> ranges)
{
    private readonly ImmutableArray<MergedCells> _ranges =
    [
        .. ranges.Where(range => range.Left is > 0 and <= WorksheetRowReader.MaxColumns).OrderBy(range => range.Top)
    ];
    private readonly List<(MergedCells Range, SheetCell Cell)> _open = [];
    private readonly MergedCells?[] _merged = new MergedCells?[WorksheetRowReader.MaxColumns + 1];
    private int _next;
    private bool _isMarked;

    /// <summary>The merged range that covers a column of the current row, or null.</summary>
    public MergedCells? this[int column] => _merged[column];

    /// <summary>Fills the current row's merged cells and returns the last column filled.</summary>
    public int Fill(WorksheetRowReader row, SheetCell[] cells)
    {
        if (_isMarked)
        {
            Array.Clear(_merged);
            _isMarked = false;
        }

        for (; _next < _ranges.Length && _ranges[_next].Top <= row.Row; _next++)
        {
            var range = _ranges[_next];
            if (range.Bottom >= row.Row && (range.Bottom > range.Top || range.Right > range.Left))
            {
                var first = range.Top == row.Row ? row[range.Left] : default;
                var text = row.Text(range.Left).ToString();
                _open.Add((range, first with { Shared = text, From = 0, Length = text.Length }));
            }
        }

        var last = 0;
        _open.RemoveAll(one => one.Range.Bottom < row.Row);
        if (_ranges.Length > WorksheetRowReader.MaxMerged && _open.Count > WorksheetRowReader.MaxColumns)
        {
            throw new InvalidDataException("Merged ranges overlap.");
        }

        foreach (var (range, cell) in _open)
        {
            _isMarked = true;
            for (var column = range.Left; column <= Math.Min(range.Right, WorksheetRowReader.MaxColumns); column++)
            {
                _merged[column] = range;
                if (column == range.Left && row.Row > range.Top && cells[column].Length == 0 && cell.Length > 0)
                {
                    (cells[column], last) = (cell, Math.Max(last, column));
                }
            }
        }

        return last;
    }
}
