using Actors.Spreadsheets;
using SpreadCheetah;
using SpreadCheetah.Styling;
using SpreadCheetah.Worksheets;

namespace Actors.Api.Meetings;

/// <summary>Writes the meetings of a period that are over: a sheet of totals, and one with a row for each.</summary>
internal sealed class OutcomeWorkbook(
    IReadOnlyList<Appointment> meetings,
    OutcomeCounts counts,
    MeetingFilter filter,
    Language language,
    TimeZoneInfo zone
)
{
    private const int ColumnWidth = 26;

    public Task WriteAsync(Stream output, CancellationToken cancellationToken) =>
        Workbook.WriteAsync(
            output,
            async book =>
            {
                var styles = new Styles(book);
                await WriteSheetAsync(book, language.L("Totals"), ListTotals(styles), cancellationToken);
                await WriteSheetAsync(book, language.L("Meetings"), ListMeetings(styles), cancellationToken);
            },
            complete: null,
            cancellationToken
        );

    private static async Task WriteSheetAsync(
        Spreadsheet book,
        string name,
        IEnumerable<Cell[]> rows,
        CancellationToken cancellationToken
    )
    {
        await book.StartWorksheetAsync(
            name,
            new WorksheetOptions { DefaultColumnWidth = ColumnWidth },
            cancellationToken
        );
        foreach (var row in rows)
        {
            await book.AddRowAsync(row, cancellationToken);
        }
    }

    private IEnumerable<Cell[]> ListTotals(Styles styles)
    {
        yield return [styles.Title(language.P("period", "From")), styles.Day(filter.From)];
        yield return [styles.Title(language.P("period", "To")), styles.Day(filter.To)];
        yield return [styles.Title(language.L("Time zone")), styles.Text(zone.Id)];
        foreach (var note in OutcomeNotes.List(counts, language))
        {
            yield return [styles.Text(note)];
        }

        if (meetings.Any(row => SampleIds.IsSample(row.Meeting.Slug)))
        {
            yield return [styles.Text(language.L("The totals leave out sample meetings."))];
        }

        yield return [];
        yield return [styles.Title(language.P("meeting", "Outcome")), styles.Title(language.L("Meetings"))];

        MeetingOutcome[] outcomes = filter.Outcome is { } only ? [only] : Enum.GetValues<MeetingOutcome>();
        foreach (var outcome in outcomes)
        {
            yield return [styles.Text(language.TranslatePlain(outcome.GetLabel())), new(counts.ByOutcome[outcome])];
        }

        yield return [styles.Title(language.L("Total")), new(outcomes.Sum(outcome => counts.ByOutcome[outcome]))];
    }

    private IEnumerable<Cell[]> ListMeetings(Styles styles)
    {
        string[] titles =
        [
            language.L("Start"),
            language.L("Subject"),
            language.P("meeting", "Guest"),
            language.L("Host"),
            language.P("meeting", "Outcome"),
            language.L("Guest waited from"),
            language.L("Guest waited until"),
        ];
        yield return [.. titles.Select(styles.Title)];
        foreach (var row in meetings)
        {
            yield return
            [
                styles.Time(row.Meeting.Start, zone),
                styles.Text(row.Meeting.Name),
                styles.Text(row.GuestNames),
                styles.Text(row.HostNames),
                styles.Text(language.TranslatePlain(row.Meeting.Outcome!.Value.GetLabel())),
                styles.Time(row.GuestWait?.From, zone),
                styles.Time(row.GuestWait?.Until, zone),
            ];
        }
    }

    private sealed class Styles(Spreadsheet book)
    {
        private readonly StyleId _text = book.AddStyle(Workbook.TextStyle);
        private readonly StyleId _bold = book.AddStyle(new Style { Font = { Bold = true } });
        private readonly StyleId _day = book.AddStyle(
            new Style { Format = NumberFormat.Standard(StandardNumberFormat.ShortDate) }
        );
        private readonly StyleId _time = book.AddStyle(
            new Style { Format = NumberFormat.Standard(StandardNumberFormat.DateAndTime) }
        );

        public Cell Title(string title) => Workbook.CreateTextCell(title, _bold);

        public Cell Text(string text) => Workbook.CreateTextCell(text, _text);

        public Cell Day(DateOnly? day) => new(day?.ToDateTime(default), _day);

        public Cell Time(DateTimeOffset? time, TimeZoneInfo zone) =>
            new(time is { } known ? zone.ToLocalTime(known) : (DateTime?)null, _time);
    }
}
