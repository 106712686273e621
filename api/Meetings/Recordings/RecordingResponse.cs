namespace Actors.Api.Meetings;

/// <summary>A recording of one of a meeting's conferences.</summary>
/// <param name="Server">The BigBlueButton server that stores the recording.</param>
/// <param name="State"><c>processing</c>, <c>processed</c>, <c>published</c> or <c>unpublished</c>.</param>
/// <param name="Breakout">Whether it is the recording of a breakout room.</param>
/// <param name="Playbacks">The formats in which the recording can be played. Empty unless it is published.</param>
internal sealed record RecordingResponse(
    Guid Id,
    string Server,
    string State,
    bool Breakout,
    DateTimeOffset Started,
    DateTimeOffset? Ended,
    IReadOnlyList<RecordingPlayback> Playbacks
)
{
    /// <param name="baseUrl">Completes the relative URLs of the simulated server.</param>
    public static RecordingResponse From(ServerRecording item, Uri baseUrl) =>
        new(
            item.Recording.Id,
            item.Server,
            item.Recording.State,
            item.Recording.ParentId is not null,
            item.Recording.StartedAt,
            item.Recording.EndedAt,
            [.. item.Recording.Playbacks.Select(playback => playback with { Url = new Uri(baseUrl, playback.Url) })]
        );
}
