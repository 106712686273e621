using Microsoft.AspNetCore.Mvc;
using Microsoft.Extensions.Caching.Memory;

namespace Actors.Api.Tallying;

/// <summary>What a reader's page asks: the reader's uuid is its only credential.</summary>
internal static class PointageEndpoints
{
    private const int CertificatesPerPage = 500;

    public static void MapPointage(this IEndpointRouteBuilder app)
    {
        var pages = app.MapGroup("")
            .WithMetadata(Envelope.Shape)
            .LimitAttempts(GuessKind.Readers, TallyProblems.ReaderUnknown)
            .TimesBodiesItself()
            .ProducesProblem(StatusCodes.Status403Forbidden)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .WithTags("Readers' pages");
        pages
            .MapPost("/pointage/", (HttpContext http, TallySync sync, string? uuid) => SyncAsync(http, sync, uuid))
            .WithMetadata(new RequestSizeLimitAttribute(Bodies.MaxSyncBytes))
            .WithExample(Examples.Sync, Examples.SyncAnswer)
            .WithName("synchronise")
            .WithSummary("Hands in scans and lists what all readers of the campaign saw after a cursor.");
        pages
            .MapPost("/qrcode/{campaign}/tally/{reader}", (HttpContext http, TallySync sync, string reader) =>
                SyncAsync(http, sync, reader)
            )
            .WithMetadata(new RequestSizeLimitAttribute(Bodies.MaxSyncBytes))
            .WithExample(Examples.Sync, Examples.SyncAnswer)
            .WithName("tally")
            .WithSummary("The same as /pointage/.");
        pages
            .MapGet("/pointage/configuration", ConfigurationAsync)
            .WithExample(answer: Examples.Configuration)
            .WithName("readerConfiguration")
            .WithSummary("What a reader's page needs to know to verify certificates offline.");
        pages
            .MapGet("/pointage/certificates", CertificatesAsync)
            .WithExample(answer: Examples.Changes)
            .WithName("readerCertificates")
            .WithSummary("Revocations and newest versions, in the order of their changes.");
        pages
            .MapGet("/pointage/readers", ReadersAsync)
            .WithExample(answer: Examples.Readers)
            .WithName("readerContacts")
            .WithSummary("When the pages of the campaign's readers were last heard of.");
        pages
            .MapGet("/pointage/code/{code}", CodeAsync)
            .WithExample(answer: Examples.Found)
            .WithName("readerCode")
            .WithSummary("The certificate of a typed short code.");
        pages
            .MapGet("/qrcode/{campaign}/read-metadata/{reader}", MetadataAsync)
            .WithExample(answer: Examples.Metadata)
            .WithName("readMetadata")
            .WithSummary("Of a certificate's metadata, what this reader may read.")
            .WithDescription("Limited to Tally:MetadataReadsPerMinute distinct certificates per reader; then 429.");
        pages.MapPeers();
    }

    private static async Task<IResult> SyncAsync(HttpContext http, TallySync sync, string? uuid)
    {
        if (!Uuids.TryParse(uuid, out var reader))
        {
            return TallyProblems.ReaderUnknown.ToResult();
        }

        if (await sync.AuthorizeAsync(reader, http.RequestAborted) is { } refused)
        {
            return refused.ToResult();
        }

        BodyLease.ChargeToReader(http, reader);
        var request = await Bodies.ReadAsync(http, Bodies.MaxSyncBytes, static body =>
            SyncBody.TryParse(body, out var read, out var error)
                ? read
                : throw new ProblemException(Problem.Invalid, error)
        );
        var outcome = await sync.RunAsync(reader, request, http.RequestAborted);
        return TallyProblems.Of(outcome.Status)?.ToResult()
            ?? Envelope.OfMembers(json =>
                SyncAnswer.WriteMembers(json, outcome, reader, "timestamp", request.NumericCursor)
            );
    }

