namespace Actors.Tallying;

/// <summary>Decides which scans a reader's direction allows at a given time.</summary>
internal static class DirectionRules
{
    /// <summary>
    /// The outcome of a scan against the direction, in a row of type <see cref="TallyEventType.Refused"/>. Pages cannot
    /// post this combination. A new outcome would be unreadable for older processes and pages during an upgrade.
    /// </summary>
    public const ScanOutcome Refusal = ScanOutcome.Absent;

    private const int MaxPastDirections = 32;

    /// <summary>Whether a row of the log is a scan that was refused for its direction.</summary>
    public static bool IsRefusal(TallyEventType type, ScanOutcome outcome) =>
        type == TallyEventType.Refused && outcome == Refusal;

    /// <summary>Whether the reader could make a scan of this type at the scan's corrected time.</summary>
    public static bool Allows(ReaderInfo reader, TallyEventType type, DateTimeOffset time)
    {
        var past = reader.PastDirections?.FirstOrDefault(period => time < period.Until);
        var direction = past?.Direction ?? reader.Direction;
        return type switch
        {
            TallyEventType.Seen => direction != ReaderDirection.Exit,
            TallyEventType.Exit => direction != ReaderDirection.Entry,
            _ => true,
        };
    }

    /// <summary>The history to store when a reader is saved with a direction.</summary>
    /// <param name="stored">The reader before the save, or null for a new one.</param>
    public static PastDirection[] HistoryAfterSave(ReaderInfo? stored, ReaderDirection direction, DateTimeOffset now)
    {
        var history = stored?.PastDirections ?? [];
        if (stored is null || stored.Direction == direction)
        {
            return history;
        }

        return [.. history.TakeLast(MaxPastDirections - 1), new PastDirection(stored.Direction, now)];
    }

    /// <summary>Whether this is an entry reader that has not been saved since directions are enforced.</summary>
    public static bool IsLegacyEntryReader(ReaderInfo reader) =>
        reader is { Direction: ReaderDirection.Entry, PastDirections: null };
}
