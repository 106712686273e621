namespace Actors.Silo.Tests.Storage.Permits;

public abstract class PermitStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private PermitStore Permits => Storage.Service<PermitStore>();

    [Fact]
    public async Task Find_IsByNumber_TheLastOfSeveral()
    {
        var permit = Sample.Permit("b", 7, new DateOnly(2026, 12, 31));
        await AddAsync(permit, Sample.Permit("a", 7), Sample.Permit("c", 8));
        Storage.Restart();

        Assert.Equal(Sample.Text(permit), Sample.Text(await Permits.FindAsync(7, Cancel)));
        Assert.Equal("c", (await Permits.FindAsync(8, Cancel))?.Key);
        Assert.Null(await Permits.FindAsync(9, Cancel));
    }

    [Fact]
    public async Task Delete_TakesWhatIsOver_SoManyAtATime()
    {
        var last = new DateOnly(2026, 3, 1);
        await AddAsync([
            .. Enumerable.Range(0, 5).Select(i => Sample.Permit($"{i}", i, last.AddDays(i))),
            Sample.Permit("introduction", 9),
        ]);

        Assert.Equal(2, await Permits.DeleteAsync(last.AddDays(3), 2, Cancel));
        Assert.Equal(1, await Permits.DeleteAsync(last.AddDays(3), 2, Cancel));
        Assert.Equal(0, await Permits.DeleteAsync(last.AddDays(3), 2, Cancel));

        Assert.Null(await Permits.FindAsync(2, Cancel));
        Assert.Null((await Storage.Service<DossierStore>().ReadAsync("2", Cancel))!.Permit);
        Assert.NotNull(await Permits.FindAsync(3, Cancel));
        Assert.NotNull(await Permits.FindAsync(9, Cancel));
    }

    [Fact]
    public async Task Lookups_AreTheLatestFirst_InParts()
    {
        for (var i = 0; i < 5; i++)
        {
            await Permits.AddLookupAsync(Lookup(i), Cancel);
        }

        Storage.Restart();
        var first = await Permits.LookupsAsync(number: null, before: null, 3, Cancel);
        var second = await Permits.LookupsAsync(number: null, first[^1].Place, 3, Cancel);

        Assert.Equal(
            [Lookup(4), Lookup(3), Lookup(2), Lookup(1), Lookup(0)],
            first.Concat(second).Select(placed => placed.Lookup)
        );
        Assert.Equal(
            [Lookup(4), Lookup(2), Lookup(0)],
            (await Permits.LookupsAsync(0, before: null, 10, Cancel)).Select(placed => placed.Lookup)
        );
        Assert.Equal(
            [Lookup(0)],
            (await Permits.LookupsAsync(0, first[^1].Place, 10, Cancel)).Select(placed => placed.Lookup)
        );
    }

    [Fact]
    public async Task AddLookup_ByManyAtOnce_IsEachOfThem()
    {
        await Task.WhenAll(Enumerable.Range(0, 500).Select(i => Permits.AddLookupAsync(Lookup(i), Cancel).AsTask()));

        var listed = await Permits.LookupsAsync(number: null, before: null, 1_000, Cancel);

        Assert.Equal(
            Enumerable.Range(0, 500).Select(Lookup),
            listed.Select(placed => placed.Lookup).OrderBy(lookup => lookup.At)
        );
        Assert.Equal(500, listed.Select(placed => placed.Place).Distinct().Count());
    }

    [Fact]
    public async Task DeleteLookups_TakesWhatIsOld_SoManyAtATime()
    {
        for (var i = 0; i < 5; i++)
        {
            await Permits.AddLookupAsync(Lookup(i), Cancel);
        }

        Assert.Equal(2, await Permits.DeleteLookupsAsync(Sample.Noon.AddMinutes(3), 2, Cancel));
        Assert.Equal(1, await Permits.DeleteLookupsAsync(Sample.Noon.AddMinutes(3), 2, Cancel));
        Assert.Equal(
            [Lookup(4), Lookup(3)],
            (await Permits.LookupsAsync(number: null, before: null, 10, Cancel)).Select(placed => placed.Lookup)
        );
    }

    private static PermitLookup Lookup(int i) => new(Sample.Noon.AddMinutes(i), i % 2, i % 3 == 0, $"client {i}");

    private async Task AddAsync(params Permit[] permits)
    {
        foreach (var permit in permits)
        {
            Assert.True(
                await Storage.Service<DossierStore>().WriteAsync(Sample.Case(permit.Key, permit: permit), Cancel)
            );
        }
    }
}

public sealed class SqlitePermitStoreTests : PermitStoreConformance<SqliteHarness>;
