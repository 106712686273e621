namespace Actors.Tallying;

/// <summary>
/// The append-only scan log, with one row per scan and a total order across all campaigns, so that reading from a
/// cursor never misses a row. Two unique keys settle races: the certificate with its sequence number, and the event ID.
/// </summary>
internal interface ITallyLog
{
    /// <summary>Appends a row and returns once it is durable.</summary>
    /// <returns>
    /// The row's position, in microseconds since the Unix epoch, or null if its sequence number or event ID already
    /// exists.
    /// </returns>
    /// <exception cref="IOException">The row may or may not be stored. Retry with the same event ID.</exception>
    Task<long?> AppendAsync(TallyRow row);

    /// <summary>Returns the row of an event, or null if there is none.</summary>
    Task<TallyRow?> FindAsync(Guid eventId);

    /// <summary>Stores the time of a reader's last complete sync, unless a later time is already stored.</summary>
    Task SaveLastSyncAsync(Guid reader, DateTimeOffset at);

    /// <summary>Returns the stored time of a reader's last complete sync, or null if there is none.</summary>
    Task<DateTimeOffset?> FindLastSyncAsync(Guid reader);

    /// <summary>Returns a page of a campaign's events, in log order.</summary>
    /// <param name="campaign">The campaign's slug.</param>
    /// <param name="after">The position after which to start.</param>
    /// <param name="limit">The maximum number of rows, 1 to 1,000. A row can produce two events.</param>
    Task<EventPage> ReadAsync(string campaign, long after, int limit, CancellationToken cancellationToken);

    /// <summary>
    /// Returns the events after a cursor, or those since a given time if the cursor is 0. A cursor beyond the end of
    /// the log is treated as 0: it was issued before the database was restored from a backup and would skip new events.
    /// </summary>
    async Task<EventPage> ReadSinceAsync(string campaign, long after, int limit, DateTimeOffset since)
    {
        if (after > 0)
        {
            var page = await ReadAsync(campaign, after, limit, CancellationToken.None);
            if (!page.Events.IsEmpty || after <= await FindEndAsync(CancellationToken.None))
            {
                return page;
            }
        }

        return await ReadAsync(campaign, LogHead.PositionAt(since), limit, CancellationToken.None);
    }

    /// <summary>Returns a page of a campaign's conflicts in log order, omitting those with an undone scan.</summary>
    /// <param name="lateAfter">The upload delay above which a duplicate counts as made offline.</param>
    /// <param name="certificate">The certificate to filter by, or null for all.</param>
    Task<ConflictPage> ReadConflictsAsync(
        string campaign,
        long after,
        int limit,
        TimeSpan lateAfter,
        Guid? certificate = null
    );

    /// <summary>Returns the cursor from which to read only a campaign's newest rows.</summary>
    /// <param name="campaign">The campaign's slug.</param>
    /// <param name="after">The lowest cursor to return.</param>
    /// <param name="newest">The maximum number of rows after the returned cursor.</param>
    Task<long> FindStartAsync(string campaign, long after, int newest);

    /// <summary>Returns the position of the newest row across all campaigns.</summary>
    Task<long> FindEndAsync(CancellationToken cancellationToken);

    /// <summary>
    /// Deletes the rows stored before a given time, in small batches. Each certificate's newest row is kept, because it
    /// holds the current check-in state.
    /// </summary>
    /// <returns>The number of deleted rows.</returns>
    Task<long> DeleteBeforeAsync(DateTimeOffset before, CancellationToken cancellationToken);
}
