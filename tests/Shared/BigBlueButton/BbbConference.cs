using System.Collections.Concurrent;
using System.Security.Cryptography;

namespace Actors.TestKit;

/// <summary>A conference on a <see cref="BbbDouble"/>.</summary>
/// <param name="Id">The <c>meetingID</c> of the create call.</param>
/// <param name="Name">The display name.</param>
/// <param name="AttendeePassword">The password for viewers.</param>
/// <param name="ModeratorPassword">The password for moderators.</param>
/// <param name="CreateTime">The creation time, in Unix milliseconds.</param>
/// <param name="Parameters">All query parameters of the create call.</param>
public sealed record BbbConference(
    string Id,
    string Name,
    string AttendeePassword,
    string ModeratorPassword,
    long CreateTime,
    IReadOnlyDictionary<string, string> Parameters
)
{
    /// <summary>The participants who have joined.</summary>
    public ConcurrentQueue<(string Name, string Role)> Participants { get; private set; } = new();

    /// <summary>
    /// The participants who have just left. As in BigBlueButton 2.7, <c>getMeetings</c> still has them in its attendees
    /// and its moderator count, and <c>getMeetingInfo</c> only in that count.
    /// </summary>
    public ConcurrentQueue<(string Name, string Role)> Leavers { get; } = new();

    /// <summary>The <c>userID</c> of each person who has ever joined, by name.</summary>
    public ConcurrentDictionary<string, string> UserIds { get; } = new(StringComparer.Ordinal);

    /// <summary>BigBlueButton's internal meeting ID: <c>{SHA-1 of Id}-{CreateTime}</c>.</summary>
#pragma warning disable CA5350 // SHA-1 only derives an identifier here.
    public string InternalId => $"{Convert.ToHexStringLower(SHA1.HashData(Encoding.UTF8.GetBytes(Id)))}-{CreateTime}";
#pragma warning restore CA5350

    /// <summary>Whether the conference has at least one participant.</summary>
    public bool IsRunning => !Participants.IsEmpty;

    /// <summary>The number of moderators who have joined.</summary>
    public int ModeratorCount => Participants.Count(person => person.Role == "MODERATOR");

    /// <summary>Disconnects the participants with this name.</summary>
    public void Leave(string name) => Participants = new(Participants.Where(person => person.Name != name));
}
