using System.Collections.Concurrent;

namespace Actors.Grains.Tests.Meetings;

/// <summary>A fake BigBlueButton API that responds immediately, fails, or waits for the test.</summary>
internal sealed class ScriptedBbb : IBbbApi
{
    private readonly ConcurrentDictionary<string, int> _participantCounts = new(StringComparer.Ordinal);
    private int _createCalls;
    private int _getMeetingsCalls;

    /// <summary>Whether calls fail as if they had timed out.</summary>
    public bool IsUnavailable { get; set; }

    /// <summary>If set, create calls wait for this task before responding.</summary>
    public TaskCompletionSource? CreateGate { get; set; }

    public int CreateCalls => Volatile.Read(ref _createCalls);

    public int GetMeetingsCalls => Volatile.Read(ref _getMeetingsCalls);

    /// <summary>Sets the number of participants in a conference.</summary>
    public void SetParticipants(Guid meeting, int people) => _participantCounts[meeting.ToString("D")] = people;

    public async Task<BbbCreateResult> CreateAsync(
        string server,
        ImmutableArray<MeetingParameter> parameters,
        CancellationToken cancellationToken
    )
    {
        Interlocked.Increment(ref _createCalls);
        if (CreateGate is { } held)
        {
            await held.Task.WaitAsync(cancellationToken);
        }

        ThrowIfUnavailable();
        _participantCounts.TryAdd(parameters.Single(parameter => parameter.Name == "meetingID").Value, 0);
        return new BbbCreateResult(Problem: null, [new("createTime", "1531155809613")]);
    }

    public Task<ImmutableArray<BbbMeeting>> GetMeetingsAsync(string server, CancellationToken cancellationToken)
    {
        Interlocked.Increment(ref _getMeetingsCalls);
        ThrowIfUnavailable();
        return Task.FromResult(
            _participantCounts
                .Select(pair => new BbbMeeting(pair.Key, pair.Value > 0, pair.Value, 0))
                .ToImmutableArray()
        );
    }

    public Task EndAsync(string server, string meeting, string moderatorPassword, CancellationToken cancellationToken)
    {
        ThrowIfUnavailable();
        return Task.FromResult(_participantCounts.TryRemove(meeting, out _));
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
