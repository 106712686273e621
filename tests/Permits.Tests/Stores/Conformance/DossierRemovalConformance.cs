namespace Actors.Permits.Tests.Stores;

public abstract class DossierRemovalConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private static readonly DateOnly s_march = new(2026, 3, 1);

    private DossierStore Dossiers => Storage.GetService<DossierStore>();

    private DossierQueries Queries => Storage.GetService<DossierQueries>();

    private ReportStore Reports => Storage.GetService<ReportStore>();

    [Fact]
    public async Task ReadExpired_ByCutoff_AppliesEachPeriodAndSparesValidPermits()
    {
        var valid = CreateDecided("1-valid", DossierState.Closed);
        var introduction = CreateDecided("1-introduction", DossierState.Closed);
        StoredDossier[] all =
        [
            PermitSample.CreateMinimalDossier("1-open"),
            CreateDecided("1-refused", DossierState.Refused),
            valid with
            {
                Record = valid.Record with { Ends = s_march.AddYears(5) },
            },
            introduction with
            {
                Permit = PermitSample.CreatePermit("1-introduction", 1),
            },
            CreateDecided("1-withdrawn", DossierState.Closed) with
            {
                Permit = PermitSample.CreatePermit("1-withdrawn", 2),
                WithdrawnAt = PermitSample.Noon,
            },
        ];
        foreach (var dossier in all)
        {
            await Dossiers.WriteAsync(dossier, Cancellation);
        }

        var never = DateTimeOffset.MinValue;
        var later = PermitSample.Noon.AddYears(1);

        Assert.Equal("1-open", await ListExpiredAsync(new(later, later, never)));
        Assert.Equal("1-refused 1-withdrawn", await ListExpiredAsync(new(later, never, later)));
        Assert.Equal("", await ListExpiredAsync(new(PermitSample.Noon, later, later)));
        Assert.Equal(all.Length, await Queries.SearchAsync(TextFilter.None, Cancellation).CountAsync(Cancellation));
    }

    [Theory]
    [InlineData("Strauss Zoe", "1-zoe")]
    [InlineData("zoestrauss", "1-zoe")]
    [InlineData("Lovelace", "")]
    public async Task Search_Filter_ReadsOnlyTheDossiersThatMayMatch(string text, string expected)
    {
        foreach (var (key, first, last) in new[] { ("1-zoe", "Zoé", "Strauß"), ("1-omar", "Omar", "Tinguely") })
        {
            var dossier = PermitSample.CreateMinimalDossier(key);
            var record = dossier.Record with { FirstName = first, LastName = last };
            await Dossiers.WriteAsync(dossier with { Record = record }, Cancellation);
        }

        var filter = TextFilter.ForAll(text.Split(' ').Select(word => new SearchWord(word)));
        var read = await Queries.SearchAsync(filter, Cancellation).ToListAsync(Cancellation);

        Assert.Equal(
            Storage.GetService<Tables>().IsPostgres ? "1-omar 1-zoe" : expected,
            string.Join(' ', read.Select(document => document.Case.Key))
        );
    }

    [Fact]
    public async Task Search_WordThatSpansAListedFirstNameAndTheLastName_ReadsTheDossier()
    {
        var dossier = PermitSample.CreateMinimalDossier("1-edited");
        var edited = dossier with
        {
            Record = dossier.Record with { FirstName = "Ali", LastName = "Tinguely" },
            Baseline = new PermitBaseline(["firstName"], [new PermitFieldValue("firstName", "Omar")], []),
        };
        await Dossiers.WriteAsync(edited, Cancellation);

        var filter = TextFilter.ForAll([new SearchWord("Martin")]);

        Assert.Single(await Queries.SearchAsync(filter, Cancellation).ToListAsync(Cancellation));
    }

    [Fact]
    public async Task ReadExpired_PermitsWithoutAnEnd_ListsOnlyTheWithdrawnOne()
    {
        var entry = new PermitEntry("", "Blue Door", BirthDate: null, s_march, PermitTerm.NoEnd);
        await WriteAsync("manual_100001", withdrawnAt: null);
        await WriteAsync("manual_100002", PermitSample.Noon);
        var later = PermitSample.Noon.AddYears(1);

        Assert.Equal("manual_100002", await ListExpiredAsync(new(later, later, later)));

        async Task WriteAsync(string key, DateTimeOffset? withdrawnAt)
        {
            var record = ManualPermits.Complete(ManualPermits.ToDossier(key, entry), stored: null, PermitSample.Noon);
            var stored = StoredDossier.From(old: null, record, PermitSample.Noon);
            await Dossiers.WriteAsync(stored with { Version = 1, WithdrawnAt = withdrawnAt }, Cancellation);
        }
    }

    [Fact]
    public async Task Delete_ErasedOrExpired_LeavesACountAndOnlyAnExpiryLeavesATombstone()
    {
        await Dossiers.WriteAsync(CreateDecided("1-kept", DossierState.Refused), Cancellation);
        foreach (var kind in Enum.GetValues<DossierRemovalKind>())
        {
            var removal = new DossierRemoval(kind, PermitSample.Noon);
            await Dossiers.WriteAsync(CreateDecided($"1-{kind}", DossierState.Refused), Cancellation);
            Assert.False(await Dossiers.DeleteAsync($"1-{kind}", version: 2, Cancellation, removal));
            Assert.True(await Dossiers.DeleteAsync($"1-{kind}", version: 1, Cancellation, removal));
        }

        var decisions = await Reports.ListDecisionsAsync(
            new ReportKey("75", s_march),
            PermitSample.Noon,
            PermitSample.Noon.AddDays(1),
            Cancellation
        );
        Assert.Equal(["1-kept", "", ""], decisions.Select(decision => decision.Key));
        Assert.Equal(new ReportedDossier("", DossierState.Refused, IsLong: false, ""), decisions[^1]);
        Assert.Equal(s_march, await Reports.FindEarliestRemovedMonthAsync(Cancellation));
        Assert.Equal(PermitSample.ParisDepartment, Assert.Single(await Reports.ListDepartmentsAsync(Cancellation)));
        var expired = await Queries.FindExpiryTimesAsync(["1-Expired", "1-Deleted"], Cancellation);
        Assert.Equal(KeyValuePair.Create("1-Expired", PermitSample.Noon), Assert.Single(expired));
        var expiredKeys = await Queries.FindExpiredKeysAsync(["1-Expired", "1-Deleted"], Cancellation);
        Assert.Equal("1-Expired", Assert.Single(expiredKeys));
        var missing = await Queries.FindMissingKeysAsync(["1-kept", "1-Erased"], Cancellation);
        Assert.Equal("1-Erased", Assert.Single(missing));
    }

    [Fact]
    public async Task RemoveMentions_OfOneDossier_KeepsTheRest()
    {
        var permits = Storage.GetService<PermitStore>();
        var none = new ReportCategory([], []);
        var report = new MonthlyReport(
            PermitSample.ParisDepartment,
            s_march,
            none,
            none,
            new(["1-1", "1-2"], []),
            none
        );
        var stored = new StoredReport(report, Revision: 1, PermitSample.Noon, MailedAt: null);
        await Reports.WriteAsync(stored, Cancellation);
        await permits.AddLookupAsync(new(PermitSample.Noon, 1, IsValid: true, "a"), PermitSample.Day, Cancellation);
        await permits.AddLookupAsync(new(PermitSample.Noon, 2, IsValid: true, "a"), PermitSample.Day, Cancellation);

        var anonymised = stored with { Report = report.WithoutKeys(new HashSet<string> { "1-1" }) };
        Assert.True(await Reports.ReplaceContentAsync(anonymised, Cancellation));
        Assert.Equal(1, await permits.DeleteLookupsAsync([1], 10, Cancellation));

        var read = Assert.Single(await Reports.ReadAllAsync(Cancellation).ToListAsync(Cancellation));
        Assert.Equal(["1-2", ""], read.Refused.Keys);
    }

    private static StoredDossier CreateDecided(string key, DossierState state) =>
        PermitSample.CreateMinimalDossier(key, state: state, processed: 0);

    private async Task<string> ListExpiredAsync(DossierCutoffs cutoffs)
    {
        var pages = await Queries.ReadExpiredPagesAsync(cutoffs, Cancellation).ToListAsync(Cancellation);
        return string.Join(' ', pages.SelectMany(page => page).Select(dossier => dossier.Key));
    }
}
