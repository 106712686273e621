namespace Actors.Meetings;

/// <summary>The simulated conference of the sample meeting. Its key is the meeting's slug.</summary>
/// <remarks>It is kept in memory. After a restart, the next join opens it again, like a real conference.</remarks>
[Alias("actors.meetings.sample-room")]
public interface ISampleRoomGrain : IGrainWithStringKey
{
    [Alias("open"), Idempotent]
    Task OpenAsync(string meeting, string attendeePassword, string moderatorPassword);

    /// <summary>Adds a participant in the role of the password, unless it is wrong or the room is full.</summary>
    [Alias("join"), Idempotent]
    Task JoinAsync(string person, string password, string name, string userId);

    /// <summary>Returns who is in the room, or null if it is not open.</summary>
    /// <param name="person">A participant whose page is still open, or null.</param>
    [Alias("poll"), Idempotent]
    Task<SampleRoomView?> PollAsync(string? person);

    [Alias("leave"), Idempotent]
    Task LeaveAsync(string person);

    /// <summary>Removes all participants.</summary>
    [Alias("end"), Idempotent]
    Task EndAsync();
}
