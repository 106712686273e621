using System.Collections.Concurrent;

namespace Actors.ApiKit;

/// <summary>A fake BigBlueButton API that responds immediately, fails, or waits for the test.</summary>
internal sealed class ScriptedBbb : IBbbApi
{
    private readonly ConcurrentDictionary<string, int> _participantCounts = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, BbbRecording> _recordings = new(StringComparer.Ordinal);
    private int _createCallCount;
    private int _endCallCount;
    private int _getRecordingsCallCount;
    private int _getMeetingsCallCount;

    /// <summary>Whether calls fail as if they had timed out.</summary>
    public bool IsUnavailable { get; set; }

    /// <summary>If set, create calls wait for this task before responding.</summary>
    public TaskCompletionSource? CreateCallBlocker { get; set; }

    public int CreateCallCount => Volatile.Read(ref _createCallCount);

    public int EndCallCount => Volatile.Read(ref _endCallCount);

    public int GetMeetingsCallCount => Volatile.Read(ref _getMeetingsCallCount);

    public int GetRecordingsCallCount => Volatile.Read(ref _getRecordingsCallCount);

    public int RecordingCount => _recordings.Count;

    /// <summary>Adds a meeting's only recording, or replaces it.</summary>
    public void SetRecording(Guid meeting, DateTimeOffset startedAt, string state = BbbRecording.Published) =>
        _recordings[$"{meeting:N}"] = new($"{meeting:N}", $"{meeting:D}", state, startedAt, EndedAt: null, []);

    /// <summary>Sets the number of participants in a conference.</summary>
    public void SetParticipantCount(Guid meeting, int people) => _participantCounts[meeting.ToString("D")] = people;

    public async Task<BbbCreateResult> CreateAsync(
        string server,
        ImmutableArray<MeetingParameter> parameters,
        CancellationToken cancellationToken
    )
    {
        Interlocked.Increment(ref _createCallCount);
        if (CreateCallBlocker is { } held)
        {
            await held.Task.WaitAsync(cancellationToken);
        }

        ThrowIfUnavailable();
        _participantCounts.TryAdd(parameters.Single(parameter => parameter.Name == "meetingID").Value, 0);
        return new BbbCreateResult(Problem: null, [new("createTime", "1531155809613")]);
    }

    public Task<ImmutableArray<BbbConferenceInfo>> GetMeetingsAsync(string server, CancellationToken cancellationToken)
    {
        Interlocked.Increment(ref _getMeetingsCallCount);
        ThrowIfUnavailable();
        return Task.FromResult(
            _participantCounts
                .Select(pair => new BbbConferenceInfo(pair.Key, pair.Value > 0, pair.Value, 0))
                .ToImmutableArray()
        );
    }

    public Task<BbbConferenceInfo?> FindConferenceAsync(
        string server,
        string meeting,
        CancellationToken cancellationToken
    )
    {
        ThrowIfUnavailable();
        return Task.FromResult(
            _participantCounts.TryGetValue(meeting, out var people)
                ? new BbbConferenceInfo(meeting, people > 0, people, 0)
                : null
        );
    }

    public Task EndAsync(string server, string meeting, string moderatorPassword, CancellationToken cancellationToken)
    {
        Interlocked.Increment(ref _endCallCount);
        ThrowIfUnavailable();
        return Task.FromResult(_participantCounts.TryRemove(meeting, out _));
    }

    /// <summary>Returns the recordings of all meetings, like a server that ignores the filter.</summary>
    public Task<ImmutableArray<BbbRecording>> GetRecordingsAsync(
        string server,
        string meeting,
        CancellationToken cancellationToken
    )
    {
        try
        {
            ThrowIfUnavailable();
            return Task.FromResult(_recordings.Values.ToImmutableArray());
        }
        finally
        {
            Interlocked.Increment(ref _getRecordingsCallCount);
        }
    }

    public Task DeleteRecordingAsync(string server, string recordId, CancellationToken cancellationToken)
    {
        ThrowIfUnavailable();
        return Task.FromResult(_recordings.TryRemove(recordId, out _));
    }

    public Uri GetJoinUrl(string server, ImmutableArray<MeetingParameter> parameters) =>
        new(
            "https://bbb.example.org/join?"
                + string.Join(
                    '&',
                    parameters.Select(parameter =>
                        string.Create(
                            CultureInfo.InvariantCulture,
                            $"{parameter.Name}={Uri.EscapeDataString(parameter.Value)}"
                        )
                    )
                )
        );

    private void ThrowIfUnavailable()
    {
        if (IsUnavailable)
        {
            throw new IOException("The server did not answer in time.");
        }
    }
}
