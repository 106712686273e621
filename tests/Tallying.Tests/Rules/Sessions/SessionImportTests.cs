using Actors.Importing;

namespace Actors.Tallying.Tests.Rules;

/// <summary>The event has one session on 6 and on 13 January, and two on 20 January. Each has two places.</summary>
public sealed class SessionImportTests
{
    private readonly SimulatedEvent _event = new();
    private readonly Guid _first;
    private readonly Guid _second;
    private readonly Guid _morning;

    public SessionImportTests()
    {
        _first = AddSession(day: 6, hour: 14);
        _second = AddSession(day: 13, hour: 14);
        _morning = AddSession(day: 20, hour: 10);
        AddSession(day: 20, hour: 14);
    }

    private CertificateInfo Ticket => Assert.Single(_event.Tickets.List());

    [Theory]
    [InlineData("Name;Session\nAda;2027-01-20 10:00")]
    [InlineData("Name;Session\nAda;2027-01-20 10:00–12:00")]
    [InlineData("Name;Session\nAda;2027-01-20T04:00:00-05:00")]
    [InlineData("Name;Session\nAda;2027-01-20 04:00:00-05:00")]
    [InlineData("Name;Session\nAda;Wed 20 Jan 2027 - 10:00")]
    [InlineData("Nom;Date;Heure\nAda;mercredi 20 janvier 2027;10h–12h")]
    [InlineData("Name;Session ID\nAda;{id}")]
    [InlineData("Name;Date;Time\nAda;2027-01-20;10:00")]
    [InlineData("Name;Date;Time\nAda;2027-01-20;1899-12-31 10:00:00")]
    [InlineData("Nom;Date;Créneau\nAda;20/01/2027;10h - 12h")]
    [InlineData("Name;Session;Valid until\nAda;2027-01-20 10:00;2027-06-30")]
    public void Import_SessionInAnyForm_IsFoundAndThenUnchanged(string file)
    {
        file = file.Replace("{id}", $"{_morning}", StringComparison.Ordinal);

        Assert.Equal("New", Import(file));
        Assert.Equal("Unchanged", Import(file));
        Assert.Equal(_morning, Ticket.SessionId);
    }

    [Theory]
    [InlineData("46407.4166666667")]
    [InlineData("46407;10:00")]
    public void Import_SessionAsAConfirmedSerialNumber_IsFound(string cells)
    {
        Assert.Equal("New", Import($"Name;Date;Time\nAda;{cells}", "serial-2", "date"));
        Assert.Equal(_morning, Ticket.SessionId);
    }

    [Theory]
    [InlineData("2027-01-07", "Refused event_session_unknown")]
    [InlineData("2027-01-06 15:00", "Refused event_session_unknown")]
    [InlineData("06/01/2027", "Refused event_session_unknown")]
    [InlineData("2027-01-13", "Refused session_called_off")]
    [InlineData("", "New session_missing")]
    public void Import_UnusableSession_IsReported(string cell, string result)
    {
        _event.Tickets.Sessions[_second] = _event.Tickets.Sessions[_second] with { IsCalledOff = true };

        Assert.Equal($"New, {result}", Import($"Name;Date\nAda;2027-01-06\nBob;{cell}"));
    }

    [Theory]
    [InlineData("Name\nAda")]
    [InlineData("Name;Date\nAda;2027-01-20")]
    public void Import_WithoutOneClearSession_AsksAndSuggestsNothing(string file)
    {
        var question = Assert.Single(Plan(file).Questions);
        Import(file, question.Id, $"{_morning}");

        Assert.Null(question.Answer ?? question.Suggestion);
        Assert.Equal(_morning, Ticket.SessionId);
    }

    [Theory]
    [InlineData("Name", "Ada")]
    [InlineData("Name;Email", "Ada;ada@example.org")]
    [InlineData("Name;Order code", "Ada;A1")]
    [InlineData("Buyer name;Order code", "Ada;A1")]
    public void Import_SamePersonOnTwoDates_HasTwoTicketsInAnyOrder(string header, string person)
    {
        Assert.Equal("New, New", Import($"{header};Date\n{person};2027-01-06\n{person};2027-01-13"));
        Assert.Equal("Unchanged, Unchanged", Import($"{header};Date\n{person};2027-01-13\n{person};2027-01-06"));
    }

