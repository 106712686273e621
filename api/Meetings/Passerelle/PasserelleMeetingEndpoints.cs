using System.Text.Json.Nodes;

namespace Actors.Api.Meetings;

/// <summary>The <c>/bbb</c> endpoints for creating, reading, moving, cancelling and ending a meeting.</summary>
internal static class PasserelleMeetingEndpoints
{
    private static readonly JsonDocumentOptions s_options = new() { MaxDepth = 16 };

    public static void MapPasserelleMeetings(this IEndpointRouteBuilder meetings)
    {
        meetings
            .MapPost("", CreateAsync)
            .RequireScope(MeetingScopes.Write)
            .AllowSignedUrls()
            .WithName("bbbCreateMeeting")
            .WithAuditAction(MeetingAudit.CreateMeeting)
            .WithExample(MeetingExamples.CreateRequest, MeetingExamples.Meeting)
            .WithSummary("Creates a meeting. Repeating the request with the same idempotent_id returns that meeting.");
        meetings
            .MapGet("{guid}", GetAsync)
            .AllowSignedUrls()
            .ProducesCredentialErrors()
            .WithName("bbbGetMeeting")
            .WithExample(response: MeetingExamples.Meeting)
            .WithSummary(
                "Returns a meeting. The agent link and passwords are included only if the caller has the "
                    + "`meetings.read` scope. Once the meeting has personal links, an anonymous caller gets empty "
                    + "details."
            );
        meetings
            .MapGet("{guid}/is-running", IsRunningAsync)
            .AllowSignedUrls()
            .ProducesCredentialErrors()
            .WithName("bbbIsMeetingRunning")
            .WithExample(response: MeetingExamples.IsRunningResponse)
            .WithSummary("Returns whether the meeting's conference is running. The value can be a few seconds old.");
        meetings
            .MapGet("{guid}/attendance", GetAttendanceAsync)
            .RequireScope(MeetingScopes.Manage)
            .WithName("bbbGetMeetingAttendance")
            .WithAuditAction(MeetingAudit.ViewParticipants)
            .WithExample(response: MeetingExamples.Attendance)
            .WithSummary(
                "Returns the current attendees, how long each person has attended, and the delivery status of the "
                    + "email invitations."
            );
        meetings
            .MapPost("{guid}/reschedule", RescheduleAsync)
            .RequireScope(MeetingScopes.Write)
            .AllowSignedUrls()
            .WithName("bbbRescheduleMeeting")
            .WithAuditAction(MeetingAudit.Reschedule)
            .WithExample(MeetingExamples.RescheduleBody, MeetingExamples.Meeting)
            .WithSummary("Moves a meeting and emails updated invitations. Used single-use links get new URLs.");
        meetings
            .MapPost("{guid}/cancel", CancelAsync)
            .RequireScope(MeetingScopes.Write)
            .AllowSignedUrls()
            .WithName("bbbCancelMeeting")
            .WithAuditAction(MeetingAudit.CancelMeeting)
            .WithExample(response: MeetingExamples.EndResponse)
            .WithSummary("Disables all links permanently and emails a cancellation to each invitee.");
        meetings
            .MapPost("{guid}/end", EndAsync)
            .WithAuditAction(MeetingAudit.EndMeeting)
            .RequireScope(MeetingScopes.Write)
            .AllowSignedUrls()
            .ProducesProblem(StatusCodes.Status408RequestTimeout)
            .ProducesProblem(StatusCodes.Status413PayloadTooLarge)
            .WithName("bbbEndMeeting")
            .WithDescription("`close` can also be a property of a JSON body.")
            .WithExample(response: MeetingExamples.EndResponse)
            .WithSummary(
                "Ends the conference for all participants. With `close=true`, also disables all links "
                    + "permanently and emails a cancellation to invitees if the meeting has not started."
            );
    }

    /// <summary>A route that needs no credentials can still refuse wrong ones.</summary>
    private static RouteHandlerBuilder ProducesCredentialErrors(this RouteHandlerBuilder route) =>
        route
            .ProducesProblem(StatusCodes.Status401Unauthorized)
            .ProducesProblem(StatusCodes.Status403Forbidden)
            .ProducesProblem(StatusCodes.Status429TooManyRequests);

    private static async Task<IResult> CreateAsync(
        HttpContext http,
        Caller caller,
        MeetingService meetings,
        MeetingStaffService staff,
        string slug
    )
    {
        var content = await RequestBodies.ReadAsync(http, CreateMeetingRequest.MaxBytes, body =>
        {
            try
            {
                var json = body.IsEmpty ? "{}" : JsonDocument.Parse(body, s_options).RootElement.GetRawText();
                if (JsonNode.Parse(json, documentOptions: s_options) is not JsonObject root)
                {
                    throw new ProblemException(Problem.Invalid, Translatable("The body must be a JSON object."));
                }

                return PasserelleMeetingRequest.Read(slug, root, http.GetTimeZone());
            }
            catch (Exception exception)
                when (exception is JsonException or InvalidOperationException or ArgumentException)
            {
                // Covers invalid JSON, duplicate properties, values of the wrong type and unpaired surrogates.
                throw new ProblemException(
                    Problem.Invalid,
                    JsonErrors.Describe(exception as JsonException) ?? Translatable("The body is not valid JSON.")
                );
            }
        });
        var meeting = await meetings.CreateAsync(caller, content, toleratesOutage: false, http.RequestAborted);
        var response = PasserelleMeetingResponse.From(meeting, caller.BaseUrl, includeSecrets: true);
        var hosts = await staff.DescribeHostsAsync(meeting, http.RequestAborted);
        List<string> warnings =
        [
            .. MeetingPlan.FindWarnings(meeting.Content.Metadata, http.GetTimeZone()),
            .. hosts.ListWarnings(),
        ];
        return BbbEnvelope.Success(response with { Warnings = warnings.Count > 0 ? warnings : null });
    }

