using Microsoft.AspNetCore.Mvc;
using Microsoft.Extensions.Caching.Memory;

namespace Actors.Api.Tallying;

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
            .WithMetadata(Envelope.Shape)
            .LimitAttempts(GuessKind.Readers, TallyProblems.ReaderUnknown)
            .DisableBodyTimeout()
            .ProducesProblem(StatusCodes.Status403Forbidden)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .WithTags("Readers' pages");
        pages
            .MapPost("/pointage/", (HttpContext http, TallySync sync, string? uuid) => SyncAsync(http, sync, uuid))
            .WithMetadata(new RequestSizeLimitAttribute(RequestBodies.MaxSyncBytes))
            .WithExample(Examples.Sync, Examples.SyncResponse)
            .WithName("synchronise")
            .WithSummary("Uploads scans and returns the events of all the campaign's readers after a cursor.");
        pages
            .MapPost("/qrcode/{campaign}/tally/{reader}", (HttpContext http, TallySync sync, string reader) =>
                SyncAsync(http, sync, reader)
            )
            .WithMetadata(new RequestSizeLimitAttribute(RequestBodies.MaxSyncBytes))
            .WithExample(Examples.Sync, Examples.SyncResponse)
            .WithName("tally")
            .WithSummary("Passerelle-compatible alias of POST /pointage/.");
        pages
            .MapGet("/pointage/configuration", GetConfigurationAsync)
            .WithExample(response: Examples.Configuration)
            .WithName("readerConfiguration")
            .WithSummary("Returns the settings and public keys that a reader needs to verify certificates offline.");
        pages
            .MapGet("/pointage/certificates", CertificatesAsync)
            .WithExample(response: Examples.Changes)
            .WithName("readerCertificates")
            .WithSummary("Lists certificate revocations and updates in the order they occurred.");
        pages
            .MapGet("/pointage/readers", ListReaderContactsAsync)
            .WithExample(response: Examples.Readers)
            .WithName("readerContacts")
            .WithSummary("Returns the last contact time of each of the campaign's readers.");
        pages
            .MapGet("/pointage/code/{code}", FindByCodeAsync)
            .WithExample(response: Examples.Found)
            .WithName("readerCode")
            .WithSummary("Looks up a certificate by its short code.");
        pages
            .MapGet("/qrcode/{campaign}/read-metadata/{reader}", GetMetadataAsync)
            .WithExample(response: Examples.Metadata)
            .WithName("readMetadata")
            .WithSummary("Returns the certificate metadata that this reader is allowed to read.")
            .WithDescription(
                "Returns 429 when a reader requests more than Tally:MetadataReadsPerMinute distinct certificates."
            );
        pages.MapPeers();
    }

    private static async Task<IResult> SyncAsync(HttpContext http, TallySync sync, string? uuid)
    {
        if (!Uuids.TryParse(uuid, out var reader))
        {
            return TallyProblems.ReaderUnknown.ToResult();
        }

        if (await sync.AuthorizeAsync(reader, http.RequestAborted) is { } problem)
        {
            return problem.ToResult();
        }

        BodyLease.ChargeToReader(http, reader);
        var request = await RequestBodies.ReadAsync(http, RequestBodies.MaxSyncBytes, static body =>
            SyncBody.TryParse(body, out var read, out var error)
                ? read
                : throw new ProblemException(Problem.Invalid, error)
        );
        var outcome = await sync.RunAsync(reader, request, http.RequestAborted);
        return TallyProblems.FromStatus(outcome.Status)?.ToResult()
            ?? Envelope.WriteSuccess(json =>
                SyncResponseWriter.WriteProperties(json, outcome, reader, "timestamp", request.NumericCursor)
            );
    }

    private static Task<IResult> GetConfigurationAsync(IGrainFactory grains, TimeProvider time, string? uuid) =>
        ForReaderAsync(grains, time, uuid, async reader =>
            Envelope.Plain(await ReaderConfiguration.CreateAsync(reader, grains, time))
        );

    private static Task<IResult> CertificatesAsync(
        HttpContext http,
        IGrainFactory grains,
        AuditTrail audit,
        TimeProvider time,
        string? uuid,
        string? cursor,
        int? limit
    ) => ForReaderAsync(grains, time, uuid, async reader =>
        {
            var hadData = cursor is not [CertificateResponses.CursorWithoutData, ..];
            if (!Cursors.TryParse(cursor, out var after, CertificateResponses.CursorKind(hadData)))
            {
                return Problem.Invalid.ToResult("'cursor' must be a value returned by this endpoint.");
            }

            // If the offline roster was enabled since the last request, restart the feed to send all the data.
            var withData = (await RestrictAsync(grains, reader)).OfflineRoster;
            var changes = await grains
                .GetCampaignGrain(reader.Campaign)
                .ReadChangesAsync(
                    withData && !hadData ? 0 : after,
                    Math.Clamp(limit ?? CertificatesPerPage, 1, CertificatesPerPage)
                );
            if (withData && !changes!.Certificates.IsEmpty)
            {
                var caller = new Caller($"reader {ReaderRules.GetPublicId(reader.Id)}", reader.Name, []).WithRequest(
                    http
                );
                await audit.AddAccessAsync(caller, reader.Campaign);
            }

            return Envelope.Success(CertificateResponses.ToChangesPage(changes!, withData));
        });

    private static Task<IResult> ListReaderContactsAsync(IGrainFactory grains, TimeProvider time, string? uuid) =>
        ForReaderAsync(grains, time, uuid, async reader =>
        {
            var contacts = await grains.GetReaderDirectoryGrain(reader.Campaign).ReadContactsAsync();
            return Envelope.Success(
                new
                {
                    Readers = contacts
                        .OrderBy(static contact => contact.At)
                        .Select(seen => new
                        {
                            Reader = ReaderRules.GetPublicId(seen.Reader, reader.Id),
                            ReaderName = seen.Name,
                            Contact = Times.ToSeconds(seen.At),
                        }),
                },
                SnakeJson.Options
            );
        });

    /// <summary>
    /// Looks up a short code. Codes are short enough to guess, so a reader is temporarily blocked after too many
    /// failed lookups.
    /// </summary>
    private static Task<IResult> FindByCodeAsync(
        HttpContext http,
        IGrainFactory grains,
        GuessLimiter limiter,
        TimeProvider time,
        string code,
        string? uuid
    ) => ForReaderAsync(grains, time, uuid, async reader =>
        {
            if (!ShortCode.TryParse(code, out var canonical))
            {
                return TallyProblems.CodeUnknown.ToResult();
            }

            var guess = await limiter.EvaluateAsync(
                GuessKind.Codes,
                limiter.GetReaderRequester(reader.Id, http),
                target: null,
                FindAsync,
                static certificate => certificate is null,
                http.RequestAborted
            );
            return guess switch
            {
                { Wait: { } wait } => http.TooManyAttempts(wait),
                { Value: { } certificate } => Envelope.Success(CertificateResponses.ForReader(certificate)),
                _ => TallyProblems.CodeUnknown.ToResult(),
            };

            async Task<CertificateInfo?> FindAsync()
            {
                var found = await grains.GetCampaignGrain(reader.Campaign).FindByCodeAsync(canonical);
                // Short codes have 40 bits and can collide. An ambiguous code is treated as unknown.
                return found.Length == 1 ? await grains.GetCertificateGrain(found[0]).GetAsync() : null;
            }
        });

    private static Task<IResult> GetMetadataAsync(
        HttpContext http,
        IGrainFactory grains,
        TimeProvider time,
        string campaign,
        string reader,
        string? certificate
    ) => ForReaderAsync(grains, time, reader, async opened =>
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

            var restricted = await RestrictAsync(grains, opened);
            var metadata = await grains
                .GetCertificateGrain(id)
                .ReadMetadataAsync(campaign, restricted.ReadableMetadata);
            return metadata is { } pairs
                ? Envelope.Success(CertificateResponses.ToDictionary(pairs))
                : TallyProblems.CertificateUnknown.ToResult();
        });

    /// <summary>Applies the campaign's limits on what its readers may see.</summary>
    private static async Task<ReaderInfo> RestrictAsync(IGrainFactory grains, ReaderInfo reader) =>
        ReaderRules.Restrict(reader, (await grains.GetCampaignGrain(reader.Campaign).GetAsync())!.Doors);

    private static async Task<IResult> ForReaderAsync(
        IGrainFactory grains,
        TimeProvider time,
        string? uuid,
        Func<ReaderInfo, Task<IResult>> handler
    )
    {
        var (reader, problem) = await grains.OpenReaderAsync(uuid, time);
        return reader is null ? problem!.ToResult() : await handler(reader);
    }
}

