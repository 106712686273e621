namespace Actors.Api.Tallying.Privacy;

/// <summary>Endpoints with which organisers erase an attendee.</summary>
internal static class AttendeeErasureEndpoints
{
    private const string CompletedExample = """
        {"requestedAt":"2026-11-22T12:20:00+00:00","completedAt":"2026-11-22T12:20:03+00:00"}
        """;

    public static void MapAttendeeErasure(this IEndpointRouteBuilder app)
    {
        var campaign = app.MapGroup("/api/campaigns/{slug}")
            .RequireCampaignScope(TallyScopes.Admin)
            .WithTags("Certificates");
        campaign
            .MapPost("certificates/{certificateId}/erasure", EraseAsync)
            .Produces<AttendeeErasureStatus>(StatusCodes.Status202Accepted)
            .WithName("eraseAttendee")
            .WithAuditAction(TallyAudit.EraseAttendee)
            .WithSummary("Erases an attendee's personal data and revokes the certificate.")
            .WithDescription(
                "It also applies to the certificates that this one replaced, and to its replacements. Scans remain "
                    + "without a name. The work continues in the background, and `Location` gives the URL of its "
                    + "progress."
            );
        campaign
            .MapGet("certificates/{certificateId}/erasure", GetAsync)
            .WithExample(response: CompletedExample)
            .WithName("getAttendeeErasure")
            .WithAuditAction(TallyAudit.ViewAttendee)
            .WithSummary("Returns the progress of an attendee's erasure.");
    }

    private static async Task<IResult> EraseAsync(
        HttpContext http,
        Caller caller,
        AttendeeErasureService erasures,
        string slug,
        string certificateId
    ) =>
        Results.Accepted(
            http.Request.Path.ToUriComponent(),
            await erasures.EraseAttendeeAsync(caller, slug, certificateId)
        );

    private static async Task<AttendeeErasureStatus> GetAsync(
        Caller caller,
        AttendeeErasureService erasures,
        string slug,
        string certificateId,
        CancellationToken cancellationToken
    ) =>
        await erasures.FindErasureAsync(caller, slug, certificateId, cancellationToken)
        ?? throw new ProblemException(TallyProblems.OperationUnknown);
}