    private static async Task<IResult> GetAsync(Caller caller, MeetingService meetings, string slug, string guid)
    {
        var meeting = await meetings.GetAsync(MeetingReference.Parse(slug, guid));
        var isTrusted = caller.HasScope(MeetingScopes.Read) || caller.HasScope(MeetingScopes.Write);
        if (meeting.IsInvitationOnly && !isTrusted)
        {
            throw new ProblemException(MeetingProblems.InvitationOnly);
        }

        // The protocol allows anonymous reads, but the GUID in a personal link must not outlast that link.
        var response = PasserelleMeetingResponse.From(meeting, caller.BaseUrl, caller.HasScope(MeetingScopes.Read));
        return BbbEnvelope.Success(isTrusted || meeting.IsOpenById() ? response : response.WithoutDetails());
    }

    private static async Task<IResult> GetAttendanceAsync(
        HttpContext http,
        Caller caller,
        MeetingStaffService staff,
        string slug,
        string guid
    )
    {
        var attendance = await staff.GetAttendanceAsync(
            caller,
            MeetingReference.Parse(slug, guid),
            http.RequestAborted
        );
        var invitations = attendance.Invitations.Select(mail => new
        {
            mail.Email,
            State = $"{mail.State}".ToLowerInvariant(),
            mail.Error,
        });
        var history = attendance.History.Select(entry => new
        {
            entry.Name,
            entry.LinkId,
            entry.IsModerator,
            entry.IsPresent,
            FirstSeen = Times.Format(entry.FirstSeen),
            LastSeen = Times.Format(entry.LastSeen),
            DurationSeconds = (long)entry.Duration.TotalSeconds,
        });
        return BbbEnvelope.Success(
            new
            {
                attendance.Server,
                attendance.ServerAnswers,
                Attendees = attendance.Attendees.Select(person => new { person.Name, person.IsModerator }),
                History = history,
                Invitations = invitations,
            }
        );
    }

    private static async Task<IResult> RescheduleAsync(
        HttpContext http,
        Caller caller,
        MeetingService meetings,
        MeetingStaffService staff,
        string slug,
        string guid
    )
    {
        var body = await TemplateBodies.BindAsync<RescheduleRequest>(http, RescheduleRequest.MaxBytes);

        // This route ignores other members, and workflows send some, such as the name of their form.
        var move = body with
        {
            Name = null,
            Prepare = null,
            WaitForAgent = null,
            AllowRecording = null,
            Reason = null,
        };
        var meeting = await meetings.RescheduleAsync(caller, MeetingReference.Parse(slug, guid), move);
        var response = PasserelleMeetingResponse.From(meeting, caller.BaseUrl, caller.HasScope(MeetingScopes.Read));
        var warnings = (await staff.DescribeHostsAsync(meeting, http.RequestAborted)).ListWarnings().ToList();
        return BbbEnvelope.Success(response with { Warnings = warnings.Count > 0 ? warnings : null });
    }

    private static async Task<IResult> CancelAsync(Caller caller, MeetingService meetings, string slug, string guid)
    {
        await meetings.CancelMeetingAsync(caller, MeetingReference.Parse(slug, guid));
        return BbbEnvelope.Success(data: null);
    }

    private static async Task<IResult> EndAsync(
        HttpContext http,
        Caller caller,
        MeetingService meetings,
        string slug,
        string guid,
        bool? close
    )
    {
        close ??= (await TemplateBodies.BindAsync<EndMeetingRequest>(http, EndMeetingRequest.MaxBytes)).Close;

        await meetings.EndAsync(caller, MeetingReference.Parse(slug, guid), close ?? false);
        return BbbEnvelope.Success(data: null);
    }

    private static async Task<IResult> IsRunningAsync(HttpContext http, IGrainFactory grains, string slug, string guid)
    {
        if (
            MeetingReference.ParseGuid(guid) is not { } id
            || await grains.GetMeetingGrain(id).GetPresenceAsync() is not { } presence
        )
        {
            return MeetingProblems.UnknownMeeting.ToResult();
        }

        // Many browsers poll this endpoint while they wait for a meeting, so let proxies cache it for two seconds.
        http.Response.Headers.CacheControl = "public, max-age=2";
        return BbbEnvelope.Success(presence.Running, presence.UnavailableSince);
    }
}
