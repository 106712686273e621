namespace Actors.Permits.Tests.Stores;

public abstract class FigureStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private static readonly DateOnly s_day = PermitSample.Day;

    private DossierStore Dossiers => Storage.GetService<DossierStore>();

    private FigureStore Figures => Storage.GetService<FigureStore>();

    [Fact]
    public async Task ListDossiers_SinceATime_HasTheOpenAndTheLaterOnes_ButNoEnteredPermit()
    {
        var entered = PermitSample.CreateMinimalDossier(
            ManualPermits.GetKey(1),
            state: DossierState.Closed,
            group: ManualPermits.Group,
            processed: 2
        );
        StoredDossier[] all =
        [
            PermitSample.CreateMinimalDossier("1-open", group: PermitSample.AinDepartment),
            PermitSample.CreateMinimalDossier("1-earlier", state: DossierState.Refused, processed: -1),
            PermitSample.CreateMinimalDossier("1-later", state: DossierState.Refused, processed: 0),
            entered,
        ];
        foreach (var dossier in all)
        {
            await Dossiers.WriteAsync(dossier, Cancellation);
        }

        Assert.Equal(2, (await Figures.ListDossiersAsync(PermitSample.Noon, group: null, Cancellation)).Length);
        Assert.Equal(
            [new DossierTimes("75", DossierState.Refused, SubmittedAt: null, PermitSample.Noon)],
            await Figures.ListDossiersAsync(PermitSample.Noon, "75", Cancellation)
        );
        Assert.Equal([PermitSample.Noon.AddMinutes(2)], await Figures.ListIssuesAsync(PermitSample.Noon, Cancellation));
        Assert.Equal(PermitSample.Noon, await Figures.FindLastChangeAsync(Cancellation));
    }

    [Fact]
    public async Task Delete_AddsItsTotalsOnlyIfItRemovesTheDossier()
    {
        var delay = new FigureTotal(Measure.Delay, "75", s_day.DayNumber, Bucket: 45, Amount: 1);
        var removal = new DossierRemoval(DossierRemovalKind.Erased, PermitSample.Noon, s_day) { Totals = [delay] };
        foreach (var key in (string[])["1-1", "1-2"])
        {
            await Dossiers.WriteAsync(
                PermitSample.CreateMinimalDossier(key, state: DossierState.Refused, processed: 0),
                Cancellation
            );
            Assert.False(await Dossiers.DeleteAsync(key, version: 2, Cancellation, removal));
            Assert.True(await Dossiers.DeleteAsync(key, version: 1, Cancellation, removal));
            Assert.False(await Dossiers.DeleteAsync(key, version: 1, Cancellation, removal));
        }

        Assert.Equal(
            [delay with { Amount = 2 }, new(Measure.Refused, "75", s_day.DayNumber, Bucket: 0, Amount: 2)],
            await Figures.ListTotalsAsync(s_day, Cancellation)
        );
        Assert.Empty(await Figures.ListTotalsAsync(s_day.AddDays(1), Cancellation));
    }

    [Fact]
    public async Task ReadObserved_ForADay_HasEachDepartmentsLastValue()
    {
        var paris = new FigureTotal(Measure.OpenAlerts, "75", s_day.DayNumber, Bucket: 0, Amount: 4);
        await Figures.ObserveAsync([paris, paris with { GroupId = "01" }], Cancellation);
        await Figures.ObserveAsync([paris with { Amount = 5 }], Cancellation);
        await Figures.ObserveAsync([paris with { Day = paris.Day + 3, Amount = 0 }], Cancellation);

        Assert.Empty(await ReadAsync(-1));
        Assert.Equal(new() { ["75"] = 5, ["01"] = 4 }, await ReadAsync(2));
        Assert.Equal(new() { ["75"] = 0, ["01"] = 4 }, await ReadAsync(3));

        Task<Dictionary<string, long>> ReadAsync(int days) =>
            Figures.ReadObservedAsync(Measure.OpenAlerts, s_day.AddDays(days), Cancellation);
    }

    [Fact]
    public async Task Checks_OfThePublicAndOfWardens_AreCountedByDay()
    {
        var lookup = new PermitLookup(PermitSample.Noon, 1, IsValid: true, "a");
        await Storage.GetService<PermitStore>().AddLookupAsync(lookup, s_day, Cancellation);
        await Figures.CountCheckAsync(s_day, Cancellation);

        Assert.Equal(
            [new FigureTotal(Measure.Checked, "", s_day.DayNumber, Bucket: 0, Amount: 2)],
            await Figures.ListTotalsAsync(s_day, Cancellation)
        );
    }

    [Fact]
    public async Task ListRenewals_AfterALaterWrite_KeepsTheTimeOfEachRenewal()
    {
        var key = ManualPermits.GetKey(1);
        var permit = PermitSample.CreateMinimalDossier(key, group: ManualPermits.Group);
        PermitTerm[] terms = [new(s_day.AddDays(-20), s_day.AddDays(-11)), new(s_day.AddDays(-10), s_day.AddDays(-1))];
        foreach (var version in (int[])[1, 2])
        {
            var record = permit.Record with { EarlierTerms = [.. terms[..version]] };
            await Dossiers.WriteAsync(
                permit with
                {
                    Record = record,
                    Version = version,
                    SavedAt = PermitSample.Noon.AddDays(version),
                },
                Cancellation
            );
        }

        Assert.Equal(
            [PermitSample.Noon.AddDays(1), PermitSample.Noon.AddDays(2)],
            (await Figures.ListRenewalsAsync(PermitSample.Noon, key, Cancellation)).Order()
        );
        Assert.Single(await Figures.ListRenewalsAsync(PermitSample.Noon.AddDays(2), key: null, Cancellation));
    }
}
