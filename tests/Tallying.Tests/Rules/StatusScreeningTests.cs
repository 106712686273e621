using Actors.Importing;

namespace Actors.Tallying.Tests.Rules;

public sealed class StatusScreeningTests
{
    public static TheoryData<string, string, string?> UnknownStatuses { get; } =
        new()
        {
            { "Tila", "Vahvistettu,Peruttu,Vahvistettu", null },
            { "Betalt", "1,0,n/a,1,1", null },
            { "Betalt", "-1,0", null },
            { "Peruutettu", ",2026-03-01,", null },
            { "Betaald", "Nee,Nee", null },
            { "Montant réglé", "Oui,Non", null },
            { "Stan", "1 - Potwierdzony,2 - Anulowany,1 - Potwierdzony", null },
            { "Kod", "10,90,10,10", null },
            { "Workshop outcome", "Selected,Reserve,Selected", null },
            { "状態", "確定,取消,確定", null },
            { "Stan", "Anulowane,Anulowane", "ignore" },
            { "Maksettu", "2026-01-02,,2026-01-03", "ignore" },
        };

    [Theory]
    [InlineData("Bus", "Bus 1,Bus 2,Bus 1,Bus 2")]
    [InlineData("Voix", "1,0,1,1")]
    [InlineData("Pouvoir donné à", ",Tom Hervin,,Zoé Zanet")]
    [InlineData("Lift needed?", "No,No,Yes,No")]
    [InlineData("Subs paid", "Y,Y,,Y")]
    [InlineData("Registered", "2026-01-02,2026-01-03")]
    [InlineData("Harbour", "Leeds,Stornoway,York,Stornoway")]
    [InlineData("Commune de résidence", "Void,Void,Void,Nancy,Metz")]
    [InlineData("Coach", "Cancellara,Cancellara,Roche")]
    [InlineData("Job title", "Clerk,Clerk,Pending,Nurse,Nurse")]
    [InlineData("Dietary needs", ",,no,,")]
    [InlineData("Fee", "25.00,25.00,free,25.00,25.00")]
    public void Column_WithoutEvidence_RaisesNoQuestion(string header, string cells)
    {
        var (questions, statuses) = Screen(Read((header, cells)));

        Assert.Empty(questions);
        Assert.All(statuses, status => Assert.Equal(RowStatus.Valid, status));
    }

    [Theory]
    [InlineData("Zahlungsstatus", "offen,erledigt", "offen,erledigt")]
    [InlineData("Paid", "1,1,0", "1,0")]
    [InlineData("Paid", "1.0,0.0", "1.0,0.0")]
    [InlineData("Status", "Payment Received,Card Failed,No Show", "Payment Received,Card Failed,No Show")]
    [InlineData("Note", "void,,void,,", "void")]
    [InlineData("Paid?", "yes,no", "yes,no")]
    [InlineData("Réponse", "ok,ok,annulée,annulée", "ok,annulée")]
    [InlineData("Outcome", "Confirmed,CancelledByUser", "Confirmed,CancelledByUser")]
    [InlineData("Remarks", "Row 1,Cancelled 3/6,,waiting list,Has a dog", "Cancelled 3/6,waiting list")]
    public void Column_WithEvidence_AsksAboutItsValues(string header, string cells, string asked)
    {
        var open = Screen(Read((header, cells))).Questions.Where(question => question.Answer is null);

        Assert.Equal(asked.Split(','), open.Select(question => question.Value));
    }

    [Fact]
    public void OneCancellation_InAPlainList_IsAWarningOnItsRow()
    {
        var table = Read(("Notes", "Row 1,cancelled,"));
        var screening = new RowScreening(table, new(table), StatusChoices.ForTickets, (_, text) => text);

        Assert.Equal([null, "status_ignored", null], table.Rows.Select(row => screening.FindWarning(row)?.Code));
    }

    [Fact]
    public void PaymentsOfZero_WithoutAPrice_ShareOneWarning()
    {
        var table = Read(("Paid", "25.00,0.00,0.00"));
        var screening = new RowScreening(table, new(table), StatusChoices.ForTickets, (_, text) => text);

        Assert.Single(table.Rows.Select(screening.FindWarning).OfType<ImportProblem>().Distinct());
    }

    [Fact]
    public void Cancellations_InAColumnThatTheUserIgnores_AreWarnings()
    {
        var table = Read(("Remark", "cancelled,,cancelled"), ("Order #", "1,2,3"));
        table = table with { Answers = table.Answers.Add("column-2", "ignore") };
        var screening = new RowScreening(table, new(table), StatusChoices.ForTickets, (_, text) => text);

        Assert.Equal([true, false, true], table.Rows.Select(row => screening.FindWarning(row) is not null));
    }

    [Fact]
    public void AnswerForAnyOtherValue_DoesNotHoldForTheNextFile()
    {
        var cells = string.Join(',', Enumerable.Range(1, 30).Select(day => $"betaald {day}"));

        var (questions, _) = Screen(Read(("Status", cells)));

        Assert.False(Assert.Single(questions, question => question.Id == "status-2-other").HoldsForNextFile);
    }

