using System.Collections.Concurrent;
using Actors.Api.Tallying;
using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Permits;

/// <summary>
/// The endpoints that read and write dossiers. They let API clients supply dossiers without a source.
/// </summary>
internal static class DossierEndpoints
{
    private const int MaxDossierBytes = 64 << 20;
    private const long MaxImportBytes = 8L << 30;
    private const int MaxReportedLines = 1_000;
    private const int MaxKeysCheckedForRepeats = 1_000_000;
    private const int DefaultPageSize = 100;
    private const int MaxPageSize = 1_000;

    private const string Example = """
        {"ds_key":"123-456789","metadata":{"state":"closed","procedure_id":123,
        "group":{"id":"75","label":"Paris","type":"autorisation"},
        "created_at":1767261600000,"initiated_at":1767261600000,"received_at":1767348000000,
        "processed_at":1767693600000,"updated_at":1767693600000,"instructors_history":["agent@direccte.gouv.fr"]},
        "ds_data":{"id":456789,"etablissement":{"siret":"12345678900011"},
        "champs":[{"value":"Ada","type_de_champ":{"libelle":"Prénom"}},
        {"value":"Lovelace","type_de_champ":{"libelle":"Nom"}},
        {"value":"1990-12-10","type_de_champ":{"libelle":"Date de naissance"}},
        {"value":"Britannique","type_de_champ":{"libelle":"Nationalité"}}],
        "champs_private":[{"value":"2026-01-15","type_de_champ":{"libelle":"Date de début APT"}},
        {"value":"2026-07-14","type_de_champ":{"libelle":"Date de fin APT"}}],
        "commentaires":[],"instructeurs":["agent@direccte.gouv.fr"],"email":"ada@example.org","archived":false}}
        """;

