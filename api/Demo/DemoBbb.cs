namespace Actors.Api.Demo;

/// <summary>
/// A BigBlueButton server that is simulated in this process, where the settings name none. Its join links are signed as a real one's;
/// its conferences are in memory: few, small, and gone when nobody is in them.
/// </summary>
/// <param name="real">Serves the servers that were added at run time.</param>
internal sealed class DemoBbb(BbbClient real, TimeProvider time) : IBbbApi
{
    /// <summary>The name of the simulated server, and its slug.</summary>
    public const string Server = "demo";

    public const string Path = "/demo/bbb/api/join";

    private const int MaxRooms = 50;
    private const int MaxPeople = 50;

    /// <summary>As a real server does (facts.md, section 1.3): one that nobody joined goes after five minutes, one that all left after one.</summary>
    private static readonly TimeSpan Unused = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan Left = TimeSpan.FromMinutes(1);

    /// <summary>A page says every few seconds that it is still open; browsers let one in the background do so once a minute.</summary>
    private static readonly TimeSpan Silent = TimeSpan.FromSeconds(90);

    // links of a conference end with it, and conferences with the process
    private readonly string _secret = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(32));
    private readonly Lock _lock = new();
    private readonly Dictionary<string, DemoRoom> _rooms = new(StringComparer.Ordinal);

    public Task<BbbCreated> CreateAsync(
        string server,
        ImmutableArray<MeetingParameter> parameters,
        CancellationToken cancellationToken
    )
    {
        if (server != Server)
        {
            return real.CreateAsync(server, parameters, cancellationToken);
        }

        string ValueOf(string name) => parameters.FirstOrDefault(parameter => parameter.Name == name)?.Value ?? "";
        var (id, attendee, moderator) = (ValueOf("meetingID"), ValueOf("attendeePW"), ValueOf("moderatorPW"));
        lock (_lock)
        {
            Tidy();
            if (!_rooms.TryGetValue(id, out var room) && _rooms.Count < MaxRooms)
            {
                var now = time.GetUtcNow();
                var createTime = $"{now.ToUnixTimeMilliseconds()}";
                _rooms[id] = room = new DemoRoom(
                    id,
                    ValueOf("name"),
                    attendee,
                    moderator,
                    createTime,
                    ValueOf("meetingEndedURL")
                )
                {
                    EmptySince = now,
                };
            }

            var problem =
                room is null ? "tooManyMeetings"
                : room.AttendeePassword != attendee || room.ModeratorPassword != moderator ? "idNotUnique"
                : null;
            return Task.FromResult(
                problem is null
                    ? new BbbCreated(
                        null,
                        [
                            new("meetingID", id),
                            new("createTime", room!.CreateTime),
                            new("attendeePW", attendee),
                            new("moderatorPW", moderator),
                        ]
                    )
                    : new BbbCreated(new BbbProblem(problem, "The simulated server refuses it."), [])
            );
        }
    }

    public Task<ImmutableArray<BbbMeeting>> GetMeetingsAsync(string server, CancellationToken cancellationToken)
    {
        if (server != Server)
        {
            return real.GetMeetingsAsync(server, cancellationToken);
        }

        lock (_lock)
        {
            Tidy();
            return Task.FromResult(
                _rooms
                    .Values.Select(room => new BbbMeeting(
                        room.Id,
                        room.People.Count > 0,
                        room.People.Count,
                        room.People.Values.Count(person => person.IsModerator)
                    )
                    {
                        Attendees =
                        [
                            .. room.People.Values.Select(person => new MeetingAttendee(
                                person.Name,
                                person.IsModerator
                            )),
                        ],
                    })
                    .ToImmutableArray()
            );
        }
    }

    public Task EndAsync(string server, string meeting, string moderatorPassword, CancellationToken cancellationToken)
    {
        if (server != Server)
        {
            return real.EndAsync(server, meeting, moderatorPassword, cancellationToken);
        }

        lock (_lock)
        {
            return Task.FromResult(_rooms.Remove(meeting));
        }
    }

    /// <summary>Relative: at whichever address the visitor has found us.</summary>
    public Uri JoinUrl(string server, ImmutableArray<MeetingParameter> parameters)
    {
        if (server != Server)
        {
            return real.JoinUrl(server, parameters);
        }

        var query = BbbQuery.Write(parameters);
        return new Uri($"{Path}?{query}&checksum={Checksum(query)}", UriKind.Relative);
    }

    /// <summary>Whether a query was signed here: cut out of what came, never written anew.</summary>
    public bool IsSigned(string query)
    {
        const string name = "&checksum=";
        var at = query.LastIndexOf(name, StringComparison.Ordinal);
        return at > 0
            && CryptographicOperations.FixedTimeEquals(
                Encoding.UTF8.GetBytes(Checksum(query[..at])),
                Encoding.UTF8.GetBytes(query[(at + name.Length)..])
            );
    }

    /// <summary>Somebody comes in; his id, or null when there is no such conference any more, or it is full.</summary>
    public string? Join(string id, string createTime, string name, bool isModerator)
    {
        lock (_lock)
        {
            Tidy();
            if (
                !_rooms.TryGetValue(id, out var room)
                || room.CreateTime != createTime
                || room.People.Count >= MaxPeople
            )
            {
                return null;
            }

            var person = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(16));
            room.People[person] = new DemoPerson(name, isModerator, time.GetUtcNow());
            room.WasUsed = true;
            return person;
        }
    }

    /// <summary>His page is still open: the room's name, himself and all in it, or null when he is in none any more.</summary>
    public (string Name, DemoPerson Self, IReadOnlyList<DemoPerson> People)? Look(string person)
    {
        lock (_lock)
        {
            Tidy();
            if (RoomOf(person) is not { } room)
            {
                return null;
            }

            var self = room.People[person] = room.People[person] with { Seen = time.GetUtcNow() };
            return (
                room.Name,
                self,
                [.. room.People.Values.OrderBy(other => other.Name, StringComparer.OrdinalIgnoreCase)]
            );
        }
    }

    public void Leave(string person)
    {
        lock (_lock)
        {
            RoomOf(person)?.People.Remove(person);
        }
    }

    /// <summary>A moderator ends it for all; the address by which we are told, or null when he may not.</summary>
    public string? End(string person)
    {
        lock (_lock)
        {
            return RoomOf(person) is { } room && room.People[person].IsModerator && _rooms.Remove(room.Id)
                ? room.EndedUrl
                : null;
        }
    }

    private string Checksum(string query) => BbbQuery.Checksum(BbbAlgorithm.Sha256, "join", query, _secret);

    private DemoRoom? RoomOf(string person) => _rooms.Values.FirstOrDefault(room => room.People.ContainsKey(person));

    private void Tidy()
    {
        var now = time.GetUtcNow();
        foreach (var room in _rooms.Values.ToList())
        {
            foreach (var (person, _) in room.People.Where(person => now - person.Value.Seen > Silent).ToList())
            {
                room.People.Remove(person);
            }

            if (room.People.Count > 0)
            {
                room.EmptySince = now;
            }
            else if (now - room.EmptySince > (room.WasUsed ? Left : Unused))
            {
                _rooms.Remove(room.Id);
            }
        }
    }

    private sealed record DemoRoom(
        string Id,
        string Name,
        string AttendeePassword,
        string ModeratorPassword,
        string CreateTime,
        string EndedUrl
    )
    {
        public Dictionary<string, DemoPerson> People { get; } = new(StringComparer.Ordinal);

        public DateTimeOffset EmptySince { get; set; }

        public bool WasUsed { get; set; }
    }
}

/// <summary>Somebody in a simulated conference.</summary>
internal sealed record DemoPerson(string Name, bool IsModerator, DateTimeOffset Seen);
