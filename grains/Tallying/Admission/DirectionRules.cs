namespace Actors.Tallying;

/// <summary>Enforces a reader's direction setting: entries only, exits only, or both.</summary>
public static class DirectionRules
{
    /// <summary>
    /// The outcome that is stored for a scan in the wrong direction, such as an exit at an entry-only reader.
    /// </summary>
    /// <remarks>
    /// It reuses the value <c>Absent</c>, because older API processes and pages could not read a new value during an
    /// upgrade. <see cref="IsWrongDirection"/> tells the two meanings apart by the event type.
    /// </remarks>
    public const ScanOutcome WrongDirectionOutcome = ScanOutcome.Absent;

    private const int MaxPastDirections = 32;

    /// <summary>Returns whether a log row is a scan that was rejected because of the reader's direction.</summary>
    public static bool IsWrongDirection(TallyEventType type, ScanOutcome outcome) =>
        type == TallyEventType.Refused && outcome == WrongDirectionOutcome;

    /// <summary>
    /// Returns whether the reader was set to accept this type of scan (entry or exit) at the given time.
    /// </summary>
    internal static bool AllowsScan(ReaderInfo reader, TallyEventType type, DateTimeOffset time)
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

    /// <summary>
    /// Returns the reader's past directions. If <paramref name="direction"/> differs from the stored direction, the
    /// stored one is added to the list.
    /// </summary>
    /// <param name="stored">The reader before the save, or null for a new one.</param>
    internal static PastDirection[] GetPastDirectionsAfterSave(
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

    /// <summary>
    /// Returns whether this is an entry reader that was last saved by an older release, in which entry readers could
    /// also record exits.
    /// </summary>
    internal static bool IsLegacyEntryReader(ReaderInfo reader) =>
        reader is { Direction: ReaderDirection.Entry, PastDirections: null };
}