/// <summary>
/// Builds the configuration that a reader page needs offline. Readers without tallying also need it, to verify
/// certificates.
/// </summary>
internal static class ReaderConfiguration
{
    /// <summary>Returns the reader if it exists and is currently valid, otherwise the error.</summary>
    public static async Task<(ReaderInfo? Reader, Problem? Problem)> OpenReaderAsync(
        this IGrainFactory grains,
        string? uuid,
        TimeProvider time
    )
    {
        var reader = Uuids.TryParse(uuid, out var id) ? await grains.GetReaderGrain(id).GetAsync() : null;
        return TallyProblems.FromStatus(ReaderRules.GetOpenStatus(reader, time.GetUtcNow())) is { } problem
            ? (null, problem)
            : (reader, null);
    }

    /// <summary>Creates the configuration object, which is sent to the page as camel-case JSON.</summary>
    public static async Task<object> CreateAsync(ReaderInfo reader, IGrainFactory grains, TimeProvider time)
    {
        var campaign = (await grains.GetCampaignGrain(reader.Campaign).GetAsync())!;
        return new
        {
            Reader = new
            {
                Uuid = reader.Id,
                Id = ReaderRules.GetPublicId(reader.Id),
                reader.Name,
                reader.Tally,
                ReaderRules.Restrict(reader, campaign.Doors).ReadableMetadata,
                reader.Gate,
                Direction = WireNames.Format(reader.Direction),
                ValidityStart = Times.Format(reader.ValidityStart),
                ValidityEnd = Times.Format(reader.ValidityEnd),
            },
            Campaign = new { campaign.Slug, campaign.Name },
            Keys = JwkSet.Create(campaign.Keys),
            Now = Times.ToSeconds(time.GetUtcNow()),
        };
    }
}

