using System.Text.RegularExpressions;
using Dapper;

namespace Actors.Platform.Tests.Stores;

/// <summary>Shows that an erasure needs no rebuild. It fails with SQLite before 3.55, or without the pragma.</summary>
public sealed partial class SecureDeleteTests : IDisposable
{
    private const int Records = 6_000;
    private const string CreateSql = """
        CREATE TABLE sample (id integer PRIMARY KEY, name text, content text);
        CREATE INDEX sample_name ON sample (name);
        CREATE TABLE sample_by_key (id integer PRIMARY KEY, name text, content text) WITHOUT ROWID
        """;
    private const string SaveSql = """
        INSERT INTO sample SELECT value ->> 0, value ->> 1, value ->> 2 FROM json_each(@rows) WHERE true
        ON CONFLICT DO UPDATE SET name = excluded.name, content = excluded.content;
        REPLACE INTO sample_by_key SELECT value ->> 0, value ->> 1, value ->> 2 FROM json_each(@rows)
        """;
    private const string DeleteSql = """
        DELETE FROM sample WHERE id IN (SELECT value FROM json_each(@rows));
        DELETE FROM sample_by_key WHERE id IN (SELECT value FROM json_each(@rows))
        """;

    private readonly TemporaryFolder _folder = new();
    private readonly ServiceProvider _services;

    public SecureDeleteTests() => _services = new Installation(_folder.Path, Database: null).OpenStorageServices();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [GeneratedRegex("<Person(?<id>[0-9]{5})>", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: -1)]
    private static partial Regex MarkerPattern { get; }

    public void Dispose()
    {
        _services.Dispose();
        _folder.Dispose();
    }

    [Theory]
    [InlineData(SqliteDatabase.TablesFileName, 1)]
    [InlineData(SqliteDatabase.StateFileName, 2)]
    public async Task TryScrub_AfterUpdatesAndPageSplits_LeavesNoRemnantWithoutARebuild(string file, int seed)
    {
        var scrubber = _services.GetRequiredService<StorageScrubber>();
        await WriteAsync(file, CreateSql);
        Assert.True(await scrubber.TryRebuildAsync(Cancellation));
        var random = new Random(seed);
        var ids = Enumerable.Range(0, Records).ToArray();
        foreach (var maxLength in (int[])[100, 400, 200])
        {
            random.Shuffle(ids);
            foreach (var batch in ids.Chunk(1_000))
            {
                await WriteAsync(file, SaveSql, batch.Select(id => CreateRow(id, maxLength, random)).ToList());
            }
        }

        random.Shuffle(ids);
        await WriteAsync(file, DeleteSql, ids[..(Records / 3)]);
        var schemaVersion = ReadSchemaVersion(file);

        Assert.True(await scrubber.TryScrubAsync(Cancellation));

        // VACUUM would have raised the version.
        Assert.Equal(schemaVersion, ReadSchemaVersion(file));
        Assert.Equal(ids[(Records / 3)..].Order(), FindIds(file).Union(FindIds($"{file}-wal")).Order());
    }

    [Fact]
    public void ConnectToBoth_AsUpgradesAndRestoresDo_OverwritesDeletedDataInBothFiles()
    {
        using var connection = SqliteDatabase.ConnectToBoth(_folder.Path);

        Assert.Equal(1, connection.ExecuteScalar<int>("PRAGMA main.secure_delete"));
        Assert.Equal(1, connection.ExecuteScalar<int>("PRAGMA orleans.secure_delete"));
    }

    /// <summary>Creates a row whose name moves in the index. One in fifty needs overflow pages.</summary>
    private static object[] CreateRow(int id, int maxLength, Random random)
    {
        var marker = $"<Person{id:D5}>";
        var length = random.Next(random.Next(50) == 0 ? 10_000 : maxLength);
        return [id, $"{random.Next()}{marker}", $"{marker}{new string('x', length)}{marker}"];
    }

    private async Task WriteAsync(string file, string sql, object? values = null)
    {
        var parameters = new { rows = JsonSerializer.Serialize(values) };
        if (file == SqliteDatabase.TablesFileName)
        {
            await _services.GetRequiredService<Tables>().WriteAsync(sql, parameters, Cancellation);
            return;
        }

        await using var state = await _services
            .GetRequiredService<OrleansDatabase>()
            .Source.OpenConnectionAsync(Cancellation);
        await state.ExecuteAsync(sql, parameters);
    }

    private long ReadSchemaVersion(string file)
    {
        using var connection = SqliteDatabase.Connect(Path.Combine(_folder.Path, file));
        return connection.ExecuteScalar<long>("PRAGMA schema_version");
    }

    private IEnumerable<int> FindIds(string file)
    {
        using var reader = new StreamReader(
            new FileStream(Path.Combine(_folder.Path, file), FileMode.Open, FileAccess.Read, FileShare.ReadWrite),
            Encoding.Latin1
        );
        return MarkerPattern
            .Matches(reader.ReadToEnd())
            .Select(match => int.Parse(match.Groups["id"].Value, CultureInfo.InvariantCulture));
    }
}
