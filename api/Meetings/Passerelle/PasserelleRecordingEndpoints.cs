namespace Actors.Api.Meetings;

/// <summary>The <c>/bbb</c> endpoints for listing and deleting a meeting's recordings.</summary>
internal static class PasserelleRecordingEndpoints
{
    public static void MapPasserelleRecordings(this IEndpointRouteBuilder meetings)
    {
        meetings
            .MapGet("{guid}/recordings", ListAsync)
            .RequireScope(MeetingScopes.Read)
            .WithName("bbbListMeetingRecordings")
            .WithAuditAction(MeetingAudit.ListRecordings)
            .WithExample(response: MeetingExamples.Recordings)
            .WithSummary(
                "Lists the recordings of all conferences of a meeting, with their playback URLs. The list may be "
                    + "incomplete if `unreachable_servers` is not empty."
            );
        meetings
            .MapDelete("{guid}/recordings/{recordingId}", DeleteAsync)
            .RequireScope(MeetingScopes.Write)
            .WithName("bbbDeleteMeetingRecording")
            .WithAuditAction(MeetingAudit.DeleteRecording)
            .WithExample(response: MeetingExamples.EndResponse)
            .WithSummary("Deletes a recording from its BigBlueButton server.");
    }

    private static async Task<IResult> ListAsync(
        HttpContext http,
        Caller caller,
        RecordingService recordings,
        string slug,
        string guid
    )
    {
        var list = await recordings.ListRecordingsAsync(
            caller,
            MeetingReference.Parse(slug, guid),
            http.RequestAborted
        );
        var items = list.Items.Select(item => ToResponseBody(item, new Uri(caller.BaseUrl)));
        return BbbEnvelope.Success(new { Recordings = items, list.UnreachableServers });
    }

    private static async Task<IResult> DeleteAsync(
        HttpContext http,
        Caller caller,
        RecordingService recordings,
        string slug,
        string guid,
        string recordingId
    )
    {
        await recordings.DeleteRecordingAsync(
            caller,
            MeetingReference.Parse(slug, guid),
            recordingId,
            http.RequestAborted
        );
        return BbbEnvelope.Success(data: null);
    }

    /// <param name="baseUrl">Completes the relative URLs of the simulated server.</param>
    private static object ToResponseBody(ServerRecording item, Uri baseUrl) =>
        new
        {
            item.Recording.Id,
            item.Server,
            item.Recording.State,
            Breakout = item.Recording.ParentId is not null,
            Started = Times.Format(item.Recording.StartedAt),
            Ended = Times.Format(item.Recording.EndedAt),
            Playbacks = item.Recording.Playbacks.Select(playback => new
            {
                playback.Format,
                Url = new Uri(baseUrl, playback.Url).AbsoluteUri,
            }),
        };
}
