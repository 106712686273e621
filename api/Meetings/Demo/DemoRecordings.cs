namespace Actors.Api.Meetings;

/// <summary>The latest recordings of the simulated BigBlueButton server. It is not thread-safe.</summary>
internal sealed class DemoRecordings
{
    /// <summary>The page that stands in for the player of every recording.</summary>
    public const string PlaybackPath = "/demo/bbb/playback";

    private const int MaxRecordings = 200;

    private readonly List<BbbRecording> _recordings = [];

    /// <param name="createTime">When the conference was created, in Unix milliseconds.</param>
    public void Add(string meeting, string createTime, DateTimeOffset endedAt)
    {
        if (_recordings.Count >= MaxRecordings)
        {
            _recordings.RemoveAt(0);
        }

        _recordings.Add(
            new BbbRecording(
                $"{meeting}-{createTime}",
                meeting,
                BbbRecording.Published,
                DateTimeOffset.FromUnixTimeMilliseconds(long.Parse(createTime, CultureInfo.InvariantCulture)),
                endedAt,
                [new RecordingPlayback("presentation", new Uri(PlaybackPath, UriKind.Relative))]
            )
        );
    }

    public ImmutableArray<BbbRecording> List(string meeting) =>
        [.. _recordings.Where(recording => recording.MeetingId == meeting)];

    public void Remove(string recordId) => _recordings.RemoveAll(recording => recording.RecordId == recordId);
}
