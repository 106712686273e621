using System.Text.Json.Nodes;

namespace Actors.Api.Meetings;

/// <summary>The endpoints for creating, reading, moving, cancelling and ending a meeting.</summary>
internal static class MeetingEndpoints
{
    private static readonly JsonDocumentOptions s_options = new() { MaxDepth = 16 };

    public static void MapMeetings(this IEndpointRouteBuilder meetings)
    {
        meetings
            .MapPost("", CreateAsync)
            .RequireScope(MeetingScopes.Write)
            .AllowSignedUrls()
            .WithName("createMeeting")
            .WithExample(MeetingExamples.CreateRequest, MeetingExamples.Meeting)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .WithSummary("Creates a meeting. Repeating the request with the same idempotent_id returns that meeting.");
        meetings
            .MapGet("{guid}", GetAsync)
            .AllowSignedUrls()
            .WithName("getMeeting")
            .WithExample(response: MeetingExamples.Meeting)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .WithSummary(
                "Returns a meeting. The agent link and passwords are included only if the caller has the "
                    + "`meetings.read` scope."
            );
        meetings
            .MapGet("{guid}/is-running", IsRunningAsync)
            .AllowSignedUrls()
            .WithName("isMeetingRunning")
            .WithExample(response: MeetingExamples.IsRunningResponse)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .WithSummary("Returns whether the meeting's conference is running. The value can be a few seconds old.");
        meetings
            .MapGet("{guid}/attendance", GetAttendanceAsync)
            .RequireScope(MeetingScopes.Manage)
            .WithName("getMeetingAttendance")
            .WithExample(response: MeetingExamples.Attendance)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .WithSummary(
                "Returns the current attendees, how long each person has attended, and the delivery status of the "
                    + "email invitations."
            );
        meetings
            .MapPost("{guid}/reschedule", RescheduleAsync)
            .RequireScope(MeetingScopes.Write)
            .AllowSignedUrls()
            .WithName("rescheduleMeeting")
            .WithExample(MeetingExamples.RescheduleBody, MeetingExamples.Meeting)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .WithSummary("Moves a meeting and emails updated invitations. All links keep working.");
        meetings
            .MapPost("{guid}/cancel", CancelAsync)
            .RequireScope(MeetingScopes.Write)
            .AllowSignedUrls()
            .WithName("cancelMeeting")
            .WithExample(response: MeetingExamples.EndResponse)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .WithSummary("Disables all links permanently and emails a cancellation to each invitee.");
        meetings
            .MapPost("{guid}/end", EndAsync)
            .RequireScope(MeetingScopes.Write)
            .AllowSignedUrls()
            .WithName("endMeeting")
            .WithExample(response: MeetingExamples.EndResponse)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .WithSummary(
                "Ends the conference for all participants. With `close=true`, also disables all links "
                    + "permanently and emails a cancellation to invitees if the meeting has not started."
            );
    }

    /// <summary>Parses a GUID in the hyphenated format used in meeting URLs. Returns null for anything else.</summary>
    public static Guid? ParseGuid(string text) => Guid.TryParseExact(text, "D", out var guid) ? guid : null;

    private static async Task<IResult> CreateAsync(
        HttpContext http,
        Caller caller,
        MeetingService meetings,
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
                    throw new ProblemException(
                        MeetingProblems.Invalid,
                        Translatable("The body must be a JSON object.")
                    );
                }

                return CreateMeetingRequest.Read(slug, root, http.GetTimeZone());
            }
            catch (Exception exception)
                when (exception is JsonException or InvalidOperationException or ArgumentException)
            {
                // Covers invalid JSON, duplicate properties, values of the wrong type and unpaired surrogates.
                throw new ProblemException(
                    MeetingProblems.Invalid,
                    JsonErrors.Describe(exception as JsonException) ?? Translatable("The body is not valid JSON.")
                );
            }
        });
        var meeting = await meetings.CreateAsync(caller, content, http.RequestAborted);
        var response = MeetingResponse.From(meeting, caller.BaseUrl, includeSecrets: true);
        var warnings = MeetingPlan.FindWarnings(meeting.Content.Metadata, http.GetTimeZone()).ToList();
        return BbbEnvelope.Success(response with { Warnings = warnings.Count > 0 ? warnings : null });
    }

    private static async Task<IResult> GetAsync(Caller caller, MeetingService meetings, string slug, string guid)
    {
        var meeting = await meetings.GetAsync(slug, guid);
        return BbbEnvelope.Success(MeetingResponse.From(meeting, caller.BaseUrl, caller.HasScope(MeetingScopes.Read)));
    }

    private static async Task<IResult> GetAttendanceAsync(
        HttpContext http,
        Caller caller,
        MeetingStaffService staff,
        string slug,
        string guid
    )
    {
        var attendance = await staff.GetAttendanceAsync(caller, slug, guid, http.RequestAborted);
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
        string slug,
        string guid
    )
    {
        try
        {
            var body = await TemplateBodies.BindAsync<RescheduleRequest>(http, RescheduleRequest.MaxBytes);
            var meeting = await meetings.RescheduleAsync(caller, slug, guid, body);
            var includeSecrets = caller.HasScope(MeetingScopes.Read);
            return BbbEnvelope.Success(MeetingResponse.From(meeting, caller.BaseUrl, includeSecrets));
        }
        catch (ProblemException exception) when (exception.Problem.Status == StatusCodes.Status400BadRequest)
        {
            throw new ProblemException(MeetingProblems.Invalid, exception.Detail);
        }
    }

    private static async Task<IResult> CancelAsync(Caller caller, MeetingService meetings, string slug, string guid)
    {
        await meetings.CancelMeetingAsync(caller, slug, guid);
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
        try
        {
            close ??= (await TemplateBodies.BindAsync<EndMeetingRequest>(http, EndMeetingRequest.MaxBytes)).Close;
        }
        catch (ProblemException exception) when (exception.Problem.Status == StatusCodes.Status400BadRequest)
        {
            throw new ProblemException(MeetingProblems.Invalid, exception.Detail);
        }

        await meetings.EndAsync(caller, slug, guid, close ?? false);
        return BbbEnvelope.Success(data: null);
    }

    private static async Task<IResult> IsRunningAsync(HttpContext http, IGrainFactory grains, string slug, string guid)
    {
        if (ParseGuid(guid) is not { } id || await grains.GetMeetingGrain(id).GetPresenceAsync() is not { } presence)
        {
            return MeetingProblems.UnknownMeeting.ToResult();
        }

        // Many browsers poll this endpoint while they wait for a meeting, so let proxies cache it for two seconds.
        http.Response.Headers.CacheControl = "public, max-age=2";
        return BbbEnvelope.Success(presence.Running);
    }
}
