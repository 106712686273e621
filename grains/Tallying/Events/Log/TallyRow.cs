namespace Actors.Tallying.Events;

/// <summary>
/// A row of the scan log. It holds a scan, the decision on that scan, and the certificate's resulting check-in state.
/// </summary>
/// <param name="SequenceNumber">
/// The row's sequence number among the rows of its certificate, starting at 1. Null for a refused scan, which is
/// written without calling the certificate grain.
/// </param>
/// <param name="State">The check-in state after this scan. Null if the row has no sequence number.</param>
/// <param name="Position">The row's position in the log, assigned when it is stored.</param>
public sealed record TallyRow(
    Guid Certificate,
    int? SequenceNumber,
    Scan Scan,
    ScanDecision Decision,
    AdmissionState? State,
    long Position = 0
)
{
    /// <summary>What the row adds to its zone's counts, or null if it adds nothing.</summary>
    public CountChange? Counts { get; init; }

    /// <summary>The conflicts that the row opens and closes, or null if there are none.</summary>
    public ConflictChange? Conflicts { get; init; }

    /// <summary>Who made an event that no reader made, or null. Readers never get it, and webhooks only the role.</summary>
    public Actor? Actor { get; init; }

    /// <summary>Whether the row records a revocation. The other rows of its type record a block.</summary>
    public bool IsRevocation => Scan.Type == TallyEventType.Revoked && State is { Revoked: true };

    /// <summary>The conflicts that the row opened when it was stored. Later rows may have closed them.</summary>
    internal ImmutableArray<EntryConflict> OpenedConflicts => Conflicts?.Opened ?? [];

    /// <summary>Whether the row admits an attendee who had entered the zone before.</summary>
    internal bool IsReturn => Decision.Effect == ScanEffect.CheckedIn && State?.GetVisit(Scan.ZoneId).Entries > 1;

    /// <summary>
    /// Converts the row to its scan event. If the scan displaced the visit's first scan, also returns a
    /// <see cref="TallyEventType.Reorder"/> event.
    /// </summary>
    internal IEnumerable<TallyEvent> ToEvents()
    {
        var scanned = new TallyEvent(
            Position,
            Scan.EventId,
            Certificate,
            Scan.ReaderId,
            Scan.ReaderName,
            Scan.Type,
            Decision.Effect,
            Scan.Time,
            Scan.ReaderTime,
            Scan.ReceivedAt,
            Scan.Offset,
            Scan.RelatedEventId,
            WinnerEventId: null,
            Scan.Offline,
            Scan.Gate,
            Scan.ZoneId,
            Scan.Answer,
            Scan.Override,
            Scan.Terms
        )
        {
            Counts = Counts,
        };
        yield return scanned;
        if (Decision.Displaced is { EventId: var displaced })
        {
            yield return scanned with
            {
                EventId = CreateReorderId(displaced, Scan.EventId),
                Type = TallyEventType.Reorder,
                RelatedEventId = displaced,
                WinnerEventId = Scan.EventId,
                Answer = null,
                Override = null,
                Terms = null,
                Counts = null,
            };
        }
    }

    /// <summary>Derives the ID of a reorder event from the IDs of the old and the new first scan.</summary>
    private static Guid CreateReorderId(Guid displaced, Guid winner)
    {
        Span<byte> bytes = stackalloc byte[48];
        "actors-reorder:v"u8.CopyTo(bytes);
        displaced.TryWriteBytes(bytes[16..], bigEndian: true, out _);
        winner.TryWriteBytes(bytes[32..], bigEndian: true, out _);
        return HashedUuid.Create(bytes);
    }
}
