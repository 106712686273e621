using Actors.Importing;

namespace Actors.Permits;

/// <summary>Reads the dates and numbers of a list of permits with the readers that all imports share.</summary>
public static class PermitCells
{
    /// <summary>How far ahead a permit's last day can be if its year has two digits.</summary>
    private const int MaxYearsAhead = 50;

    private static readonly ImportField[] s_dates = [PermitColumns.BirthDate, PermitColumns.Starts, PermitColumns.Ends];

    /// <summary>Returns every permit number that a file can mean, whatever the answers to its questions.</summary>
    public static IEnumerable<long> ListNumbers(ImportTable table) =>
        table
            .Rows.Select(row => FormattedNumbers.Unformat(table.GetCell(row, PermitColumns.Number)))
            .Select(PermitRequestRules.ParseNumber)
            .OfType<long>();

    /// <inheritdoc cref="CellFormats.Resolve"/>
    internal static ImportTable Resolve(ImportTable table, IReadOnlyList<KnownPermit> stored, QuestionList questions)
    {
        return new CellFormats(table, questions, ListStored).Resolve();

        // A number that is no permit number is stored as the first part of the reference.
        IEnumerable<string> ListStored(ImportField field)
        {
            if (field == PermitColumns.Siret)
            {
                return stored.Select(permit => permit.Entry.Siret ?? "");
            }

            var references = stored.SelectMany(permit => (permit.Entry.Reference ?? "").Split(" · "));
            return field == PermitColumns.Number
                ? references.Concat(stored.Select(permit => $"{permit.Number}"))
                : references;
        }
    }

    internal static WrittenDate ReadDate(ImportTable table, SheetRow row, ImportField field, DateOnly today)
    {
        var yearsAhead = field.IsEnd ? MaxYearsAhead : PermitRequestRules.UsualYearsAhead;
        var latest = field == PermitColumns.BirthDate ? today : new DateOnly(today.Year + yearsAhead, 12, 31);
        return table.ReadDate(row, field, latest);
    }

    /// <summary>Returns why one of a row's dates cannot be read, or null. Such a date must not count as empty.</summary>
    internal static ImportProblem? FindDateProblem(ImportTable table, SheetRow row, DateOnly today)
    {
        var problem = s_dates
            .Select(field => ReadDate(table, row, field, today).Fault.ToProblem(table.GetCell(row, field)))
            .FirstOrDefault(found => found is not null);
        return problem is { Code: DateFaults.InvalidCode } ? problem with { Code = "invalid" } : problem;
    }
}
