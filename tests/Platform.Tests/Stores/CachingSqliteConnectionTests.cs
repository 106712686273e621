using Dapper;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace Actors.Platform.Tests.Stores;

public sealed class CachingSqliteConnectionTests : IDisposable
{
    private const string Insert = "INSERT INTO item VALUES (@name)";

    private readonly CachingSqliteConnection _connection = new("Data Source=:memory:");
    private int _preparedInserts;

    public CachingSqliteConnectionTests()
    {
        _connection.Open();
        _connection.Execute("CREATE TABLE item (name text UNIQUE)");

        // SQLite asks the authorizer while it prepares a statement, and not when it runs one.
        raw.sqlite3_set_authorizer(
            _connection.Handle,
            (strdelegate_authorizer)(
                (_, action, _, _, _, _) =>
                {
                    _preparedInserts += action == raw.SQLITE_INSERT ? 1 : 0;
                    return raw.SQLITE_OK;
                }
            ),
            null
        );
    }

    public void Dispose() => _connection.Dispose();

    [Fact]
    public void Execute_SameSqlInSeveralTransactions_IsPreparedOnce()
    {
        foreach (var name in (string[])["a", "b"])
        {
            using var transaction = _connection.BeginTransaction();
            _connection.Execute(Insert, new { name });
            transaction.Commit();
        }

        Assert.Equal(1, _preparedInserts);
        Assert.Equal(["a", "b"], _connection.Query<string>("SELECT name FROM item ORDER BY name"));
    }

    [Fact]
    public void Execute_AfterTheSameSqlFailed_Succeeds()
    {
        _connection.Execute(Insert, new { name = "a" });
        Assert.Throws<SqliteException>(() => _connection.Execute(Insert, new { name = "a" }));

        Assert.Equal(1, _connection.Execute(Insert, new { name = "b" }));
    }

    [Theory]
    [InlineData(100_000, 0)]
    [InlineData(1, 100)]
    public void Execute_AfterALargeValueOrManyOtherStatements_PreparesAgain(int length, int others)
    {
        _connection.Execute(Insert, new { name = new string('a', length) });
        for (var number = 0; number < others; number++)
        {
            _connection.Execute($"SELECT {number}");
        }

        _connection.Execute(Insert, new { name = "b" });

        Assert.Equal(2, _preparedInserts);
    }
}
