namespace Actors.Api.Meetings;

/// <summary>
/// An in-process BigBlueButton simulator, used when no real BigBlueButton server is configured. Join links are signed
/// like real ones. Conferences are kept in memory, limited in number and size, and removed when empty.
/// </summary>
/// <param name="real">The client for real BigBlueButton servers that are added at run time.</param>
internal sealed class DemoBbb(BbbClient real, TimeProvider time) : IBbbApi
{
    /// <summary>The name of the simulated BigBlueButton server. It is also the slug in meeting URLs.</summary>
    public const string ServerName = "demo";

    public const string JoinPath = "/demo/bbb/api/join";

    private const int MaxRooms = 50;
    private const int MaxParticipantsPerRoom = 50;

    // Like a real BigBlueButton server, remove a conference after five minutes if it was never joined, or one minute
    // after the last participant leaves.
    private static readonly TimeSpan s_unusedRoomTimeout = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan s_emptyRoomTimeout = TimeSpan.FromMinutes(1);

    /// <summary>
    /// A participant is removed if their page has not polled for this long. The timeout must exceed one minute, because
    /// browsers let a background tab poll only once a minute.
    /// </summary>
    private static readonly TimeSpan s_participantTimeout = TimeSpan.FromSeconds(90);

    // Signs join links. It is not persisted, because simulated conferences end when the process exits.
    private readonly string _secret = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(32));
    private readonly Lock _lock = new();
    private readonly Dictionary<string, DemoRoom> _rooms = new(StringComparer.Ordinal);
    private readonly DemoRecordings _recordings = new();

    public Task<BbbCreateResult> CreateAsync(
        string server,
        ImmutableArray<MeetingParameter> parameters,
        CancellationToken cancellationToken
    )
    {
        if (server != ServerName)
        {
            return real.CreateAsync(server, parameters, cancellationToken);
        }

        string GetParameter(string name) => parameters.FirstOrDefault(parameter => parameter.Name == name)?.Value ?? "";
        var id = GetParameter("meetingID");
        var attendee = GetParameter("attendeePW");
        var moderator = GetParameter("moderatorPW");
        lock (_lock)
        {
            RemoveExpired();
            if (!_rooms.TryGetValue(id, out var room))
            {
                if (_rooms.Count >= MaxRooms)
                {
                    return Task.FromResult(Rejected("tooManyMeetings"));
                }

                var now = time.GetUtcNow();
                var createTime = $"{now.ToUnixTimeMilliseconds()}";
                room = new DemoRoom(
                    id,
                    GetParameter("name"),
                    attendee,
                    moderator,
                    createTime,
                    GetParameter("meetingEndedURL")
                )
                {
                    EmptySince = now,
                    IsRecorded = GetParameter("record") is "true",
                };
                _rooms[id] = room;
            }

            if (room.AttendeePassword != attendee || room.ModeratorPassword != moderator)
            {
                return Task.FromResult(Rejected("idNotUnique"));
            }

            var created = new BbbCreateResult(
                null,
                [
                    new("meetingID", id),
                    new("createTime", room.CreateTime),
                    new("attendeePW", attendee),
                    new("moderatorPW", moderator),
                ]
            );
            return Task.FromResult(created);
        }

        static BbbCreateResult Rejected(string key) =>
            new(new BbbProblem(key, "The simulated BigBlueButton server rejected the request."), []);
    }

    public Task<ImmutableArray<BbbConferenceInfo>> GetMeetingsAsync(string server, CancellationToken cancellationToken)
    {
        if (server != ServerName)
        {
            return real.GetMeetingsAsync(server, cancellationToken);
        }

        lock (_lock)
        {
            RemoveExpired();
            return Task.FromResult(
                _rooms
                    .Values.Select(room => new BbbConferenceInfo(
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
                                person.IsModerator,
                                person.UserId
                            )),
                        ],
                    })
                    .ToImmutableArray()
            );
        }
    }

    public Task EndAsync(string server, string meeting, string moderatorPassword, CancellationToken cancellationToken)
    {
        if (server != ServerName)
        {
            return real.EndAsync(server, meeting, moderatorPassword, cancellationToken);
        }

        lock (_lock)
        {
            if (_rooms.TryGetValue(meeting, out var room))
            {
                CloseRoom(room);
            }

            return Task.CompletedTask;
        }
    }

    public Task<ImmutableArray<BbbRecording>> GetRecordingsAsync(
        string server,
        string meeting,
        CancellationToken cancellationToken
    )
    {
        if (server != ServerName)
        {
            return real.GetRecordingsAsync(server, meeting, cancellationToken);
        }

        lock (_lock)
        {
            RemoveExpired();
            return Task.FromResult(_recordings.List(meeting));
        }
    }

    public Task DeleteRecordingAsync(string server, string recordId, CancellationToken cancellationToken)
    {
        if (server != ServerName)
        {
            return real.DeleteRecordingAsync(server, recordId, cancellationToken);
        }

        lock (_lock)
        {
            _recordings.Remove(recordId);
            return Task.CompletedTask;
        }
    }

    /// <summary>Returns a join URL. For the simulated server it is relative, so it works on any host name.</summary>
    public Uri GetJoinUrl(string server, ImmutableArray<MeetingParameter> parameters)
    {
        if (server != ServerName)
        {
            return real.GetJoinUrl(server, parameters);
        }

        var query = BbbQuery.Encode(parameters);
        return new Uri($"{JoinPath}?{query}&checksum={ComputeChecksum(query)}", UriKind.Relative);
    }

    /// <summary>
    /// Returns whether the query string of a join URL has a valid checksum. Pass the query exactly as it was received.
    /// </summary>
    public bool HasValidChecksum(string query)
    {
        const string name = "&checksum=";
        var at = query.LastIndexOf(name, StringComparison.Ordinal);
        return at > 0
            && CryptographicOperations.FixedTimeEquals(
                Encoding.UTF8.GetBytes(ComputeChecksum(query[..at])),
                Encoding.UTF8.GetBytes(query[(at + name.Length)..])
            );
    }

    /// <summary>Adds a participant and returns their ID, or null if the conference has ended or is full.</summary>
    /// <param name="userId">The join call's <c>userID</c>, or null to generate one.</param>
    public string? Join(string id, string createTime, string name, bool isModerator, string? userId)
    {
        lock (_lock)
        {
            RemoveExpired();
            if (
                !_rooms.TryGetValue(id, out var room)
                || room.CreateTime != createTime
                || room.People.Count >= MaxParticipantsPerRoom
            )
            {
                return null;
            }

            var person = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(16));
            userId ??= $"w_{Guid.NewGuid():N}";
            room.People[person] = new DemoPerson(name, isModerator, time.GetUtcNow(), userId);
            room.WasUsed = true;
            return person;
        }
    }

    /// <summary>
    /// Marks a participant as still connected and returns their conference's name and participants. Returns null if the
    /// participant has left or the conference has ended.
    /// </summary>
    public (string Name, DemoPerson Self, IReadOnlyList<DemoPerson> People)? Poll(string person)
    {
        lock (_lock)
        {
            RemoveExpired();
            if (FindRoom(person) is not { } room)
            {
                return null;
            }

            var self = room.People[person] with { LastPolledAt = time.GetUtcNow() };
            room.People[person] = self;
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
            FindRoom(person)?.People.Remove(person);
        }
    }

    /// <summary>
    /// Ends the conference that a moderator is in, and returns the callback URL for reporting that it ended. Returns
    /// null, and does nothing, if <paramref name="person"/> is not a moderator.
    /// </summary>
    public string? EndConference(string person)
    {
        lock (_lock)
        {
            if (FindRoom(person) is not { } room || !room.People[person].IsModerator)
            {
                return null;
            }

            CloseRoom(room);
            return room.EndedUrl;
        }
    }

    private string ComputeChecksum(string query) =>
        BbbQuery.ComputeChecksum(BbbAlgorithm.Sha256, "join", query, _secret);

    private DemoRoom? FindRoom(string person) => _rooms.Values.FirstOrDefault(room => room.People.ContainsKey(person));

    private void RemoveExpired()
    {
        var now = time.GetUtcNow();
        foreach (var room in _rooms.Values.ToList())
        {
            foreach (
                var (person, _) in room
                    .People.Where(person => now - person.Value.LastPolledAt > s_participantTimeout)
                    .ToList()
            )
            {
                room.People.Remove(person);
            }

            if (room.People.Count > 0)
            {
                room.EmptySince = now;
            }
            else if (now - room.EmptySince > (room.WasUsed ? s_emptyRoomTimeout : s_unusedRoomTimeout))
            {
                CloseRoom(room);
            }
        }
    }

    private void CloseRoom(DemoRoom room)
    {
        _rooms.Remove(room.Id);
        if (room is { IsRecorded: true, WasUsed: true })
        {
            _recordings.Add(room.Id, room.CreateTime, time.GetUtcNow());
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

        public bool IsRecorded { get; init; }
    }
}

/// <summary>A participant in a simulated conference.</summary>
internal sealed record DemoPerson(string Name, bool IsModerator, DateTimeOffset LastPolledAt, string UserId);
