using Actors.Spreadsheets;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Meetings;

/// <summary>The endpoints for listing, creating, reading, moving, cancelling and ending meetings.</summary>
internal static class MeetingEndpoints
{
    private const string OutcomeFilterDescription =
        "`outcome` is `held`, `couldNotConnect`, `cancelled`, `missedEachOther`, `hostDidNotCome`, `guestDidNotCome`, "
        + "`noOneCame` or `unknown`. `from` and `to` are the first and the last day of the start, in the "
        + "organisation's time zone. A meeting without a start counts by its creation. With one of these filters, a "
        + "meeting that was moved after it was over also has a row for that date, with an `occurrence`.";

    public static void MapMeetings(this IEndpointRouteBuilder app)
    {
        app.MapGet("/api/meetings", ListAsync)
            .RequireScope(MeetingScopes.Manage)
            .WithName("listMeetings")
            .WithAuditAction(MeetingAudit.ViewMeetings)
            .WithSummary(
                "Lists meetings, newest first. The search matches `name` and `idempotentId`. Sort by `name`, "
                    + "`start` or `created`."
            )
            .WithDescription(
                $"{OutcomeFilterDescription} `host` is a host's whole name, or one of `hostIds`. With it, the list has "
                    + "only each meeting's current date."
            );
        app.MapGet("/api/meetings.xlsx", ExportAsync)
            .RequireScope(MeetingScopes.Manage)
            .ProducesFile(Workbook.ContentType)
            .WithName("exportMeetingOutcomes")
            .WithAuditAction(MeetingAudit.ExportOutcomes)
            .WithSummary("Downloads the meetings that are over, with the total of each outcome.")
            .WithDescription(OutcomeFilterDescription);
        app.MapGet("/api/meetings/waiting", ListWaitingAsync)
            .RequireScope(MeetingScopes.Manage)
            .WithName("listWaitingMeetings")
            .WithAuditAction(MeetingAudit.ViewMeetings)
            .WithSummary("Lists the meetings in which users are waiting for an agent, longest wait first.");
        app.MapGet("/api/meetings/by-public-id/{publicId}", GetByPublicIdAsync)
            .RequireScope(MeetingScopes.Read)
            .WithName("getMeetingByPublicId")
            .WithAuditAction(MeetingAudit.ViewMeetings)
            .WithSummary("Returns the meeting that a webhook event names, with its shared join links.");
        app.MapPost("/api/meetings", CreateAsync)
            .RequireScope(MeetingScopes.Write)
            .WithMetadata(new RequestSizeLimitAttribute(CreateMeetingRequest.MaxBytes))
            .ProducesProblem(StatusCodes.Status409Conflict)
            .ProducesProblem(StatusCodes.Status422UnprocessableEntity)
            .WithName("createMeeting")
            .WithAuditAction(MeetingAudit.CreateMeeting)
            .WithSummary("Creates a meeting. Repeating the request with the same `idempotentId` returns that meeting.");

        var meeting = app.MapGroup("/api/meetings/{id}");
        meeting
            .MapGet("", GetAsync)
            .RequireScope(MeetingScopes.Read)
            .WithName("getMeeting")
            .WithAuditAction(MeetingAudit.ViewMeetings)
            .WithSummary("Returns a meeting with its shared join links.");
        meeting
            .MapGet("attendance", GetAttendanceAsync)
            .RequireScope(MeetingScopes.Manage)
            .WithName("getMeetingAttendance")
            .WithAuditAction(MeetingAudit.ViewParticipants)
            .WithSummary("Returns the current and past attendees, and the delivery status of the invitations.");
        meeting
            .MapGet("history", ListHistoryAsync)
            .RequireScope(MeetingScopes.Manage)
            .WithName("listMeetingHistory")
            .WithAuditAction(MeetingAudit.ViewMeetings)
            .WithSummary("Lists the changes of a meeting, newest first: when, what, who and why.");
        meeting
            .MapPost("reschedule", RescheduleAsync)
            .RequireScope(MeetingScopes.Write)
            .WithMetadata(new RequestSizeLimitAttribute(RescheduleRequest.MaxBytes))
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("rescheduleMeeting")
            .WithAuditAction(MeetingAudit.Reschedule)
            .WithSummary("Moves a meeting and emails updated invitations. Used single-use links get new URLs.");
        meeting
            .MapPost("cancel", CancelAsync)
            .RequireScope(MeetingScopes.Write)
            .WithMetadata(new RequestSizeLimitAttribute(CancelMeetingRequest.MaxBytes))
            // Many clients label an empty POST as a form, which routing would reject if the route named JSON.
            .WithMetadata(new AcceptsMetadata([], typeof(CancelMeetingRequest), isOptional: true))
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("cancelMeeting")
            .WithAuditAction(MeetingAudit.CancelMeeting)
            .WithSummary("Disables all links permanently and emails a cancellation to each invitee.");
        meeting
            .MapPost("end", EndAsync)
            .RequireScope(MeetingScopes.Write)
            .WithName("endMeetingConference")
            .WithAuditAction(MeetingAudit.EndMeeting)
            .WithSummary("Disconnects all participants. They can rejoin with their links.");
        meeting
            .MapPost("close", CloseAsync)
            .RequireScope(MeetingScopes.Write)
            .WithName("closeMeeting")
            .WithAuditAction(MeetingAudit.EndMeeting)
            .WithSummary(
                "Disconnects all participants and disables all links permanently. Emails a cancellation to "
                    + "invitees only if the meeting has not started."
            );
        meeting.MapLinks();
        meeting.MapRecordings();
    }

