using System.Text.RegularExpressions;
using Actors.Platform.Tests.Stores;
using Dapper;

namespace Actors.SystemTests.Upgrades;

[Trait("Category", "Gate")]
public sealed partial class SqliteConversionTests : ConversionTests
{
    private const string SchemaSql = """
        SELECT concat_ws(' ', t.name, c.name, lower(c.type), c."notnull", c.dflt_value, c.pk)
        FROM sqlite_schema t, pragma_table_info(t.name) c WHERE t.type = 'table'
        UNION ALL
        SELECT concat_ws(' ', name, sql LIKE '%AUTOINCREMENT%', sql LIKE '%WITHOUT ROWID%', sql LIKE '%CHECK (%')
        FROM sqlite_schema WHERE type = 'table'
        UNION ALL
        SELECT concat_ws(' ', t.name, i.origin, (SELECT group_concat(name) FROM pragma_index_info(i.name)))
        FROM sqlite_schema t, pragma_index_list(t.name) i WHERE t.type = 'table' AND i.origin <> 'c'
        UNION ALL
        SELECT sql FROM sqlite_schema WHERE type <> 'table' AND sql IS NOT NULL
        UNION ALL
        SELECT scriptname FROM schemaversions
        """;

    [GeneratedRegex(@"\s", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex WhiteSpaceRegex { get; }

    [Fact]
    public async Task Start_WhileVersion1IsRunning_IsRefused()
    {
        var installation = await CreateVersion1Async();
        await using var version1 = SqliteDatabase.Lock(installation.Folder);
        var before = DescribeContents(installation);

        Assert.Throws<DataFolderInUseException>(() => Start(installation));

        Assert.Equal(before, DescribeContents(installation));
    }

    [Fact]
    public async Task Start_AfterAKillBetweenTheTwoFiles_ConvertsTheStateFile()
    {
        var installation = await CreateVersion1Async();
        var stateFile = Path.Combine(installation.Folder, SqliteDatabase.StateFileName);
        var version1State = await File.ReadAllBytesAsync(stateFile, Cancellation);
        Start(installation);
        var expected = DescribeSchema(installation);
        await File.WriteAllBytesAsync(stateFile, version1State, Cancellation);

        Start(installation);

        Assert.Equal(expected, DescribeSchema(installation));
    }

    [Fact]
    public async Task Start_WithoutTheStateFile_IsRefused()
    {
        var installation = await CreateVersion1Async();
        File.Delete(Path.Combine(installation.Folder, SqliteDatabase.StateFileName));

        AssertIsRefused(installation, "state.db is missing", () => Start(installation));
    }

    [Fact]
    public async Task Start_OnUnconvertedDataInTheLogOfAKilledProcess_LeavesTheLog()
    {
        var running = await CreateVersion1Async();
        var killed = new Installation(CreateFolderPath(), Database: null);
        await using (var connection = running.ConnectToSqlite())
        {
            await connection.ExecuteAsync("INSERT INTO retention_confirmation (id) VALUES (1)");
            await new Shell().RunAsync($"cp -r {running.Folder} {killed.Folder}", Cancellation);
        }

        AssertIsRefused(killed, "unconverted data", () => Start(killed));
    }

    protected override Task<Installation> CreateInstallationAsync() =>
        Task.FromResult(new Installation(CreateFolderPath(), Database: null));

    protected override List<string> DescribeSchema(Installation installation)
    {
        var lines = installation.Query("SELECT QueryKey || QueryText FROM OrleansQuery");
        foreach (var name in (string[])[SqliteDatabase.TablesFileName, SqliteDatabase.StateFileName])
        {
            using var connection = SqliteDatabase.Connect(Path.Combine(installation.Folder, name));
            lines.AddRange(connection.Query<string>(SchemaSql).Select(line => WhiteSpaceRegex.Replace(line, "")));
        }

        return lines;
    }

    /// <remarks>The shared-memory files are left out. They are caches that SQLite rebuilds.</remarks>
    protected override List<string> DescribeContents(Installation installation) =>
        [
            .. Directory
                .EnumerateFiles(installation.Folder, "*.db*")
                .Where(file => !file.EndsWith("-shm", StringComparison.Ordinal))
                .Order(StringComparer.Ordinal)
                .Select(file => $"{file} {BackupArchive.ComputeFileHash(file)}"),
        ];
}
