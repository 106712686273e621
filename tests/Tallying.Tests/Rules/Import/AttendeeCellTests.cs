using Actors.Importing;

namespace Actors.Tallying.Tests.Rules;

public sealed class AttendeeCellTests
{
    private const string List =
        "Name;Ticket number;Order number;Valid from;Valid until;Parent email\n"
        + "Mia Thornby;204511;880001;2027-06-03;2027-07-02;thornby@example.org\n"
        + "Sam Okoro;204587;880002;2027-06-14;2027-07-15;okoro@example.org";

    private readonly SimulatedEvent _event = new();

    public static TheoryData<string> Forms => [.. FileForms.Names];

    [Theory]
    [MemberData(nameof(Forms))]
    public void Plan_ListInAnotherForm_ReadsTheSameTickets(string form)
    {
        var plan = _event.Plan(FileForms.Read(List, AttendeeFields.All, form));

        string[] expected =
        [
            "New Mia Thornby: thornby@example.org · 204511 · 880001 · 2027-06-03 00:00 → 2027-07-02",
            "New Sam Okoro: okoro@example.org · 204587 · 880002 · 2027-06-14 00:00 → 2027-07-15",
        ];
        Assert.Equal(expected, FileForms.Describe(plan.Rows.Select(row => row.Result)));
        Assert.DoesNotContain(plan.Questions, question => question.Answer is null);
    }

    [Theory]
    [InlineData("jeudi 3 juin 2027 à 18h30", "2027-06-03 16:30")]
    [InlineData("mar. 1er juin 2027", "2027-05-31 22:00")]
    [InlineData("Mar 3 2027 6:30 p.m.", "2027-03-03 17:30")]
    [InlineData("3rd of June 2027, 6pm", "2027-06-03 16:00")]
    [InlineData("Do., 3. Juni 2027 um 18 Uhr", "2027-06-03 16:00")]
    [InlineData("Thu Jun 03 2027 18:30:00 GMT+0100 (BST)", "2027-06-03 17:30")]
    [InlineData("2027-06-03T18:30:00.000Z", "2027-06-03 18:30")]
    [InlineData("2027-06-03 18:30:00 -04:00", "2027-06-03 22:30")]
    [InlineData("20270603T183000Z", "2027-06-03 18:30")]
    [InlineData("03JUN2027", "2027-06-02 22:00")]
    [InlineData("06/06/2027 9:05", "2027-06-06 07:05")]
    [InlineData("46541,5", "2027-06-03 10:00")]
    [InlineData("n/a", "")]
    public void Plan_StartInAnySpelling_IsThatInstant(string cell, string utc)
    {
        var row = Assert.Single(Plan($"Name;Valid from\nAda;{cell}").Rows);

        Assert.Equal(ImportOutcome.New, row.Result.Outcome);
        Assert.Equal(utc, $"{row.Incoming.ValidityStart?.UtcDateTime:yyyy-MM-dd HH:mm}");
    }

    [Theory]
    [InlineData("03/06/2027", DateOrder.Unknown, "the day or the month comes first")]
    [InlineData("Thu 03.06.27", DateOrder.Unknown, "the day or the month comes first")]
    [InlineData("06/30/2027", DateOrder.DayFirst, "in the other order")]
    [InlineData("31 Jun 2027", DateOrder.Unknown, "does not exist")]
    [InlineData("3 Jun 2027 25:00", DateOrder.Unknown, "The time in")]
    [InlineData("3 Jun 1927", DateOrder.Unknown, "before 1970")]
    [InlineData("2027", DateOrder.Unknown, "is not a date")]
    public void Plan_UnreadableDate_NamesTheCellAndTheCause(string cell, DateOrder order, string cause)
    {
        var table = Read($"Name;Valid until\nAda;{cell}") with { Dates = order };

        var text = Language.English.TranslatePlain(Assert.Single(_event.Plan(table).Rows).Result.Problem!.Text);

        Assert.Contains(cause, text, StringComparison.Ordinal);
        Assert.Contains(cell, text, StringComparison.Ordinal);
    }

    [Fact]
    public void Plan_SerialDate_IsAskedAboutAndCanBeRefused()
    {
        var table = Read("Name;Valid until\nAda;46541") with { AcceptsSuggestions = false };

        var question = Assert.Single(_event.Plan(table).Questions);
        var refused = _event.Plan(table with { Answers = table.Answers.Add(question.Id, "refuse") });

        Assert.Equal(("serial-2", "date", null), (question.Id, question.Suggestion, question.Answer));
        Assert.EndsWith(
            "46541 mean 2027-06-03?",
            Language.English.TranslatePlain(question.Text),
            StringComparison.Ordinal
        );
        Assert.Equal("date_invalid", Assert.Single(refused.Rows).Result.Problem?.Code);
    }

    [Theory]
    [InlineData("12.0 12.1 12.10", "12.0 12.1 12.10", false)]
    [InlineData("2027.000 2027.001", "2027.000 2027.001", false)]
    [InlineData("007.0 =\"0012\" A-1.0", "007 0012 A-1.0", false)]
    [InlineData("999 1,000", "999 1000", false)]
    [InlineData("101.001 101.002", "101001 101002", true)]
    [InlineData("7.0 8.0 8.5", "7 8 8.5", true)]
    public void Plan_TicketNumbers_AreDecidedByTheirColumn(string cells, string expected, bool isAsked)
    {
        var plan = Plan($"Name;Ticket number\n{string.Join('\n', cells.Split(' ').Select(cell => $"Ada Roy;{cell}"))}");

        Assert.Equal(expected, string.Join(' ', plan.Rows.Select(row => row.Result.Details)));
        Assert.Equal(isAsked, plan.Questions.Any(question => question.Id == "digits-2"));
    }

