using Actors.Api.Importing;
using Actors.Importing;

namespace Actors.Permits.Tests.Rules;

/// <summary>Tests which stored permit and term the rows of a corrected file belong to.</summary>
public sealed class PermitMatchingTests
{
    private const string Header = "First name;Last name;Date of birth;Start date;End date;Purpose;Plate";
    private const string Year = "2027-01-01;2027-12-31";
    private const string Roux = $"Marie;Roux;1980-05-06;{Year};Parking;AB12CDE";
    private const string Bystander = $"Omar;Haddad;1971-09-23;{Year};Parking;XY34ZZZ";

    [Theory]
    [InlineData($"Marie;Rouxe;1980-05-06;{Year};Parking;AB12CDE")]
    [InlineData($"Maire;Roux;1980-05-06;{Year};Parking;AB12CDE")]
    [InlineData($"Roux;Marie;1980-05-06;{Year};Parking;AB12CDE")]
    [InlineData($"Marie Anne;Roux;1980-05-06;{Year};Parking;AB12CDE")]
    [InlineData($";Roux;1980-05-06;{Year};Parking;AB12CDE")]
    [InlineData($"Marie;Lambert;1980-05-06;{Year};Parking;AB12CDE")]
    [InlineData($"Marie;Roux;1981-05-06;{Year};Parking;AB12CDE")]
    [InlineData($"Marie;Roux;1980-05-06;{Year};Delivery;AB12CDE")]
    [InlineData($"Marie;Roux;1980-05-06;{Year};Parking;AB12CDF")]
    [InlineData($"Marie;Rouxe;1980-05-06;{Year};Parking;")]
    [InlineData($"Marie;Rouxe;;{Year};Parking;AB12CDF")]
    [InlineData($"Maire;Roux;1980-05-06;{Year};Parking;AB21CDE")]
    [InlineData("Marie;Roux;1980-05-06;2028-01-01;2028-12-31;Parking;AB12CDE")]
    public void Plan_CorrectedRowWithoutANumber_AsksAndSuggestsItsPermit(string row)
    {
        var plan = Plan(Store($"{Roux}|{Bystander}"), $"{row}|{Bystander}");

        var question = Assert.Single(plan.Questions);
        Assert.Equal(("likely-corrections", "correct", null), (question.Id, question.Suggestion, question.Answer));
        Assert.Equal((ImportOutcome.Updated, 700_000L), (plan.Permits[0].Row.Outcome, plan.Permits[0].Number));
    }

    [Theory]
    [InlineData($"Paul;Roux;1978-02-01;{Year};Parking;AB12CDE")]
    [InlineData($"Maria;Roux;1980-05-06;{Year};Parking;CD56EFG")]
    [InlineData($"Marie;Roux;1980-05-06;{Year};Parking;CD56EFG")]
    public void Plan_RelativeOrSecondCar_IsNew_AndAskedAboutOnlyIfTheFileLacksTheOther(string row)
    {
        var stored = Store(Roux);

        var together = Plan(stored, $"{row}|{Roux}");
        var alone = Plan(stored, row);

        Assert.Empty(together.Questions);
        Assert.Equal(
            [ImportOutcome.New, ImportOutcome.Unchanged],
            together.Permits.Select(permit => permit.Row.Outcome)
        );
        var question = Assert.Single(alone.Questions);
        Assert.Equal(("corrections", "separate", null), (question.Id, question.Suggestion, question.Answer));
    }

    [Fact]
    public void Plan_OrdinaryNewRowsWithCommonNames_AsksNothing()
    {
        string[] firstNames = ["Marie", "Maria", "Jean", "Jeanne", "Luc", "Omar", "Ada"];
        string[] lastNames = ["Martin", "Marton", "Roux", "Petit", "Haddad"];
        var rows = Enumerable
            .Range(0, 400)
            .Select(index =>
                $"{firstNames[index % 7]};{lastNames[index % 5]};{new DateOnly(1960, 1, 1).AddDays(index * 31):O};"
                + $"{Year};Parking;AB{index}CD"
            )
            .ToArray();

        var plan = Plan(Store(string.Join('|', rows[..200])), string.Join('|', rows[200..]));

        Assert.Empty(plan.Questions);
        Assert.All(plan.Permits, permit => Assert.Equal(ImportOutcome.New, permit.Row.Outcome));
    }

    [Fact]
    public void Plan_EmptiedPlateOfOneOfTwoCars_ClearsThatOfThePermitWhichNoOtherRowHas()
    {
        const string Second = $"Marie;Roux;1980-05-06;{Year};Parking;CD56EFG";

        var plan = Plan(Store($"{Roux}|{Second}"), $"Marie;Roux;1980-05-06;{Year};Parking;|{Roux}");

        var change = Assert.Single(plan.Permits[0].Row.Changes);
        Assert.Equal((700_001L, "CD56EFG", ""), (plan.Permits[0].Number, change.Old, change.New));
        Assert.Equal(ImportOutcome.Unchanged, plan.Permits[1].Row.Outcome);
    }

