using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Tallying.Doors;

/// <summary>
/// The endpoints that the reader page calls ("pointage" is French for check-in). The reader's UUID is the only
/// credential.
/// </summary>
internal static class PointageEndpoints
{
    private const int CertificatesPerPage = 500;

    public static void MapPointage(this IEndpointRouteBuilder app)
    {
        var pages = app.MapGroup("")
            .AsForeignProtocol()
            .WithMetadata(Envelope.Instance)
            .LimitAttempts(TallyGuesses.Readers, TallyProblems.ReaderUnknown)
            .DisableBodyTimeout()
            .ProducesProblem(StatusCodes.Status403Forbidden)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .WithTags("Scanning");
        pages
            .MapPost("/pointage/", (HttpContext http, TallySync sync, string? uuid) => SyncAsync(http, sync, uuid))
            .DisableValidation()
            .WithMetadata(new RequestSizeLimitAttribute(RequestBodies.MaxSyncBytes))
            .ReadsBody(typeof(SyncRequestSchema), "application/json")
            .Produces<Enveloped<SyncResponseSchema>>()
            .WithExample(Examples.SyncRequest, Examples.SyncResponse)
            .WithName("synchronise")
            .WithSummary("Uploads a reader's scans and returns the campaign's new scan events.")
            .WithDescription(
                "To let Actors decide, send `\"answer\":\"ask\"` and a new `event` UUID for each scan, and admit only "
                    + "if its `answer` in `outcomes` is `admitted`. Without `ask`, a late scan counts as admitted even "
                    + "if the ticket is used. Retry an `unconfirmed` scan with the same `event`. "
                    + "With `\"protocol\":2`, the response lists the events of all zones, and without a cursor it starts at "
                    + "the beginning of the log. Other clients receive only the events of their reader's zone. An "
                    + "event can have a `barcode` of another ticket shop instead of a `certificate`. When the "
                    + "response's `epoch` changes, upload the recent scans again with `\"resent\":true`. "
                    + QrTextHint.Message
            );
        pages
            .MapPost("/qrcode/{campaign}/tally/{reader}", (HttpContext http, TallySync sync, string reader) =>
                SyncAsync(http, sync, reader)
            )
            .DisableValidation()
            .WithMetadata(new RequestSizeLimitAttribute(RequestBodies.MaxSyncBytes))
            .ReadsBody(typeof(SyncRequestSchema), "application/json")
            .Produces<Enveloped<SyncResponseSchema>>()
            .WithExample(Examples.SyncRequest, Examples.SyncResponse)
            .WithName("tally")
            .WithSummary("Same as `POST /pointage/`. This URL is for clients of the Passerelle integration platform.");
        pages
            .MapGet("/pointage/configuration", GetConfigurationAsync)
            .Produces<ReaderConfigurationResponse>()
            .WithExample(response: Examples.ConfigurationResponse)
            .WithName("readerConfiguration")
            .WithSummary("Returns the settings, entry rules and public keys that a reader needs to work offline.");
        pages
            .MapGet("/pointage/certificates", CertificatesAsync)
            .Produces<Enveloped<CertificateChangePage>>()
            .WithExample(response: Examples.CertificateChangesResponse)
            .WithName("readerCertificates")
            .WithSummary("Lists certificate revocations and updates in the order they occurred.");
        pages
            .MapGet("/pointage/readers", ListReaderContactsAsync)
            .Produces<Enveloped<ReaderContactList>>()
            .WithExample(response: Examples.ReaderContactsResponse)
            .WithName("readerContacts")
            .WithSummary("Returns when each of the campaign's readers was last online.");
        pages.MapLookups();
        pages.MapSnapshot();
        pages.MapPeers();
        pages.MapWalkIns();
    }

    private static async Task<IResult> SyncAsync(HttpContext http, TallySync sync, string? uuid)
    {
        if (!Uuids.TryParse(uuid, out var reader))
        {
            return TallyProblems.ReaderUnknown.ToResult();
        }

        var time = http.RequestServices.GetRequiredService<TimeProvider>();
        var startedAt = time.GetTimestamp();
        if (await sync.AuthorizeAsync(reader, http.RequestAborted) is { } problem)
        {
            return problem.ToResult();
        }

        // A slow upload of the body does not count, or a door with a bad network could never get an answer.
        var waited = time.GetElapsedTime(startedAt);
        BodyLease.ChargeToDevice(http, reader);
        var request = await RequestBodies.ReadAsync(http, RequestBodies.MaxSyncBytes, static body =>
            SyncRequestParser.TryParse(body, out var read, out var error)
                ? read
                : throw new ProblemException(Problem.Invalid, Verbatim(error))
        );
        var reply = await sync.RunAsync(reader, request, http, waited, http.RequestAborted);
        var recipient = SyncRecipient.Create(reader, request.Dialect, reply.Outcome);
        return TallyProblems.FromStatus(reply.Outcome.Status)?.ToResult()
            ?? Envelope.WriteSuccess(json => SyncResponseWriter.WriteProperties(json, reply, recipient, "timestamp"));
    }

    private static Task<IResult> GetConfigurationAsync(
        IGrainFactory grains,
        ReaderConfiguration configurations,
        TimeProvider time,
        string? uuid
    ) =>
        grains.WithValidReaderAsync(time, uuid, async reader =>
            Envelope.UnwrappedJson(await configurations.CreateAsync(reader))
        );

    private static Task<IResult> CertificatesAsync(
        HttpContext http,
        IGrainFactory grains,
        CertificateSecrets secrets,
        AuditTrail audit,
        TimeProvider time,
        string? uuid,
        string? cursor,
        int? limit
    ) => grains.WithValidReaderAsync(time, uuid, async reader =>
        {
            var hadData = cursor is not [ReaderCertificates.CursorPrefixWithoutData, ..];
            if (!Cursors.TryParse(cursor, out var after, ReaderCertificates.GetCursorPrefix(hadData)))
            {
                return Problem.Invalid.ToResult(Translatable("'cursor' must be a value returned by this endpoint."));
            }

            // The cursor's prefix says whether earlier pages included the certificates' data fields. If they did not,
            // but the reader may now download those fields, start again from the first certificate.
            var content = await SnapshotContent.LoadAsync(reader, grains);
            var changes = await grains
                .GetCampaignGrain(reader.Campaign)
                .ReadChangesAsync(
                    content.HasNames && !hadData ? 0 : after,
                    Math.Clamp(limit ?? CertificatesPerPage, 1, CertificatesPerPage),
                    content.Details.Keys
                );
            if (content.HasNames && !changes!.Certificates.IsEmpty)
            {
                await audit.AddAccessAsync(
                    reader.ToCaller(http),
                    TallyAudit.DownloadToReader,
                    TallyAuditSubjects.Campaign(reader.Campaign)
                );
            }

            var secret = (await secrets.FindAsync(reader.Campaign))!;
            return Envelope.Success(ReaderCertificates.ToChangesPage(changes!, content, secret));
        });

    private static Task<IResult> ListReaderContactsAsync(IGrainFactory grains, TimeProvider time, string? uuid) =>
        grains.WithValidReaderAsync(time, uuid, async reader =>
        {
            var contacts = await grains.GetReaderDirectoryGrain(reader.Campaign).ReadContactsAsync();
            return Envelope.Success(ReaderContactList.From(contacts, reader.Id));
        });
}
