namespace Actors.Tallying.Doors;

/// <summary>Stores at most one <see cref="SpeedWarning"/> per reader. Only reader grains write to it.</summary>
public sealed class SpeedWarningStore(Tables tables, TimeProvider time)
{
    private const string Select = "SELECT campaign, reader_id, reader_name, detected_at FROM tally_speed_warning";

    private static readonly TimeSpan s_lifetime = TimeSpan.FromDays(1);

    /// <summary>Returns a campaign's warnings of the last 24 hours.</summary>
    public ValueTask<ImmutableArray<SpeedWarning>> ListAsync(string campaign, CancellationToken cancellationToken) =>
        tables.ListAsync<SpeedWarning>(
            $"{Select} WHERE campaign = @campaign AND detected_at > @since",
            new { campaign, since = time.GetUtcNow() - s_lifetime },
            cancellationToken
        );

    /// <summary>Returns the newest warnings of the last 24 hours in all campaigns.</summary>
    public ValueTask<ImmutableArray<SpeedWarning>> ListNewestAsync(int limit, CancellationToken cancellationToken) =>
        tables.ListAsync<SpeedWarning>(
            $"{Select} WHERE detected_at > @since ORDER BY detected_at DESC, reader_id LIMIT @limit",
            new { since = time.GetUtcNow() - s_lifetime, limit },
            cancellationToken
        );

    /// <summary>Adds or replaces a reader's warning.</summary>
    internal async Task SaveAsync(SpeedWarning warning, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            """
            INSERT INTO tally_speed_warning (campaign, reader_id, reader_name, detected_at)
            VALUES (@Campaign, @ReaderId, @ReaderName, @DetectedAt)
            ON CONFLICT (campaign, reader_id)
            DO UPDATE SET reader_name = excluded.reader_name, detected_at = excluded.detected_at
            """,
            warning,
            cancellationToken
        );

    /// <summary>Deletes a reader's warning, if there is one.</summary>
    /// <param name="readerId">The reader's public ID.</param>
    internal async Task DeleteAsync(string campaign, Guid readerId, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "DELETE FROM tally_speed_warning WHERE campaign = @campaign AND reader_id = @readerId",
            new { campaign, readerId },
            cancellationToken
        );
}
