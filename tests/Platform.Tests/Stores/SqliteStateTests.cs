using Dapper;
using Microsoft.Data.Sqlite;

namespace Actors.Platform.Tests.Stores;

public sealed class SqliteStateTests
{
    /// <summary>
    /// Tests that a write succeeds even if SQLite's write-ahead log file is missing and therefore cannot be flushed.
    /// </summary>
    [Fact]
    public async Task EveryConnectionThatWrites_FlushesTheDrivesCacheOnMacOs()
    {
        const string Sql = "SELECT fullfsync FROM pragma_fullfsync()";
        using var folder = new TemporaryFolder();
        using var database = SqliteDatabase.Open(folder.Path, SiloModules.All.GetSchemas());
        using var tables = new SqliteTables(database.TablesConnectionString, new StorageHealth());
        using var state = new SqliteOrleansDatabase(database.StateFile, new StorageHealth());
        await using var stateConnection = await state.Source.OpenConnectionAsync(TestContext.Current.CancellationToken);

        Assert.Equal([1], await tables.WriteAsync<long>(Sql, parameters: null, TestContext.Current.CancellationToken));
        Assert.Equal(1, await Dapper.SqlMapper.ExecuteScalarAsync<long>(stateConnection, Sql));
    }

    [Fact]
    public async Task Write_WithoutAWriteAheadLog_StillSucceeds()
    {
        var file = Path.GetTempFileName();
        using (var state = new SqliteOrleansDatabase(file, new StorageHealth()))
        {
            await using var connection = await state.Source.OpenConnectionAsync(TestContext.Current.CancellationToken);
            await connection.ExecuteAsync("CREATE TABLE t (a)");

            Assert.Equal(1, await state.WriteAsync(() => connection.ExecuteAsync("INSERT INTO t VALUES (1)")));
            Assert.Equal(1, await connection.ExecuteScalarAsync<int>("SELECT count(*) FROM t"));
        }

        using var pooled = new SqliteConnection(SqliteDatabase.GetConnectionString(file));
        SqliteConnection.ClearPool(pooled);
        File.Delete(file);
    }
}
