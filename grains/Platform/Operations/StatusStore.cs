using Actors.Webhooks;

namespace Actors.Operations;

/// <summary>
/// Provides the database figures for the status page: queue depths, size and the last recorded backup.
/// </summary>
public sealed class StatusStore(Tables tables, SettingStore settings, TimeProvider time)
{
    private const string Backup = "last-backup";
    private const string BackupFailure = "backup-failure";

    /// <inheritdoc cref="StorageHealth.IsDamaged"/>
    public bool IsDatabaseDamaged => tables.IsDamaged;

    public Task<QueueInfo> ReadMailQueueAsync(CancellationToken cancellationToken) =>
        tables.CountQueueAsync(
            $"""
            SELECT count(*) AS waiting, count(last_error) AS retrying,
              count(*) FILTER (WHERE next_attempt_at < @overdue) AS overdue,
              (SELECT count(*) FROM mail WHERE state <> {(int)MailState.Queued} AND next_attempt_at > @yesterday
                AND state = {(int)MailState.Failed}) AS failed
            FROM mail WHERE state = {(int)MailState.Queued}
            """,
            time.GetUtcNow(),
            cancellationToken
        );

    /// <summary>
    /// Counts pending webhook deliveries, ignoring those of webhooks that staff disabled.
    /// <see cref="QueueInfo.Retrying"/> is the number of failing webhooks, because each retries only one delivery at a
    /// time.
    /// </summary>
    public Task<QueueInfo> ReadWebhookQueueAsync(CancellationToken cancellationToken) =>
        tables.CountQueueAsync(
            $"""
            SELECT count(*) AS waiting, (SELECT count(*) FROM webhook WHERE failures > 0) AS retrying,
              count(*) FILTER (WHERE at < @overdue) AS overdue, NULL AS failed
            FROM webhook_delivery WHERE state = {(int)WebhookDeliveryState.Waiting}
              AND hook IN (SELECT id FROM webhook WHERE enabled OR failures > 0)
            """,
            time.GetUtcNow(),
            cancellationToken
        );

    /// <summary>
    /// Returns the size in bytes of the PostgreSQL database, or of the SQLite files in the data folder.
    /// </summary>
    public async Task<long> ReadDatabaseSizeAsync(string dataPath, CancellationToken cancellationToken) =>
        tables.IsPostgres
            ? await tables.FindAsync<long>(
                "SELECT pg_database_size(current_database())",
                parameters: null,
                cancellationToken
            )
            : new DirectoryInfo(dataPath)
                .EnumerateFiles()
                .Where(file => file.Extension is ".db" or ".db-wal" && file.Exists)
                .Sum(file => file.Length);

    public async Task<BackupInfo?> ReadLastBackupAsync(CancellationToken cancellationToken) =>
        await settings.ReadAsync(Backup, cancellationToken) is { } json
            ? JsonSerializer.Deserialize<BackupInfo>(json)
            : null;

    /// <summary>Returns why the last backup with another tool failed, or null.</summary>
    public async Task<string?> ReadBackupFailureAsync(CancellationToken cancellationToken) =>
        await settings.ReadAsync(BackupFailure, cancellationToken) is { Length: > 0 } text
            ? Encoding.UTF8.GetString(text)
            : null;

    /// <param name="reason">Null if the tool has succeeded.</param>
    public async Task SaveBackupFailureAsync(string? reason, CancellationToken cancellationToken) =>
        await settings.SaveAsync(BackupFailure, Encoding.UTF8.GetBytes(reason ?? ""), cancellationToken);

    public async Task<BackupInfo> RecordBackupAsync(
        string by,
        CancellationToken cancellationToken,
        DateTimeOffset? madeAt = null
    )
    {
        var backup = new BackupInfo(madeAt ?? time.GetUtcNow(), by);
        await settings.SaveAsync(Backup, JsonSerializer.SerializeToUtf8Bytes(backup), cancellationToken);
        return backup;
    }
}
