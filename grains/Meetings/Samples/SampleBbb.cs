namespace Actors.Meetings;

/// <summary>The simulated BigBlueButton server of the sample data. It is in no pool, and records nothing.</summary>
internal sealed class SampleBbb(IGrainFactory grains) : IBbbApi
{
    public async Task<BbbCreateResult> CreateAsync(
        string server,
        ImmutableArray<MeetingParameter> parameters,
        CancellationToken cancellationToken
    )
    {
        await grains.GetSampleRoomGrain(server).OpenAsync(Get("meetingID"), Get("attendeePW"), Get("moderatorPW"));
        return new BbbCreateResult(Problem: null, []);

        string Get(string name) => parameters.First(parameter => parameter.Name == name).Value;
    }

    public async Task<ImmutableArray<BbbConferenceInfo>> GetMeetingsAsync(
        string server,
        CancellationToken cancellationToken
    )
    {
        var rooms = await grains.GetSampleRoomGrain(server).ListAsync();
        return [.. rooms.Select(Describe)];

        static BbbConferenceInfo Describe(SampleRoomView room)
        {
            var moderators = room.People.Count(person => person.IsModerator);
            return new(room.Meeting, Running: true, room.People.Length, moderators) { Attendees = room.People };
        }
    }

    public async Task<BbbConferenceInfo?> FindConferenceAsync(
        string server,
        string meeting,
        CancellationToken cancellationToken
    ) => (await GetMeetingsAsync(server, cancellationToken)).FirstOrDefault(conference => conference.Id == meeting);

    public Task EndAsync(
        string server,
        string meeting,
        string moderatorPassword,
        CancellationToken cancellationToken
    ) => grains.GetSampleRoomGrain(server).EndAsync(meeting);

    public Task<ImmutableArray<BbbRecording>> GetRecordingsAsync(
        string server,
        string meeting,
        CancellationToken cancellationToken
    ) => Task.FromResult(ImmutableArray<BbbRecording>.Empty);

    public Task DeleteRecordingAsync(string server, string recordId, CancellationToken cancellationToken) =>
        Task.CompletedTask;

    public Uri GetJoinUrl(string server, ImmutableArray<MeetingParameter> parameters) =>
        new($"{SampleMeeting.JoinPath}?{BbbQuery.Encode(parameters)}", UriKind.Relative);
}
