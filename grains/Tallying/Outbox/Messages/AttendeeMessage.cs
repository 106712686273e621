namespace Actors.Tallying.Outbox;

/// <summary>A message that staff have sent to attendees.</summary>
/// <param name="IsStopped">Whether its waiting emails are held until it is resumed.</param>
public sealed record AttendeeMessage(
    Guid Id,
    string Subject,
    string Text,
    MessageAudience Audience,
    DateTimeOffset CreatedAt,
    bool IsStopped,
    MessageCounts Counts
)
{
    /// <summary>The change that the message announces, or null if staff wrote all of it.</summary>
    public ScheduleNoticeKind? Notice { get; init; }

    /// <summary>When its waiting emails will have been sent. Null if there are none, or if sending is paused.</summary>
    public DateTimeOffset? EstimatedEnd { get; init; }
}

/// <summary>The number of a message's addresses, by the status of their email.</summary>
/// <param name="Skipped">Their tickets were withdrawn or readdressed first, or their email expired unsent.</param>
public sealed record MessageCounts(int Waiting, int Sent, int Failed, int Skipped)
{
    public int Total => Waiting + Sent + Failed + Skipped;
}
