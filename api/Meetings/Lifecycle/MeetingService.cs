using Actors.Api.Samples;

namespace Actors.Api.Meetings;

/// <summary>Authorizes, audits and runs the operations that create, move and end meetings.</summary>
internal sealed class MeetingService(
    IGrainFactory grains,
    MeetingSecrets secrets,
    BbbServerProvider servers,
    MeetingList list,
    MeetingHistory history,
    SampleSetStore samples,
    StaffActions actions
)
{
    /// <summary>Creates a meeting, or returns the existing one with the same idempotency key and content.</summary>
    public Task<MeetingInfo> CreateAsync(
        Caller caller,
        MeetingDefinition content,
        bool toleratesOutage,
        CancellationToken cancellationToken
    ) =>
        actions.RunAsync(
            caller,
            MeetingAudit.CreateMeeting,
            MeetingScopes.Write,
            MeetingAuditSubjects.Name(caller.IsConsole ? content.Name : content.IdempotentId),
            async () =>
            {
                if (!await ServerExistsAsync(content.Slug, cancellationToken))
                {
                    throw new ProblemException(MeetingProblems.UnknownServer);
                }

                var guid = await secrets.DeriveGuidAsync(content.Slug, content.IdempotentId, cancellationToken);
                var command = new CreateMeeting(content, caller.BaseUrl, toleratesOutage);
                var meeting = grains.GetMeetingGrain(guid);
                var outcome = await meeting.CreateAsync(command);
                if (SampleIds.IsSample(content.Slug) && !await ServerExistsAsync(content.Slug, CancellationToken.None))
                {
                    // The sample data is being removed, and the removal may have missed this meeting.
                    await SampleMeeting.EraseAsync(meeting);
                    throw new ProblemException(MeetingProblems.UnknownServer);
                }

                return outcome.Status switch
                {
                    MeetingStatus.Done => outcome.Meeting!,
                    MeetingStatus.NotUnique => throw new ProblemException(MeetingProblems.IdempotentIdInUse),
                    MeetingStatus.Refused => throw new ProblemException(MeetingProblems.From(outcome.Problem!)),
                    MeetingStatus.NoServer => throw new ProblemException(MeetingProblems.UnknownServer),
                    _ => throw new ProblemException(
                        MeetingProblems.BbbUnavailable,
                        MeetingProblems.DescribeOutage(outcome.Problem)
                    ),
                };
            }
        );

    /// <summary>Returns a meeting. The calling code must check access.</summary>
    public async Task<MeetingInfo> GetAsync(MeetingReference reference)
    {
        var meeting = reference.Id is { } id ? await grains.GetMeetingGrain(id).GetAsync() : null;
        if (meeting is null || (reference.Slug is { } slug && meeting.Content.Slug != slug))
        {
            throw new ProblemException(MeetingProblems.UnknownMeeting);
        }

        return meeting;
    }

    /// <summary>Returns a meeting to a caller who may see its agent link, and records the access.</summary>
    public async Task<MeetingInfo> ReadMeetingAsync(Caller caller, MeetingReference reference)
    {
        var access = actions.Authorize(caller, MeetingScopes.Read);
        var meeting = await GetAsync(reference);
        await access.RecordReadAsync(MeetingAudit.ViewMeetings, subject: $"{meeting.Id}");
        return meeting;
    }

    /// <summary>Like <see cref="ReadMeetingAsync"/>, for the ID that a webhook event has.</summary>
    public async Task<MeetingInfo> ReadByPublicIdAsync(
        Caller caller,
        Guid publicId,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, MeetingScopes.Read);
        return await ReadMeetingAsync(caller, new(await list.FindIdAsync(publicId, cancellationToken)));
    }

    /// <remarks>It has staff's names and notes, so a portal's scope for reading is not enough.</remarks>
    public async Task<ListPage<HistoryLine>> ListHistoryAsync(
        Caller caller,
        MeetingReference reference,
        PageQuery query,
        CancellationToken cancellationToken
    )
    {
        var access = actions.Authorize(caller, MeetingScopes.Manage);
        var meeting = await GetAsync(reference);
        await access.RecordReadAsync(MeetingAudit.ViewMeetings, subject: $"{meeting.Id}");
        var links = await grains.GetMeetingGrain(meeting.Id).GetLinksAsync() ?? [];
        return await history.PageAsync(meeting, links, query, cancellationToken);
    }

    /// <summary>Moves a meeting and emails updated invitations. Repeating the request has no effect.</summary>
    public Task<MeetingInfo> RescheduleAsync(
        Caller caller,
        MeetingReference reference,
        RescheduleRequest request,
        string? name = null
    ) =>
        actions.RunAsync(
            caller,
            MeetingAudit.Reschedule,
            MeetingScopes.Write,
            Describe(name, Times.Format(request.Start) ?? ""),
            async () =>
            {
                ProblemException.ThrowIfInvalid(request);
                var meeting = await GetAsync(reference);
                var planned = MeetingPlan.Parse(meeting.Content.Metadata, TimeZoneInfo.Utc).Start;
                if ((request.Start ?? planned ?? meeting.Content.NotBefore) is null)
                {
                    throw ProblemException.ForField("start", RescheduleRequest.MissingStart);
                }

                var status = await grains.GetMeetingGrain(meeting.Id).RescheduleAsync(request.ToCommand());
                return status switch
                {
                    RescheduleStatus.Done => await GetAsync(reference),
                    RescheduleStatus.Closed => throw new ProblemException(MeetingProblems.MeetingClosed),
                    RescheduleStatus.ConferenceNotEnded => throw ProblemException.ForField(
                        "allowRecording",
                        Translatable(
                            "To change whether recording is allowed, end the conference first. "
                                + "The video server must be reachable."
                        )
                    ),
                    RescheduleStatus.InThePast => throw ProblemException.ForField(
                        "start",
                        Translatable("The meeting would already be over. Choose a later start.")
                    ),
                    RescheduleStatus.ClosesTooEarly => throw ProblemException.ForField(
                        "notAfter",
                        MeetingProblems.ClosesTooEarly
                    ),
                    RescheduleStatus.OpensTooLate => throw ProblemException.ForField(
                        "notBefore",
                        MeetingProblems.OpensTooLate
                    ),
                    _ => throw new ProblemException(MeetingProblems.UnknownMeeting),
                };
            }
        );

    /// <summary>Disables all links permanently and emails a cancellation to each invitee.</summary>
    /// <param name="name">Names the meeting in the audit log, if the request's path does not.</param>
    /// <param name="reason">Shown to the participants. It can be personal, so the audit log does not have it.</param>
    public Task CancelMeetingAsync(
        Caller caller,
        MeetingReference reference,
        string name = "",
        string? reason = null
    ) =>
        actions.RunAsync(
            caller,
            MeetingAudit.CancelMeeting,
            MeetingScopes.Write,
            MeetingAuditSubjects.Name(name),
            async () =>
            {
                var request = new CancelMeetingRequest(MeetingValues.NullIfBlank(reason)?.Trim());
                ProblemException.ThrowIfInvalid(request);
                var meeting = await GetAsync(reference);
                var status = await grains.GetMeetingGrain(meeting.Id).CancelAsync(request.Reason);
                return status switch
                {
                    MeetingStatus.Done => true,
                    MeetingStatus.TooLate => throw new ProblemException(MeetingProblems.MeetingClosed),
                    MeetingStatus.Unavailable => throw new ProblemException(MeetingProblems.ClosedButNotEnded),
                    _ => throw new ProblemException(MeetingProblems.UnknownMeeting),
                };
            }
        );

    /// <summary>Ends the conference for all participants.</summary>
    /// <param name="close">
    /// Whether to also disable all links permanently, and email a cancellation to invitees if the meeting has not
    /// started and no guest has attended, or if it is adjourned.
    /// </param>
    public Task EndAsync(Caller caller, MeetingReference reference, bool close, string? name = null) =>
        actions.RunAsync(
            caller,
            MeetingAudit.EndMeeting,
            MeetingScopes.Write,
            Describe(name, close ? "close" : ""),
            async () =>
            {
                var meeting = await GetAsync(reference);
                var status = await grains.GetMeetingGrain(meeting.Id).EndConferenceAsync(close);
                if (status is MeetingStatus.Done && meeting.Running && !close)
                {
                    await history.AddAsync(meeting.Id, MeetingChangeKinds.ConferenceEnded);
                }

                return status switch
                {
                    MeetingStatus.Done => true,
                    MeetingStatus.Unavailable => throw new ProblemException(
                        close ? MeetingProblems.ClosedButNotEnded : MeetingProblems.BbbUnavailable
                    ),
                    _ => throw new ProblemException(MeetingProblems.UnknownMeeting),
                };
            }
        );

    /// <summary>Names the meeting in the audit log if the console has given its name.</summary>
    private static AuditDetails Describe(string? name, AuditDetails otherwise) =>
        name is null ? otherwise : MeetingAuditSubjects.Name(name);

    private async Task<bool> ServerExistsAsync(string slug, CancellationToken cancellationToken)
    {
        if (!SampleIds.IsSample(slug))
        {
            return (await servers.ReadAsync(cancellationToken)).GetServerNames(slug).Count > 0;
        }

        var set = await samples.FindAsync(cancellationToken);
        return set is { IsBeingRemoved: false } && MeetingsSample.GetSlug(set) == slug;
    }
}
