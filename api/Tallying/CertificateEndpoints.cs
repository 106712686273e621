using System.Text.Json.Serialization;

namespace Actors.Api.Tallying;

/// <summary>The Passerelle-compatible certificate endpoints.</summary>
internal static class CertificateEndpoints
{
    public static void MapCertificates(this IEndpointRouteBuilder app)
    {
        var passerelle = app.MapGroup("/qrcode/{campaign}")
            .WithMetadata(Envelope.Shape)
            .DisableBodyTimeout()
            .ProducesProblem(StatusCodes.Status404NotFound)
            .WithTags("Certificates");
        var staff = passerelle.MapGroup("").RequireScope(Scopes.TallyWrite);
        staff
            .MapPost("save-certificate", (HttpContext http, Caller caller, TallyService tally, string campaign) =>
                SaveAsync(http, caller, tally, campaign, Guid.NewGuid().ToString())
            )
            .WithExample(Examples.SaveCertificate, Examples.CertificateSaved)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("createCertificate")
            .WithSummary("Creates a certificate.");
        staff
            .MapPost("save-certificate/{uuid}", SaveAsync)
            .WithExample(Examples.SaveCertificate, Examples.CertificateSaved)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("saveCertificate")
            .WithSummary("Creates or updates the certificate with this UUID.")
            .WithDescription("Previously issued QR codes remain valid, but readers mark them as outdated.");
        staff
            .MapGet("get-certificate/{uuid}", GetAsync)
            .WithExample(response: Examples.Certificate)
            .WithName("getCertificate")
            .WithSummary("Returns a certificate.");
        passerelle
            .MapGet("get-qrcode/{uuid}", QrCodeAsync)
            .ProducesProblem(StatusCodes.Status401Unauthorized)
            .ProducesProblem(StatusCodes.Status403Forbidden)
            .Produces(StatusCodes.Status200OK, contentType: "image/png", additionalContentTypes: "image/svg+xml")
            .WithName("getQrCode")
            .WithSummary("Returns a certificate's QR code as an image.")
            .WithDescription(
                "The image is PNG, or SVG with format=svg. With label=1, the short code is printed below it. "
                    + "Requires the key from the certificate's qrcode_url, or a token with the tally.write scope."
            );
    }

    private static async Task<IResult> SaveAsync(
        HttpContext http,
        Caller caller,
        TallyService tally,
        string campaign,
        string uuid
    )
    {
        var body = await RequestBodies.BindAsync<CertificateBody>(http, RequestBodies.MaxEntityBytes);
        var (id, link) = await tally.SaveCertificateAsync(caller, campaign, uuid, body);
        return Envelope.Success(new { Uuid = id, QrcodeUrl = link.QrCodeUrl }, SnakeJson.Options);
    }

    private static async Task<IResult> GetAsync(Caller caller, TallyService tally, string campaign, string uuid)
    {
        var (certificate, link) = await tally.GetCertificateAsync(caller, campaign, uuid);
        return Envelope.Success(CertificateResponses.ForStaff(certificate, link!), SnakeJson.Options);
    }

    /// <summary>
    /// Returns the QR code image. Readers know every UUID in their campaign, so a UUID alone grants nothing and does
    /// not reveal whether the certificate exists.
    /// </summary>
    private static async Task<IResult> QrCodeAsync(
        HttpContext http,
        Caller caller,
        IGrainFactory grains,
        CertificateLinks links,
        AuditTrail audit,
        string campaign,
        string uuid,
        string? key,
        string? format,
        string? label
    )
    {
        var hasKey = await links.IsValidKeyAsync(campaign, uuid, key);
        if (!hasKey && !caller.HasScope(Scopes.TallyWrite))
        {
            return http.User.Identity?.IsAuthenticated == true ? Results.Forbid() : Results.Challenge();
        }

        if (
            !Uuids.TryParse(uuid, out var id)
            || await grains.GetCertificateGrain(id).GetAsync() is not { } certificate
            || certificate.Campaign != campaign
        )
        {
            return TallyProblems.CertificateUnknown.ToResult();
        }

        if (!hasKey)
        {
            await audit.AddAccessAsync(caller, campaign, $"{id}");
        }

        var code = label is "1" or "true" ? (await links.CreateAsync(caller, campaign, id)).ShortCode : null;
        return format == "svg"
            ? Results.Text(QrImage.ToSvg(certificate.QrText, code), "image/svg+xml; charset=utf-8")
            : Results.Bytes(QrImage.ToPng(certificate.QrText, code), "image/png");
    }
}

