namespace Actors.Tallying.Attendees;

/// <summary>How many of a campaign's attendees have checked in, and when.</summary>
/// <param name="People">
/// The number of expected attendees. One with a revoked or blocked certificate counts only if they checked in.
/// </param>
/// <param name="Came">The number of attendees who have checked in at least once.</param>
/// <param name="FirstEntries">
/// The number of first-time arrivals in each 15-minute interval. The list covers the 24 hours up to the latest arrival.
/// </param>
/// <param name="NoShows">The number of attendees who could already have entered, but have not.</param>
/// <param name="Breakdown">The attendance by zone, day and ticket type, for at most 31 days.</param>
public sealed record Attendance(
    long People,
    long Came,
    IReadOnlyList<FirstEntryCount> FirstEntries,
    long NoShows,
    IReadOnlyList<AttendanceCount> Breakdown
)
{
    /// <summary>The number of expected attendees who have not checked in, including those of later days.</summary>
    public long NotArrived => People - Came;

    /// <summary>
    /// The day from which no check-in has been deleted, or null if none has. The lists and counts of an earlier day or
    /// session leave out the attendees who may have come, but whose check-in is gone.
    /// </summary>
    public DateOnly? CompleteFrom { get; init; }
}