    private static Task<IResult> ConfigurationAsync(IGrainFactory grains, TimeProvider time, string? uuid) =>
        ForReaderAsync(grains, time, uuid, async reader =>
            Envelope.Plain(await ReaderConfiguration.OfAsync(reader, grains, time))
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
            var hadData = cursor is not [CertificateAnswer.CursorWithoutData, ..];
            if (!Cursors.TryParse(cursor, out var after, CertificateAnswer.CursorKind(hadData)))
            {
                return Problem.Invalid.ToResult("'cursor' was not handed out here.");
            }

            // a page that has been allowed the data since its last request gets all certificates again
            var withData = (await RestrictAsync(grains, reader)).OfflineRoster;
            var changes = await grains
                .GetCampaignGrain(reader.Campaign)
                .ReadChangesAsync(
                    withData && !hadData ? 0 : after,
                    Math.Clamp(limit ?? CertificatesPerPage, 1, CertificatesPerPage)
                );
            if (withData && !changes!.Certificates.IsEmpty)
            {
                var caller = new Caller($"reader {ReaderRules.PublicId(reader.Id)}", reader.Name, []).At(http);
                await audit.AddAccessAsync(caller, reader.Campaign);
            }

            return Envelope.Of(CertificateAnswer.PageOf(changes!, withData));
        });

    private static Task<IResult> ReadersAsync(IGrainFactory grains, TimeProvider time, string? uuid) =>
        ForReaderAsync(grains, time, uuid, async reader =>
        {
            var contacts = await grains.GetReaderDirectoryGrain(reader.Campaign).ReadContactsAsync();
            return Envelope.Of(
                new
                {
                    Readers = contacts
                        .OrderBy(static contact => contact.At)
                        .Select(seen => new
                        {
                            Reader = ReaderRules.PublicId(seen.Reader, reader.Id),
                            ReaderName = seen.Name,
                            Contact = Times.ToSeconds(seen.At),
                        }),
                },
                SnakeJson.Options
            );
        });

    /// <summary>Codes are short enough to be guessed, so a reader that was wrong too often gets no answer at all for a while.</summary>
    private static Task<IResult> CodeAsync(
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

            var guess = await limiter.JudgeAsync(
                GuessKind.Codes,
                limiter.ReaderOf(reader.Id, http),
                about: null,
                FindAsync,
                static certificate => certificate is null,
                http.RequestAborted
            );
            return guess switch
            {
                { Wait: { } wait } => http.TooManyAttempts(wait),
                { Value: { } certificate } => Envelope.Of(CertificateAnswer.ForReader(certificate)),
                _ => TallyProblems.CodeUnknown.ToResult(),
            };

            async Task<CertificateInfo?> FindAsync()
            {
                var found = await grains.GetCampaignGrain(reader.Campaign).FindByCodeAsync(canonical);
                // two by an accident of 40 bits: nobody can know which one is meant
                return found.Length == 1 ? await grains.GetCertificateGrain(found[0]).GetAsync() : null;
            }
        });

    private static Task<IResult> MetadataAsync(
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

            var isUuid = Uuids.TryParse(certificate, out var id);
            if (isUuid && await http.LimitMetadataReadAsync(opened, id) is { } refusal)
            {
                return refusal;
            }

            return
                isUuid
                && await grains
                    .GetCertificateGrain(id)
                    .ReadMetadataAsync(campaign, (await RestrictAsync(grains, opened)).ReadableMetadata)
                    is { } metadata
                ? Envelope.Of(CertificateAnswer.TextsOf(metadata))
                : TallyProblems.CertificateUnknown.ToResult();
        });

    private static async Task<ReaderInfo> RestrictAsync(IGrainFactory grains, ReaderInfo reader) =>
        ReaderRules.Restrict(reader, (await grains.GetCampaignGrain(reader.Campaign).GetAsync())!.Doors);

    private static async Task<IResult> ForReaderAsync(
        IGrainFactory grains,
        TimeProvider time,
        string? uuid,
        Func<ReaderInfo, Task<IResult>> answer
    )
    {
        var (reader, problem) = await grains.OpenReaderAsync(uuid, time);
        return reader is null ? problem!.ToResult() : await answer(reader);
    }
}

/// <summary>What a reader's page needs to work offline. Readers that do not tally need it, too: they verify.</summary>
internal static class ReaderConfiguration
{
    /// <summary>The reader, when it may be opened now, or why it may not.</summary>
    public static async Task<(ReaderInfo? Reader, Problem? Problem)> OpenReaderAsync(
        this IGrainFactory grains,
        string? uuid,
        TimeProvider time
    )
    {
        var reader = Uuids.TryParse(uuid, out var id) ? await grains.GetReaderGrain(id).GetAsync() : null;
        return TallyProblems.Of(ReaderRules.MayOpen(reader, time.GetUtcNow())) is { } problem
            ? (null, problem)
            : (reader, null);
    }

