namespace Actors.Api.Tallying.Ticketing;

/// <summary>
/// The certificate endpoints under <c>/qrcode</c>. They are compatible with the QR code connector of Passerelle, a
/// third-party integration platform.
/// </summary>
internal static class CertificateEndpoints
{
    public static void MapCertificates(this IEndpointRouteBuilder app)
    {
        var passerelle = app.MapGroup("/qrcode/{campaign}")
            .AsForeignProtocol()
            .WithMetadata(Envelope.Instance)
            .DisableBodyTimeout()
            .ProducesProblem(StatusCodes.Status404NotFound)
            .WithTags("Certificates");
        var staff = passerelle.MapGroup("").RequireCampaignScope(TallyScopes.Write);
        staff
            .MapPost(
                "save-certificate",
                (
                    HttpContext http,
                    Caller caller,
                    CertificateService certificates,
                    IGrainFactory grains,
                    EntryRulesLookup rules,
                    string campaign
                ) => SaveAsync(http, caller, certificates, grains, rules, campaign, Guid.NewGuid().ToString())
            )
            .WithAuditAction(TallyAudit.SaveCertificate)
            .Produces<Enveloped<PasserelleSavedCertificate>>()
            .WithExample(Examples.SaveCertificate, Examples.CertificateSaved)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .AllowSignedUrls()
            .WithName("createCertificate")
            .WithSummary("Creates a certificate.")
            .WithDescription("Each request creates another certificate. To retry safely, put a UUID in the path.");
        staff
            .MapPost("save-certificate/{uuid}", SaveAsync)
            .WithAuditAction(TallyAudit.SaveCertificate)
            .Produces<Enveloped<PasserelleSavedCertificate>>()
            .WithExample(Examples.SaveCertificate, Examples.CertificateSaved)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .AllowSignedUrls()
            .WithName("saveCertificate")
            .WithSummary("Creates or updates the certificate with this UUID.")
            .WithDescription(
                "After an update, earlier QR codes remain valid, but readers mark them as outdated. The properties "
                    + "`type`, `note`, `blocked` and `barcodes` are not part of the QR code, and keep their values if "
                    + "omitted. `barcodes` lists up to 5 codes of other ticket shops, which are stored as hashes. A "
                    + "date without a time in `validity_end` includes that whole day in the campaign's time zone. "
                    + "`data`, `metadata` and the validity are removed if omitted."
            );
        staff
            .MapGet("get-certificate/{uuid}", GetAsync)
            .WithAuditAction(TallyAudit.ViewAttendee)
            .Produces<Enveloped<PasserelleCertificate>>()
            .WithExample(response: Examples.CertificateResponse)
            .AllowSignedUrls()
            .WithName("getCertificate")
            .WithSummary("Returns a certificate.");
        passerelle
            .MapGet("get-qrcode/{uuid}", QrCodeAsync)
            .WithAuditAction(TallyAudit.ViewAttendee)
            .ProducesProblem(StatusCodes.Status401Unauthorized)
            .ProducesProblem(StatusCodes.Status403Forbidden)
            .ProducesProblem(StatusCodes.Status429TooManyRequests)
            .ProducesFile("image/png", "image/svg+xml")
            .AllowSignedUrls()
            .WithName("getQrCode")
            .WithSummary("Returns a certificate's QR code as an image.")
            .WithDescription(
                "The image is PNG, or SVG with `format=svg`. With `label=1`, the short code is printed below the "
                    + "QR code. The request needs either the `key` parameter from the certificate's `qrcode_url`, or a "
                    + "token with the `tally.write` scope."
            );
    }

    private static async Task<IResult> SaveAsync(
        HttpContext http,
        Caller caller,
        CertificateService certificates,
        IGrainFactory grains,
        EntryRulesLookup rules,
        string campaign,
        string uuid
    )
    {
        var timeZone = await rules.GetTimeZoneAsync(campaign);
        var body = await TemplateBodies.BindAsync<CertificateBody>(http, RequestBodies.MaxEntityBytes, timeZone);
        var (certificate, link) = await certificates.SaveCertificateAsync(caller, campaign, uuid, body);
        var hint = await BarcodeHints.GetHintAsync(grains, certificate);
        return Envelope.Success(CertificateResponses.ForSave(certificate, link, hint), SnakeJson.Options);
    }

    private static async Task<IResult> GetAsync(
        Caller caller,
        CertificateService certificates,
        IGrainFactory grains,
        string campaign,
        string uuid
    )
    {
        var (certificate, link) = await certificates.GetCertificateAsync(caller, campaign, uuid);
        var hint = await BarcodeHints.GetHintAsync(grains, certificate);
        return Envelope.Success(CertificateResponses.ForStaff(certificate, link!, hint), SnakeJson.Options);
    }

    /// <summary>
    /// Returns a certificate's QR code image. The request needs the <c>key</c> from the QR code URL or an API token.
    /// The certificate's UUID is not enough, because every reader knows it. An unauthorised caller cannot tell whether
    /// the certificate exists.
    /// </summary>
    private static async Task<IResult> QrCodeAsync(
        HttpContext http,
        Caller caller,
        IGrainFactory grains,
        CertificateLinks links,
        CampaignActions actions,
        string campaign,
        string uuid,
        string? key,
        string? format,
        string? label
    )
    {
        var hasKey = await links.IsValidKeyAsync(campaign, uuid, key);
        if (!hasKey && !caller.HasScope(TallyScopes.Write, campaign))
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

        if (certificate.Erased)
        {
            return TallyProblems.CertificateUnknown.ToResult();
        }

        if (!hasKey)
        {
            var access = await actions.AuthorizeAsync(caller, campaign, Needs.Write);
            await access.RecordReadAsync(TallyAudit.ViewAttendee, $"{id}");
        }

        var hasLabel = label is "1" || TemplateJson.ParseBoolean(label) is true;
        var code = hasLabel ? (await links.CreateAsync(caller, campaign, id)).ShortCode : null;
        return format == "svg"
            ? Results.Text(QrImage.ToSvg(certificate.QrText, code), "image/svg+xml; charset=utf-8")
            : Results.Bytes(QrImage.ToPng(certificate.QrText, code), "image/png");
    }
}
