namespace Actors.Meetings;

/// <inheritdoc cref="ISampleRoomGrain"/>
internal sealed class SampleRoomGrain(TimeProvider time) : Grain, ISampleRoomGrain
{
    private const int MaxRooms = 1_000;
    private const int MaxParticipants = 200;

    /// <summary>Exceeds one minute, because browsers let a background tab poll only once a minute.</summary>
    private static readonly TimeSpan s_participantTimeout = TimeSpan.FromSeconds(90);

    /// <summary>The most recently opened room is last.</summary>
    private readonly List<Room> _rooms = [];
    private readonly List<Participant> _people = [];

    public Task OpenAsync(string meeting, string attendeePassword, string moderatorPassword)
    {
        _rooms.RemoveAll(room => room.Meeting == meeting);
        _rooms.Add(new Room(meeting, attendeePassword, moderatorPassword));
        if (_rooms.Count > MaxRooms)
        {
            _rooms.RemoveAt(0);
        }

        return Task.CompletedTask;
    }

    public Task JoinAsync(string person, string password, string name, string userId)
    {
        RemoveAbsentPeople();
        var room = _rooms.Find(open => password == open.ModeratorPassword || password == open.AttendeePassword);
        if (room is not null && _people.Count < MaxParticipants && !_people.Exists(other => other.Id == person))
        {
            var attendee = new MeetingAttendee(name, password == room.ModeratorPassword, userId);
            _people.Add(new Participant(person, room.Meeting, attendee) { SeenAt = time.GetUtcNow() });
        }

        return Task.CompletedTask;
    }

    public Task<SampleRoomView?> PollAsync(string person)
    {
        RemoveAbsentPeople();
        var self = _people.Find(other => other.Id == person);
        self?.SeenAt = time.GetUtcNow();
        return Task.FromResult(self is null ? null : Describe(self.Meeting, self));
    }

    public Task<ImmutableArray<SampleRoomView>> ListAsync()
    {
        RemoveAbsentPeople();
        var meetings = _people.Where(person => !person.WasSentOut).Select(person => person.Meeting).Distinct();
        return Task.FromResult(meetings.Select(meeting => Describe(meeting, self: null)).ToImmutableArray());
    }

    public Task LeaveAsync(string person)
    {
        _people.RemoveAll(other => other.Id == person);
        return Task.CompletedTask;
    }

    public Task EndAsync(string meeting)
    {
        foreach (var person in _people.Where(person => person.Meeting == meeting))
        {
            person.WasSentOut = true;
        }

        return Task.CompletedTask;
    }

    private void RemoveAbsentPeople()
    {
        var now = time.GetUtcNow();
        _people.RemoveAll(person => now - person.SeenAt > s_participantTimeout);
    }

    private SampleRoomView Describe(string meeting, Participant? self)
    {
        if (self is { WasSentOut: true })
        {
            return new SampleRoomView(meeting, People: [], Self: null, HasEnded: true);
        }

        var people = _people.Where(person => person.Meeting == meeting && !person.WasSentOut);
        return new SampleRoomView(meeting, [.. people.Select(person => person.Attendee)], self?.Attendee, false);
    }

    private sealed record Room(string Meeting, string AttendeePassword, string ModeratorPassword);

    private sealed record Participant(string Id, string Meeting, MeetingAttendee Attendee)
    {
        public DateTimeOffset SeenAt { get; set; }

        /// <summary>Whether a host has ended the conference. The participant's page has yet to learn of it.</summary>
        public bool WasSentOut { get; set; }
    }
}