    /// <summary>As the page gets it, in camel case.</summary>
    public static async Task<object> OfAsync(ReaderInfo reader, IGrainFactory grains, TimeProvider time)
    {
        var campaign = (await grains.GetCampaignGrain(reader.Campaign).GetAsync())!;
        return new
        {
            Reader = new
            {
                Uuid = reader.Id,
                Id = ReaderRules.PublicId(reader.Id),
                reader.Name,
                reader.Tally,
                ReaderRules.Restrict(reader, campaign.Doors).ReadableMetadata,
                reader.Gate,
                Direction = Names.Of(reader.Direction),
                ValidityStart = Times.Format(reader.ValidityStart),
                ValidityEnd = Times.Format(reader.ValidityEnd),
            },
            Campaign = new { campaign.Slug, campaign.Name },
            Keys = JwkSet.Of(campaign.Keys),
            Now = Times.ToSeconds(time.GetUtcNow()),
        };
    }
}

/// <summary>One synchronisation of a page, however it came: hands in its scans and lists what others saw.</summary>
internal sealed class TallySync(IGrainFactory grains, TimeProvider time) : IDisposable
{
    private const int ScansPerCall = 1_000;

    /// <summary>The scans of one certificate are stored one after the other: on a slow disk a thousand commits outlast the deadline.</summary>
    private const int ScansPerCertificate = 100;

    /// <summary>Together shorter than the page waits, so that it hears of a failure.</summary>
    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(10);

    private static readonly MemoryCacheEntryOptions s_authorization = new()
    {
        AbsoluteExpirationRelativeToNow = TimeSpan.FromSeconds(5),
        Size = 1,
    };

    private readonly MemoryCache _authorized = new(new MemoryCacheOptions { SizeLimit = 100_000 });

    public void Dispose() => _authorized.Dispose();

    /// <summary>Decides whether a reader's body is worth reading. Returns null if so, otherwise the refusal.</summary>
    /// <remarks>
    /// A positive answer is cached to save a grain call per scan. <see cref="RunAsync"/> checks the reader again.
    /// </remarks>
    public async ValueTask<Problem?> AuthorizeAsync(Guid readerId, CancellationToken cancellationToken)
    {
        if (_authorized.TryGetValue(readerId, out _))
        {
            return null;
        }

        var grain = grains.GetReaderGrain(readerId);
        var reader = await Retry.UntilAnsweredAsync(_ => grain.GetAsync(), Deadline, time, cancellationToken);
        var problem = TallyProblems.Of(ReaderRules.MayTally(reader, time.GetUtcNow()));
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
        for (var rest = request.Scans; ; )
        {
            // parts of one post are parts of one synchronisation; the last one asks for the list
            var part = FirstPart(rest);
            rest = rest[part.Length..];
            var list = rest.IsEmpty && request.Limit > 0 ? new ListEvents(request.After, request.Limit) : null;
            var command = new SyncScans(
                part,
                request.ReaderNow,
                request.More || !rest.IsEmpty,
                list,
                request.Unsent + rest.Length,
                request.Relayed
            );
            var outcome = await SyncAsync(reader, command, cancellationToken);
            results.AddRange(outcome.Results);
            if (!rest.IsEmpty && outcome.Status == ReaderStatus.Usable)
            {
                continue;
            }

            if (request.NumericCursor && results.Any(static result => result.Outcome == ScanOutcome.Unconfirmed))
            {
                // an existing client takes a good answer for "all is stored"
                throw new IOException("Not every scan could be stored.");
            }

            return outcome with
            {
                Results = results.DrainToImmutable(),
            };
        }
    }

    /// <summary>As many of the first scans as one call decides in time.</summary>
    internal static ImmutableArray<ScanReport> FirstPart(ImmutableArray<ScanReport> scans)
    {
        if (scans.Length <= ScansPerCertificate)
        {
            return scans;
        }

        var counts = new Dictionary<Guid, int>();
        return
        [
            .. scans
                .Take(ScansPerCall)
                .TakeWhile(scan =>
                    (counts[scan.CertificateId] = counts.GetValueOrDefault(scan.CertificateId) + 1)
                    <= ScansPerCertificate
                ),
        ];
    }

    /// <summary>
    /// Asks a second time when a certificate was too slow: a silo that has just started can take longer over its first scans than a
    /// reader's grain waits for them.
    /// </summary>
    private async Task<SyncOutcome> SyncAsync(
        IReaderGrain reader,
        SyncScans command,
        CancellationToken cancellationToken
    )
    {
        var began = time.GetTimestamp();
        var outcome = await AskAsync();
        return
            outcome.Results.Any(static result => result.Outcome == ScanOutcome.Unconfirmed)
            && time.GetElapsedTime(began) < Deadline / 2
            ? await AskAsync()
            : outcome;

        Task<SyncOutcome> AskAsync() =>
            Retry.UntilAnsweredAsync(
                _ => reader.SyncAsync(command),
                Deadline - time.GetElapsedTime(began),
                time,
                cancellationToken
            );
    }
}
