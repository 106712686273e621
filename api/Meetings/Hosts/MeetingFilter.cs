namespace Actors.Api.Meetings;

/// <summary>Narrows the list of meetings.</summary>
/// <param name="Running">Whether to list only meetings whose conference is running.</param>
/// <param name="Upcoming">Whether to list only open meetings that start today or later, earliest first.</param>
/// <param name="Mine">Whether to list only meetings that the caller hosts.</param>
internal sealed record MeetingFilter(bool Running = false, bool Upcoming = false, bool Mine = false)
{
    /// <summary>Whether to list only meetings that are over, and so have an outcome.</summary>
    public bool IsOver { get; init; }

    /// <summary>The ID or the name of a host, or null for all meetings.</summary>
    public string? Host { get; init; }

    public MeetingOutcome? Outcome { get; init; }

    /// <summary>The first day on which a listed meeting starts, in the organisation's time zone.</summary>
    public DateOnly? From { get; init; }

    /// <summary>The last such day, which is included.</summary>
    public DateOnly? To { get; init; }

    public OutcomeFilter ToOutcomeFilter(TimeZoneInfo zone)
    {
        if (From > To || From?.Year is < 2 or > MeetingPlan.MaxYear || To?.Year is < 2 or > MeetingPlan.MaxYear)
        {
            throw ProblemException.ForField(
                "to",
                Translatable("Choose a period whose last day is not before its first.")
            );
        }

        return new(IsOver, Outcome, GetStart(From), GetStart(To?.AddDays(1)));

        DateTimeOffset? GetStart(DateOnly? day) => day is null ? null : zone.ToInstant(day.Value.ToDateTime(default));
    }
}
