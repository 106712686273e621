using Microsoft.Data.Sqlite;

namespace Actors.Migrations.Tests;

/// <summary>An empty SQLite database in memory, with the tables as they were just before a step.</summary>
internal sealed class OldDatabase : IUpgradeHost, IDisposable
{
    /// <summary>Marks a value as encrypted.</summary>
    public const string SecretPrefix = "secret:";

    private readonly SqliteConnection _connection = new("Data Source=:memory:");
    private readonly StoredFormat _format;

    /// <param name="step">The start of the step's ID, such as <c>2.1/permits-003-terms</c>.</param>
    public OldDatabase(string step)
    {
        _connection.Open();
        Data = new(_connection, this);
        Data.Execute("ATTACH ':memory:' AS orleans");
        _format = StoredFormat.Before(step);
        _format.CreateTables(_connection, this);

        // The earlier steps leave their temporary tables on this connection, under names that the next ones use again.
        foreach (var table in Data.Query("SELECT name FROM temp.sqlite_schema WHERE type = 'table'"))
        {
            Data.Execute($"DROP TABLE temp.{table["name"]}");
        }
    }

    public static DateTimeOffset Now { get; } = new(2027, 1, 8, 12, 0, 0, TimeSpan.Zero);

    public StoredData Data { get; }

    public TimeProvider Time { get; } = new StoppedClock();

    public string? UploadFolder { get; init; }

    public void RunStep() => _format.Pending[0].Run(Data);

    /// <summary>Runs the step and all later ones, without the rebuilds.</summary>
    public void RunToTheEnd() => Runner.Run(_connection, _format, this, _ => { });

    public string Protect(string purpose, string secret) => $"{SecretPrefix}{secret}";

    public string Unprotect(string purpose, string stored) =>
        stored.StartsWith(SecretPrefix, StringComparison.Ordinal) ? stored[SecretPrefix.Length..] : stored;

    public void Dispose() => _connection.Dispose();

    private sealed class StoppedClock : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => Now;
    }
}
