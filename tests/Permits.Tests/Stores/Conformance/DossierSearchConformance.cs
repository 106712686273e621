namespace Actors.Permits.Tests.Stores;

public abstract class DossierSearchConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private readonly WorkCalendar _calendar = new(
        Options.Create(new PermitOptions()),
        Options.Create(new PublicOptions())
    );

    private static DateTimeOffset Now => PermitSample.Noon;

    private AlertStore Alerts => Storage.GetService<AlertStore>();

    [Theory]
    [InlineData(null, null, null, null, "5 6 4 3 2 1 7")]
    [InlineData(null, 2, 3, null, "3 2")]
    [InlineData(DossierSelection.Submitted, null, null, null, "5 6 4 3 2 1")]
    [InlineData(DossierSelection.Submitted, null, 1, null, "1")]
    [InlineData(DossierSelection.Pending, null, null, null, "4 5")]
    [InlineData(DossierSelection.Pending, null, null, 9, "1 2 3 4")]
    [InlineData(DossierSelection.Pending, null, null, 10, "2 3 4 5")]
    [InlineData(DossierSelection.Pending, 3, null, 10, "3 4 5")]
    [InlineData(DossierSelection.Decided, null, null, null, "3 2 1")]
    [InlineData(DossierSelection.Decided, 10, 10, null, "1")]
    [InlineData(DossierSelection.Accepted, null, null, null, "1")]
    [InlineData(DossierSelection.Refused, 11, 11, null, "2")]
    [InlineData(DossierSelection.Dismissed, null, 11, null, "")]
    [InlineData(DossierSelection.Dismissed, 12, null, null, "3")]
    public async Task Search_BySelectionAndLocalDays_FindsWhatTheOverviewCounts(
        DossierSelection? show,
        int? from,
        int? to,
        int? on,
        string expected
    )
    {
        await AddAsync(
            Create(1, DossierState.Closed, StartOf(2).AddSeconds(-1), StartOf(11).AddSeconds(-1)),
            Create(2, DossierState.Refused, StartOf(2), StartOf(11)),
            Create(3, DossierState.WithoutContinuation, submitted: null, StartOf(12)) with
            {
                ReceivedAt = StartOf(3),
            },
            Create(4, DossierState.Received, StartOf(4), decided: StartOf(5)),
            Create(5, DossierState.Initiated, StartOf(10)),
            Create(6, DossierState.Refused, StartOf(6)),
            Create(7, DossierState.Initiated, submitted: null),
            Create(8, DossierState.Closed, StartOf(2), StartOf(10)) with
            {
                Key = ManualPermits.GetKey(500_100),
            }
        );

        Assert.Equal(expected, await SearchAsync(new(Show: show, From: Day(from), To: Day(to), On: Day(on))));
    }

    [Theory]
    [InlineData("lefevre zoe", "1")]
    [InlineData("9407-500002", "2")]
    [InlineData("n° 500 002", "2")]
    [InlineData("no. 500002", "2")]
    [InlineData("Nr. 9407-500002", "2")]
    [InlineData("%", "")]
    public async Task Search_ByNameOrNumber_FindsPendingAndRefusedDossiers(string text, string expected)
    {
        await AddAsync(
            Create(1, DossierState.Initiated, Now) with
            {
                FirstName = "Zoé",
                LastName = "Lefèvre",
            },
            Create(2, DossierState.Refused, Now, Now) with
            {
                Key = "9407-500002",
                Group = PermitSample.AinDepartment,
            }
        );

        Assert.Equal(expected, await SearchAsync(new(), new(text)));
        Assert.Equal("2", await SearchAsync(new(PermitSample.AinDepartment.Id)));
        Assert.Equal("2 1", await SearchAsync(new(), new(Sort: "decidedAt")));
    }

    [Fact]
    public async Task ToCorrect_WithoutAnyAlert_ListsAcceptedDossiersWhoseDatesGrantNoPermit()
    {
        var accepted = Create(1, DossierState.Closed, Now, Now) with { Starts = Day(2), Ends = Day(2) };
        await AddAsync(
            accepted,
            Renumber(accepted, 2) with
            {
                Starts = null,
            },
            Renumber(accepted, 3) with
            {
                Ends = null,
            },
            Renumber(accepted, 4) with
            {
                Ends = Day(1),
            },
            Renumber(accepted, 5) with
            {
                Starts = null,
                Ends = null,
                IsIntroduction = true,
            },
            Renumber(accepted, 6) with
            {
                Ends = null,
                State = DossierState.Refused,
            },
            Renumber(accepted, 7) with
            {
                Ends = new(2030, 1, 1),
            }
        );

        Assert.Equal("2 3 4", await SearchAsync(new(ToCorrect: true)));
        Assert.Equal(3, (await Storage.GetService<DossierQueries>().SearchFaultyAsync(new(), Cancellation)).Total);
    }

    [Theory]
    [InlineData("9407-500002")]
    [InlineData("n° 500002")]
    [InlineData("no. 500002")]
    public async Task Alerts_ByANumberAsItIsPrinted_AreFound(string text)
    {
        await AddAsync(Create(2, DossierState.Received, Now) with { Key = "9407-500002" }, CreateAlert);

        Assert.Single((await Alerts.SearchAsync(new(), new(text), Now, Cancellation)).Items);
    }

    [Fact]
    public async Task Alerts_OfAnInstructor_MatchOnlyAWholeCurrentAddress()
    {
        var dossier = Create(1, DossierState.Received, Now) with { InstructorsHistory = ["a_b@dreets.gouv.fr"] };
        await AddAsync(dossier with { Instructors = ["x@dreets.gouv.fr", "Ann <A_B@Dreets.gouv.fr>"] }, CreateAlert);
        await AddAsync(Renumber(dossier, 2) with { Instructors = ["aab@dreets.gouv.fr", "?"] }, CreateAlert);
        await AddAsync(Renumber(dossier, 3) with { Instructors = ["la_b@dreets.gouv.fr"] }, CreateAlert);

        var mine = await Alerts.SearchAsync(new(Instructor: "a_b@DREETS.gouv.fr"), new(), Now, Cancellation);

        Assert.Equal("1-1", Assert.Single(mine.Items).Key);
        Assert.Equal(
            ["a_b@dreets.gouv.fr", "aab@dreets.gouv.fr", "la_b@dreets.gouv.fr", "x@dreets.gouv.fr"],
            await Alerts.ListInstructorsAsync(Now, Cancellation)
        );
    }

    [Fact]
    public async Task Rebuild_AfterAnUpgrade_MakesDossiersAndAlertsSearchable_AndKeepsThemHandled()
    {
        var late = Create(1, DossierState.Received, Now) with { ReceivedAt = StartOf(9), Instructors = ["a@x.fr"] };
        await AddAsync(late, CreateAlert);
        await AddAsync(Renumber(late, 2) with { ReceivedAt = StartOf(1), LastName = "Hopper" }, dossier =>
            CreateAlert(dossier) with
            {
                HandledAt = Now,
            }
        );
        await AddAsync(Create(3, DossierState.Closed, Now, Now), Create(4, DossierState.Refused, Now, Now));
        await Storage
            .GetService<Tables>()
            .WriteAsync(
                """
                UPDATE permit_case SET name_key = NULL, faults = NULL;
                UPDATE permit_case SET record = @damaged WHERE key = '1-4';
                UPDATE permit_alert SET instructors = '';
                DELETE FROM schemaversions WHERE scriptname LIKE '%permits-106-fill-dossier-search'
                """,
                new { damaged = "{"u8.ToArray() },
                Cancellation
            );

        Storage.Restart();

        Assert.Equal("2", await SearchAsync(new(), new("hopper")));
        Assert.Equal("3", await SearchAsync(new(ToCorrect: true)));
        var mine = await Alerts.SearchAsync(
            new(Instructor: "a@x.fr"),
            new(Sort: AlertStore.WaitingSort),
            Now,
            Cancellation
        );
        Assert.Equal(
            [("1-2", StartOf(1), true), ("1-1", StartOf(9), false)],
            mine.Items.Select(alert => (alert.Key, alert.WaitingSince.GetValueOrDefault(), alert.HandledAt is not null))
        );
        Assert.Equal(
            "1-2",
            Assert.Single((await Alerts.SearchAsync(new(), new("hopper"), Now, Cancellation)).Items).Key
        );
    }

    private static DateOnly? Day(int? day) => day is { } number ? new DateOnly(2026, 2, number) : null;

    private static Dossier Create(
        int number,
        DossierState state,
        DateTimeOffset? submitted,
        DateTimeOffset? decided = null
    ) =>
        new()
        {
            Key = $"1-{number}",
            Number = number,
            Group = PermitSample.ParisDepartment,
            State = state,
            InitiatedAt = submitted,
            ProcessedAt = decided,
        };

    private static Dossier Renumber(Dossier dossier, int number) =>
        dossier with
        {
            Key = $"1-{number}",
            Number = number,
        };

    private static PermitAlert CreateAlert(Dossier dossier) =>
        new()
        {
            Key = dossier.Key,
            Code = AlertCode.ReceivedTooLong,
            Group = dossier.Group,
            OpenedAt = Now,
        };

    private DateTimeOffset StartOf(int day) => _calendar.GetStartOfDay(new(2026, 2, day));

    private async Task<string> SearchAsync(DossierSearch search, ListQuery? query = null)
    {
        var store = Storage.GetService<DossierSearchStore>();
        var page = await store.SearchAsync(search, query ?? new(), _calendar, Now, Cancellation);
        Assert.Equal(page.Items.Count, page.Total);
        return string.Join(' ', page.Items.Select(dossier => dossier.Number));
    }

    private async Task AddAsync(params Dossier[] dossiers)
    {
        foreach (var dossier in dossiers)
        {
            await WriteAsync(StoredDossier.From(old: null, dossier, Now));
        }
    }

    private Task AddAsync(Dossier dossier, Func<Dossier, PermitAlert> createAlert) =>
        WriteAsync(StoredDossier.From(old: null, dossier, Now) with { Alerts = [createAlert(dossier)] });

    private async Task WriteAsync(StoredDossier stored) =>
        Assert.True(await Storage.GetService<DossierStore>().WriteAsync(stored with { Version = 1 }, Cancellation));
}
