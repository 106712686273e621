using Actors.Importing;

namespace Actors.Permits;

/// <summary>The columns of a list of permits that hold the office's own details.</summary>
public static class DetailColumns
{
    internal const string Prefix = "details.";

    public static ImportField ToField(OfficeDetail detail) =>
        new(Prefix + detail.Id, Verbatim(detail.Name), detail.Id) { CanBeEmptied = true };

    /// <summary>Maps each column that the user keeps to the detail that its header names, which may be new.</summary>
    /// <returns>The table to plan, and the details that the office has after the import.</returns>
    public static (ImportTable Table, ImmutableArray<OfficeDetail> Details) MapKept(
        ImportTable table,
        ImmutableArray<OfficeDetail> details
    )
    {
        // A detail can be removed while a preview is open.
        var removed = ListFields(table).ExceptBy(details.Select(detail => detail.Id), GetId, StringComparer.Ordinal);
        table = table with { Columns = table.Columns.RemoveRange(removed) };
        foreach (var column in table.MetadataColumns.Except([0, .. table.Columns.Values]))
        {
            var name = string.Join(
                ' ',
                table.Headers[column - 1].Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)
            );
            var detail = details.FirstOrDefault(known => NameKey.AreSame(known.Name, name))
                ?? details.FirstOrDefault(known => known.Id == OfficeDetails.CreateId(name));
            if (detail is null || ListFields(table).Select(GetId).Contains(detail.Id, StringComparer.Ordinal))
            {
                detail = OfficeDetails.Create(name, details);
                details = details.Add(detail);
            }

            table = table with { Columns = table.Columns.Add(ToField(detail), column) };
        }

        return (table, details);
    }

    /// <summary>Unmaps the details, so that a column such as "Cancelled" raises its question even if kept.</summary>
    internal static ImportTable Unmap(ImportTable table) =>
        table with
        {
            Columns = table.Columns.RemoveRange(ListFields(table)),
        };

    internal static Dictionary<string, string> Read(ImportTable table, SheetRow row) =>
        ListFields(table).ToDictionary(GetId, field => table.GetCell(row, field), StringComparer.Ordinal);

    internal static IEnumerable<ImportChange> ListChanges(ImportTable table, PermitEntry old, PermitEntry entry) =>
        ListFields(table)
            .OrderBy(field => table.Columns[field])
            .Select(field => new ImportChange(field.Label, GetValue(old, field), GetValue(entry, field)))
            .Where(change => change.Old != change.New);

    private static IEnumerable<ImportField> ListFields(ImportTable table) =>
        table
            .Columns.Where(pair => pair.Value > 0 && pair.Key.Name.StartsWith(Prefix, StringComparison.Ordinal))
            .Select(pair => pair.Key);

    private static string GetId(ImportField field) => field.Name[Prefix.Length..];

    private static string GetValue(PermitEntry entry, ImportField field) => entry.Details?.Find(GetId(field)) ?? "";
}
