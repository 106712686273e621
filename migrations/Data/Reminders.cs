namespace Actors.Migrations;

/// <summary>Writes Orleans' table <c>reminder</c>, whose column <c>GrainId</c> holds <c>type/key</c>.</summary>
internal sealed class Reminders(Database database)
{
    /// <summary>Registers a reminder, or replaces the one of that name.</summary>
    /// <param name="grainType">The grain's type as Orleans names it, such as <c>meeting</c>.</param>
    public void Set(string grainType, string key, string name, DateTimeOffset startsAt, TimeSpan period)
    {
        var grain = GrainId.Create(grainType, key);
        database.Execute(
            $"""
            INSERT INTO reminder (ServiceId, GrainId, ReminderName, GrainHash, StartTime, Period, Version)
            VALUES ('{GrainStates.Service}', @id, @name, @hash, @start, @milliseconds, 1)
            ON CONFLICT (ServiceId, GrainId, ReminderName)
            DO UPDATE SET StartTime = excluded.StartTime, Period = excluded.Period
            """,
            new
            {
                id = grain.ToString(),
                name,
                hash = unchecked((int)grain.GetUniformHashCode()),
                start = startsAt.UtcDateTime,
                milliseconds = (long)period.TotalMilliseconds,
            }
        );
    }
}