    [Fact]
    public void Import_PersonWhoSignedUpForTwoDates_MatchesOnlyTheListedOne()
    {
        var listed = Guid.NewGuid();
        _event.Tickets.Issue(Guid.NewGuid(), new(Name: "Ada", SessionId: _first));
        _event.Tickets.Issue(listed, new(Name: "Ada", SessionId: _second));
        _event.Tickets.Issue(Guid.NewGuid(), new(Name: "Bob", SessionId: _second));

        var plan = Plan("Name;Date\nAda;2027-01-13");

        Assert.Equal(listed, Assert.Single(plan.Rows).CertificateId);
        Assert.Equal("Bob", Assert.Single(plan.Missing!).Name);
        Assert.StartsWith("2027-01-13 14:00", plan.Missing![0].Details, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("0013", "")]
    [InlineData("0014", "0013 → 0014")]
    public void Preview_ColumnNamedLikeASignUpQuestion_ComparesWithTheAnswer(string cell, string expected)
    {
        var booking = SignUpTickets.GetBooking(SimulatedEvent.Secret, Guid.NewGuid());
        _event.Tickets.Issue(Guid.NewGuid(), new(Name: "Ada", Booking: booking, SessionId: _first));
        _event.SignUpAnswers[booking.Id] = [new("Shelf", "0013")];

        var table = Read($"Name;Date;Shelf\nAda;2027-01-06;{cell}") with { MetadataColumns = [3] };

        var row = Assert.Single(_event.Plan(table).Rows).Result;
        Assert.Equal(ImportOutcome.Updated, row.Outcome);
        Assert.Equal(expected, string.Concat(row.Changes.Select(change => $"{change.Old} → {change.New}")));
    }

    [Fact]
    public void Import_AnotherDate_MovesOrAddsAsAnswered()
    {
        Import("Name;Date\nAda;2027-01-06");

        Assert.Equal("Updated", Import("Name;Date\nAda;2027-01-13", "other-session", "move"));
        Assert.Equal("New", Import("Name;Date\nAda;2027-01-06", "other-session", "add"));
        Assert.Equal([_second, _first], _event.Tickets.List().Select(ticket => ticket.SessionId));
    }

    [Fact]
    public void Undo_TicketThatStays_NamesItsSession()
    {
        Import("Name;Date\nAda;2027-01-06");
        var tickets = new Dictionary<Guid, CertificateInfo> { [Ticket.Id] = _event.Tickets[Ticket.Id] };
        var timeZone = TimeZones.Find(SimulatedEvent.TimeZoneId);

        var kept = KeptTicket.From(new(Ticket.Id), tickets, _event.Tickets.Sessions, timeZone);

        Assert.Equal(("Ada", "2027-01-06 14:00–16:00"), (kept.Name, kept.Session));
    }

    [Fact]
    public void Import_NextWeeksListAfterTheSession_AddsWithoutAsking()
    {
        Import("Name;Date\nAda;2027-01-06");
        _event.Now = _event.Tickets.Sessions[_first].End;

        Assert.Equal("New, New session_over", Import("Name;Date\nAda;2027-01-13\nBob;2027-01-06"));
    }

    [Fact]
    public void Import_SameNumberOnAnotherDate_MovesTheTicketUntilUndone()
    {
        Import("Name;Ticket #;Date\nAda;7;2027-01-06");
        _event.Used.Add(Ticket.Id);

        Assert.Equal("Updated moved_after_use", Import("Name;Ticket #;Date\nAda;7;2027-01-13"));
        Assert.Equal(_second, Ticket.SessionId);
        _event.Undo();
        Assert.Equal(_first, Ticket.SessionId);
    }

    [Fact]
    public void Import_AfterStaffMovedTheTicket_KeepsTheMove()
    {
        Import("Name;Date\nAda;2027-01-06");
        _event.Tickets.Change(Ticket.Id, new(SessionId: _second));

        Assert.Equal("Unchanged change_kept", Import("Name;Date\nAda;2027-01-06"));
        Assert.Equal("Unchanged session_kept", Import("Name\nAda", "session", "none"));
        Assert.Equal(_second, Ticket.SessionId);
    }

    [Fact]
    public void Import_CancelledRow_NeverBlocksAnotherDate()
    {
        Import("Name;Date\nAda;2027-01-06");

        var plan = Plan("Name;Date;Status\nAda;2027-01-13;cancelled\nAda;2027-01-14;cancelled");

        Assert.Equal([ImportOutcome.Cancelled, ImportOutcome.Refused], plan.Rows.Select(row => row.Result.Outcome));
    }

    [Theory]
    [InlineData("Name;Date\nAda;2027-01-06")]
    [InlineData("Name\nAda")]
    public void Import_ErasedAttendee_IsNotRestored(string firstFile)
    {
        Import(firstFile, "session", "none");
        _event.Erase(Ticket.Id);

        Assert.Equal("Refused certificate_erased", Import("Name;Date\nAda;2027-01-06"));
    }

    [Fact]
    public void Import_AfterAnEventWithoutSessionsWasCalledOff_IsRefused()
    {
        _event.Tickets.Sessions.Clear();
        _event.ChangeRules(new(CallOff: true));

        Assert.Equal("Refused session_called_off", Import("Name\nAda"));
    }

    [Fact]
    public void Import_BeyondThePlaces_Warns()
    {
        Assert.Equal("New, New", Import("Name;Date\nAda;2027-01-06\nBob;2027-01-06"));
        Assert.Equal("New session_overbooked", Import("Name;Date\nCyril;2027-01-06"));
    }

    [Theory]
    [InlineData("every", SessionScope.Every)]
    [InlineData("any", SessionScope.Any)]
    [InlineData("none", SessionScope.NotChosen)]
    public void Import_ForNoSingleSession_StoresTheAnswerAndIsThenUnchanged(string answer, SessionScope scope)
    {
        Assert.Equal("New", Import("Name\nAda", "session", answer));
        Assert.Equal("Unchanged", Import("Name\nAda", "session", answer));
        Assert.Equal(scope, Ticket.Scope);
    }

    [Fact]
    public void Import_WithOneSessionADay_SuggestsEverySession()
    {
        _event.Tickets.Sessions[_morning] = _event.Tickets.Sessions[_morning] with { IsCalledOff = true };

        var question = Assert.Single(Plan("Name\nAda").Questions);

        Assert.Equal("every", question.Suggestion);
        Assert.Equal(["every", "any", $"{_first}"], question.Choices.Take(3).Select(choice => choice.Value));
    }

    [Fact]
    public void Import_AfterStaffChose_KeepsTheirChoice()
    {
        Import("Name\nAda", "session", "every");
        _event.Tickets.Change(Ticket.Id, new(Scope: SessionScope.Any));

        Assert.Equal("Unchanged sessions_kept", Import("Name\nAda", "session", "every"));
        Assert.Equal(SessionScope.Any, Ticket.Scope);
    }

    [Fact]
    public void Import_AfterStaffWidenedTheTicket_DoesNotPutItBackIntoItsSession()
    {
        Import("Name;Date\nAda;2027-01-06");
        _event.Tickets.Change(Ticket.Id, new(SessionId: Guid.Empty, Scope: SessionScope.Every));

        Assert.Equal("Unchanged change_kept", Import("Name;Date\nAda;2027-01-06"));
        Assert.Equal(SessionScope.Every, Ticket.Scope);
    }

    [Fact]
    public void Import_OfATicketForWhichNoOneChose_ChoosesUntilUndone()
    {
        Import("Name\nAda", "session", "none");

        Assert.Equal("Updated sessions_chosen", Import("Name\nAda", "session", "every"));
        Assert.Equal(SessionScope.Every, Ticket.Scope);
        _event.Undo();
        Assert.Equal(SessionScope.NotChosen, Ticket.Scope);
    }

    [Fact]
    public void Undo_OfAMoveIntoOneSession_RestoresTheScope()
    {
        Import("Name;Ticket #\nAda;7", "session", "any");
        Import("Name;Ticket #;Date\nAda;7;2027-01-13");

        Assert.Equal((_second, SessionScope.NotChosen), (Ticket.SessionId, Ticket.Scope));
        _event.Undo();
        Assert.Equal(SessionScope.Any, Ticket.Scope);
    }

    [Fact]
    public void Import_NewRowWithAnEmptyCell_GetsTheAnswer()
    {
        const string File = "Name;Date\nAda;2027-01-06\nBob;";

        Assert.Equal("New, New", Import(File, "session-empty", "any"));
        Assert.Equal("Unchanged, Unchanged", Import(File));
        Assert.Equal([SessionScope.NotChosen, SessionScope.Any], _event.Tickets.List().Select(ticket => ticket.Scope));
    }

    [Fact]
    public void Import_CardsAmongTicketsForEverySession_AreSuggestedForAny()
    {
        _event.ChangeRules(new(TypesToAdd: [new("term", "Term"), new("card", "Card") { IsPass = true }]));

        var plan = Plan("Name;Ticket type\nAda;Term\nBob;Card", "session", "every");

        Assert.Equal("any", Assert.Single(plan.Questions, question => question.Id == "session-passes").Suggestion);
        Assert.Equal([SessionScope.Every, SessionScope.Any], plan.Rows.Select(row => row.ToEdit().Scope));
    }

    private Guid AddSession(int day, int hour)
    {
        var start = new DateTimeOffset(2027, 1, day, hour, 0, 0, TimeSpan.FromHours(1));
        var session = new EventSession(Guid.NewGuid(), start, start.AddHours(2), Places: 2);
        _event.Tickets.Sessions.Add(session.Id, session);
        return session.Id;
    }

    private static ImportTable Read(string file)
    {
        var rows = file.Split('\n').Select((line, index) => new SheetRow(index + 1, [.. line.Split(';')]));
        var table = ImportTable.FromBestSheet(
            [new Sheet("List", [.. rows])],
            AttendeeFields.WithSessions,
            headerLine: 1
        );
        return table.WithDetectedDateOrder();
    }

    private ImportPlan Plan(string file, string question = "", string answer = "")
    {
        var table = Read(file);
        return _event.Plan(table with { Answers = table.Answers.Add(question, answer) });
    }

    /// <summary>Returns each row's outcome and codes. It fails if a question is open.</summary>
    private string Import(string file, string question = "", string answer = "")
    {
        var plan = Plan(file, question, answer);
        _event.Apply(plan);
        return string.Join(", ", plan.Rows.Select(row => Describe(row.Result)));

        static string Describe(ImportRow row) =>
            $"{row.Outcome} {row.Problem?.Code}{string.Join(' ', row.Warnings.Select(found => found.Code))}".Trim();
    }
}