    [Theory]
    [InlineData("2027-02-01;2028-01-31", "term-changed", "correct", "2027-02-01;2028-01-31")]
    [InlineData("2026-12-01;2027-11-30", "term-changed", "correct", "2026-12-01;2027-11-30")]
    [InlineData("2027-01-01;2027-10-31", "term-resized", "correct", "2027-01-01;2027-10-31")]
    [InlineData("2026-11-01;2027-12-31", "term-resized", "correct", "2026-11-01;2027-12-31")]
    [InlineData("2027-12-01;2028-11-30", "term-added", "renew", $"{Year}|2027-12-01;2028-11-30")]
    [InlineData("2026-01-01;2027-01-01", "term-added", "renew", $"2026-01-01;2027-01-01|{Year}")]
    [InlineData("2026-01-01;2026-12-31", "term-added", "renew", $"2026-01-01;2026-12-31|{Year}")]
    [InlineData("2026-12-05;2026-12-12", "term-earlier", "correct", "2026-12-05;2026-12-12")]
    [InlineData("2026-12-01;2026-12-31", "term-earlier", "correct", "2026-12-01;2026-12-31")]
    [InlineData("2026-06-01;2026-08-31", "term-added", "renew", $"2026-06-01;2026-08-31|{Year}")]
    [InlineData("2027-01-01;never", "term-resized", "correct", "2027-01-01;9999-01-01")]
    [InlineData("2028-01-01;2028-12-31", null, null, $"{Year}|2028-01-01;2028-12-31")]
    public void Plan_NewDates_SuggestsACorrectionOrARenewal(string dates, string? id, string? suggestion, string terms)
    {
        var stored = Store(ToNumbered(Year), "Permit number;");

        var plan = Plan(stored, ToNumbered(dates), "Permit number;");

        var question = plan.Questions.SingleOrDefault();
        Assert.Equal((id, suggestion), (question?.Id, question?.Suggestion));
        Assert.Equal(terms, DescribeTerms(stored[0], plan));
    }

    [Theory]
    [InlineData("2027-02-01;2028-01-31", "term-changed", $"{Year}|2027-02-01;2028-01-31")]
    [InlineData("2027-01-01;2028-12-31", "term-resized", $"{Year}|2028-01-01;2028-12-31")]
    [InlineData("2027-03-01;2027-10-31", "term-resized", Year)]
    [InlineData("2026-12-05;2026-12-12", "term-earlier", $"2026-12-05;2026-12-12|{Year}")]
    public void Plan_NewDatesAnsweredAsARenewal_KeepsTheStoredTerm(string dates, string id, string terms)
    {
        var stored = Store(ToNumbered(Year), "Permit number;");

        var plan = Plan(stored, ToNumbered(dates), "Permit number;", $"{id}:renew");

        Assert.Equal(terms, DescribeTerms(stored[0], plan));
    }

    [Theory]
    [InlineData("2026-12-01;2027-11-30", "2026-01-01;2026-12-31|2026-12-01;2027-11-30")]
    [InlineData("2026-02-01;2027-01-31|2027-02-01;2028-01-31", "2026-02-01;2027-01-31|2027-02-01;2028-01-31")]
    [InlineData($"{Year}|2027-03-01;2028-02-29", $"2026-01-01;2026-12-31|{Year}|2027-03-01;2028-02-29")]
    [InlineData($"{Year}|2025-12-01;2026-11-30", $"2025-12-01;2026-11-30|{Year}")]
    public void Plan_PermitWithSeveralTerms_CorrectsThoseThatTheFileNoLongerLists(string dates, string terms)
    {
        var stored = Store(ToNumbered($"2026-01-01;2026-12-31|{Year}"), "Permit number;");

        Assert.Equal(terms, DescribeTerms(stored[0], Plan(stored, ToNumbered(dates), "Permit number;")));
    }

    [Fact]
    public void Plan_NameMistypedInEveryTermOfAPermit_AsksOnceAndCorrectsIt()
    {
        var rows = ToNumbered($"2026-01-01;2026-12-31|{Year}");

        var plan = Plan(
            Store(rows, "Permit number;"),
            rows.Replace("Roux", "Rouxe", StringComparison.Ordinal),
            "Permit number;"
        );

        Assert.Equal("likely-corrections", Assert.Single(plan.Questions).Id);
        Assert.Equal(
            [ImportOutcome.Unchanged, ImportOutcome.Updated],
            plan.Permits.Select(permit => permit.Row.Outcome)
        );
    }