    [Theory]
    [InlineData("204.511")]
    [InlineData("204511")]
    [InlineData("204511.0")]
    public void Reimport_OfNumbersThatAreStoredWithAFormat_AddsNoTwin(string number)
    {
        var first = Read("Name;Ticket number;Order number\nAda;204.511;204.511");
        _event.Apply(
            _event.Plan(first with { Answers = first.Answers.Add("digits-2", "keep").Add("digits-3", "keep") })
        );

        var plan = Plan($"Name;Ticket number;Order number\nAda;{number};{number}");

        Assert.Equal("204.511", Assert.Single(_event.Tickets.List()).Reference);
        Assert.Equal(ImportOutcome.Unchanged, Assert.Single(plan.Rows).Result.Outcome);
    }

    [Fact]
    public void Reimport_OfAnErasedTicketWhoseNumberHadAFormat_DoesNotRestoreIt()
    {
        var table = Read("Name;Ticket number\nAda;204.511");
        _event.Apply(_event.Plan(table with { Answers = table.Answers.Add("digits-2", "keep") }));
        _event.Erase(Assert.Single(_event.Tickets.List()).Id);

        Assert.Equal(ImportOutcome.Refused, Assert.Single(_event.Plan(table).Rows).Result.Outcome);
    }

    [Fact]
    public void Plan_FormattedBarcode_StaysExactWithAWarning()
    {
        var row = Assert.Single(Plan("Name;Barcode\nAda;48151623.0").Rows);

        Assert.Equal(SimulatedEvent.Secret.HashBarcode("48151623.0"), row.Barcode);
        Assert.Contains(row.Result.Warnings, warning => warning.Code == "barcode_formatted");
    }

    [Theory]
    [InlineData("3", 3)]
    [InlineData("3,00", 3)]
    [InlineData("=\"3\"", 3)]
    [InlineData("1.2E+01", 12)]
    [InlineData("1,000.00", 1000)]
    [InlineData("1.000", null)]
    [InlineData("2.5", null)]
    [InlineData("-1", null)]
    public void ReadCount_Cell_IsAWholeNumberOrNothing(string cell, int? count) =>
        Assert.Equal(count, FormattedNumbers.ReadCount(cell, max: 1_000));

    [Theory]
    [InlineData("Name;Kontakt\nAda;\nBo;\nCy;c@example.org", 2, false)]
    [InlineData("Name;Mother;Father\nAda;;a@example.org\nBo;b@example.org;c@example.org", 3, true)]
    [InlineData("Name;Added by\nAda;a@example.org\nBo;b@example.org", 0, true)]
    [InlineData("Name;Teacher\nAda;t@example.org\nBo;t@example.org\nCy;t@example.org\nDi;t@example.org", 0, true)]
    [InlineData("Name;Buyer email;Agent\nAda;a@example.org;b@example.org", 0, false)]
    [InlineData("Name;Email;Parent email\nAda;;a@example.org\nBo;b@example.org;c@example.org", 2, true)]
    [InlineData("Name;Email;Parent email\nAda;;\nBo;b@example.org;c@example.org", 2, false)]
    public void Addresses_UnderUnknownHeaders_AreProposedOrMentioned(string list, int column, bool isMentioned)
    {
        var table = Read(list);

        Assert.Equal(column, table.Columns[AttendeeFields.Email]);
        Assert.Equal(isMentioned, _event.Plan(table).Questions.Any(question => question.Id == "addresses"));
    }

    [Theory]
    [InlineData("Name;Last day\nAda;2027-06-03", 2)]
    [InlineData("Name;Expiry date\nAda;2027-06-03", 2)]
    [InlineData("Name;Expires\nAda;never", 2)]
    [InlineData("Nom;Dernier jour\nAda;2027-06-03", 2)]
    [InlineData("Name;End date;Valid until\nAda;2027-06-03;2027-06-04", 3)]
    [InlineData("Name;Order code;Last day\nAda;A1;2027-06-03", 3)]
    [InlineData("Name;Order code;Expires\nAda;A1;2027-06-03", 0)]
    [InlineData("Name;Ablauf\nAda;Vortrag", 0)]
    public void LastDay_UnderAGeneralHeader_IsReadUnlessItMayMeanSomethingElse(string list, int column) =>
        Assert.Equal(column, Read(list).Columns[AttendeeFields.ValidityEnd]);

    [Theory]
    [InlineData("Season pass", "Subscription ends", "open")]
    [InlineData("Season pass", "Joined", "ignore")]
    [InlineData("Season pass", "Date of birth", null)]
    [InlineData("Season pass", "Expires", null)]
    [InlineData("Crew", "Subscription ends", null)]
    public void UnusedDates_InAFileOfPasses_AreMentioned(string type, string header, string? answer)
    {
        var plan = Plan($"Name;Ticket type;{header}\nAda;{type};2027-06-03");

        var question = plan.Questions.SingleOrDefault(asked => asked.Id == "unused-dates");

        Assert.Equal(answer, question is null ? null : question.Answer ?? "open");
    }

    [Fact]
    public void ProposedAddress_GivesWayToAColumnThatIsKept() =>
        Assert.Equal(0, Read(List).ApplyChosen([], kept: [6])[AttendeeFields.Email]);

    private static ImportTable Read(string list) => FileForms.Read(list, AttendeeFields.All);

    private ImportPlan Plan(string list) => _event.Plan(Read(list));
}
