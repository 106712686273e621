namespace Actors.Platform.Tests.Stores;

public abstract class RowMappingConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private Tables Tables => Storage.GetService<Tables>();

    [Fact]
    public async Task List_ColumnsInAnotherOrderAndOfOtherTypes_MapsThemByName()
    {
        var id = Guid.NewGuid();
        var now = Storage.Clock.GetUtcNow();

        // Put the NULLs first. This is the hard case, because SQLite infers a column's type from its first value.
        var rows = await Tables.ListAsync<TypesRow>(
            """
            SELECT 1 AS number, NULL AS day, NULL AS is_open, NULL AS seen_at, NULL AS id, NULL AS total
            UNION ALL SELECT 2, CAST(5 AS smallint), true, @now, @id, CAST(7 AS bigint) ORDER BY number
            """,
            new { id, now },
            Cancellation
        );

        Assert.Equal(
            [
                new(Id: null, SeenAt: null, IsOpen: null, Day: null, Total: null, Number: 1),
                new TypesRow(id, now, IsOpen: true, DayOfWeek.Friday, 7, 2),
            ],
            rows
        );
    }

    [Theory]
    [InlineData("SELECT 'Ann' AS first_name")]
    [InlineData("SELECT 'Ann' AS first_name, 1 AS vists")]
    [InlineData("SELECT 'Ann' AS first_name, 1 AS vists WHERE false")]
    [InlineData("SELECT 'Ann' AS first_name, count(*)")]
    [InlineData("SELECT 'Ann' AS first_name, 'Bob' AS first_name")]
    [InlineData("SELECT 'Ann' AS first_name, 1 AS visits, 2 AS extra")]
    public async Task List_ColumnsThatDoNotMatchTheProperties_Throws(string sql)
    {
        var exception = await Assert.ThrowsAsync<InvalidOperationException>(async () =>
            await Tables.ListAsync<PersonRow>(sql, parameters: null, Cancellation)
        );

        Assert.Contains("needs the columns (first_name, visits)", exception.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("SELECT NULL AS first_name, 1 AS visits", "first_name")]
    [InlineData("SELECT 'Ann' AS first_name, NULL AS visits", "visits")]
    public async Task List_NullForAPropertyThatIsNotNullable_Throws(string sql, string column)
    {
        var exception = await Assert.ThrowsAsync<InvalidOperationException>(async () =>
            await Tables.ListAsync<PersonRow>(sql, parameters: null, Cancellation)
        );

        Assert.Contains($"{column} is NULL", exception.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Find_SingleValue_ConvertsItOrThrows()
    {
        Assert.Equal(1, await FindAsync<int>("SELECT count(*)"));
        Assert.True(await FindAsync<bool>("SELECT 1"));
        Assert.Null(await FindAsync<DateTimeOffset?>("SELECT NULL"));
        await Assert.ThrowsAsync<InvalidOperationException>(() => FindAsync<long>("SELECT NULL"));
        await Assert.ThrowsAsync<InvalidOperationException>(() => FindAsync<long>("SELECT 1, 2"));

        async Task<T?> FindAsync<T>(string sql) => await Tables.FindAsync<T>(sql, parameters: null, Cancellation);
    }

    private sealed record PersonRow(string FirstName, int Visits);

    private sealed record TypesRow(
        Guid? Id,
        DateTimeOffset? SeenAt,
        bool? IsOpen,
        DayOfWeek? Day,
        int? Total,
        long Number
    );
}
