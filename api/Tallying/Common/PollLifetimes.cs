namespace Actors.Api.Tallying.Common;

/// <summary>Keeps the results for large events longer in the <see cref="PollCache"/>.</summary>
internal static class PollLifetimes
{
    /// <summary>Above this number of attendees, a query that reads all of them delays scans noticeably.</summary>
    public const int LargeEventSize = 10_000;

    /// <summary>Returns how long to keep the result of a query that reads every attendee of an event.</summary>
    public static TimeSpan GetLifetime(long attendeeCount, TimeSpan largeEventLifetime) =>
        attendeeCount > LargeEventSize ? largeEventLifetime : PollCache.DefaultLifetime;
}
