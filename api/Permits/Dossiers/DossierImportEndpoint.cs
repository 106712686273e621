using System.Collections.Concurrent;
using System.Text.Unicode;
using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Permits;

/// <summary>The endpoint that imports many dossiers from one request.</summary>
internal static class DossierImportEndpoint
{
    private const long MaxImportBytes = 8L << 30;
    private const int MaxReportedLines = 1_000;
    private const int MaxKeysCheckedForRepeats = 1_000_000;

    public static void MapDossierImport(this RouteGroupBuilder dossiers) =>
        dossiers
            .MapPost("import", ImportAsync)
            .RequireScope(PermitScopes.Write)
            .WithMetadata(new RequestSizeLimitAttribute(MaxImportBytes))
            .WithStreamedBody()
            .ReadsFile("application/x-ndjson")
            .WithName("importDossiers")
            .WithAuditAction(PermitAudit.ImportDossiers)
            .WithSummary(
                "Imports dossiers from NDJSON, one per line. Invalid lines are skipped and reported by line number. "
                    + "The request is idempotent."
            );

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
        var language = http.GetApiLanguage(PermitLanguage.TranslationArea);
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
                counts.AddOrUpdate(await permits.SaveImportedDossierAsync(caller, dossier), 1, (_, count) => count + 1),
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
            var body = RequestBodies.OpenJson(http);
            await foreach (
                var line in LineReader.ReadAsync(
                    body,
                    DossierEndpoints.MaxDossierBytes,
                    http.HoldBodyBytes,
                    http.RequestAborted
                )
            )
            {
                var (record, problem) = line.IsTooLong
                    ? (
                        null,
                        Translatable("The line is longer than {size} MiB.", DossierEndpoints.MaxDossierBytes >> 20)
                    )
                    : ParseImportLine(line.Text, reader, mapping);
                if (record is null)
                {
                    refusedCount++;
                    if (refusedCount <= MaxReportedLines)
                    {
                        refused.Add(new RejectedImportLine(line.Number, language.TranslatePlain(problem!)));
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
        DossierReader reader,
        DossierMapping mapping
    )
    {
        if (!Utf8.IsValid(line.Span))
        {
            return (null, RequestBodies.WrongCharsetMessage);
        }

        try
        {
            using var document = JsonDocument.Parse(line);
            return reader.Read(document.RootElement, mapping);
        }
        catch (JsonException)
        {
            return (null, Translatable("The line is not a valid JSON object."));
        }
    }
}