    [Fact]
    public void Plan_SameRowWithAnotherNumber_AsksAndKeepsTheStoredNumberOnRequest()
    {
        var stored = Store($"700001;{Roux}", "Permit number;");

        var question = Assert.Single(Plan(stored, $"700010;{Roux}", "Permit number;").Questions);
        var corrected = Plan(stored, $"700010;{Roux}", "Permit number;", "corrections:correct").Permits[0];

        Assert.Equal(("corrections", "separate", null), (question.Id, question.Suggestion, question.Answer));
        Assert.Equal((700_001L, "number_kept"), (corrected.Number, Assert.Single(corrected.Row.Warnings).Code));
    }

    [Theory]
    [InlineData($"Marie;Rouxe;1980-05-06;{Year};Parking;AB12CDE", "correct")]
    [InlineData("Marie;Roux;1980-05-06;2027-03-01;2028-02-29;Parking;AB12CDE", "separate")]
    public void Plan_RowLikeAWithdrawnPermit_IsSuggestedAsNewOnlyWithOtherDates(string row, string suggestion)
    {
        var stored = Store(Roux).ConvertAll(permit => permit with { IsWithdrawn = true });

        Assert.Equal(suggestion, Assert.Single(Plan(stored, row).Questions).Suggestion);
    }

    [Theory]
    [InlineData("Mia;Roux;1980-05-06", "Mia;Keller;1980-05-06", "correct")]
    [InlineData("Mia;Roux;", "Mia;Keller;", "correct")]
    [InlineData(";Mia Roux;1980-05-06", ";Mia Keller;1980-05-06", "correct")]
    [InlineData(";Mia Roux;", ";Mia Keller;", "separate")]
    public void Plan_NewSurnameAndPlateWithTheSameAddress_Asks(string before, string after, string suggestion)
    {
        const string Other = $"omar@example.org;{Bystander}";
        var stored = Store($"mia@example.org;{before};{Year};Parking;AB12CDE|{Other}", "Email;");

        var plan = Plan(stored, $"mia@example.org;{after};{Year};Parking;KL99MNO|{Other}", "Email;");

        var question = Assert.Single(plan.Questions);
        Assert.Equal((suggestion, null), (question.Suggestion, question.Answer));
    }

    [Fact]
    public void Plan_NumberForAPermitWithAnAssignedOne_BecomesItsReference_AndIsAskedAboutOnce()
    {
        const long Assigned = 500_000_000_001;
        var stored = Store(Roux).ConvertAll(permit => permit with { Number = Assigned });

        var first = Plan(stored, $"700101;{Roux}", "Permit number;");
        var write = Assert.Single(first.Permits);
        var corrected = stored[0] with { Entry = write.Entry, Baseline = write.Baseline };
        var second = Plan([corrected], $"700101;{Roux}", "Permit number;");

        Assert.Equal("correct", Assert.Single(first.Questions).Suggestion);
        Assert.Equal((Assigned, "700101"), (write.Number, write.Entry.Reference));
        Assert.Empty(second.Questions);
        Assert.Equal(ImportOutcome.Unchanged, Assert.Single(second.Permits).Row.Outcome);
    }

    private static string ToNumbered(string terms) =>
        string.Join('|', terms.Split('|').Select(term => $"700000;Marie;Roux;;{term};Parking;AB12CDE"));

    private static string DescribeTerms(KnownPermit stored, PermitImportPlan plan)
    {
        var write = plan.Permits.Single(permit => permit.SavedWithLine is null);
        var command = new EnterPermit(write.Entry)
        {
            OtherTerms = write.OtherTerms,
            ReplacedTerms = write.ReplacedTerms,
        };
        return string.Join('|', stored.Terms.Apply(command).Select(term => $"{term.Starts:O};{term.Ends:O}"));
    }

    /// <summary>Returns the permits that a first import creates. Assigned numbers start at 700000.</summary>
    private static List<KnownPermit> Store(string rows, string firstHeaders = "") =>
        [
            .. Plan([], rows, firstHeaders)
                .Permits.Where(permit => permit.SavedWithLine is null)
                .Select(
                    (permit, index) =>
                        new KnownPermit(permit.Number ?? (700_000 + index), permit.Entry, IsWithdrawn: false)
                        {
                            EarlierTerms = permit.OtherTerms,
                            Baseline = permit.Baseline,
                        }
                ),
        ];

    private static PermitImportPlan Plan(
        List<KnownPermit> stored,
        string rows,
        string firstHeaders = "",
        string? answers = null
    )
    {
        using var file = new MemoryStream(Encoding.UTF8.GetBytes($"{firstHeaders}{Header}|{rows}".Replace('|', '\n')));
        var sheets = SheetReader.Read(file, charset: null, TestContext.Current.CancellationToken);
        var plate = new ImportField("details.plate", Verbatim("Plate"), "plate");
        var table = ImportEndpoints.CreateTable(
            sheets,
            new ImportQuery { Answers = answers },
            [.. PermitColumns.All, plate]
        );
        return PermitImportPlanner.Plan(
            table,
            stored,
            new HashSet<long>(),
            new HashSet<int>(),
            new DateOnly(2027, 1, 4)
        );
    }
}
