using Dapper;

namespace Actors.Bench.Width;

/// <summary>The CPU time that one item takes without Actors: in a library alone, or in a peer.</summary>
/// <param name="measureAsync">Returns the milliseconds per item. It runs once, while no workload does.</param>
internal sealed class Floor(string name, Func<Task<double>> measureAsync)
{
    private const int Rows = 50_000;
    private const int Requests = 5_000;

    private double? _milliseconds;

    /// <summary>A request that Actors answers without any work.</summary>
    public static Floor Request { get; } = new("request", MeasureRequestAsync);

    /// <summary>A request, and one row in a durable SQLite transaction of its own.</summary>
    public static Floor Commit { get; } =
        new("commit", async () => await Request.GetMillisecondsAsync() + MeasureWrites(rows: 1_000, perCommit: 1));

    /// <summary>A row with a random key in a durable SQLite transaction of a thousand.</summary>
    public static Floor RowWritten { get; } = new("row written", () => Task.FromResult(MeasureWrites(Rows, 1_000)));

    /// <summary>A row that is read from SQLite, and written as JSON.</summary>
    public static Floor RowRead { get; } = new("row read", () => Task.FromResult(MeasureReads()));

    public string Name => name;

    public async Task<double> GetMillisecondsAsync()
    {
        _milliseconds ??= await measureAsync();
        return _milliseconds.Value;
    }

    private static async Task<double> MeasureRequestAsync()
    {
        await using var api = await ApiProcess.StartAsync(CancellationToken.None);
        using var client = api.CreateClient(admin: false);
        var rounds = new List<double>();
        while (rounds.Count < 4)
        {
            var before = ProcessUsage.Read(api.ProcessId);
            for (var sent = 0; sent < Requests; sent++)
            {
                await client.GetByteArrayAsync(new Uri("/healthz", UriKind.Relative));
            }

            rounds.Add(ProcessUsage.Read(api.ProcessId).Since(before).CpuTime.TotalMilliseconds / Requests);
        }

        // The first rounds include compiling the code.
        return rounds.Min();
    }

    private static double MeasureWrites(int rows, int perCommit) =>
        MeasureInNewDatabase(rows, _ => { }, database => Insert(database, rows, perCommit));

    private static double MeasureReads() =>
        MeasureInNewDatabase(
            Rows,
            database => Insert(database, Rows, Rows),
            database =>
                JsonSerializer.Serialize(
                    Stream.Null,
                    database.Connection.Query<Row>("SELECT id, name, email, data FROM item", buffered: false)
                )
        );

    private static double MeasureInNewDatabase(int rows, Action<SqliteFile> prepare, Action<SqliteFile> work)
    {
        var folder = Directory.CreateTempSubdirectory("actors-floor-");
        try
        {
            using var database = new SqliteFile(folder.FullName);
            database.Execute(
                """
                PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL;
                CREATE TABLE item (id text PRIMARY KEY, name text, email text, data text)
                """
            );
            prepare(database);
            var before = Environment.CpuUsage.TotalTime;
            work(database);
            return (Environment.CpuUsage.TotalTime - before).TotalMilliseconds / rows;
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static void Insert(SqliteFile database, int rows, int perCommit)
    {
        var all = People
            .Generate(rows, seed: 1)
            .Select(person => new Row($"{person.Id}", person.Name, person.Email, JsonSerializer.Serialize(person)));
        foreach (var batch in all.Chunk(perCommit))
        {
            using var transaction = database.Connection.BeginTransaction();
            database.Connection.Execute("INSERT INTO item VALUES (@Id, @Name, @Email, @Data)", batch, transaction);
            transaction.Commit();
        }
    }

    private sealed record Row(string Id, string Name, string Email, string Data);
}
