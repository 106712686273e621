using Actors.Jobs;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Actors.Storage;

/// <summary>
/// Keeps a process from serving or sending anything from a restored database until its erasures are applied again.
/// </summary>
/// <remarks>
/// A restore stores a marker with the data, so the gate also closes in every process of a cluster, and after a crash.
/// It closes only while a process starts. Once open, it stays open.
/// </remarks>
public sealed class RestoreGate(Tables tables)
{
    private const string MarkerName = "restored-erasures";

    private volatile TaskCompletionSource? _opening;

    public bool IsOpen => _opening is null;

    /// <summary>Returns whether the database still has the marker of a restore.</summary>
    public ValueTask<bool> HasMarkerAsync(CancellationToken cancellationToken) =>
        tables.FindAsync<bool>(
            "SELECT EXISTS (SELECT 1 FROM setting WHERE name = @name)",
            new { name = MarkerName },
            cancellationToken
        );

    /// <summary>Lets all processes open their gates.</summary>
    public async Task RemoveMarkerAsync(CancellationToken cancellationToken) =>
        await tables.WriteAsync("DELETE FROM setting WHERE name = @name", new { name = MarkerName }, cancellationToken);

    /// <summary>Closes the gate, and holds back the background work. Call it before the services start.</summary>
    public void Close(IEnumerable<IHostedService> services)
    {
        _opening = new(TaskCreationOptions.RunContinuationsAsynchronously);
        foreach (var worker in services.OfType<BackgroundWorker>())
        {
            worker.HoldAt(this);
        }
    }

    public void Open()
    {
        var opening = _opening;
        _opening = null;
        opening?.TrySetResult();
    }

    public Task WaitAsync(CancellationToken cancellationToken) =>
        _opening?.Task.WaitAsync(cancellationToken) ?? Task.CompletedTask;

    /// <summary>Stores the marker in the unpacked copy of a backup.</summary>
    internal static void AddMarker(SqliteConnection copy, SqliteTransaction transaction) =>
        copy.Execute(
            "INSERT OR IGNORE INTO setting (name, value) VALUES (@name, x'01')",
            new { name = MarkerName },
            transaction
        );
}
