namespace Actors.Meetings;

/// <inheritdoc cref="ISampleRoomGrain"/>
internal sealed class SampleRoomGrain(TimeProvider time) : Grain, ISampleRoomGrain
{
    private const int MaxParticipants = 50;

    /// <summary>Exceeds one minute, because browsers let a background tab poll only once a minute.</summary>
    private static readonly TimeSpan s_participantTimeout = TimeSpan.FromSeconds(90);

    private readonly List<Participant> _people = [];
    private readonly HashSet<Room> _opened = [];
    private Room? _room;
    private bool _hasEnded;

    public Task OpenAsync(string meeting, string attendeePassword, string moderatorPassword)
    {
        _opened.Add(new Room(meeting, attendeePassword, moderatorPassword));
        return Task.CompletedTask;
    }

    public Task JoinAsync(string person, string password, string name, string userId)
    {
        var room = _opened.FirstOrDefault(open =>
            password == open.ModeratorPassword || password == open.AttendeePassword
        );
        if (room is null)
        {
            return Task.CompletedTask;
        }

        // The sample meetings take turns in one room.
        if (room != _room)
        {
            _people.Clear();
            _room = room;
        }

        var isModerator = password == room.ModeratorPassword;
        if (_people.Count < MaxParticipants && !_people.Exists(other => other.Id == person))
        {
            _hasEnded = false;
            _people.Add(new Participant(person, new(name, isModerator, userId)) { SeenAt = time.GetUtcNow() });
        }

        return Task.CompletedTask;
    }

    public Task<SampleRoomView?> PollAsync(string? person)
    {
        var now = time.GetUtcNow();
        _people.RemoveAll(other => now - other.SeenAt > s_participantTimeout);
        var self = _people.Find(other => other.Id == person);
        self?.SeenAt = now;
        var people = _people.Select(other => other.Attendee);
        return Task.FromResult(
            _room is null ? null : new SampleRoomView(_room.Meeting, [.. people], self?.Attendee, _hasEnded)
        );
    }

    public Task LeaveAsync(string person)
    {
        _people.RemoveAll(other => other.Id == person);
        return Task.CompletedTask;
    }

    public Task EndAsync()
    {
        _people.Clear();
        _hasEnded = true;
        return Task.CompletedTask;
    }

    private sealed record Room(string Meeting, string AttendeePassword, string ModeratorPassword);

    private sealed record Participant(string Id, MeetingAttendee Attendee)
    {
        public DateTimeOffset SeenAt { get; set; }
    }
}
