namespace Actors.Api.Tallying.Attendees;

/// <summary>Limits how many attendees staff can select for one action.</summary>
internal static class AttendeeSelection
{
    /// <summary>The most attendees that one action accepts.</summary>
    public const int MaxAttendees = 1_000;

    /// <exception cref="ProblemException">The count exceeds <see cref="MaxAttendees"/>.</exception>
    public static void EnsureWithinLimit(int count)
    {
        if (count > MaxAttendees)
        {
            throw new ProblemException(
                Problem.Invalid,
                Translatable(
                    "Select at most {max} attendees at a time. Use the filters or the search to narrow the list.",
                    MaxAttendees
                )
            );
        }
    }
}
