using Microsoft.AspNetCore.Http.HttpResults;

namespace Actors.Api.Tallying.Doors;

/// <summary>Endpoints that issue, top up and renew passes.</summary>
internal static class PassEndpoints
{
    private const string PassPath = "certificates/{certificateId}/pass";
    private const string ExtensionPath = PassPath + "/extensions/{extensionId}";

    public static void MapPasses(this IEndpointRouteBuilder app)
    {
        var campaign = app.MapGroup("/api/campaigns/{slug}")
            .WithTags("Certificates")
            .ProducesProblem(StatusCodes.Status404NotFound)
            .ProducesProblem(StatusCodes.Status409Conflict);
        campaign
            .MapGet(PassPath, (Caller caller, PassService passes, string slug, string certificateId) =>
                passes.GetPassAsync(caller, slug, certificateId)
            )
            .RequireCampaignScope(TallyScopes.Read, alternative: TallyScopes.Desk)
            .WithName("getPass")
            .WithAuditAction(TallyAudit.ViewAttendee)
            .WithSummary("Returns a certificate's balance, period, top-ups and renewals.");
        campaign
            .MapPost(
                "ticket-types/{type}/apply-period",
                (Caller caller, PassPeriodService periods, string slug, string type) =>
                    periods.ApplyPeriodAsync(caller, slug, type)
            )
            .RequireCampaignScope(TallyScopes.Write)
            .WithName("applyTicketTypePeriod")
            .WithAuditAction(TallyAudit.ApplyPeriod)
            .WithSummary("Gives a ticket type's period to up to 1,000 of its certificates that have no end.");

        var desk = campaign.MapGroup("").RequireCampaignScope(TallyScopes.Write, alternative: TallyScopes.Desk);
        desk.MapPut(ExtensionPath, ExtendAsync)
            .WithName("extendPass")
            .WithAuditAction(TallyAudit.ExtendPass)
            .WithSummary("Tops up or renews a certificate. Its QR code stays valid.")
            .WithDescription("Choose a random UUID as `extensionId`. Repeating the request changes nothing.")
            .WithExample("""{"entries":10}""");
        desk.MapPost(
                ExtensionPath + "/undo",
                (Caller caller, PassService passes, string slug, string certificateId, string extensionId) =>
                    passes.UndoPassExtensionAsync(
                        caller,
                        slug,
                        certificateId,
                        RouteValues.ParseUuid(extensionId, Problem.NotFound)
                    )
            )
            .WithName("undoPassExtension")
            .WithAuditAction(TallyAudit.UndoPassExtension)
            .WithSummary("Takes back a top-up or renewal.");
        desk.MapPost("desk/members", IssuePassAsync)
            .WithName("issuePass")
            .WithAuditAction(TallyAudit.IssuePass)
            .WithSummary("Issues a pass and emails it.");
    }

    private static async Task<Results<Created<PassView>, Ok<PassView>>> ExtendAsync(
        Caller caller,
        PassService passes,
        string slug,
        string certificateId,
        string extensionId,
        ExtendPassRequest body
    )
    {
        var id = RouteValues.ParseUuid(extensionId, Problem.NotFound);
        var (pass, isNew) = await passes.ExtendPassAsync(caller, slug, certificateId, id, body);
        return isNew ? TypedResults.Created(GetLocation(slug, pass.CertificateId), pass) : TypedResults.Ok(pass);
    }

    private static async Task<Created<IssuedPass>> IssuePassAsync(
        Caller caller,
        PassIssueService members,
        string slug,
        IssuePassRequest body
    )
    {
        var added = await members.IssuePassAsync(caller, slug, body);
        return TypedResults.Created(GetLocation(slug, added.CertificateId), added);
    }

    private static string GetLocation(string slug, Guid certificate) =>
        $"/api/campaigns/{slug}/certificates/{certificate}/pass";
}
