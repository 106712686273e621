namespace Actors.Api.Tallying.Attendees;

/// <summary>The endpoint that simulates an entry.</summary>
internal static class AdmissionCheckEndpoint
{
    public static void MapAdmissionCheck(this IEndpointRouteBuilder app) =>
        app.MapGet("/api/campaigns/{slug}/certificates/{certificateId}/admission", CheckAdmissionAsync)
            .RequireCampaignScope(TallyScopes.Read)
            .WithTags("Entry rules")
            .WithName("checkAdmission")
            .WithAuditAction(TallyAudit.ViewAttendee)
            .WithSummary("Returns whether a certificate would be admitted, and why. Nothing is recorded.")
            .WithDescription(
                "`zone` defaults to `main`. `at` is an ISO 8601 time and defaults to now. A time without an offset "
                    + "is in the campaign's time zone."
            );

    private static Task<AdmissionCheck> CheckAdmissionAsync(
        HttpContext http,
        Caller caller,
        AdmissionCheckService service,
        string slug,
        string certificateId,
        string? zone,
        string? at
    )
    {
        var language = http.GetStaffApiLanguage();
        return service.CheckAdmissionAsync(caller, slug, certificateId, zone, at, language, http.RequestAborted);
    }
}
