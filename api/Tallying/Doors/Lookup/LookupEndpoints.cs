namespace Actors.Api.Tallying.Doors;

/// <summary>The endpoints with which a reader finds a certificate or reads its details. None records a scan.</summary>
internal static class LookupEndpoints
{
    public static void MapLookups(this RouteGroupBuilder pages)
    {
        pages
            .MapGet("/pointage/code/{code}", FindByCodeAsync)
            .Produces<Enveloped<FoundCertificate>>()
            .WithExample(response: Examples.ShortCodeLookupResponse)
            .WithName("readerCode")
            .WithSummary("Looks up a certificate by the short code printed under its QR code.");
        pages
            .MapPost("/pointage/barcode", FindByBarcodeAsync)
            .Produces<Enveloped<FoundCertificate>>()
            .WithExample(Examples.BarcodeLookupRequest, Examples.ShortCodeLookupResponse)
            .WithName("readerBarcode")
            .WithSummary("Looks up a certificate by the barcode of another ticket shop.")
            .WithDescription("Returns 429 after the reader has sent too many unknown barcodes.");
        pages
            .MapPost("/pointage/qr-code", FindByQrCodeAsync)
            .Produces<Enveloped<FoundCertificate>>()
            .WithExample(Examples.QrCodeLookupRequest, Examples.ShortCodeLookupResponse)
            .WithName("readerQrCode")
            .WithSummary("Returns the current data of a certificate whose QR code the reader has scanned.")
            .WithDescription(
                "Use it if the certificate's `version` is later than the QR code's claim 6 (iat), for example because "
                    + "the name was corrected. It needs no right to names, and records no scan."
            );
        pages
            .MapPost("/pointage/search", SearchAsync)
            .Produces<Enveloped<FoundCertificates>>()
            .WithExample(Examples.ReaderSearchRequest, Examples.ReaderSearchResponse)
            .WithName("readerSearch")
            .WithSummary("Finds up to 20 certificates by name, or by a whole email address or ticket number.")
            .WithDescription(
                "Returns 403 unless the reader may search by name, and 429 after 60 searches in ten minutes."
            );
        pages
            .MapGet("/qrcode/{campaign}/read-metadata/{reader}", GetMetadataAsync)
            .Produces<Enveloped<Dictionary<string, string>>>()
            .WithExample(response: Examples.MetadataResponse)
            .WithName("readMetadata")
            .WithSummary("Returns the certificate metadata that this reader is allowed to read.")
            .WithDescription(
                "Returns 429 if the reader requests too many different certificates in one minute. The setting "
                    + "`Tally:MetadataReadsPerMinute` sets the limit."
            );
    }

    /// <summary>
    /// Returns the certificate with the given short code. To prevent guessing, a reader is temporarily blocked after
    /// too many failed lookups.
    /// </summary>
    private static Task<IResult> FindByCodeAsync(
        HttpContext http,
        IGrainFactory grains,
        GuessLimiter limiter,
        TimeProvider time,
        string code,
        string? uuid
    ) => grains.WithValidReaderAsync(time, uuid, async reader =>
        {
            if (!ShortCode.TryParse(code, out var canonical))
            {
                return TallyProblems.CodeUnknown.ToResult();
            }

            var guess = await limiter.EvaluateAsync(
                TallyGuesses.ShortCodes,
                limiter.GetDeviceRequester($"reader {reader.Id:N}", http),
                target: null,
                FindAsync,
                static certificate => certificate is null,
                http.RequestAborted
            );
            if (guess.Value is { } match)
            {
                await AuditReadAsync(http, reader, match.Id);
            }

            return guess switch
            {
                { RetryAfter: { } wait } => http.CreateTooManyAttemptsResult(wait),
                { Value: { } certificate } => Envelope.Success(ReaderCertificates.ForReader(certificate)),
                _ => TallyProblems.CodeUnknown.ToResult(),
            };

            async Task<CertificateInfo?> FindAsync()
            {
                var found = await grains.GetCampaignGrain(reader.Campaign).FindByCodeAsync(canonical);
                // Short codes have 40 bits and can collide. An ambiguous code is treated as unknown.
                return found.Length == 1 ? await grains.GetCertificateGrain(found[0]).GetAsync() : null;
            }
        });

    private static Task<IResult> FindByBarcodeAsync(
        HttpContext http,
        IGrainFactory grains,
        BarcodeResolver resolver,
        TimeProvider time,
        string? uuid
    ) => grains.WithScanningReaderAsync(time, uuid, async reader =>
        {
            var body = await RequestBodies.BindAsync<BarcodeLookupRequest>(http, BarcodeLookupRequest.MaxBytes);
            if (QrTextHint.AppliesTo(body.Barcode))
            {
                return TallyProblems.CodeUnknown.ToResult(Verbatim(QrTextHint.Message));
            }

            var guess = await resolver.ResolveAsync(reader, body.Barcode, !body.Immediate, http, http.RequestAborted);
            if (guess.RetryAfter is { } wait)
            {
                return http.CreateTooManyAttemptsResult(wait);
            }

            var certificate = guess.Value is { } id ? await grains.GetCertificateGrain(id).GetAsync() : null;
            if (certificate is null)
            {
                return TallyProblems.CodeUnknown.ToResult();
            }

            await AuditReadAsync(http, reader, certificate.Id);
            return Envelope.Success(ReaderCertificates.ForReader(certificate));
        });

