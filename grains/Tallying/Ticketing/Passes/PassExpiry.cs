namespace Actors.Tallying.Ticketing;

/// <summary>Decides which tickets are passes, and when one stops admitting. All methods are pure functions.</summary>
public static class PassExpiry
{
    /// <summary>Returns whether a type is stated to be a pass, or has the entries or the period of one.</summary>
    public static bool IsPass(TicketType? type) =>
        type
            is { IsPass: true }
                or { Policy: EntryPolicy.Limited, Max: > 1 }
                or { Policy: not EntryPolicy.Once, ValidFor: { Months: > 0 } or { Days: > 1 } };

    public static bool HasPasses(EntryRules rules) => rules.Types.Any(IsPass);

    /// <summary>Returns the exclusive end of the last time at which a ticket admits, or null if there is none.</summary>
    /// <remarks>The times of a ticket type can end a pass before its own validity does.</remarks>
    public static DateTimeOffset? FindEnd(TicketType type, DateTimeOffset? validityEnd)
    {
        var ownEnd = validityEnd ?? DateTimeOffset.MaxValue;
        var end = (type.Windows ?? [])
            .Where(window => window.From < ownEnd)
            .Select(window => window.Until < ownEnd ? window.Until : ownEnd)
            .DefaultIfEmpty(ownEnd)
            .Max();
        return EventDays.IsUnlimited(end) ? null : end;
    }

    /// <summary>
    /// Returns the latest end of validity for which <see cref="FindEnd"/> is not after a time, or null if any is.
    /// </summary>
    internal static DateTimeOffset? FindLatestLapsedEnd(TicketType type, DateTimeOffset time)
    {
        if (type.Windows is not [_, ..] windows)
        {
            return time;
        }

        if (windows.Where(window => window.Until > time).MinBy(window => window.From) is not { } next)
        {
            return null;
        }

        var isBetweenWindows = next.From > time && windows.Any(window => window.Until <= time);
        return isBetweenWindows ? next.From : time;
    }
}
