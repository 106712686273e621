namespace Actors.Api.Meetings;

/// <summary>Authorizes, audits and runs the operations on a meeting's recordings.</summary>
internal sealed class RecordingService(
    MeetingService meetings,
    MeetingRecordings recordings,
    MeetingHistory history,
    StaffActions actions
)
{
    public async Task<RecordingList> ListRecordingsAsync(
        Caller caller,
        MeetingReference reference,
        CancellationToken cancellationToken
    )
    {
        var access = actions.Authorize(caller, MeetingScopes.Read);
        var meeting = await meetings.GetAsync(reference);
        await access.RecordReadAsync(MeetingAudit.ListRecordings, subject: $"{meeting.Id}");
        return await recordings.ListAsync(meeting, downServer: null, cancellationToken);
    }

    /// <summary>Deletes a recording, and returns only when its server no longer lists it.</summary>
    public Task DeleteRecordingAsync(
        Caller caller,
        MeetingReference reference,
        string id,
        CancellationToken cancellationToken
    ) => actions.RunAsync(caller, MeetingAudit.DeleteRecording, MeetingScopes.Write, id, async () =>
        {
            var meeting = await meetings.GetAsync(reference);
            var list = await recordings.ListAsync(meeting, downServer: null, cancellationToken);
            if (list.Items.FirstOrDefault(item => item.Recording.Id == MeetingReference.ParseGuid(id)) is not { } found)
            {
                var isListComplete = list.UnreachableServers.Count == 0;
                throw new ProblemException(
                    isListComplete ? MeetingProblems.UnknownRecording : MeetingProblems.BbbUnavailable
                );
            }

            if (!await DeleteAsync(meeting.Id, found, cancellationToken))
            {
                throw new ProblemException(MeetingProblems.RecordingInProcess);
            }

            await history.AddAsync(meeting.Id, MeetingChangeKinds.RecordingDeleted);
            return true;
        });

    private async Task<bool> DeleteAsync(Guid meeting, ServerRecording item, CancellationToken cancellationToken)
    {
        try
        {
            return await recordings.DeleteAsync(
                item.Server,
                meeting,
                recording => recording.RecordId == item.Recording.RecordId,
                cancellationToken
            );
        }
        catch (IOException exception)
        {
            throw new ProblemException(MeetingProblems.BbbUnavailable, BbbErrorTexts.DescribeOutage(exception.Message));
        }
    }
}
