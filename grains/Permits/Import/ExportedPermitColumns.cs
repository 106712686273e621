using Actors.Importing;

namespace Actors.Permits;

/// <summary>The columns that only an export of permits has, and what they mean to an import.</summary>
/// <param name="Table">The file with these columns mapped, so that they raise no questions.</param>
public sealed record ExportedPermitColumns(ImportTable Table)
{
    public static readonly ImportField Status = new("status", Translatable("Status"), "");
    public static readonly ImportField CheckCode = new("checkCode", TranslatableIn("permit", "Check code"), "");
    public static readonly ImportField CheckUrl = new("checkUrl", Translatable("Link to the public check"), "");
    public static readonly ImportField Source = new("source", Translatable("Source dossier"), "");
    public static readonly ImportField CurrentTerm = new("currentTerm", Translatable("Term in force"), "");

    internal static readonly ImportField[] All = [Status, CheckCode, CheckUrl, Source, CurrentTerm];

    private static readonly ILookup<string, PermitStatus> s_statuses = Enum.GetValues<PermitStatus>()
        .SelectMany(status => Languages.All.Select(language => (Name: language.GetStatusName(status), Status: status)))
        .ToLookup(pair => pair.Name, pair => pair.Status, StringComparer.OrdinalIgnoreCase);

    /// <summary>Returns null unless the file is an export, in any language.</summary>
    public static ExportedPermitColumns? Find(ImportTable table)
    {
        var columns = All.ToDictionary(field => field, FindColumn);
        if (columns[CheckUrl] == 0)
        {
            return null;
        }

        // Staff have typed statuses of their own, so the import must ask what they mean.
        if (table.Rows.Select(row => row[columns[Status]]).Any(text => text.Length > 0 && !s_statuses.Contains(text)))
        {
            columns[Status] = 0;
        }

        return new(table with { Columns = table.Columns.SetItems(columns) });

        int FindColumn(ImportField field) =>
            Languages.All.Max(language =>
                table.Headers.IndexOf(language.Translate(field.Label), StringComparer.Ordinal)
            ) + 1;
    }

    public IReadOnlyDictionary<int, LocalizableText> DescribeReadings() =>
        new[] { Table.Columns[Status], Table.Columns[Source] }
            .Where(column => column > 0)
            .ToDictionary(column => column, _ => Translatable("Filters rows"));

    /// <summary>Returns false for a row that staff have added to the export.</summary>
    public bool IsExported(SheetRow row) => Table.GetCell(row, CheckUrl).Length > 0;

    public bool IsFromSource(SheetRow row) => Table.GetCell(row, Source).Length > 0;

    public bool IsWithdrawn(SheetRow row) => s_statuses[Table.GetCell(row, Status)].Contains(PermitStatus.Withdrawn);
}
