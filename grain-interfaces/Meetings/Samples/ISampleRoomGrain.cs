namespace Actors.Meetings;

/// <summary>The conferences of the simulated BigBlueButton server. Its key is the server's name.</summary>
/// <remarks>They are kept in memory. After a restart, the next join opens one again, like a real conference.</remarks>
[Alias("actors.meetings.sample-room")]
public interface ISampleRoomGrain : IGrainWithStringKey
{
    [Alias("open"), Idempotent]
    Task OpenAsync(string meeting, string attendeePassword, string moderatorPassword);

    /// <summary>Adds a participant in the role of the password, unless it is wrong or the room is full.</summary>
    [Alias("join"), Idempotent]
    Task JoinAsync(string person, string password, string name, string userId);

    /// <summary>Records that a participant's page is still open, and returns their room, or null.</summary>
    [Alias("poll"), Idempotent]
    Task<SampleRoomView?> PollAsync(string person);

    /// <summary>Returns the rooms that have participants.</summary>
    [Alias("list"), Idempotent]
    Task<ImmutableArray<SampleRoomView>> ListAsync();

    [Alias("leave"), Idempotent]
    Task LeaveAsync(string person);

    /// <summary>Removes all participants of a meeting.</summary>
    [Alias("end"), Idempotent]
    Task EndAsync(string meeting);
}
