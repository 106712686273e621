namespace Actors.ApiKit;

/// <summary>Injects faults into the attendee list of a running API.</summary>
internal static class AttendeeListFaults
{
    /// <summary>Keeps a campaign's attendee list behind, by making SQLite ignore the updates of its cursor.</summary>
    public static Task FreezeAttendeeListAsync(this ApiFactory api, string campaign) =>
        api.ExecuteSqlAsync(
            $"""
            CREATE TRIGGER freeze_attendee_list BEFORE UPDATE ON tally_attendee_cursor WHEN old.campaign = '{campaign}'
            BEGIN SELECT RAISE(IGNORE); END
            """
        );

    public static Task UnfreezeAttendeeListAsync(this ApiFactory api) =>
        api.ExecuteSqlAsync("DROP TRIGGER freeze_attendee_list");
}
