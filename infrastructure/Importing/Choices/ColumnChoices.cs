namespace Actors.Importing;

/// <summary>Applies the user's choices about columns to a table.</summary>
public static class ColumnChoices
{
    /// <summary>Gives a column exactly these fields. They are no longer read from other columns.</summary>
    /// <param name="isKept">Whether to store the column as an extra detail.</param>
    public static ImportTable WithUse(this ImportTable table, int column, IEnumerable<ImportField> fields, bool isKept)
    {
        var released = table.Columns.Where(pair => pair.Value == column).Select(pair => pair.Key);
        return table with
        {
            Columns = table
                .Columns.SetItems(released.Select(field => KeyValuePair.Create(field, 0)))
                .SetItems(fields.Select(field => KeyValuePair.Create(field, column))),
            MetadataColumns = isKept ? table.MetadataColumns.Add(column) : table.MetadataColumns.Remove(column),
        };
    }

    /// <summary>Applies columns that were chosen for a script or an earlier file.</summary>
    /// <remarks>
    /// A proposed holder gives way to a chosen one, so that a list keeps naming the same holders. A proposed address
    /// gives way to any other use of its column.
    /// </remarks>
    /// <param name="kept">The columns to store as extra details.</param>
    public static ImmutableDictionary<ImportField, int> ApplyChosen(
        this ImportTable table,
        IReadOnlyCollection<KeyValuePair<ImportField, int>> chosen,
        IEnumerable<int> kept
    )
    {
        var choosesHolder = chosen.Any(pair => pair.Key.NamesHolder);
        var used = chosen.Select(pair => pair.Value).Concat(kept).ToHashSet();
        var withoutProposals = table.RecognisedColumns.Where(pair =>
            (choosesHolder && pair.Key.Content is FieldContent.Holder or FieldContent.HolderGivenName)
            || (pair.Key.Content is FieldContent.Email && used.Contains(table.Columns[pair.Key]))
        );
        return table.Columns.SetItems(withoutProposals).SetItems(chosen);
    }

    /// <summary>Returns whether a column holds names, or something that can stand in for them.</summary>
    public static bool IdentifiesRows(this ImportTable table, ImportField name) =>
        table.Columns.Any(pair => pair.Value > 0 && Identifies(pair.Key, name));

    /// <summary>Keeps what the user chose before selecting another header line or sheet of the same file.</summary>
    /// <param name="name">The field that rows need, unless another one identifies them.</param>
    public static ImportTable WithChoicesOf(this ImportTable table, ImportTable former, ImportField name)
    {
        var isSameSheet = table.Sheet == former.Sheet;
        var hasSameHeaders =
            table.HeaderLine > 0 && table.Headers.SequenceEqual(former.Headers, StringComparer.Ordinal);
        if (!isSameSheet && !hasSameHeaders)
        {
            return table;
        }

        var chosen = former.Columns.ToLookup(pair => pair.Value, pair => pair.Key);
        var detected = former.DetectedColumns.ToLookup(pair => pair.Value, pair => pair.Key);
        var lacksNames = !table.IdentifiesRows(name);
        foreach (var column in Enumerable.Range(1, table.Headers.Length))
        {
            var isKept = former.MetadataColumns.Contains(column);
            var isChanged = isKept || !chosen[column].ToHashSet().SetEquals(detected[column]);
            if (isChanged || (lacksNames && chosen[column].Any(field => Identifies(field, name))))
            {
                table = table.WithUse(column, chosen[column], isKept);
            }
        }

        table = table with
        {
            LeftOut = former.LeftOut?.Column <= table.Headers.Length ? former.LeftOut : table.LeftOut,
            RevokeCancelled = former.RevokeCancelled,
            OfflineGuessableBarcodes = former.OfflineGuessableBarcodes,
        };

        // Answers can be about single rows, and another sheet has other rows.
        return isSameSheet
            ? table with
            {
                Answers = table.Answers.SetItems(former.Answers),
                Dates = former.Dates is DateOrder.Unknown ? table.Dates : former.Dates,
            }
            : table;
    }

    private static bool Identifies(ImportField field, ImportField name) =>
        field == name
        || field.IsSecret
        || field.ReplacesName
        || (field.IsPartOfName && name.Content is FieldContent.Name);
}
