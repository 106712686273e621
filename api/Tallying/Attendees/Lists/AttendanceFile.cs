using Actors.Spreadsheets;
using CsvHelper;
using SpreadCheetah;
using SpreadCheetah.Styling;
using SpreadCheetah.Worksheets;

namespace Actors.Api.Tallying.Attendees;

/// <summary>The attendance export: one row per attendee, one column per certificate field.</summary>
internal sealed class AttendanceFile(
    AttendanceStore store,
    AttendeeSnapshot attendees,
    IDisposable lease,
    EntryRules rules,
    Language language,
    List<(bool IsData, string Key)> fields,
    List<string> questions
) : IDisposable
{
    private const int MaxFields = 256;

    private static readonly string[] s_nameKeys = [HolderKeys.GivenName, HolderKeys.Surname, HolderKeys.LatinName];

    private readonly TimeZoneInfo _timeZone = TimeZones.Find(rules.Event.TimeZone);

    /// <summary>
    /// The optional columns come last, so that the other columns do not depend on whether they exist.
    /// </summary>
    private readonly bool _hasTypeColumn = !rules.Types.IsEmpty || attendees.HasTicketTypes;

    private readonly bool _hasWalkInColumn = attendees.HasWalkIns;

    private readonly bool _hasProblemColumn = attendees.HasHiddenProblems;

    private readonly bool _hasPresenceColumn = attendees.HasAssumedExits;

    private readonly bool _hasPassColumns = PassExpiry.HasPasses(rules);

    /// <summary>The parts of the name follow the older columns, so that those keep their positions.</summary>
    private readonly string[] _nameKeys = Array.FindAll(s_nameKeys, key => fields.Contains((false, key)));

    private readonly List<(bool IsData, string Key)> _otherFields = fields.FindAll(column =>
        column.IsData || !s_nameKeys.Contains(column.Key)
    );

    private string[] Header =>
        [
            .. CommonHeader,
            .. SelectOptionalColumns(language.L("Ticket type"), language.L("Walk-in added by")),
            .. _nameKeys.Select(key => AttendanceLabels.GetExportedFieldLabel(key, language)),
            .. SelectBookingColumns(
                language.L("Booking reference"),
                language.L("Buyer’s name"),
                language.L("Buyer’s email")
            ),
            .. questions.Select(question => language.TranslatePlain(Translatable("Answer: {question}", question))),
            .. SelectSessionColumns(language.L("Session")),
            .. SelectProblemColumns(language.P("export column", "Ticket problem")),
            .. SelectPresenceColumns(language.P("export column", "Presence")),
            .. SelectPassColumns(language.L("Last day"), language.L("Entries left")),
        ];

    private string[] CommonHeader =>
        [
            AttendanceLabels.GetFieldLabel(HolderKeys.Name, language),
            language.TranslatePlain(Translatable("First entry ({timeZone})", _timeZone.Id)),
            language.P("export column", "Gate"),
            language.Translate(AttendanceHeaders.Status),
            .. _otherFields.Select(column => GetFieldHeader(column.Key)),
            "uuid",
        ];

    /// <summary>Creates the export, reading the attendance list once to determine its columns.</summary>
    /// <returns>A file that holds a lease of <paramref name="limiter"/> until it is disposed.</returns>
    public static async Task<AttendanceFile> CreateAsync(
        AttendanceStore store,
        AttendanceExportLimiter limiter,
        Caller caller,
        string slug,
        AttendeeFilter filter,
        Language language,
        CancellationToken cancellationToken
    )
    {
        var lease = await limiter.AcquireAsync(caller, cancellationToken);
        AttendeeSnapshot? attendees = null;
        try
        {
            attendees = await store.TakeSnapshotAsync(slug, filter, cancellationToken);
            var fields = ListFields(attendees, cancellationToken);
            var questions = attendees.HasBookings ? ListQuestions(attendees, cancellationToken) : [];
            questions.RemoveAll(question => fields.Exists(column => IsColumnFor(question, column)));
            return new AttendanceFile(store, attendees, lease, filter.Rules, language, fields, questions);
        }
        catch
        {
            attendees?.Dispose();
            lease.Dispose();
            throw;
        }
    }

    /// <summary>Returns the language's CSV delimiter, or a comma if its catalog has an unusable one.</summary>
    public static string GetCsvDelimiter(Language language)
    {
        var delimiter = language.P("CSV delimiter", ",");
        return delimiter is ";" or "\t" ? delimiter : ",";
    }

    /// <summary>Creates a writer of CSV for Excel, which leaves the stream open.</summary>
    public static CsvWriter CreateCsvWriter(Stream output, Language language)
    {
        var format = new CsvWriterOptions
        {
            Separator = GetCsvDelimiter(language)[0],
            Quoting = CsvQuoting.Always,
            WriteByteOrderMark = true,
        };
        return CsvWriter.Create(output, format, leaveOpen: true);
    }

    public void Dispose()
    {
        attendees.Dispose();
        lease.Dispose();
    }

    /// <summary>
    /// Writes a CSV file for Excel, in UTF-8 with a byte order mark. The delimiter depends on the language.
    /// Values that Excel would evaluate as formulas are prefixed with an apostrophe.
    /// </summary>
    public Task WriteCsvAsync(Stream output, CancellationToken cancellationToken) =>
        WriteRowsAsync(output, ReadRows(cancellationToken).Prepend([.. Header]).ToAsyncEnumerable(), cancellationToken);

    /// <summary>Writes the same attendees in the same format, but with one row per stay.</summary>
    public Task WriteStaysCsvAsync(
        Stream output,
        TicketStore tickets,
        RegisterReader registers,
        string slug,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var ids = attendees.Read(cancellationToken).Select(line => line.Uuid);
        var rows = new StayTable(store, tickets, rules, registers, language, now).ReadAsync(
            slug,
            ids,
            cancellationToken
        );
        return WriteRowsAsync(output, rows, cancellationToken);
    }

    private async Task WriteRowsAsync(
        Stream output,
        IAsyncEnumerable<object?[]> rows,
        CancellationToken cancellationToken
    )
    {
        await using var csv = CreateCsvWriter(output, language);
        await foreach (var row in rows.WithCancellation(cancellationToken))
        {
            foreach (var value in row)
            {
                var text = value switch
                {
                    DateTime time => $"{time:yyyy-MM-dd HH:mm:ss}",
                    DateOnly day => AttendeeQuery.FormatDay(day),
                    _ => $"{value}".Trim(),
                };
                csv.WriteField(CsvFormulas.Escape(text));
            }

            await csv.EndRecordAsync(cancellationToken);
        }
    }

    public Task WriteWorkbookAsync(Stream output, CancellationToken cancellationToken) =>
        Workbook.WriteAsync(
            output,
            async book =>
            {
                var text = book.AddStyle(Workbook.TextStyle);
                var title = book.AddStyle(new Style { Font = { Bold = true }, Format = Workbook.TextStyle.Format });
                var timeStyle = book.AddStyle(CreateNumberStyle("yyyy-mm-dd hh:mm"));
                var dayStyle = book.AddStyle(CreateNumberStyle("yyyy-mm-dd"));
                var countStyle = book.AddStyle(CreateNumberStyle("0"));
                var sheet = new WorksheetOptions { FrozenRows = 1 };
                foreach (var column in Enumerable.Range(1, Header.Length))
                {
                    sheet.Column(column).Width = 28;
                }

                var sheetName = SheetNames.Create(language.P("worksheet name", "Attendance"));
                await book.StartWorksheetAsync(sheetName, sheet, cancellationToken);
                await book.AddRowAsync(
                    Array.ConvertAll(Header, name => Workbook.CreateTextCell(name, title)),
                    cancellationToken
                );
                foreach (var row in ReadRows(cancellationToken))
                {
                    var cells = Array.ConvertAll(row, value => value switch
                        {
                            DateTime time => new Cell(time, timeStyle),
                            DateOnly day => new Cell(day.ToDateTime(TimeOnly.MinValue), dayStyle),
                            int count => new Cell(count, countStyle),
                            _ => Workbook.CreateTextCell($"{value}", text),
                        });
                    await book.AddRowAsync(cells, cancellationToken);
                }
            },
            complete: null,
            cancellationToken
        );

    private static Style CreateNumberStyle(string format) =>
        new() { Format = NumberFormat.Custom(format), Alignment = { Horizontal = HorizontalAlignment.Left } };

    private static List<(bool IsData, string Key)> ListFields(
        AttendeeSnapshot attendees,
        CancellationToken cancellationToken
    ) =>
        attendees
            .Read(cancellationToken)
            .SelectMany(person =>
                person.Data.Select(pair => (true, pair.Key)).Concat(person.Metadata.Select(pair => (false, pair.Key)))
            )
            .Where(column => column is not (true, HolderKeys.Name))
            .Distinct()
            .Take(MaxFields)
            .ToList();

    private static List<string> ListQuestions(AttendeeSnapshot attendees, CancellationToken cancellationToken) =>
        attendees
            .Read(cancellationToken)
            .SelectMany(person => person.Answers.Select(pair => pair.Key))
            .Distinct(StringComparer.Ordinal)
            .Take(MaxFields)
            .ToList();

    /// <summary>A question shares the column of the event's own field of that name, whose value comes first.</summary>
    private static bool IsColumnFor(string question, (bool IsData, string Key) column) =>
        column is (false, not HolderKeys.Email)
        && !TicketKeys.IsReference(column.Key)
        && question.Equals(column.Key, StringComparison.OrdinalIgnoreCase)
        && !s_nameKeys.Contains(column.Key);

    private IEnumerable<object?[]> ReadRows(CancellationToken cancellationToken)
    {
        foreach (var line in attendees.Read(cancellationToken))
        {
            var values = _otherFields.Select(column =>
                (column.IsData ? line.Data : line.Metadata).FirstOrDefault(pair => pair.Key == column.Key)?.Value
                ?? line.Answers.FirstOrDefault(pair => IsColumnFor(pair.Key, column))?.Value
            );
            object?[] row =
            [
                line.Name,
                line.FirstEntry is { } firstEntry ? _timeZone.ToLocalTime(firstEntry) : null,
                line.Gate,
                AttendanceLabels.GetExportedStatus(line.Status, language),
                .. values,
                line.Uuid,
            ];
            var typeName = line.Type is null ? null : AdmissionTexts.GetTypeName(rules, line.Type);
            var nameParts = _nameKeys.Select(key => line.Metadata.FirstOrDefault(pair => pair.Key == key)?.Value);
            var booking = SelectBookingColumns(
                line.Booking?.Reference,
                line.Booking?.BuyerName,
                line.Booking?.BuyerEmail
            );
            var answers = questions.Select(text => line.Answers.FirstOrDefault(pair => pair.Key == text)?.Value);
            yield return
            [
                .. row,
                .. SelectOptionalColumns(typeName, line.WalkInReaderName),
                .. nameParts,
                .. booking,
                .. answers,
                .. SelectSessionColumns(
                    line.Session is { } session ? SessionTexts.FormatCell(session, _timeZone) : null
                ),
                .. SelectProblemColumns(
                    line.Problem is { } problem ? AdmissionTexts.GetAnswerLabel(language, problem) : null
                ),
                .. SelectPresenceColumns(
                    line.Presence is { } presence ? AttendanceLabels.GetStatusLabel(presence, language) : null
                ),
                .. SelectPassColumns<object?>(line.Pass?.LastDay, line.Pass?.EntriesLeft),
            ];
        }
    }

    /// <summary>Any other field has its key as its header, which programs that read the export rely on.</summary>
    private string GetFieldHeader(string key) =>
        key is HolderKeys.Name or HolderKeys.Email or TicketKeys.Reference
            ? AttendanceLabels.GetFieldLabel(key, language)
            : key;

    private T[] SelectSessionColumns<T>(T column) => rules.Event.HasSessions ? [column] : [];

    private T[] SelectProblemColumns<T>(T column) => _hasProblemColumn ? [column] : [];

    private T[] SelectPresenceColumns<T>(T column) => _hasPresenceColumn ? [column] : [];

    private T[] SelectPassColumns<T>(T lastDay, T entriesLeft) => _hasPassColumns ? [lastDay, entriesLeft] : [];

    private T[] SelectBookingColumns<T>(params T[] columns) => attendees.HasBookings ? columns : [];

    private IEnumerable<T> SelectOptionalColumns<T>(T type, T walkIn)
    {
        if (_hasTypeColumn)
        {
            yield return type;
        }

        if (_hasWalkInColumn)
        {
            yield return walkIn;
        }
    }
}
