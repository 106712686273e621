namespace Actors.Tallying.Admission;

/// <summary>Finds the end of a local day, including on the days when the clocks change.</summary>
public static class DayEnds
{
    /// <summary>Returns the next time after <paramref name="time"/> at which the local clock shows a given time.</summary>
    public static DateTimeOffset GetNext(DateTimeOffset time, TimeZoneInfo timeZone, TimeOnly dayEnds)
    {
        // The year 1 has no previous day.
        if (time < DateTimeOffset.UnixEpoch)
        {
            time = DateTimeOffset.UnixEpoch;
        }

        // Start with yesterday, because a skipped 23:30 falls on the next date.
        var date = DateOnly.FromDateTime(time.UtcDateTime + timeZone.GetUtcOffset(time)).AddDays(-1);
        while (true)
        {
            var end = ToInstant(date, dayEnds, timeZone);
            if (end > time)
            {
                return end;
            }

            date = date.AddDays(1);
        }
    }

    /// <summary>
    /// Converts a local time to UTC. A time that the clocks skip moves forward by the gap. For a time that occurs
    /// twice, the result is the first occurrence.
    /// </summary>
    public static DateTimeOffset ToInstant(DateOnly date, TimeOnly time, TimeZoneInfo timeZone)
    {
        var local = new DateTimeOffset(date, time, TimeSpan.Zero);
        var offsetBefore = timeZone.GetUtcOffset(local.AddDays(-1));
        if (timeZone.GetUtcOffset(local - offsetBefore) == offsetBefore)
        {
            return local - offsetBefore;
        }

        var offsetAfter = timeZone.GetUtcOffset(local.AddDays(1));
        var exists = timeZone.GetUtcOffset(local - offsetAfter) == offsetAfter;
        return local - (exists ? offsetAfter : offsetBefore);
    }
}