    private static async Task<MeetingListResponse> ListAsync(
        Caller caller,
        MeetingStaffService staff,
        MeetingTotals totals,
        [AsParameters] ListQuery query,
        bool? running,
        bool? upcoming,
        string? host,
        string? outcome,
        DateOnly? from,
        DateOnly? to,
        CancellationToken cancellationToken
    )
    {
        var filter = CreateFilter(outcome, from, to) with
        {
            Running = running ?? false,
            Upcoming = upcoming ?? false,
            Host = MeetingValues.NullIfBlank(host),
        };
        var page = await staff.ListAppointmentsAsync(caller, query, filter, cancellationToken);
        return new(
            [.. page.Items.Select(MeetingRowResponse.From)],
            page.Total,
            await totals.FindListCompleteFromAsync(cancellationToken)
        );
    }

    private static async Task<IResult> ExportAsync(
        HttpContext http,
        Caller caller,
        MeetingStaffService staff,
        OrganisationProvider organisation,
        string? outcome,
        DateOnly? from,
        DateOnly? to,
        string? language
    )
    {
        var filter = CreateFilter(outcome, from, to);
        var book = new OutcomeWorkbook(
            await staff.ExportOutcomesAsync(caller, filter, http.RequestAborted),
            await staff.CountOutcomesAsync(caller, filter, http.RequestAborted),
            filter,
            Languages.Find(language, "console") ?? organisation.Current.DefaultLanguage,
            http.GetTimeZone()
        );
        return Results.Stream(
            output => book.WriteAsync(output, http.RequestAborted),
            Workbook.ContentType,
            "meetings.xlsx"
        );
    }

    private static MeetingFilter CreateFilter(string? outcome, DateOnly? from, DateOnly? to)
    {
        var filter = new MeetingFilter { From = from, To = to };
        if (string.IsNullOrEmpty(outcome))
        {
            return filter;
        }

        var known = Enum.GetValues<MeetingOutcome>()
            .ToDictionary(value => value.GetCode(), StringComparer.OrdinalIgnoreCase);
        return known.TryGetValue(outcome, out var wanted)
            ? filter with
            {
                Outcome = wanted,
            }
            : throw ProblemException.ForField(
                "outcome",
                Translatable("'outcome' must be one of: {values}.", string.Join(", ", known.Keys))
            );
    }

