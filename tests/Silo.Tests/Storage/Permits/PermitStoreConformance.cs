namespace Actors.Silo.Tests.Storage.Permits;

public abstract class PermitStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private PermitStore Permits => Storage.Service<PermitStore>();

    [Fact]
    public async Task Find_SeveralPermitsWithOneNumber_ReturnsTheLast()
    {
        var permit = Sample.CreatePermit("b", 7, new DateOnly(2026, 12, 31));
        await AddAsync(permit, Sample.CreatePermit("a", 7), Sample.CreatePermit("c", 8));
        Storage.Restart();

        Assert.Equal(Sample.ToJson(permit), Sample.ToJson(await Permits.FindAsync(7, Cancel)));
        Assert.Equal("c", (await Permits.FindAsync(8, Cancel))?.Key);
        Assert.Null(await Permits.FindAsync(9, Cancel));
    }

    [Fact]
    public async Task Delete_RemovesExpiredPermitsInBatches()
    {
        var last = new DateOnly(2026, 3, 1);
        await AddAsync([
            .. Enumerable.Range(0, 5).Select(i => Sample.CreatePermit($"{i}", i, last.AddDays(i))),
            Sample.CreatePermit("introduction", 9),
        ]);

        Assert.Equal(2, await Permits.DeleteExpiredAsync(last.AddDays(3), 2, Cancel));
        Assert.Equal(1, await Permits.DeleteExpiredAsync(last.AddDays(3), 2, Cancel));
        Assert.Equal(0, await Permits.DeleteExpiredAsync(last.AddDays(3), 2, Cancel));

        Assert.Null(await Permits.FindAsync(2, Cancel));
        Assert.Null((await Storage.Service<DossierStore>().ReadAsync("2", Cancel))!.Permit);
        Assert.NotNull(await Permits.FindAsync(3, Cancel));
        Assert.NotNull(await Permits.FindAsync(9, Cancel));
    }

    [Fact]
    public async Task Lookups_ArePagedNewestFirst()
    {
        for (var i = 0; i < 5; i++)
        {
            await Permits.AddLookupAsync(CreateLookup(i), Cancel);
        }

        Storage.Restart();
        var first = await Permits.ListLookupsAsync(number: null, before: null, 3, Cancel);
        var second = await Permits.ListLookupsAsync(number: null, first[^1].Position, 3, Cancel);

        Assert.Equal(
            [CreateLookup(4), CreateLookup(3), CreateLookup(2), CreateLookup(1), CreateLookup(0)],
            first.Concat(second).Select(row => row.Lookup)
        );
        Assert.Equal(
            [CreateLookup(4), CreateLookup(2), CreateLookup(0)],
            (await Permits.ListLookupsAsync(0, before: null, 10, Cancel)).Select(row => row.Lookup)
        );
        Assert.Equal(
            [CreateLookup(0)],
            (await Permits.ListLookupsAsync(0, first[^1].Position, 10, Cancel)).Select(row => row.Lookup)
        );
    }

    [Fact]
    public async Task AddLookup_Concurrently_StoresAll()
    {
        await Task.WhenAll(
            Enumerable.Range(0, 500).Select(i => Permits.AddLookupAsync(CreateLookup(i), Cancel).AsTask())
        );

        var listed = await Permits.ListLookupsAsync(number: null, before: null, 1_000, Cancel);

        Assert.Equal(
            Enumerable.Range(0, 500).Select(CreateLookup),
            listed.Select(row => row.Lookup).OrderBy(lookup => lookup.At)
        );
        Assert.Equal(500, listed.Select(row => row.Position).Distinct().Count());
    }

    [Fact]
    public async Task DeleteLookups_RemovesOldRowsInBatches()
    {
        for (var i = 0; i < 5; i++)
        {
            await Permits.AddLookupAsync(CreateLookup(i), Cancel);
        }

        Assert.Equal(2, await Permits.DeleteLookupsAsync(Sample.Noon.AddMinutes(3), 2, Cancel));
        Assert.Equal(1, await Permits.DeleteLookupsAsync(Sample.Noon.AddMinutes(3), 2, Cancel));
        Assert.Equal(
            [CreateLookup(4), CreateLookup(3)],
            (await Permits.ListLookupsAsync(number: null, before: null, 10, Cancel)).Select(row => row.Lookup)
        );
    }

    private static PermitLookup CreateLookup(int i) => new(Sample.Noon.AddMinutes(i), i % 2, i % 3 == 0, $"client {i}");

    private async Task AddAsync(params Permit[] permits)
    {
        foreach (var permit in permits)
        {
            Assert.True(
                await Storage
                    .Service<DossierStore>()
                    .WriteAsync(Sample.CreateMinimalDossier(permit.Key, permit: permit), Cancel)
            );
        }
    }
}
