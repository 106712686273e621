using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Tallying.Ticketing;

/// <summary>Endpoints that create, read, update, revoke and replace one certificate.</summary>
internal static class CampaignCertificateEndpoints
{
    private const string Example = """
        {"data":{"name":"Ada Lovelace"},"metadata":{"email":"ada@example.org"},"validityEnd":"2036-01-01"}
        """;

    public static void MapCampaignCertificates(this IEndpointRouteBuilder app)
    {
        var certificates = app.MapGroup("/api/campaigns/{slug}").WithTags("Certificates");
        certificates
            .MapGet("certificates/{certificateId}", GetAsync)
            .RequireCampaignScope(TallyScopes.Read)
            .WithName("viewCertificate")
            .WithAuditAction(TallyAudit.ViewAttendee)
            .WithSummary("Returns a certificate.");

        var write = certificates
            .MapGroup("")
            .RequireCampaignScope(TallyScopes.Write)
            .WithMetadata(new RequestSizeLimitAttribute(RequestBodies.MaxEntityBytes))
            .ProducesProblem(StatusCodes.Status409Conflict);
        write
            .MapPost("certificates", CreateAsync)
            .WithExample(Example)
            .WithName("addCertificate")
            .WithAuditAction(TallyAudit.SaveCertificate)
            .WithSummary("Creates a certificate.")
            .WithDescription("Each request creates another certificate. To retry safely, use PUT with a random UUID.");
        write
            .MapPut("certificates/{certificateId}", SaveAsync)
            .WithExample(Example)
            .WithName("addOrUpdateCertificate")
            .WithAuditAction(TallyAudit.SaveCertificate)
            .WithSummary("Creates the certificate with this UUID, or replaces its content.")
            .WithDescription(
                "`data`, `metadata` and the validity are removed if omitted. `type`, `note`, `blocked` and `barcodes` "
                    + "keep their values if omitted. Earlier QR codes remain valid, but readers mark them as outdated."
            );
        write
            .MapPost("certificates/{certificateId}/revoke", RevokeAsync)
            .WithName("revokeCertificate")
            .WithAuditAction(TallyAudit.RevokeCertificate)
            .WithSummary("Revokes a certificate permanently.")
            .WithDescription("If it was replaced as lost, the replacement is revoked too.");
        write
            .MapPost("certificates/{certificateId}/replace", ReplaceAsync)
            .WithName("replaceCertificate")
            .WithAuditAction(TallyAudit.ReplaceCertificate)
            .WithSummary("Revokes a lost certificate and creates a replacement with the same content.")
            .WithDescription("A retry returns the same replacement.");
        write
            .MapPost("certificates/{certificateId}/transfer", TransferAsync)
            .WithExample("""{"data":{"name":"Bo Kern"},"metadata":{"email":"bo@example.org"}}""")
            .WithName("transferCertificate")
            .WithAuditAction(TallyAudit.TransferCertificate)
            .WithSummary("Revokes a certificate and creates a replacement for another person.")
            .WithDescription(
                "The replacement keeps the used entries, the validity, the type and the block. Of the fields, "
                    + "it keeps only `category` and `reference`. Barcodes stop working. The request is safe to retry."
            );
    }

    private static async Task<CertificateView> GetAsync(
        Caller caller,
        CertificateService certificates,
        string slug,
        string certificateId
    ) => CertificateView.From(await certificates.GetCertificateAsync(caller, slug, certificateId));

    private static async Task<Created<CertificateView>> CreateAsync(
        Caller caller,
        CertificateService certificates,
        EntryRulesLookup rules,
        string slug,
        CertificateRequest body
    )
    {
        var content = body.ToBody(await rules.GetTimeZoneAsync(slug));
        var saved = await certificates.SaveCertificateAsync(caller, slug, Guid.NewGuid().ToString(), content);
        return ToCreated(slug, CertificateView.From(saved));
    }

    private static async Task<Results<Ok<CertificateView>, Created<CertificateView>>> SaveAsync(
        Caller caller,
        CertificateService certificates,
        EntryRulesLookup rules,
        string slug,
        string certificateId,
        CertificateRequest body
    )
    {
        var content = body.ToBody(await rules.GetTimeZoneAsync(slug));
        var existed = await certificates.ExistsAsync(caller, slug, certificateId);
        var saved = CertificateView.From(await certificates.SaveCertificateAsync(caller, slug, certificateId, content));
        return existed ? TypedResults.Ok(saved) : ToCreated(slug, saved);
    }

    private static async Task<CertificateView> RevokeAsync(
        Caller caller,
        CertificateService certificates,
        string slug,
        string certificateId
    ) => CertificateView.From(await certificates.RevokeAsync(caller, slug, certificateId));

    private static async Task<Created<CertificateView>> ReplaceAsync(
        Caller caller,
        ReplacementService replacements,
        CertificateService certificates,
        string slug,
        string certificateId
    )
    {
        var replacement = await replacements.ReplaceCertificateAsync(caller, slug, certificateId);
        return ToCreated(slug, await GetAsync(caller, certificates, slug, replacement.ToString()));
    }

    private static async Task<Created<CertificateView>> TransferAsync(
        Caller caller,
        ReplacementService replacements,
        CertificateService certificates,
        string slug,
        string certificateId,
        TransferRequest body
    )
    {
        var data = CertificateRequest.ToPairs(body.Data);
        var metadata = CertificateRequest.ToPairs(body.Metadata);
        var replacement = await replacements.TransferAsync(caller, slug, certificateId, data, metadata);
        return ToCreated(slug, await GetAsync(caller, certificates, slug, replacement.ToString()));
    }

    private static Created<CertificateView> ToCreated(string slug, CertificateView certificate) =>
        TypedResults.Created($"/api/campaigns/{slug}/certificates/{certificate.Id}", certificate);
}
