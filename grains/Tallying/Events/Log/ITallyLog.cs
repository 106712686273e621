namespace Actors.Tallying.Events;

/// <summary>
/// The append-only scan log, with one row per scan. The rows of a campaign become visible in the order of their
/// positions, so a caller that reads a campaign from a cursor never misses a row. There is no such order between
/// campaigns, and two campaigns can use the same position.
/// </summary>
/// <remarks>
/// The table has two unique keys. The event ID rejects a scan that is written twice. The pair (certificate, sequence
/// number) rejects concurrent writes for the same certificate.
/// </remarks>
internal interface ITallyLog
{
    /// <summary>Appends a row and returns once it is durable.</summary>
    /// <returns>
    /// The row's position, in microseconds since the Unix epoch. Null if another row already has the same event ID, or
    /// the same certificate and sequence number.
    /// </returns>
    /// <exception cref="DependencyUnavailableException">
    /// The row may or may not be stored. Retry with the same event ID.
    /// </exception>
    Task<long?> AppendAsync(TallyRow row);

    /// <summary>Returns the row of an event, or null if there is none.</summary>
    Task<TallyRow?> FindAsync(Guid eventId);

    /// <summary>Stores the time of a reader's last complete sync, unless a later time is already stored.</summary>
    Task SaveLastSyncAsync(Guid reader, DateTimeOffset at);

    /// <summary>Returns the stored time of a reader's last complete sync, or null if there is none.</summary>
    Task<DateTimeOffset?> FindLastSyncAsync(Guid reader);

    /// <summary>
    /// Returns a page of a campaign's events, in log order. It includes <see cref="TallyEventType.Revoked"/> events,
    /// which must not be listed to clients.
    /// </summary>
    /// <param name="campaign">The campaign's slug.</param>
    /// <param name="after">The position after which to start.</param>
    /// <param name="limit">
    /// The maximum number of log rows, 1 to 1,000. The page can hold more events than rows, because a row may also
    /// produce a <see cref="TallyEventType.Reorder"/> event.
    /// </param>
    Task<EventPage> ReadAsync(string campaign, long after, int limit, CancellationToken cancellationToken);

    /// <summary>Like <see cref="ReadAsync"/>, which uses <see cref="LogSource.Cache"/>, with a choice of source.</summary>
    Task<EventPage> ReadFromAsync(LogSource source, string campaign, long after, int limit);

    /// <summary>Returns whether a position is greater than every position that the campaign's log has assigned.</summary>
    Task<bool> IsBeyondEndAsync(string campaign, long position);

    /// <summary>
    /// Returns a page of the events that clients see, after the cursor <paramref name="after"/>. If the cursor is 0,
    /// returns the events from the time <paramref name="since"/> instead.
    /// </summary>
    /// <remarks>
    /// After the database is restored from a backup, a client may hold a cursor beyond the end of the log. That cursor
    /// is treated as 0, or the client would miss new events.
    /// </remarks>
    async Task<EventPage> ReadSinceAsync(string campaign, long after, int limit, DateTimeOffset since, LogSource source)
    {
        var start = LogPositionCounter.GetPositionAt(since);
        var page = after > 0 ? await ReadFromAsync(source, campaign, after, limit) : null;
        if (page is null || (page.Events.IsEmpty && after > start && await IsBeyondEndAsync(campaign, after)))
        {
            var currentSource = source == LogSource.LaggingCache ? LogSource.Cache : source;
            page = await ReadFromAsync(currentSource, campaign, start, limit);
        }

        return page.WithoutRevocations();
    }

    /// <summary>Returns this silo's cache of a campaign's recent events. It runs no query.</summary>
    LogTail GetTail(string campaign);

    /// <summary>
    /// Loads the recent events that the cache lacks, so that they can be listed during an outage, and keeps them for
    /// some minutes. It runs no query if none are known to be missing.
    /// </summary>
    Task FillTailAsync(string campaign);

    /// <summary>Returns a position that none of a campaign's rows exceeds, and that all its later rows will.</summary>
    Task<long> GetLastPositionAsync(string campaign, CancellationToken cancellationToken);
}