    /// <summary>Every reader knows all UUIDs, so only the signature shows that the ticket was presented.</summary>
    private static Task<IResult> FindByQrCodeAsync(
        HttpContext http,
        IGrainFactory grains,
        ShownAnswerStore shownAnswers,
        TimeProvider time,
        string? uuid
    ) => grains.WithScanningReaderAsync(time, uuid, async reader =>
        {
            var body = await RequestBodies.BindAsync<QrCodeLookupRequest>(http, QrCodeLookupRequest.MaxBytes);
            var campaign = await grains.GetCampaignGrain(reader.Campaign).GetAsync();
            var id = campaign is null ? null : CertificateVerifier.Verify(body.Text, campaign.Keys);
            var certificate = id is null ? null : await grains.GetCertificateGrain(id.Value).GetAsync();
            if (certificate is null || certificate.Campaign != reader.Campaign)
            {
                return TallyProblems.CodeUnknown.ToResult();
            }

            // A reader that searches may hold details from an earlier search, which these replace.
            var doors = campaign!.Doors;
            var searches = ReaderRules.GetNameSearch(reader, doors) != NameSearch.None;
            var details = searches ? ShownDetails.For(reader, doors) : ShownDetails.None;
            var answers = await shownAnswers.ReadAsync(reader.Campaign, [certificate.Id], details, http.RequestAborted);
            await AuditReadAsync(http, reader, certificate.Id);
            return Envelope.Success(ReaderCertificates.ForSearch(certificate, details, answers));
        });

    private static Task<IResult> SearchAsync(
        HttpContext http,
        IGrainFactory grains,
        ReaderSearchService searches,
        TimeProvider time,
        string? uuid
    ) => grains.WithValidReaderAsync(time, uuid, async reader =>
        {
            var body = await RequestBodies.BindAsync<ReaderSearchRequest>(http, ReaderSearchRequest.MaxBytes);
            var found = await searches.SearchOnReaderAsync(
                reader.ToCaller(http),
                reader,
                body.Search,
                http.RequestAborted
            );
            return Envelope.Success(found);
        });

    private static Task<IResult> GetMetadataAsync(
        HttpContext http,
        IGrainFactory grains,
        ShownAnswerStore shownAnswers,
        TimeProvider time,
        string campaign,
        string reader,
        string? certificate,
        string? scanned
    ) => grains.WithScanningReaderAsync(time, reader, async opened =>
        {
            if (opened.Campaign != campaign)
            {
                return TallyProblems.ReaderUnknown.ToResult();
            }

            if (!Uuids.TryParse(certificate, out var id))
            {
                return TallyProblems.CertificateUnknown.ToResult();
            }

            if (await http.LimitMetadataReadAsync(opened, id) is { } rejection)
            {
                return rejection;
            }

            var doors = (await grains.GetCampaignGrain(campaign).GetAsync())?.Doors;
            var restricted = ReaderRules.ApplyCampaignPermissions(opened, doors);
            var metadata = await grains
                .GetCertificateGrain(id)
                .ReadMetadataAsync(campaign, restricted.ReadableMetadata);
            if (metadata is not { } pairs)
            {
                return TallyProblems.CertificateUnknown.ToResult();
            }

            var details = new ShownDetails(ShownDetails.ForAnswers(doors).Keys.Intersect(restricted.ReadableMetadata));
            var answers = await shownAnswers.ReadAsync(campaign, [id], details, http.RequestAborted);
            pairs = answers.AddTo(id, pairs);

            // The refusal must not depend on the ticket's values, or it would reveal who has answered a question.
            if (
                !restricted.ReadableMetadata.IsEmpty
                && restricted.NameSearch is NameSearch.None
                && !ReaderRules.HasOwnMetadataGrant(opened)
                && !await WasPresentedAsync(http, opened, id, scanned)
            )
            {
                return TallyProblems.NamesNotAllowed.ToResult();
            }

            await AuditReadAsync(http, opened, id);
            return Envelope.Success(CertificateResponses.ToDictionary(pairs));
        });

    /// <summary>
    /// Every reader knows all UUIDs, and can log any event about them. A ticket therefore counts as presented only with
    /// its QR code, or while the reader's check-in or check-out of it stands, which staff can see and void.
    /// </summary>
    /// <param name="scanned">The SHA-256 hash of the QR code's text, in lower-case hexadecimal, or null.</param>
    private static async Task<bool> WasPresentedAsync(
        HttpContext http,
        ReaderInfo reader,
        Guid certificate,
        string? scanned
    )
    {
        var attendance = http.RequestServices.GetRequiredService<AttendanceStore>();
        if (await attendance.FindAsync(reader.Campaign, [certificate], http.RequestAborted) is not [var attendee])
        {
            return false;
        }

        var hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(attendee.Certificate.QrText)));
        return SecretText.AreEqual(scanned ?? "", hash) || attendee.History.HasPassageAt(certificate, reader.Id);
    }

    /// <summary>Audits a reader's read of one certificate, without the path, which can contain a code.</summary>
    private static Task AuditReadAsync(HttpContext http, ReaderInfo reader, Guid certificate)
    {
        var audit = http.RequestServices.GetRequiredService<AuditTrail>();
        return audit.AddAccessAsync(
            reader.ToCaller(http).WithoutPath(),
            TallyAudit.LookUpOnReader,
            TallyAuditSubjects.Campaign(reader.Campaign),
            $"{certificate}"
        );
    }
}
