namespace Actors.Meetings;

/// <summary>A snapshot of a personal link.</summary>
/// <param name="Key">The secret in the link's URL.</param>
/// <param name="Revoked">When the link was revoked, or null if it is active.</param>
/// <param name="Invited">When an invitation was last requested, or null if none was.</param>
/// <param name="Joined">The number of successful joins through the link.</param>
/// <param name="IsSpent">Whether this is a single-use link whose key has been used.</param>
/// <param name="Declined">When the guest declined the current start, or null.</param>
/// <param name="DeclinableUntil">Until when the guest can decline or take that back, or null if not at all.</param>
/// <param name="CancellationReason">Why the meeting was cancelled, if the holder of this key may know.</param>
/// <param name="IsUnreached">Whether the meeting is over, and the latest email did not leave in time.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.link")]
public sealed record LinkInfo(
    LinkDefinition Content,
    string Key,
    DateTimeOffset Created,
    DateTimeOffset? FirstUsed,
    DateTimeOffset? Revoked,
    DateTimeOffset? Invited,
    int Joined,
    bool IsSpent,
    DateTimeOffset? Declined = null,
    DateTimeOffset? DeclinableUntil = null,
    string? CancellationReason = null,
    bool IsUnreached = false
)
{
    /// <summary>Returns the link's number within its meeting, with which its key starts.</summary>
    public int GetNumber() => int.Parse(Key.Split('-')[0], System.Globalization.CultureInfo.InvariantCulture);
}
