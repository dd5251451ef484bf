namespace Trading.Evaluation.Clearing;

/// <summary>A finding of bid checking: the rule, the cell, and the expected and actual values.</summary>
/// <param name="Rule">The rule, such as <c>C1</c>.</param>
/// <param name="Case">Which kind of violation of the rule was found, such as <c>decimal</c>.</param>
/// <param name="Source">The article of law or of the standard.</param>
/// <param name="Cell">The cell in the bid's workbook, such as <c>清单与计价表!J12</c>; null if the bid lacks it.</param>
/// <param name="TenderCell">The corresponding cell in the tender's workbook, or null if there is none.</param>
/// <param name="Unit">The code of the unit works (单位工程); null for the whole bill.</param>
/// <param name="Subject">The code or name of the affected item; null if the cell is sufficient.</param>
/// <param name="Correction">The corrected value. It is reported, never written into the bid.</param>
/// <param name="Weight">
/// The monetary value of the deviation in fen, used to rank findings. It is null if the finding has no monetary value.
/// </param>
public sealed record Finding(
    string Rule,
    string Case,
    Severity Severity,
    string Source,
    string? Cell,
    string? TenderCell,
    string? Unit,
    string? Subject,
    string? Expected,
    string? Found,
    string? Correction,
    Money? Weight,
    string Zh,
    string En)
{
    /// <summary>
    /// True if the cells may have been misread; otherwise null. The finding is then yellow, and a finding of rule R1
    /// gives the cause.
    /// </summary>
    public bool? IsUnconfirmed { get; init; }

    /// <summary>
    /// Whether this finding only says that something could not be checked, rather than that the bid is wrong. Such
    /// findings have the rule id R1.
    /// </summary>
    public bool IsReadingProblem() => Rule == "R1";

    /// <summary>
    /// Whether this finding shows that the bill was read too unreliably to propose a corrected price.
    /// </summary>
    internal bool PreventsCorrection() => IsReadingProblem() && Case is "reading" or "total" or "row" or "fee" or "items";
}