/// <summary>Runs a reader's sync request from HTTP or SignalR: stores its scans and lists new events.</summary>
internal sealed class TallySync(IGrainFactory grains, TimeProvider time) : IDisposable
{
    private const int MaxScansPerCall = 1_000;

    /// <summary>
    /// The limit per certificate in one grain call. A certificate's scans are committed sequentially, and 1,000
    /// commits on a slow disk would exceed the timeout.
    /// </summary>
    private const int MaxScansPerCertificate = 100;

    /// <summary>Includes retries. It is shorter than the page's timeout, so the page receives the error.</summary>
    private static readonly TimeSpan s_syncTimeout = TimeSpan.FromSeconds(10);

    private static readonly MemoryCacheEntryOptions s_authorization = new()
    {
        AbsoluteExpirationRelativeToNow = TimeSpan.FromSeconds(5),
        Size = 1,
    };

    private readonly MemoryCache _authorized = new(new MemoryCacheOptions { SizeLimit = 100_000 });

    public void Dispose() => _authorized.Dispose();

    /// <summary>Authorises a reader before its request body is read. Returns the error, or null on success.</summary>
    /// <remarks>
    /// Success is cached to save a grain call per scan. <see cref="RunAsync"/> checks the reader again.
    /// </remarks>
    public async ValueTask<Problem?> AuthorizeAsync(Guid readerId, CancellationToken cancellationToken)
    {
        if (_authorized.TryGetValue(readerId, out _))
        {
            return null;
        }

        var grain = grains.GetReaderGrain(readerId);
        var reader = await Retry.ExecuteAsync(_ => grain.GetAsync(), s_syncTimeout, time, cancellationToken);
        var problem = TallyProblems.FromStatus(ReaderRules.GetTallyStatus(reader, time.GetUtcNow()));
        if (problem is null)
        {
            _authorized.Set(readerId, true, s_authorization);
        }

        return problem;
    }

