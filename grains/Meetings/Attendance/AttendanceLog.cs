namespace Actors.Meetings;

/// <summary>Derives attendance durations from successive lists of a conference's attendees.</summary>
internal static class AttendanceLog
{
    /// <summary>The most people that are recorded for one meeting. Later arrivals are left out.</summary>
    public const int MaxEntries = 3_000;

    /// <summary>How often a running conference is reported to its meeting even if nothing has changed.</summary>
    public static readonly TimeSpan ReportInterval = TimeSpan.FromMinutes(1);

    /// <summary>Returns the entries after an observation of the conference.</summary>
    /// <param name="present">The people in the conference, each described as a new arrival.</param>
    /// <param name="maxGap">
    /// The longest time between two observations that counts as attended. A longer gap means that Actors or
    /// BigBlueButton was down, and it is unknown when people left.
    /// </param>
    public static ImmutableArray<AttendanceEntry> Update(
        ImmutableArray<AttendanceEntry> entries,
        IReadOnlyList<AttendanceEntry> present,
        DateTimeOffset at,
        TimeSpan maxGap
    )
    {
        var presentIds = present.Select(person => person.Id).ToHashSet();
        var known = entries.Select(entry => Advance(entry, presentIds.Contains(entry.Id), at, maxGap));
        return [.. known.Concat(present).DistinctBy(entry => entry.Id).Take(MaxEntries)];
    }

    /// <summary>Corrects the entries that are still stored as present because a conference's end was missed.</summary>
    public static ImmutableArray<AttendanceEntry> AsOf(
        ImmutableArray<AttendanceEntry> entries,
        DateTimeOffset now,
        TimeSpan maxGap
    ) => [.. entries.Select(entry => entry.LastSeen < now - maxGap ? entry with { IsPresent = false } : entry)];

    private static AttendanceEntry Advance(AttendanceEntry entry, bool isPresent, DateTimeOffset at, TimeSpan maxGap)
    {
        var elapsed = at - entry.LastSeen;
        if (elapsed < TimeSpan.Zero)
        {
            return entry with { IsPresent = isPresent };
        }

        var hasStayed = entry.IsPresent && elapsed <= maxGap;
        return entry with
        {
            Duration = hasStayed ? entry.Duration + elapsed : entry.Duration,
            LastSeen = hasStayed || isPresent ? at : entry.LastSeen,
            IsPresent = isPresent,
        };
    }
}
