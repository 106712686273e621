using Actors.Spreadsheets;
using SpreadCheetah;
using SpreadCheetah.Styling;
using SpreadCheetah.Worksheets;

namespace Actors.Api.Tallying.Attendees;

/// <summary>Writes a register as a workbook: a row for each person, a column for each date, and the totals.</summary>
internal sealed class RegisterWorkbook(Register register, DateTimeOffset now, Language language)
{
    /// <summary>Three years of days. A spreadsheet has at most 16,384 columns.</summary>
    internal const int MaxDates = 1_100;

    /// <summary>This fits 100,000 people on 20 dates.</summary>
    private const long MaxCells = 2_000_000;

    /// <summary>Too large a table keeps its people and their totals, and says why it has no dates.</summary>
    private bool IsTooLarge =>
        register.Dates.Count > MaxDates || (long)register.Dates.Count * register.People.Count > MaxCells;

    private IReadOnlyList<AttendanceDate> Dates => IsTooLarge ? [] : register.Dates;

    private EntryRules Rules => register.Rules.EntryRules;

    public Task WriteAsync(Stream output, CancellationToken cancellationToken) =>
        Workbook.WriteAsync(output, book => FillAsync(book, cancellationToken), complete: null, cancellationToken);

    private async Task FillAsync(Spreadsheet book, CancellationToken cancellationToken)
    {
        var text = book.AddStyle(Workbook.TextStyle);
        var title = book.AddStyle(new Style { Font = { Bold = true }, Format = Workbook.TextStyle.Format });
        string[] header =
        [
            language.L("Name"),
            language.L("Email"),
            language.L("Ticket number"),
            language.L("Ticket type"),
            language.L("Dates attended"),
            .. Dates.Select(FormatDate),
        ];
        var sheet = new WorksheetOptions { FrozenRows = 1, FrozenColumns = 1 };
        foreach (var column in Enumerable.Range(1, header.Length))
        {
            sheet.Column(column).Width = column <= 2 ? 28 : 23;
        }

        await book.StartWorksheetAsync(SheetNames.Create(language.P("noun", "Register")), sheet, cancellationToken);
        await book.AddRowAsync(
            Array.ConvertAll(header, name => Workbook.CreateTextCell(name, title)),
            cancellationToken
        );

        var statusCells = Dates.Select(date => CreateStatusCells(date, text)).ToList();
        foreach (var person in Register.SortBySurname(register.People))
        {
            var types = person.Tickets.Select(ticket => ticket.Type).OfType<string>();
            Cell[] row =
            [
                Workbook.CreateTextCell(
                    RegisterTexts.GetName(language, person.Main.Name, person.Main.HasBuyerName),
                    text
                ),
                Workbook.CreateTextCell(person.Main.Recipient, text),
                Workbook.CreateTextCell(Join(person.Tickets.Select(ticket => ticket.Reference)), text),
                Workbook.CreateTextCell(Join(types.Select(type => AdmissionTexts.GetTypeName(Rules, type))), text),
                new(person.GetCountedDates(Rules.Event).Count()),
                .. Dates.Select((date, index) => statusCells[index][register.GetStatus(person, date)]),
            ];
            await book.AddRowAsync(row, cancellationToken);
        }

        Cell[] totals =
        [
            Workbook.CreateTextCell(language.L("Total"), title),
            default,
            default,
            default,
            new(register.People.Sum(person => person.GetCountedDates(Rules.Event).Count())),
            .. Dates.Select(date => new Cell(register.CountArrived(date))),
        ];
        await book.AddRowAsync(totals, cancellationToken);
        foreach (var note in ListNotes())
        {
            await book.AddRowAsync(new[] { Workbook.CreateTextCell(note, text) }, cancellationToken);
        }
    }

    private static string Join(IEnumerable<string> values) =>
        string.Join(", ", values.Where(value => value.Length > 0).Distinct().Order(StringComparer.Ordinal));

    private Dictionary<RegisterStatus, Cell> CreateStatusCells(AttendanceDate date, StyleId style)
    {
        var hasBegun = register.Rules.HasBegun(date, now);
        return Enum.GetValues<RegisterStatus>()
            .ToDictionary(
                status => status,
                status =>
                    RegisterTexts.GetStatus(language, status, hasBegun) is { Length: > 0 } label
                        ? Workbook.CreateTextCell(label, style)
                        : default
            );
    }

    private string FormatDate(AttendanceDate date) =>
        date.Session is { } session
            ? SessionTexts.FormatCell(session, TimeZones.Find(Rules.Event.TimeZone))
            : AttendeeQuery.FormatDay(date.Day);

    private IEnumerable<string> ListNotes()
    {
        if (register.CompleteFrom is { } completeFrom)
        {
            yield return RegisterTexts.ExplainDeletedScans(language, completeFrom);
        }

        if (IsTooLarge)
        {
            yield return language.L("There are too many dates to list. Choose a shorter period to see each of them.");
        }

        if (register.People.Count(person => person.IsUnidentified) is > 0 and var count)
        {
            yield return RegisterTexts.ExplainUnidentified(language, count);
        }
    }
}
