namespace Actors.Tallying;

/// <summary>Decides which scans a reader's direction allows at a given time.</summary>
public static class DirectionRules
{
    /// <summary>
    /// The outcome that is stored, with the type <see cref="TallyEventType.Refused"/>, for a scan in the wrong
    /// direction. The pair is unambiguous, because reader pages cannot upload it. It reuses an existing outcome,
    /// because older API processes and pages could not read a new value during an upgrade.
    /// </summary>
    public const ScanOutcome Refusal = ScanOutcome.Absent;

    private const int MaxPastDirections = 32;

    /// <summary>Returns whether a log row is a scan that was rejected because of the reader's direction.</summary>
    public static bool IsRefusal(TallyEventType type, ScanOutcome outcome) =>
        type == TallyEventType.Refused && outcome == Refusal;

    /// <summary>Returns whether the direction that the reader had at the given time allows this type of scan.</summary>
    internal static bool Allows(ReaderInfo reader, TallyEventType type, DateTimeOffset time)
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

    /// <summary>Returns the direction history to store when a reader is saved.</summary>
    /// <param name="stored">The reader before the save, or null for a new one.</param>
    internal static PastDirection[] GetHistoryAfterSave(
        ReaderInfo? stored,
        ReaderDirection direction,
        DateTimeOffset now
    )
    {
        var history = stored?.PastDirections ?? [];
        if (stored is null || stored.Direction == direction)
        {
            return history;
        }

        return [.. history.TakeLast(MaxPastDirections - 1), new PastDirection(stored.Direction, now)];
    }

    /// <summary>Returns whether this is an entry reader that was last saved before directions were enforced.</summary>
    internal static bool IsLegacyEntryReader(ReaderInfo reader) =>
        reader is { Direction: ReaderDirection.Entry, PastDirections: null };
}