/// <summary>Creates and verifies the links with which attendees access their QR codes.</summary>
internal sealed class CertificateLinks(CertificateSecrets secrets)
{
    /// <summary>Returns a certificate's QR code URL and short code. The campaign must exist.</summary>
    public async ValueTask<CertificateLink> CreateAsync(Caller caller, string campaign, Guid certificate)
    {
        var secret = await secrets.FindAsync(campaign)
            ?? throw new InvalidOperationException($"The campaign {campaign} does not exist.");
        return new(
            $"{caller.BaseUrl}/qrcode/{campaign}/get-qrcode/{certificate}?key={secret.GetAccessKey(certificate)}",
            ShortCode.Format(secret.GetShortCode(certificate))
        );
    }

    /// <summary>Returns whether the key from a QR code URL is valid for the certificate.</summary>
    public async ValueTask<bool> IsValidKeyAsync(string campaign, string certificate, string? key) =>
        key is { Length: > 0 }
        && Texts.IsSlug(campaign)
        && Uuids.TryParse(certificate, out var id)
        && await secrets.FindAsync(campaign) is { } secret
        && secret.VerifyAccessKey(id, key);
}

/// <summary>The QR code URL and short code that an attendee receives.</summary>
/// <param name="QrCodeUrl">The URL of the QR code image. It requires no token.</param>
/// <param name="ShortCode">The code to type instead of scanning, formatted as XXXX-XXXX.</param>
internal sealed record CertificateLink(string QrCodeUrl, string ShortCode);

/// <summary>Builds the certificate responses for readers and staff.</summary>
internal static class CertificateResponses
{
    public const char CursorWithoutData = 'n';

    public static char CursorKind(bool withData) => withData ? 'c' : CursorWithoutData;

    /// <summary>Builds a page of the change feed. Data is included only for readers with an offline roster.</summary>
    public static object ToChangesPage(CertificateChanges changes, bool withData) =>
        new
        {
            Cursor = Cursors.Format(changes.Cursor, CursorKind(withData)),
            changes.More,
            Certificates = changes.Certificates.Select(change => new Change(
                change.Id,
                change.Revoked,
                change.Version,
                Times.Format(change.ValidityStart),
                Times.Format(change.ValidityEnd),
                withData ? ToDictionary(change.Data) : null
            )),
        };

    public static object ForReader(CertificateInfo certificate) =>
        new
        {
            Certificate = certificate.Id,
            Data = ToDictionary(certificate.Data),
            ValidityStart = Times.Format(certificate.ValidityStart),
            ValidityEnd = Times.Format(certificate.ValidityEnd),
            certificate.Revoked,
            certificate.Version,
        };

    /// <summary>Builds the staff view of a certificate, with the Passerelle property names.</summary>
    public static object ForStaff(CertificateInfo certificate, CertificateLink link) =>
        new
        {
            Uuid = certificate.Id,
            QrcodeUrl = link.QrCodeUrl,
            QrcodeText = certificate.QrText,
            Data = ToDictionary(certificate.Data),
            Metadata = ToDictionary(certificate.Metadata),
            ValidityStart = Times.Format(certificate.ValidityStart),
            ValidityEnd = Times.Format(certificate.ValidityEnd),
            certificate.Revoked,
            certificate.Version,
            Code = link.ShortCode,
        };

    public static Dictionary<string, string> ToDictionary(ImmutableArray<TextPair> texts) =>
        texts.ToDictionary(text => text.Key, text => text.Value);

    private sealed record Change(
        Guid Certificate,
        bool Revoked,
        long Version,
        string? ValidityStart,
        string? ValidityEnd,
        [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] Dictionary<string, string>? Data
    );
}
