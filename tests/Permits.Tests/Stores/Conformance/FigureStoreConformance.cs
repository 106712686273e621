namespace Actors.Permits.Tests.Stores;

public abstract class FigureStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private static readonly DateOnly s_day = PermitSample.Day;
    private static readonly ReportPeriod s_year = new(new(2026, 1, 1), new(2026, 12, 31));

    private DossierStore Dossiers => Storage.GetService<DossierStore>();

    private FigureStore Figures => Storage.GetService<FigureStore>();

    [Fact]
    public async Task Year_AfterItsPermitsHaveExpired_EqualsItsMonthsAndItsDays()
    {
        foreach (var number in (int[])[1, 2, 3])
        {
            var key = ManualPermits.GetKey(number);
            var permit = PermitSample.CreateMinimalDossier(
                key,
                state: DossierState.Closed,
                group: ManualPermits.Group,
                processed: number * 20 * 24 * 60
            );
            var renewed = permit with
            {
                Record = permit.Record with { EarlierTerms = [new(s_day, s_day)] },
                RenewedAt = [PermitSample.Noon.AddMonths(6)],
            };
            await Dossiers.WriteAsync(renewed, Cancellation);
            var kind = number == 3 ? DossierRemovalKind.Deleted : DossierRemovalKind.Expired;
            await Dossiers.DeleteAsync(key, version: 1, Cancellation, new(kind, PermitSample.Noon.AddYears(2)));
        }

        var year = await CountAsync(s_year);
        var months = await Task.WhenAll(s_year.SplitByMonth().Select(period => CountAsync(period)));
        Assert.Equal((2, 2), (year.Issued, year.Renewed));
        Assert.Equal([0, 0, 1, 1, 0, 0, 0, 0, 0, 0, 0, 0], months.Select(month => (int)month.Issued));
        Assert.Equal(1, (await CountAsync(new(s_day.AddDays(20), s_day.AddDays(20)))).Issued);
        Assert.Equal([ManualPermits.Group], await Storage.GetService<ReportStore>().ListDepartmentsAsync(Cancellation));
    }

    [Fact]
    public async Task WriteAndDelete_AfterAVersionConflict_ChangeNoTotal()
    {
        var dossier = CreateDossier("1-1", DossierState.Refused, processed: 0);
        var removal = new DossierRemoval(DossierRemovalKind.Erased, PermitSample.Noon.AddDays(30));
        await Dossiers.WriteAsync(dossier, Cancellation);

        Assert.False(await Dossiers.WriteAsync(CreateDossier("1-1", DossierState.Closed, processed: 0), Cancellation));
        Assert.False(await Dossiers.DeleteAsync("1-1", version: 2, Cancellation));
        Assert.False(await Dossiers.DeleteAsync("1-1", version: 2, Cancellation, removal));
        Assert.Null(await Figures.FindListsCompleteFromAsync(Cancellation));
        Assert.True(await Dossiers.DeleteAsync("1-1", version: 1, Cancellation, removal));
        Assert.False(await Dossiers.DeleteAsync("1-1", version: 1, Cancellation));

        var year = await CountAsync(s_year);
        Assert.Equal((1, 0, 1, 10), (year.Submitted, year.Accepted, year.Refused, year.MedianDays));
        Assert.Equal(s_day.AddDays(1), await Figures.FindListsCompleteFromAsync(Cancellation));
    }

    [Fact]
    public async Task Backlog_OfAnErasedPendingDossier_AgesUntilItsErasure()
    {
        await Dossiers.WriteAsync(CreateDossier("1-1", DossierState.Initiated, processed: null), Cancellation);
        var removal = new DossierRemoval(DossierRemovalKind.Erased, PermitSample.Noon.AddDays(30));
        await Dossiers.DeleteAsync("1-1", version: 1, Cancellation, removal);

        int[] days = [29, -11, -3, -2, 30, 100];
        var figures = await Figures.SumDossiersAsync(
            [.. days.Select(s_day.AddDays).Select(day => new ReportPeriod(day, day))],
            Cancellation
        );

        Assert.Equal(
            ["0010", "0000", "1000", "0100", "0000", "0000"],
            figures.Select(day => string.Concat(day.BacklogByAge))
        );
    }

    [Fact]
    public async Task Sample_IsInNoTotal_ButItsDepartmentCanBeCounted()
    {
        var group = new DossierGroup(SampleIds.Create(Guid.NewGuid()), "North");
        var dossier = CreateDossier("1-1", DossierState.Refused, processed: 0);
        await Dossiers.WriteAsync(dossier with { Record = dossier.Record with { Group = group } }, Cancellation);

        Assert.Equal(0, (await Figures.SumDossiersAsync([s_year], Cancellation))[0].Refused);
        var count = Assert.Single(await Figures.CountAsync([s_year], [group.Id], Cancellation));
        Assert.Equal(1, count.Sum([group.Id], includesRegister: false).Refused);
        Assert.Null(await Figures.FindLastChangeAsync(Cancellation));
    }

    [Fact]
    public async Task Checks_OfThePublicAndOfWardens_AreCounted_ExceptThoseOfASample()
    {
        var permits = Storage.GetService<PermitStore>();
        await Dossiers.WriteAsync(PermitSample.CreateMinimalDossier(ManualPermits.GetSampleKey(2)), Cancellation);

        await permits.AddLookupAsync(new(PermitSample.Noon, 1, IsValid: true, "a"), s_day, Cancellation);
        await permits.AddLookupAsync(new(PermitSample.Noon, 2, IsValid: false, "a"), s_day, Cancellation);
        await Figures.CountCheckAsync(s_day, Cancellation);

        Assert.Equal(2, (await CountAsync(new(s_day, s_day))).Checked);
    }

    [Fact]
    public async Task PendingList_OfAPastDay_HasNoDossierThatWasReopenedLater()
    {
        var dossier = CreateDossier("1-1", DossierState.Received, processed: null);
        var reopened = dossier.Record with { Reopenings = [new(PermitSample.Noon, PermitSample.Noon.AddDays(10))] };
        await Dossiers.WriteAsync(dossier with { Record = reopened }, Cancellation);

        Assert.Equal((1, 0, 1), (await CountPendingAsync(-1), await CountPendingAsync(5), await CountPendingAsync(10)));

        async Task<int> CountPendingAsync(int days)
        {
            var calendar = TestStorage.CreateStore<WorkCalendar>(services => services.AddSingleton<WorkCalendar>());
            var search = new DossierSearch(Show: DossierSelection.Pending, On: s_day.AddDays(days));
            var store = Storage.GetService<DossierSearchStore>();
            return (await store.SearchAsync(search, new(), calendar, PermitSample.Noon, Cancellation)).Total;
        }
    }

    [Fact]
    public async Task MonthlyReport_AfterTheMonthsBoundsHaveMoved_KeepsTheDecisionsOfItsDays()
    {
        await Dossiers.WriteAsync(CreateDossier("1-1", DossierState.Refused, processed: 0), Cancellation);
        var reports = Storage.GetService<ReportStore>();
        var bound = PermitSample.Noon.AddHours(1);

        Assert.Single(await reports.ListDecisionsAsync(new("75", s_day), bound, bound.AddMonths(1), Cancellation));
        Assert.Empty(
            await reports.ListDecisionsAsync(new("75", s_day.AddMonths(-1)), bound.AddMonths(-1), bound, Cancellation)
        );
    }

    /// <summary>Creates a dossier that was submitted ten days before the sample's day.</summary>
    private static StoredDossier CreateDossier(string key, DossierState state, int? processed)
    {
        var dossier = PermitSample.CreateMinimalDossier(key, state: state, processed: processed);
        return dossier with { Record = dossier.Record with { InitiatedAt = PermitSample.Noon.AddDays(-10) } };
    }

    private async Task<Figures> CountAsync(ReportPeriod period) =>
        (await Figures.CountAsync([period], sampleGroups: [], Cancellation))[0].Sum(["75"], includesRegister: true);
}
