using System.Text.RegularExpressions;
using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Finds each row's session by its date, time or ID, and asks if the file does not single one out.</summary>
internal sealed partial class SessionColumns(ImportContext context, EventTickets known, QuestionList questions)
{
    private const string FileQuestion = "session";

    /// <summary>The answer that chooses no session and no scope. Scripts can give it, but it is not offered.</summary>
    private const string NoSession = "none";

    private const int MaxChoices = 100;
    private const int MaxQuestions = 30;

    private static readonly ImportProblem s_unknown = new(
        "event_session_unknown",
        Translatable("No session has this date and time. Check them, and the order of day and month.")
    );

    private static readonly ImportProblem s_ambiguous = new(
        "session_ambiguous",
        Translatable("Several sessions match this row. Add a time, such as 14:30–15:00.")
    );

    private readonly int _dateColumn = context.Table.Columns.GetValueOrDefault(AttendeeFields.Session);

    private readonly ILookup<DateTime, EventSession> _byDay = known.Sessions.Values.ToLookup(session =>
        context.Zone.ToLocalTime(session.Start).Date
    );

    private int _questionCount;

    /// <summary>Matches the end of a range such as "14:30–15:00" or "14h - 16h".</summary>
    [GeneratedRegex(@" ?[–-] ?(?<end>\d\d?[:h](\d\d)?)$", RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex RangeEndPattern { get; }

    /// <summary>Matches an ISO 8601 time, in which what looks like an end is the offset.</summary>
    [GeneratedRegex(@"\dT\d|:\d\d:[\d.]+-", RegexOptions.NonBacktracking)]
    private static partial Regex IsoTimePattern { get; }

    /// <summary>A workbook stores a time of day as a moment of its calendar's first day.</summary>
    [GeneratedRegex("^(1899-12-3[01]|1904-01-01) ", RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex WorkbookEpochPattern { get; }

    public List<IncomingTicket> Assign(List<IncomingTicket> rows)
    {
        if (known.Sessions.Count == 0)
        {
            return rows;
        }

        var readings = rows.Where(row => row.TakesPart)
            .GroupBy(ReadCells, StringComparer.Ordinal)
            .ToDictionary(same => same.Key, same => Resolve(same.Key, [.. same]), StringComparer.Ordinal);
        return rows.ConvertAll(row => row.TakesPart ? Apply(row, readings[ReadCells(row)]) : row);
    }

    private string ReadCells(IncomingTicket row)
    {
        var cells = new RowCells(context, row.Result.Source);
        var date = cells.Read(AttendeeFields.Session);
        var isComplete = _dateColumn == 0 || Guid.TryParse(date, out _) || date.Contains(':', StringComparison.Ordinal);

        var time = WorkbookEpochPattern.Replace(cells.Read(AttendeeFields.SessionTime), "");
        return isComplete ? date : $"{date} {time}".Trim();
    }

    private IncomingTicket Apply(IncomingTicket row, Reading reading)
    {
        // A withdrawn row without a key needs its session too, or it could block another ticket of the same person.
        var problem = reading switch
        {
            { Session.IsCalledOff: true } when row.IsValid => AttendeeRowProblems.SessionCalledOff,
            _ when row.IsValid || !row.HasUniqueKey => reading.Problem,
            _ => null,
        };
        var name = reading.Session is { } session ? SessionTexts.FormatCell(session, context.Zone) : null;
        var result = row.Result with { Details = ImportRow.JoinDetails(name, row.Result.Details) };
        return row with
        {
            SessionId = reading.Session?.Id,
            Scope = reading.Scope,
            Result = result.RejectIfProblem(result.Problem ?? problem),
        };
    }

    private Reading Resolve(string text, List<IncomingTicket> rows)
    {
        if (text.Length == 0)
        {
            var isSettled =
                context.Table.IsOwnExport || context.Table.Answers.GetValueOrDefault(FileQuestion) is NoSession;
            return _dateColumn > 0 || isSettled ? new(Session: null) : AskForFile(rows);
        }

        var (matches, fault) = FindMatches(text);
        if (fault.ToProblem(text) is { } unreadable)
        {
            return new(Session: null, s_unknown with { Text = unreadable.Text });
        }

        var live = matches.FindAll(session => !session.IsCalledOff);
        if (live.Count > 1)
        {
            var chosen = _questionCount < MaxQuestions ? AskForValue(text, rows.Count, live) : null;
            return new(chosen, chosen is null ? s_ambiguous : null);
        }

        return matches.Count == 0 ? new(Session: null, s_unknown) : new(live.FirstOrDefault(matches[0]));
    }

    private (List<EventSession> Sessions, DateFault Fault) FindMatches(string text)
    {
        if (Guid.TryParse(text, out var id))
        {
            return (known.Sessions.TryGetValue(id, out var identified) ? [identified] : [], DateFault.None);
        }

        var (date, endText) = ReadRange(text);
        var (time, fault) = date.ToInstant(context.Zone, isEnd: false);
        if (time is null)
        {
            return ([], fault);
        }

        var start = context.Zone.ToLocalTime(time.Value);
        var hasEnd = Times.TryParseTimeOfDay(endText, out var end);
        var matches = _byDay[start.Date]
            .Where(session => date.Time.Length == 0 || context.Zone.ToLocalTime(session.Start) == start)
            .Where(session => !hasEnd || TimeOnly.FromDateTime(context.Zone.ToLocalTime(session.End)) == end);
        return ([.. matches], DateFault.None);
    }

    private (WrittenDate Start, string End) ReadRange(string text)
    {
        var date = WrittenDates.Read(text, context.Table.Dates, WrittenDates.EndOfCentury);
        var range = IsoTimePattern.IsMatch(text) ? Match.Empty : RangeEndPattern.Match(date.Time);
        return (date with { Time = date.Time[..^range.Length] }, range.Groups["end"].Value);
    }

    private Reading AskForFile(List<IncomingTicket> rows)
    {
        var coming = known.Sessions.Values.Where(session => !session.IsCalledOff && session.End > known.Now);
        var question = new ImportQuestion(
            FileQuestion,
            AttendeeFields.Session.Label,
            ScopeImportRules.WithHint(Translatable("The file names no session. Which sessions are these tickets for?")),
            rows.Count,
            [.. ScopeImportRules.Choices, .. ToChoices(coming)]
        )
        {
            Suggestion = ScopeImportRules.Suggest(known, rows.ConvertAll(row => row.Type)),
        };
        return Ask(question);
    }

    private EventSession? AskForValue(string text, int rowCount, List<EventSession> matches)
    {
        var question = new ImportQuestion(
            QuestionList.CreateId("session", text),
            AttendeeFields.Session.Label,
            Translatable("Which session does “{value}” mean?", text),
            rowCount,
            [.. ToChoices(matches), new("skip", Translatable("Leave these rows out"))]
        );
        return Ask(question).Session;
    }

    private Reading Ask(ImportQuestion question)
    {
        _questionCount++;
        var answer = questions.Ask(question);
        return Guid.TryParse(answer, out var chosen)
            ? new(known.Sessions[chosen])
            : new(Session: null, Scope: SessionScopes.Parse(answer));
    }

    private IEnumerable<ImportChoice> ToChoices(IEnumerable<EventSession> sessions) =>
        sessions
            .OrderBy(session => (session.Start, session.End))
            .Take(MaxChoices)
            .Select(session => new ImportChoice(
                $"{session.Id}",
                Verbatim(SessionTexts.FormatCell(session, context.Zone))
            ));

    private sealed record Reading(
        EventSession? Session,
        ImportProblem? Problem = null,
        SessionScope Scope = SessionScope.NotChosen
    );
}