    public async Task<SyncOutcome> RunAsync(Guid readerId, SyncRequest request, CancellationToken cancellationToken)
    {
        var reader = grains.GetReaderGrain(readerId);
        var results = ImmutableArray.CreateBuilder<ScanResult>(request.Scans.Length);
        var remaining = request.Scans;
        while (true)
        {
            // All batches of a request belong to one sync. Only the last batch requests the event list.
            var batch = GetNextBatch(remaining);
            remaining = remaining[batch.Length..];
            var list = remaining.IsEmpty && request.Limit > 0 ? new ListEvents(request.After, request.Limit) : null;
            var command = new SyncScans(
                batch,
                request.ReaderNow,
                request.More || !remaining.IsEmpty,
                list,
                request.Unsent + remaining.Length,
                request.Relayed
            );
            var outcome = await SyncAsync(reader, command, cancellationToken);
            results.AddRange(outcome.Results);
            if (!remaining.IsEmpty && outcome.Status == ReaderStatus.Usable)
            {
                continue;
            }

            if (request.NumericCursor && results.Any(static result => result.Outcome == ScanOutcome.Unconfirmed))
            {
                // Legacy clients treat any successful response as confirmation that every scan was stored.
                throw new IOException("Not every scan could be stored.");
            }

            return outcome with
            {
                Results = results.DrainToImmutable(),
            };
        }
    }

    /// <summary>Returns the longest prefix of the scans that one grain call can process within the timeout.</summary>
    internal static ImmutableArray<ScanReport> GetNextBatch(ImmutableArray<ScanReport> scans)
    {
        if (scans.Length <= MaxScansPerCertificate)
        {
            return scans;
        }

        var counts = new Dictionary<Guid, int>();
        var length = 0;
        foreach (var scan in scans.Take(MaxScansPerCall))
        {
            var count = counts.GetValueOrDefault(scan.CertificateId) + 1;
            if (count > MaxScansPerCertificate)
            {
                break;
            }

            counts[scan.CertificateId] = count;
            length++;
        }

        return scans[..length];
    }

    /// <summary>
    /// Sends one batch to the reader grain and retries once if a scan is unconfirmed. On a newly started silo, the
    /// first scans can take longer than the reader grain waits for the certificate grains.
    /// </summary>
    private async Task<SyncOutcome> SyncAsync(
        IReaderGrain reader,
        SyncScans command,
        CancellationToken cancellationToken
    )
    {
        var started = time.GetTimestamp();
        var outcome = await SendAsync();
        var hasUnconfirmed = outcome.Results.Any(static result => result.Outcome == ScanOutcome.Unconfirmed);
        if (hasUnconfirmed && time.GetElapsedTime(started) < s_syncTimeout / 2)
        {
            return await SendAsync();
        }

        return outcome;

        Task<SyncOutcome> SendAsync() =>
            Retry.ExecuteAsync(
                _ => reader.SyncAsync(command),
                s_syncTimeout - time.GetElapsedTime(started),
                time,
                cancellationToken
            );
    }
}
