using Faultline.Checking.Verdicts;
using Faultline.Workbench.Comparisons;

namespace Faultline.Workbench.Studies;

/// <summary>A comparison in words: what the terminal and the page show of it.</summary>
/// <param name="Title">What is compared.</param>
/// <param name="Sentence">What all variants have in common, without a full stop.</param>
/// <param name="Conditions">The settings, without a full stop.</param>
/// <param name="Tables">The results.</param>
public sealed record Study(string Title, string Sentence, string Conditions, IReadOnlyList<StudyTable> Tables)
{
    /// <summary>Explanations of the terms in the tables, without full stops.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>One sentence for each guarantee that did not hold.</summary>
    public IReadOnlyList<string> Findings { get; init; } = [];

    /// <summary>Recommendations, derived from rules.</summary>
    public IReadOnlyList<Advice> Advice { get; init; } = [];
}

/// <summary>A table of results.</summary>
/// <param name="Columns">The names of the columns, starting with that of the names of the rows.</param>
/// <param name="Rows">The rows.</param>
public sealed record StudyTable(IReadOnlyList<string> Columns, IReadOnlyList<StudyRow> Rows)
{
    /// <summary>Creates a table with a column for each variant.</summary>
    /// <typeparam name="T">The type of a variant's results.</typeparam>
    /// <param name="variants">The variants.</param>
    /// <param name="name">Gets the name of a variant.</param>
    /// <param name="rows">The rows: a name, and what to say of each variant; nothing for a heading.</param>
    /// <returns>The table.</returns>
    public static StudyTable Of<T>(
        IReadOnlyList<T> variants, Func<T, string> name, IEnumerable<(string Name, Func<T, string> Cell)> rows) => new(
        ["", .. variants.Select(name)],
        [.. rows.Select(row => new StudyRow(row.Name, [.. variants.Select(one => new StudyCell(row.Cell(one)))]))]);

    /// <summary>Whether all cells of a column are numbers, which are aligned to the right.</summary>
    /// <param name="column">The number of the column, from 1.</param>
    /// <returns>True if each begins with a digit.</returns>
    public bool IsNumeric(int column) => Rows.All(row => row.Cells[column - 1].Text is [>= '0' and <= '9', ..]);
}

/// <summary>A row of results.</summary>
/// <param name="Name">The name. A row that explains the one above it begins with a space.</param>
/// <param name="Cells">A cell for each further column.</param>
public sealed record StudyRow(string Name, IReadOnlyList<StudyCell> Cells)
{
    /// <summary>Whether it is a heading for the rows below it.</summary>
    public bool IsHeading => Cells.All(static cell => cell.Text.Length == 0);
}

/// <summary>A result.</summary>
/// <param name="Text">The result in words.</param>
/// <param name="Verdict">The verdict that it states; null for none.</param>
/// <param name="Share">The share that it states, 0 to 1, for a bar; null for none.</param>
public readonly record struct StudyCell(string Text, Verdict? Verdict = null, double? Share = null);
