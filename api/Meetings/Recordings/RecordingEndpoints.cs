using Microsoft.AspNetCore.Http.HttpResults;

namespace Actors.Api.Meetings;

/// <summary>The endpoints for listing and deleting a meeting's recordings.</summary>
internal static class RecordingEndpoints
{
    public static void MapRecordings(this IEndpointRouteBuilder meeting)
    {
        meeting
            .MapGet("recordings", ListAsync)
            .RequireScope(MeetingScopes.Read)
            .WithName("listMeetingRecordings")
            .WithAuditAction(MeetingAudit.ListRecordings)
            .WithSummary(
                "Lists the recordings of all conferences of a meeting, oldest first. Fails with 503 if one of"
                    + " its BigBlueButton servers does not respond, unless `skipUnreachable` is true."
            );
        meeting
            .MapDelete("recordings/{recordingId}", DeleteAsync)
            .RequireScope(MeetingScopes.Write)
            .WithName("deleteMeetingRecording")
            .WithAuditAction(MeetingAudit.DeleteRecording)
            .WithSummary("Deletes a recording from its BigBlueButton server.");
    }

    private static async Task<ListPage<RecordingResponse>> ListAsync(
        Caller caller,
        RecordingService recordings,
        Guid id,
        [AsParameters] PageQuery query,
        bool? skipUnreachable,
        CancellationToken cancellationToken
    )
    {
        var list = await recordings.ListRecordingsAsync(caller, new(id), cancellationToken);
        if (list.UnreachableServers is [var server, ..] && skipUnreachable is not true)
        {
            throw new ProblemException(
                MeetingProblems.BbbUnavailable,
                Translatable(
                    "The BigBlueButton server {server} is not responding. Its recordings are not listed.",
                    server
                )
            );
        }

        return list.Items.Page(query).Select(item => RecordingResponse.From(item, new Uri(caller.BaseUrl)));
    }

    private static async Task<NoContent> DeleteAsync(
        Caller caller,
        RecordingService recordings,
        Guid id,
        Guid recordingId,
        CancellationToken cancellationToken
    )
    {
        await recordings.DeleteRecordingAsync(caller, new(id), $"{recordingId}", cancellationToken);
        return TypedResults.NoContent();
    }
}
