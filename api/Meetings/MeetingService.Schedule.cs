namespace Actors.Api.Meetings;

// Moves and cancels meetings.
internal sealed partial class MeetingService
{
    /// <summary>Moves a meeting and emails updated invitations. Repeating the request has no effect.</summary>
    public Task<MeetingInfo> RescheduleAsync(Caller caller, string slug, string guid, RescheduleRequest request) =>
        audit.DoAsync(caller, MeetingScopes.Write, Times.Format(request.Start) ?? "", async () =>
        {
            ProblemException.ThrowIfInvalid(request);
            var meeting = await GetAsync(slug, guid);
            var status = await grains.GetMeetingGrain(meeting.Id).RescheduleAsync(request.ToCommand());
            return status switch
            {
                RescheduleStatus.Done => await GetAsync(slug, guid),
                RescheduleStatus.Closed => throw new ProblemException(MeetingProblems.MeetingClosed),
                RescheduleStatus.InThePast => throw new ProblemException(
                    MeetingProblems.Invalid,
                    Translatable("The meeting would already be over. Choose a later start.")
                ),
                RescheduleStatus.ClosesTooEarly => throw new ProblemException(
                    MeetingProblems.Invalid,
                    Translatable("The links would expire before the meeting starts. Send a later not_after.")
                ),
                RescheduleStatus.OpensTooLate => throw new ProblemException(
                    MeetingProblems.Invalid,
                    Translatable("The links would not work until the meeting is over. Send an earlier not_before.")
                ),
                _ => throw new ProblemException(MeetingProblems.UnknownMeeting),
            };
        });

    /// <summary>Disables all links permanently and emails a cancellation to each invitee.</summary>
    public Task CancelMeetingAsync(Caller caller, string slug, string guid) =>
        audit.DoAsync(caller, MeetingScopes.Write, "", async () =>
        {
            var meeting = await GetAsync(slug, guid);
            var status = await grains.GetMeetingGrain(meeting.Id).CancelAsync();
            return status switch
            {
                MeetingStatus.Done => true,
                MeetingStatus.TooLate => throw new ProblemException(MeetingProblems.MeetingClosed),
                MeetingStatus.Unavailable => throw new ProblemException(MeetingProblems.ClosedButNotEnded),
                _ => throw new ProblemException(MeetingProblems.UnknownMeeting),
            };
        });
}