    public static void MapDossiers(this IEndpointRouteBuilder app)
    {
        var dossiers = app.MapGroup("/api/dossiers");
        dossiers
            .MapPut("{key}", PutAsync)
            .RequireScope(PermitScopes.Write)
            .WithMetadata(new RequestSizeLimitAttribute(MaxDossierBytes))
            .WithExample(Example)
            .WithName("putDossier")
            .WithSummary(
                "Creates or updates a dossier from a record in the Kinto format. "
                    + "Missing or invalid data is reported in 'faults'. The request is idempotent. "
                    + "A dossier that was erased or has expired is rejected with `dossier_erased` or `dossier_expired`."
            )
            .Produces<SavedDossierResponse>()
            .ProducesProblem(StatusCodes.Status400BadRequest)
            .ProducesProblem(StatusCodes.Status409Conflict);
        dossiers
            .MapGet("{key}", GetAsync)
            .RequireScope(PermitScopes.Read)
            .WithName("getDossier")
            .WithSummary("Returns a dossier and its alerts.")
            .Produces<DossierResponse>()
            .ProducesProblem(StatusCodes.Status404NotFound);
        dossiers
            .MapDelete("{key}", DeleteAsync)
            .RequireScope(PermitScopes.Write)
            .WithName("deleteDossier")
            .WithSummary(
                "Deletes a dossier, its alerts and its permit, and soon afterwards its copies in emails, webhook "
                    + "deliveries and reports. Unlike an erased dossier, it can be stored again."
            )
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status404NotFound);
        dossiers
            .MapGet("", ListFaultyAsync)
            .RequireScope(PermitScopes.Read)
            .WithName("listFaultyDossiers")
            .WithSummary("Lists dossiers that have missing or invalid data.")
            .Produces<FaultyDossierPage>();
        dossiers
            .MapGet("problems", SearchFaultyAsync)
            .RequireScope(PermitScopes.Read)
            .WithName("searchFaultyDossiers")
            .ProducesProblem(StatusCodes.Status400BadRequest)
            .WithSummary(
                "Searches the dossiers that have missing or invalid data, by dossier key or department. Sort by "
                    + "`dossier`, `group` or `savedAt`."
            );
        dossiers
            .MapPost("{key}/certificate", IssuePermitAsync)
            .RequireScope(PermitScopes.Write)
            .RequireScope(TallyScopes.Write)
            .WithName("issuePermit")
            .WithExample("""{"campaign":"permits"}""")
            .WithSummary(
                "Issues the permit as a signed QR code that a campaign's readers can verify offline. "
                    + "The QR code is revoked if the permit is withdrawn."
            )
            .Produces<IssuedPermitResponse>()
            .ProducesProblem(StatusCodes.Status400BadRequest)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .ProducesProblem(StatusCodes.Status409Conflict);
        dossiers
            .MapPost("import", ImportAsync)
            .RequireScope(PermitScopes.Write)
            .WithMetadata(new RequestSizeLimitAttribute(MaxImportBytes))
            .WithStreamedBody()
            .WithExample(Example.ReplaceLineEndings(""))
            .WithName("importDossiers")
            .WithSummary(
                "Imports dossiers from NDJSON, one per line. Invalid lines are skipped and reported by line number. "
                    + "The request is idempotent."
            )
            .Produces<ImportReport>()
            .ProducesProblem(StatusCodes.Status408RequestTimeout);
    }

    private static async Task<SavedDossierResponse> PutAsync(
        HttpContext http,
        Caller caller,
        PermitService permits,
        DossierReader reader,
        DossierSourceStore source,
        string key
    )
    {
        var mapping = await source.ReadMappingAsync(http.RequestAborted);
        var dossier = await RequestBodies.ReadAsync(http, MaxDossierBytes, body =>
        {
            try
            {
                if (!RequestBodies.GetCharset(http).TryConvertBody(body, out var utf8))
                {
                    throw new ProblemException(Problem.Malformed, Charset.UnreadableMessage);
                }

                using var document = JsonDocument.Parse(utf8);
                var (parsed, problem) = reader.Read(document.RootElement, mapping);
                if (parsed is null)
                {
                    throw new ProblemException(Problem.Invalid, problem);
                }

                if (parsed.Key != key)
                {
                    throw new ProblemException(
                        Problem.Invalid,
                        Translatable("ds_key is {bodyKey}, but the URL has {urlKey}.", parsed.Key, key)
                    );
                }

                return parsed;
            }
            catch (JsonException)
            {
                throw new ProblemException(Problem.Malformed, Translatable("The body is not valid JSON."));
            }
        });
        var status = await permits.SaveDossierAsync(caller, dossier, isBulk: false);
        var refusal = status switch
        {
            SaveDossierStatus.Outdated => PermitProblems.DossierOutdated,
            SaveDossierStatus.Erased => PermitProblems.DossierErased,
            SaveDossierStatus.Expired => PermitProblems.DossierExpired,
            _ => null,
        };
        if (refusal is not null)
        {
            throw new ProblemException(refusal);
        }

        var faults = DossierFaultTexts.Translate(dossier.Faults, http.GetStaffLanguage());
        return new SavedDossierResponse(status is SaveDossierStatus.Saved, faults);
    }

    private static async Task<DossierResponse> GetAsync(
        HttpContext http,
        Caller caller,
        PermitService permits,
        DossierLinkProvider linkProvider,
        string key
    )
    {
        var dossier = await permits.GetDossierAsync(caller, key);
        return DossierResponse.From(dossier, await linkProvider.GetAsync(http.RequestAborted), http.GetStaffLanguage());
    }

    private static async Task<IResult> DeleteAsync(Caller caller, PermitService permits, string key)
    {
        await permits.DeleteDossierAsync(caller, key);
        return Results.NoContent();
    }

    private static async Task<FaultyDossierPage> ListFaultyAsync(
        HttpContext http,
        Caller caller,
        PermitService permits,
        string? after,
        CancellationToken cancellationToken,
        int limit = DefaultPageSize,
        bool faulty = true
    )
    {
        if (!faulty)
        {
            throw new ProblemException(
                Problem.Invalid,
                Translatable("Only dossiers with faults can be listed. Use faulty=true.")
            );
        }

        limit = Math.Clamp(limit, 1, MaxPageSize);
        var page = await permits.ListFaultyAsync(caller, after, limit, cancellationToken);
        var language = http.GetStaffLanguage();
        return new FaultyDossierPage(
            [.. page.Select(dossier => TranslateFaults(dossier, language))],
            page.Length < limit ? null : page[^1].Key
        );
    }

    private static async Task<ListPage<FaultyDossier>> SearchFaultyAsync(
        HttpContext http,
        Caller caller,
        PermitService permits,
        [AsParameters] ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var language = http.GetStaffLanguage();
        var page = await permits.SearchFaultyAsync(caller, query, cancellationToken);
        return page.Select(dossier => TranslateFaults(dossier, language));
    }

    private static FaultyDossier TranslateFaults(FaultyDossier dossier, Language language) =>
        dossier with
        {
            Faults = DossierFaultTexts.Translate(dossier.Faults, language),
        };

    private static async Task<IssuedPermitResponse> IssuePermitAsync(
        Caller caller,
        PermitService permits,
        string key,
        IssuePermitRequest body
    )
    {
        var (id, link) = await permits.IssueAsync(caller, key, body.Campaign);
        return new IssuedPermitResponse(id, link.QrCodeUrl);
    }

    private static Task<ImportReport> ImportAsync(
        HttpContext http,
        Caller caller,
        PermitService permits,
        DossierReader reader,
        DossierSourceStore source
    ) => permits.ImportAsync(caller, () => ImportLinesAsync(http, caller, permits, reader, source));

    /// <summary>
    /// Imports one dossier per line of the request body. The body is streamed, so a large import needs little memory.
    /// </summary>
    private static async Task<ImportReport> ImportLinesAsync(
        HttpContext http,
        Caller caller,
        PermitService permits,
        DossierReader reader,
        DossierSourceStore source
    )
    {
        var mapping = await source.ReadMappingAsync(http.RequestAborted);

        // The reasons for rejecting lines are error messages. Like other API errors, they default to English.
        var language = http.FindRequestedLanguage(PermitLanguage.TranslationArea) ?? Language.English;
        var counts = new ConcurrentDictionary<SaveDossierStatus, long>();
        var refused = new List<RejectedImportLine>();
        var refusedCount = 0L;
        var firstLineByKey = new Dictionary<string, int>();
        var repeated = new List<RepeatedImportLine>();
        await FanOut.ForEachByKeyAsync(
            ReadAsync(),
            dossier => dossier.Key,
            FanOut.DefaultLimit,
            async dossier =>
                counts.AddOrUpdate(await permits.SaveDossierAsync(caller, dossier, isBulk: true), 1, (_, count) =>
                    count + 1
                ),
            http.RequestAborted
        );
        return new ImportReport(
            Count(SaveDossierStatus.Saved),
            Count(SaveDossierStatus.Unchanged),
            Count(SaveDossierStatus.Outdated),
            refusedCount,
            refused,
            repeated,
            Count(SaveDossierStatus.Erased),
            Count(SaveDossierStatus.Expired)
        );

        long Count(SaveDossierStatus status) => counts.GetValueOrDefault(status);

        async IAsyncEnumerable<Dossier> ReadAsync()
        {
            var charset = RequestBodies.GetCharset(http);
            await using var body = await charset.OpenAsync(http.Request.Body, http.RequestAborted);
            await foreach (
                var line in LineReader.ReadAsync(body, MaxDossierBytes, http.HoldBodyBytes, http.RequestAborted)
            )
            {
                var (record, problem) = line.IsTooLong
                    ? (null, Translatable("The line is longer than {size} MiB.", MaxDossierBytes >> 20))
                    : ParseImportLine(line.Text, charset, reader, mapping);
                if (record is null)
                {
                    refusedCount++;
                    if (refusedCount <= MaxReportedLines)
                    {
                        refused.Add(new RejectedImportLine(line.Number, language.Translate(problem!)));
                    }

                    continue;
                }

                var tracksDuplicates =
                    firstLineByKey.Count < MaxKeysCheckedForRepeats && repeated.Count < MaxReportedLines;
                if (tracksDuplicates && !firstLineByKey.TryAdd(record.Key, line.Number))
                {
                    repeated.Add(new RepeatedImportLine(line.Number, record.Key, firstLineByKey[record.Key]));
                }

                yield return record;
            }
        }
    }

    private static (Dossier? Record, LocalizableText? Problem) ParseImportLine(
        ReadOnlyMemory<byte> line,
        Charset charset,
        DossierReader reader,
        DossierMapping mapping
    )
    {
        if (!charset.TryConvertToUtf8(line, out var utf8))
        {
            return (null, Charset.UnreadableMessage);
        }

        try
        {
            using var document = JsonDocument.Parse(utf8);
            return reader.Read(document.RootElement, mapping);
        }
        catch (JsonException)
        {
            return (null, Translatable("The line is not a valid JSON object."));
        }
    }
}

