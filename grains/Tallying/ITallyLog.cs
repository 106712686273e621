namespace Actors.Tallying;

/// <summary>
/// The log of scans, one row each, in one order for all campaigns: who asks for what comes after the last row that he saw
/// misses nothing. Two keys are unique, a certificate's number and an event's uuid; they decide what was first.
/// </summary>
internal interface ITallyLog
{
    /// <summary>Appends a row; durable when it returns.</summary>
    /// <returns>Its place, microseconds since 1970; null when its number or its event is there already.</returns>
    /// <exception cref="IOException">Nobody knows whether it is stored: append the same event again, never a new one.</exception>
    Task<long?> AppendAsync(TallyRow row);

    /// <summary>The row of an event, or null.</summary>
    Task<TallyRow?> FindAsync(Guid eventId);

    /// <summary>Notes that a reader has handed in all its scans; an earlier time changes nothing.</summary>
    Task NoteSyncAsync(Guid reader, DateTimeOffset at);

    /// <summary>When that was last noted, or null.</summary>
    Task<DateTimeOffset?> FindSyncAsync(Guid reader);

    /// <summary>A campaign's events after a place, in order.</summary>
    /// <param name="campaign">The slug.</param>
    /// <param name="after">A place; what lies at or before it is left out.</param>
    /// <param name="limit">Rows, 1 to 1,000. A scan that took another one's place is two events of one row.</param>
    Task<EventPage> ReadAsync(string campaign, long after, int limit, CancellationToken cancellationToken);

    /// <summary>
    /// Events after a cursor; without one, those since a time. So, too, with a cursor behind the log's end: it is of a log that
    /// was restored from a backup since, and would miss what comes until then.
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

        return await ReadAsync(campaign, LogHead.At(since), limit, CancellationToken.None);
    }

    /// <summary>A campaign's conflicts after a place, in order, without those of which a scan was taken back.</summary>
    /// <param name="lateAfter">A duplicate received this long after it was made counts as made offline.</param>
    /// <param name="certificate">Only those of this certificate, or null for all.</param>
    Task<ConflictPage> ReadConflictsAsync(
        string campaign,
        long after,
        int limit,
        TimeSpan lateAfter,
        Guid? certificate = null
    );

    /// <summary>A place after which a campaign has so many rows at most.</summary>
    /// <param name="campaign">The slug.</param>
    /// <param name="after">The answer when there are not more than that after it.</param>
    Task<long> FindStartAsync(string campaign, long after, int newest);

    /// <summary>The place of the newest row of all.</summary>
    Task<long> FindEndAsync(CancellationToken cancellationToken);

    /// <summary>Deletes rows that were stored before a time, in small steps. A certificate keeps its newest, from which it goes on.</summary>
    /// <returns>How many were deleted.</returns>
    Task<long> ForgetAsync(DateTimeOffset before, CancellationToken cancellationToken);
}

/// <summary>A row of the log: what was scanned, what was decided, and the certificate's state after it.</summary>
/// <param name="Number">Its place among the certificate's rows, from 1; null of a code that a page refused by itself.</param>
/// <param name="Visit">Who is seen with the certificate from now on; null without a number.</param>
/// <param name="Place">Its place in the log, given when it is stored.</param>
internal sealed record TallyRow(
    Guid Certificate,
    int? Number,
    Scan Scan,
    ScanDecision Answer,
    VisitState? Visit,
    long Place = 0
)
{
    /// <summary>The row as others see it: the scan, and when it took the place of another one, that too.</summary>
    public IEnumerable<TallyEvent> Events()
    {
        var scanned = new TallyEvent(
            Place,
            Scan.EventId,
            Certificate,
            Scan.ReaderId,
            Scan.ReaderName,
            Scan.Type,
            Answer.Outcome,
            Scan.Time,
            Scan.ReaderTime,
            Scan.ReceivedAt,
            Scan.Offset,
            Scan.RelatedEventId,
            WinnerEventId: null,
            Scan.Offline,
            Scan.Gate
        );
        yield return scanned;
        if (Answer.Displaced is { EventId: var displaced })
        {
            yield return scanned with
            {
                EventId = ReorderId(displaced, Scan.EventId),
                Type = TallyEventType.Reorder,
                RelatedEventId = displaced,
                WinnerEventId = Scan.EventId,
            };
        }
    }

    /// <summary>The same two scans always make the same uuid.</summary>
    private static Guid ReorderId(Guid displaced, Guid winner)
    {
        Span<byte> bytes = stackalloc byte[48];
        "actors-reorder:v"u8.CopyTo(bytes);
        displaced.TryWriteBytes(bytes[16..], bigEndian: true, out _);
        winner.TryWriteBytes(bytes[32..], bigEndian: true, out _);
        return HashedUuid.Of(bytes);
    }
}

/// <summary>A hash (SHA-256) as a UUID of version 8 (RFC 9562).</summary>
internal static class HashedUuid
{
    public static Guid Of(ReadOnlySpan<byte> bytes)
    {
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(bytes, hash);
        hash[6] = (byte)((hash[6] & 0x0F) | 0x80);
        hash[8] = (byte)((hash[8] & 0x3F) | 0x80);
        return new Guid(hash[..16], bigEndian: true);
    }
}
