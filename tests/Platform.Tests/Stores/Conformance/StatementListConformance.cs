namespace Actors.Platform.Tests.Stores;

public abstract class StatementListConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private Tables Tables => Storage.GetService<Tables>();

    [Fact]
    public async Task Write_StatementsWithTheSameParameterName_GivesEachItsOwnValueInOrder()
    {
        var count = await Tables.WriteAsync(
            [
                Tables.Lock(AdvisoryLock.Webhooks),
                Insert("a"),
                SqlStatement.None,
                new(
                    "INSERT INTO setting (name, value) VALUES (@name, 'x'); ",
                    new { name = "b", unused = new object() }
                ),
                new("UPDATE setting SET name = name || @name || '@name' WHERE name = 'a'", new { name = "c" }),
            ],
            Cancellation
        );

        Assert.Equal(3, count);
        Assert.Equal(["ac@name", "b"], await ListAsync());
    }

    [Fact]
    public async Task Write_QueryAsAParameter_RunsItWithItsOwnParameters()
    {
        var names = new SqlStatement("SELECT name FROM setting WHERE value = 'x' AND name > @name", new { name = "a" });
        var delete = new SqlStatement(
            "DELETE FROM setting WHERE name IN @names AND name <> @name",
            new { names, name = "c" }
        );

        await Tables.WriteAsync([Insert("a"), Insert("b"), Insert("c"), Insert("d"), delete], Cancellation);

        Assert.Equal(["a", "c"], await ListAsync());
    }

    [Fact]
    public async Task Write_LastStatementRefused_StoresNothing()
    {
        await Assert.ThrowsAsync<RowRefusedException>(async () =>
            await Tables.WriteAsync([Insert("a"), Insert("b"), Insert("a")], Cancellation)
        );

        Assert.Empty(await ListAsync());
    }

    [Fact]
    public async Task Write_StatementsThatReturnRows_ReturnsTheRowsOfAll()
    {
        var names = await Tables.WriteAsync<string>(
            [
                Insert("a"),
                new("INSERT INTO setting (name, value) VALUES (@name, 'x') RETURNING name", new { name = "b" }),
                Insert("c"),
                new("SELECT name FROM setting WHERE value = 'x' AND name > @name", new { name = "b" }),
            ],
            Cancellation
        );

        Assert.Equal(["b", "c"], names);
    }

    [Fact]
    public async Task Write_ValuesAndNullsOfEachType_AreBoundAsInASingleStatement()
    {
        var row = new TypesRow(Guid.NewGuid(), Storage.Clock.GetUtcNow(), DayOfWeek.Friday, IsOpen: true);
        var nulls = new
        {
            text = (string?)null,
            number = (long?)null,
            day = (DayOfWeek?)null,
            bytes = (byte[]?)null,
        };

        var rows = await Tables.WriteAsync<TypesRow>(
            [
                new("SELECT @Id AS id, @At AS at, @Day AS day, @IsOpen AS is_open", row),
                new(
                    """
                    SELECT NULL AS id, NULL AS at, NULL AS day, NULL AS is_open
                    WHERE @text IS NULL AND @number IS NULL AND @day IS NULL AND @bytes IS NULL
                    """,
                    nulls
                ),
            ],
            Cancellation
        );

        Assert.Equal([row, new(Id: null, At: null, Day: null, IsOpen: null)], rows);
    }

    [Fact]
    public async Task Write_ParameterOfAnotherStatement_Throws()
    {
        var exception = await Assert.ThrowsAsync<ArgumentException>(async () =>
            await Tables.WriteAsync([Insert("a"), new("DELETE FROM setting WHERE name = @name")], Cancellation)
        );

        Assert.Contains("no value for @name", exception.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Write_NothingToWrite_Succeeds()
    {
        Assert.Equal(0, await Tables.WriteAsync([SqlStatement.None], Cancellation));
        Assert.Empty(await Tables.WriteAsync<string>([], Cancellation));
    }

    [Fact]
    public async Task Batch_OneListRefused_StoresTheOtherListsWhole()
    {
        var allQueued = new TaskCompletionSource();
        using var batcher = new Batcher<SqlStatement[], bool>(
            async lists =>
            {
                await Tables.WriteAsync([.. lists.SelectMany(list => list)], CancellationToken.None);
                return [.. lists.Select(_ => true)];
            },
            beforeBatch: () => allQueued.Task.WaitAsync(Cancellation)
        );

        var first = batcher.AddAsync([Insert("a"), Insert("b")]);
        var refused = batcher.AddAsync([Insert("c"), Insert("a")]);
        var last = batcher.AddAsync([Insert("d"), Insert("e")]);
        allQueued.SetResult();

        await Task.WhenAll(first, last);
        await Assert.ThrowsAsync<RowRefusedException>(() => refused);
        Assert.Equal(["a", "b", "d", "e"], await ListAsync());
    }

    private static SqlStatement Insert(string name) =>
        new("INSERT INTO setting (name, value) VALUES (@name, 'x')", new { name });

    private ValueTask<ImmutableArray<string>> ListAsync() =>
        Tables.ListAsync<string>(
            "SELECT name FROM setting WHERE value = 'x' ORDER BY name",
            parameters: null,
            Cancellation
        );

    private sealed record TypesRow(Guid? Id, DateTimeOffset? At, DayOfWeek? Day, bool? IsOpen);
}
