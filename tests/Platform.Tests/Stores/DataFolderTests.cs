using System.Runtime.Versioning;
using Microsoft.Data.Sqlite;

namespace Actors.Platform.Tests.Stores;

public sealed class DataFolderTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string DataPath => Path.Combine(_folder.Path, "data");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Open_ByASecondProcess_FailsNamingTheFolderAndProcess()
    {
        using var server = SqliteDatabase.Open(DataPath, SiloModules.All.GetSchemas());

        var exception = Assert.Throws<DataFolderInUseException>(() =>
            SqliteDatabase.Open(DataPath, SiloModules.All.GetSchemas())
        );

        Assert.Contains(DataPath, exception.Message, StringComparison.Ordinal);
        Assert.Contains($"process {Environment.ProcessId}", exception.Message, StringComparison.Ordinal);
        server.Dispose();
        SqliteDatabase.Open(DataPath, SiloModules.All.GetSchemas()).Dispose();
    }

    [Fact]
    public async Task Open_ByACliCommandWhileTheServerRuns_SharesTheData()
    {
        await using var server = Open(exclusive: true);
        var tokens = server.GetRequiredService<TokenStore>();
        await using var command = Open(exclusive: false);

        Assert.True(await command.GetRequiredService<TokenStore>().InsertAsync(CreateToken("a"), Cancellation));

        Assert.Equal(1, await tokens.CountActiveAsync("admin", Cancellation));
    }

    [Fact]
    public async Task Open_ByTenConcurrentCommands_CreatesOneSchemaAndOneFirstToken()
    {
        var inserted = await Task.WhenAll(
            Enumerable
                .Range(0, 10)
                .Select(i =>
                    Task.Run(
                        async () =>
                        {
                            await using var command = Open(exclusive: false);
                            return await command
                                .GetRequiredService<TokenStore>()
                                .InsertIfNoneHasScopeAsync(CreateToken($"{i}"), "admin", Cancellation);
                        },
                        Cancellation
                    )
                )
        );

        Assert.Single(inserted, won => won);
    }

    [Fact]
    [UnsupportedOSPlatform("windows")]
    public async Task Open_NewFolder_IsAccessibleOnlyToItsOwner()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "On Windows a folder inherits the permissions of its parent.");
        await using var server = Open(exclusive: true);
        await server.GetRequiredService<TokenStore>().InsertAsync(CreateToken("a"), Cancellation);

        Assert.Equal(
            UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute,
            File.GetUnixFileMode(DataPath)
        );
        foreach (var file in Directory.GetFiles(DataPath))
        {
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(file));
        }

        Assert.Contains(Directory.GetFiles(DataPath), file => file.EndsWith("-wal", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("PRAGMA application_id=1", "another program")]
    [InlineData(
        "INSERT INTO SchemaVersions (ScriptName, Applied) VALUES ('999-later.sql', datetime())",
        "newer version"
    )]
    [InlineData("DELETE FROM SchemaVersions WHERE ScriptName >= '2.3/'", "written by different versions")]
    [InlineData("UPDATE SchemaVersions SET ScriptName = 'tables/' || replace(ScriptName, '/', '-')", "first start")]
    public void Open_DatabaseOfAnotherProgramOrVersion_IsRejected(string change, string expected)
    {
        SqliteDatabase.Open(DataPath, SiloModules.All.GetSchemas()).Dispose();
        using (
            var connection = new SqliteConnection($"Data Source={Path.Combine(DataPath, "actors.db")};Pooling=false")
        )
        {
            connection.Open();
            using var command = new SqliteCommand(change, connection);
            command.ExecuteNonQuery();
        }

        Assert.Contains(
            expected,
            Assert
                .Throws<InvalidDataException>(() => SqliteDatabase.Open(DataPath, SiloModules.All.GetSchemas()))
                .Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Open_FileIsNotADatabase_ThrowsIOException()
    {
        SqliteDatabase.Open(DataPath, SiloModules.All.GetSchemas()).Dispose();
        File.WriteAllText(Path.Combine(DataPath, "actors.db"), new string('x', 10_000));

        Assert.Throws<IOException>(() => SqliteDatabase.Open(DataPath, SiloModules.All.GetSchemas()));
    }

    [Theory]
    [InlineData(SqliteDatabase.StateFileName)]
    [InlineData(SqliteDatabase.TablesFileName)]
    public async Task Open_UsedFolderWithAMissingOrEmptyFile_IsRejected(string name)
    {
        await using (var server = Open(exclusive: true))
        {
            await server.GetRequiredService<TokenStore>().InsertAsync(CreateToken("a"), Cancellation);
        }

        var file = Path.Combine(DataPath, name);
        File.Delete(file);

        var exception = Assert.Throws<InvalidDataException>(() =>
            SqliteDatabase.Open(DataPath, SiloModules.All.GetSchemas())
        );
        Assert.Contains($"{name} is missing or empty", exception.Message, StringComparison.Ordinal);
        Assert.False(File.Exists(file));

        await File.WriteAllBytesAsync(file, [], Cancellation);
        Assert.Throws<InvalidDataException>(() => SqliteDatabase.Open(DataPath, SiloModules.All.GetSchemas()));
    }

    [Fact]
    public void Open_AfterAnInterruptedFirstStart_CreatesTheStateFile()
    {
        SqliteDatabase.Open(DataPath, SiloModules.All.GetSchemas()).Dispose();
        File.Delete(Path.Combine(DataPath, SqliteDatabase.StateFileName));

        using var database = SqliteDatabase.Open(DataPath, SiloModules.All.GetSchemas());

        Assert.True(File.Exists(database.StateFile));
    }

    private static ApiToken CreateToken(string id) =>
        new(id, "from the command line", ["admin"], [(byte)id[0]], DateTimeOffset.UnixEpoch, RevokedAt: null);

    private ServiceProvider Open(bool exclusive) =>
        new ServiceCollection().AddSqliteStorage(DataPath, exclusive).AddStores(SiloModules.All).BuildServiceProvider();
}
