namespace Actors.Tallying.Attendees;

/// <summary>Finds the days that have check-ins, as far as <see cref="AttendanceIndex"/> has caught up.</summary>
public sealed class VisitStore(Tables tables)
{
    /// <summary>Returns whether any attendee checked in to any zone on some days.</summary>
    internal async Task<bool> HasEntriesAsync(
        string campaign,
        EntryRules rules,
        DayRange days,
        CancellationToken cancellationToken
    )
    {
        foreach (var zone in rules.Zones)
        {
            var times = await tables.ListAsync<DateTimeOffset>(
                """
                SELECT time FROM tally_entry
                WHERE campaign = @campaign AND zone = @zone AND time >= @since AND time < @until LIMIT 1
                """,
                new
                {
                    campaign,
                    zone = zone.Id,
                    since = ColumnTypes.ToTicks(ZoneDays.GetPeriod(rules, zone, days.From).From),
                    until = ColumnTypes.ToTicks(ZoneDays.GetPeriod(rules, zone, days.To).Until),
                },
                cancellationToken
            );
            if (times.Length > 0)
            {
                return true;
            }
        }

        return false;
    }
}