    private static Task<ListPage<WaitingMeeting>> ListWaitingAsync(
        Caller caller,
        MeetingStaffService staff,
        [AsParameters] ListQuery query,
        CancellationToken cancellationToken
    ) => staff.ListWaitingAsync(caller, query, cancellationToken);

    private static async Task<Created<MeetingResponse>> CreateAsync(
        HttpContext http,
        Caller caller,
        MeetingService meetings,
        MeetingStaffService staff,
        CreateMeetingRequest body
    )
    {
        try
        {
            var content = body.ToDefinition();
            var meeting = await meetings.CreateAsync(caller, content, toleratesOutage: true, http.RequestAborted);
            var response = await DescribeAsync(http, caller, staff, meeting, includeAgentUrl: true);
            return TypedResults.Created($"/api/meetings/{meeting.Id}", response);
        }
        catch (ProblemException exception) when (exception.Problem == MeetingProblems.UnknownServer)
        {
            // The slug is in the body, so a 404 would suggest that the path is wrong.
            throw ProblemException.ForField("slug", exception.Text);
        }
    }

    private static async Task<MeetingResponse> GetAsync(
        HttpContext http,
        Caller caller,
        MeetingService meetings,
        MeetingStaffService staff,
        Guid id
    )
    {
        var meeting = await meetings.ReadMeetingAsync(caller, new(id));
        return await DescribeAsync(http, caller, staff, meeting, includeAgentUrl: true);
    }

    private static async Task<MeetingResponse> GetByPublicIdAsync(
        HttpContext http,
        Caller caller,
        MeetingService meetings,
        MeetingStaffService staff,
        Guid publicId
    )
    {
        var meeting = await meetings.ReadByPublicIdAsync(caller, publicId, http.RequestAborted);
        return await DescribeAsync(http, caller, staff, meeting, includeAgentUrl: true);
    }

    private static async Task<MeetingAttendanceResponse> GetAttendanceAsync(
        Caller caller,
        MeetingStaffService staff,
        Guid id,
        CancellationToken cancellationToken
    ) => MeetingAttendanceResponse.From(await staff.GetAttendanceAsync(caller, new(id), cancellationToken));

    private static Task<ListPage<HistoryLine>> ListHistoryAsync(
        Caller caller,
        MeetingService meetings,
        Guid id,
        [AsParameters] PageQuery query,
        CancellationToken cancellationToken
    ) => meetings.ListHistoryAsync(caller, new(id), query, cancellationToken);

    private static async Task<MeetingResponse> RescheduleAsync(
        HttpContext http,
        Caller caller,
        MeetingService meetings,
        MeetingStaffService staff,
        Guid id,
        RescheduleRequest body
    )
    {
        var meeting = await meetings.RescheduleAsync(caller, new(id), body);
        return await DescribeAsync(http, caller, staff, meeting, caller.HasScope(MeetingScopes.Read));
    }

    private static async Task<NoContent> CancelAsync(
        Caller caller,
        MeetingService meetings,
        Guid id,
        CancelMeetingRequest? body
    )
    {
        await meetings.CancelMeetingAsync(caller, new(id), reason: body?.Reason);
        return TypedResults.NoContent();
    }

    private static async Task<NoContent> EndAsync(Caller caller, MeetingService meetings, Guid id)
    {
        await meetings.EndAsync(caller, new(id), close: false);
        return TypedResults.NoContent();
    }

    private static async Task<NoContent> CloseAsync(Caller caller, MeetingService meetings, Guid id)
    {
        await meetings.EndAsync(caller, new(id), close: true);
        return TypedResults.NoContent();
    }

    private static async Task<MeetingResponse> DescribeAsync(
        HttpContext http,
        Caller caller,
        MeetingStaffService staff,
        MeetingInfo meeting,
        bool includeAgentUrl
    )
    {
        var hosts = await staff.DescribeHostsAsync(meeting, http.RequestAborted);
        return MeetingResponse.From(meeting, hosts, caller.BaseUrl, http.GetTimeZone(), includeAgentUrl);
    }
}