/// <summary>The result of saving a dossier.</summary>
/// <param name="Changed">False if an identical version was already stored.</param>
/// <param name="Faults">Descriptions of missing or invalid data, in the language of the request.</param>
internal sealed record SavedDossierResponse(bool Changed, ImmutableArray<string> Faults);

/// <summary>A stored dossier and its alerts.</summary>
/// <param name="Dossier">The dossier's key.</param>
/// <param name="Url">The dossier's URL in démarche numérique.</param>
/// <param name="Record">The dossier's data.</param>
/// <param name="Alerts">The open and closed alerts.</param>
/// <param name="SavedAt">When the dossier's data last changed.</param>
/// <param name="NextLook">
/// When the dossier's alerts will next be re-evaluated, or null if no evaluation is scheduled.
/// </param>
/// <param name="Certificate">The UUID of the certificate (QR code) issued for the permit, or null.</param>
internal sealed record DossierResponse(
    string Dossier,
    string Url,
    Dossier Record,
    IReadOnlyList<AlertResponse> Alerts,
    DateTimeOffset SavedAt,
    DateTimeOffset? NextLook,
    Guid? Certificate
)
{
    public static DossierResponse From(DossierInfo info, DossierLinks links, Language language) =>
        new(
            info.Record.Key,
            links.GetUrl(info.Record.Key),
            info.Record with
            {
                Faults = DossierFaultTexts.Translate(info.Record.Faults, language),
            },
            [.. info.Alerts.Select(alert => AlertResponse.From(alert, links, language))],
            info.SavedAt,
            info.NextLook,
            info.Certificate?.Id
        );
}

/// <summary>A page of dossiers with missing or invalid data, ordered by key.</summary>
/// <param name="Cursor">The value to pass as <c>after</c> for the next page, or null on the last page.</param>
internal sealed record FaultyDossierPage(ImmutableArray<FaultyDossier> Items, string? Cursor);

/// <summary>A request to issue a permit as a QR code.</summary>
/// <param name="Campaign">The slug of the campaign whose readers verify the code.</param>
internal sealed record IssuePermitRequest(string Campaign);

/// <summary>A permit that was issued as a QR code.</summary>
/// <param name="Uuid">The certificate's UUID.</param>
/// <param name="QrcodeUrl">The URL of the QR code image.</param>
internal sealed record IssuedPermitResponse(Guid Uuid, string QrcodeUrl);