    [Fact]
    public void OneCancellation_InAShopExport_IsAQuestion()
    {
        var (questions, _) = Screen(Read(("Seat", "A1,cancelled,A3"), ("Order #", "1,2,3")));

        Assert.Equal("cancelled", Assert.Single(questions).Value);
    }

    [Theory]
    [MemberData(nameof(UnknownStatuses))]
    public void UnknownColumn_IsAskedAboutOnlyInAShopExport(string header, string cells, string? suggestion)
    {
        var question = Assert.Single(Screen(Read((header, cells), ("Order #", "1,2,3,4,5"))).Questions);

        Assert.Equal((null, suggestion), (question.Answer, question.Suggestion));
        Assert.Empty(Screen(Read((header, cells))).Questions);
    }

    [Theory]
    [InlineData("Tilausnumero", "1001,1002,1003", true)]
    [InlineData("Transaction", "A1001,A1002,A1003", true)]
    [InlineData("Kod", "7KQ2M,AB3XZ,Q9R41", true)]
    [InlineData("Viivakoodi", "640123456789,640123456790,640123456791", true)]
    [InlineData("Member", "M-0012,M-0013,M-0014", false)]
    [InlineData("Phone", "0639980001,0639980002,0639980003", false)]
    [InlineData("Order", "Fish,Beef,Fish", false)]
    public void CodesUnderAnUnknownHeader_CanMakeAShopExport(string header, string cells, bool isAsked) =>
        Assert.Equal(isAsked, Screen(Read(("Tila", "Maksettu,Peruttu,Maksettu"), (header, cells))).Questions.Count > 0);

    [Theory]
    [InlineData("Zahlung", "erhalten,offen,erhalten")]
    [InlineData("Payment checked", "yes,no,yes")]
    [InlineData("Geannuleerd op", ",2026-01-02,")]
    public void BesideAKnownStatus_AnUnknownOneNeedsAnAnswerToo(string header, string cells)
    {
        var (questions, _) = Screen(Read((header, cells), ("Status", "paid,paid,paid"), ("Order #", "1,2,3")));

        Assert.Null(Assert.Single(questions, question => question.Column is null).Suggestion);
    }

    [Fact]
    public void SeveralUnknownColumns_ShareOneQuestion_WhoseAnswerLeadsToTheValues()
    {
        var table = Read(("Ruoka", "Kala,Liha,Kala"), ("Tila", "Maksettu,Peruttu,Maksettu"), ("Order #", "1,2,3"));
        var shared = Assert.Single(Screen(table).Questions);
        Assert.Equal(["ignore", "2", "3"], shared.Choices.Select(choice => choice.Value));

        table = table with { Answers = table.Answers.Add(shared.Id, "3") };
        var open = Screen(table).Questions.Where(question => question.Answer is null).ToList();
        Assert.Equal(["Maksettu", "Peruttu"], open.Select(question => question.Value));

        table = table with { Answers = table.Answers.Add(open[0].Id, "valid").Add(open[1].Id, "invalid") };
        Assert.Equal([RowStatus.Valid, RowStatus.Cancelled, RowStatus.Valid], Screen(table).Statuses);
    }

    [Fact]
    public void SharedAnswer_DoesNotCoverTheFirstCancellationOfALaterExport()
    {
        var earlier = Assert.Single(Screen(Read(("Tila", "Maksettu,Lasku"), ("Order #", "1,2"))).Questions);
        var later = Read(("Tila", "Maksettu,Peruttu"), ("Order #", "1,2"));

        var (questions, _) = Screen(later with { Answers = later.Answers.Add(earlier.Id, "ignore") });

        Assert.Null(Assert.Single(questions).Answer);
    }

    [Fact]
    public void AnswerByColumn_AsScriptsSend_SettlesIt()
    {
        var table = Read(("Ruoka", "Kala,Liha"), ("Order #", "1,2"));

        var (questions, _) = Screen(table with { Answers = table.Answers.Add("column-2", "ignore") });

        Assert.Equal("ignore", Assert.Single(questions).Answer);
    }

    [Fact]
    public void HundredsOfStatusColumns_RaiseABoundedNumberOfQuestions()
    {
        var table = Read([.. Enumerable.Range(0, 500).Select(number => ($"Status {number}", "paid,cancelled"))]);

        Assert.Equal((40 * 3) + 1, Screen(table).Questions.Count);
    }

    /// <summary>Returns a list of names with further columns. The first of those gives the number of rows.</summary>
    private static ImportTable Read(params (string Header, string Cells)[] columns)
    {
        var cells = Array.ConvertAll(columns, column => column.Cells.Split(','));
        var rows = cells[0]
            .Select(
                (_, index) =>
                    new SheetRow(index + 2, ["Ada", .. cells.Select(column => column[index]), "a@example.org"])
            );
        var header = new SheetRow(1, ["Name", .. columns.Select(column => column.Header), "Email"]);
        return ImportTable.FromBestSheet([new Sheet("Sheet", [header, .. rows])], AttendeeFields.All);
    }

    private static (IReadOnlyList<ImportQuestion> Questions, RowStatus[] Statuses) Screen(ImportTable table)
    {
        var questions = new QuestionList(table);
        var screening = new RowScreening(table, questions, StatusChoices.ForTickets, (_, text) => text);
        return (questions.Questions, [.. table.Rows.Select(screening.GetStatus)]);
    }
}
