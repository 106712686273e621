using System.Text.RegularExpressions;

namespace Actors.Importing;

/// <summary>Finds the errors of formulas, such as #N/A, which are neither a value nor an emptied cell.</summary>
public static partial class CellErrors
{
    public static bool IsError(string cell) => cell is ['#', ..] && ErrorRegex().IsMatch(cell);

    /// <summary>Returns the refusal of a row that has an error in an imported column, or null.</summary>
    /// <param name="except">A field whose errors the caller asks about.</param>
    public static ImportProblem? Find(ImportTable table, SheetRow row, ImportField? except = null)
    {
        if (!row.HasNumberSign)
        {
            return null;
        }

        var column = table
            .Columns.Where(pair => pair.Key != except)
            .Select(pair => pair.Value)
            .Concat(table.MetadataColumns)
            .Order()
            .FirstOrDefault(candidate => IsError(row[candidate]));
        return column == 0
            ? null
            : new(
                "cell_error",
                Translatable(
                    "Column {column} has the spreadsheet error {error}. Correct or empty the cell.",
                    ImportTable.GetColumnName(column),
                    row[column]
                )
            );
    }

    /// <summary>A CSV file has the errors in the language of the spreadsheet that saved it.</summary>
    [GeneratedRegex(
        @"^#(N/[AD]|NV|Н/Д|[¡¿]?[\p{Lu}/0]{1,12} ?[!?])$",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture
    )]
    private static partial Regex ErrorRegex();
}
