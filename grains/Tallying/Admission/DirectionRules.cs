namespace Actors.Tallying.Admission;

/// <summary>Enforces a reader's direction setting: entries only, exits only, or both.</summary>
public static class DirectionRules
{
    private const int MaxPastDirections = 32;

    /// <summary>Returns the direction of a new reader. It checks out only if a zone's rules depend on that.</summary>
    public static ReaderDirection GetDefault(EntryRules rules, params string[] zoneIds)
    {
        var needsCheckOut = zoneIds.Any(zoneId =>
            rules.GetZone(zoneId) is { Policy: EntryPolicy.AfterExit } or { Capacity: not null }
            || (zoneId == Zone.MainId && rules.Types.Any(type => type.Policy == EntryPolicy.AfterExit))
        );
        return needsCheckOut ? ReaderDirection.Both : ReaderDirection.Entry;
    }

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
}
