using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.WebUtilities;

namespace Actors.Api.Tallying.Sources;

/// <summary>The endpoint that creates certificates in bulk.</summary>
internal static class BatchEndpoint
{
    private const int MaxBodyBytes = 256 << 20;

    /// <summary>The request timeout. It is long enough to save 100,000 certificates.</summary>
    private static readonly TimeSpan s_timeout = BodyTimeouts.MaxTimeout;

    public static void MapCertificateBatch(this IEndpointRouteBuilder app) =>
        app.MapPost("/api/campaigns/{slug}/certificates/batch", CreateAsync)
            .RequireCampaignScope(TallyScopes.Write)
            .WithMetadata(new RequestSizeLimitAttribute(MaxBodyBytes))
            .WithStreamedBody()
            .ReadsBody(typeof(BatchCertificate[]), "application/json")
            .ReadsFile("application/x-ndjson", "text/csv")
            .WithExample(
                """[{"id":"1b4e28ba-2fa1-4d2e-883f-b9a761bde3fb","data":{"name":"Ada"},"metadata":{"seat":"A2"}}]"""
            )
            .WithTags("Certificates")
            .WithName("createCertificates")
            .WithAuditAction(TallyAudit.ImportPeople)
            .WithSummary("Creates up to 100,000 certificates from a JSON array, newline-delimited JSON or CSV.")
            .WithDescription(
                "A row that includes an `id` creates or updates that certificate, so it is safe to send again. "
                    + "The other rows are safe to send again with the same `Idempotency-Key` header. In "
                    + "CSV, a cell in the column `barcodes` holds one barcode or a JSON array of barcodes. An update "
                    + "replaces `data`, `metadata` and the validity, even if the row omits them. A row that has "
                    + "an unknown property is refused."
            )
            .ProducesProblem(StatusCodes.Status409Conflict);

    private static async Task<BatchReport> CreateAsync(
        HttpContext http,
        Caller caller,
        BatchService batches,
        EntryRulesLookup rules,
        TimeProvider time,
        string slug,
        [FromHeader(Name = "Idempotency-Key")] string? idempotencyKey
    )
    {
        using var timeout = new CancellationTokenSource(s_timeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, http.RequestAborted);
        try
        {
            http.HoldBodyBytes(Math.Min(http.Request.ContentLength ?? MaxBodyBytes, BatchRow.MaxBytes));
            var zone = await rules.GetTimeZoneAsync(slug);
            var mediaType = http.Request.ContentType?.Split(';')[0].Trim().ToLowerInvariant();
            var csv = mediaType is "text/csv" ? await ReceiveCsvAsync(http, linked.Token) : null;
            var body = csv?.ReadAsUtf8() ?? RequestBodies.OpenJson(http);
            var rows = mediaType switch
            {
                "application/json" => new JsonBatchReader(zone).ReadArrayAsync(body, linked.Token),
                "application/x-ndjson" or "application/jsonl" or "application/json-lines" => new JsonBatchReader(
                    zone
                ).ReadLinesAsync(body, linked.Token),
                "text/csv" => new CsvBatchReader(zone).ReadAsync(body, linked.Token),
                _ => throw new ProblemException(
                    Problem.UnsupportedType,
                    Translatable("The content type must be application/json, application/x-ndjson or text/csv.")
                ),
            };
            var language = http.GetApiLanguage(area: null);
            var report = await batches.ImportAsync(caller, slug, rows, idempotencyKey ?? "", language, linked.Token);
            if (report is { Saved: 0, Refused: [{ Code: BatchRow.MalformedErrorCode } malformed] })
            {
                throw ProblemException.ForField(
                    ProblemException.WholeBody,
                    Translatable("Line {line}: {reason}", malformed.Line, malformed.Reason),
                    Problem.Malformed
                );
            }

            return csv is { IsGuessed: true } ? report with { GuessedCharset = csv.Charset.WebName } : report;
        }
        catch (OperationCanceledException) when (timeout.IsCancellationRequested)
        {
            throw new ProblemException(Problem.RequestTimeout);
        }
    }

    /// <summary>Stores the body in a temporary file, because only the whole of it shows its character set.</summary>
    private static async Task<TextFile> ReceiveCsvAsync(HttpContext http, CancellationToken cancellationToken)
    {
        var declared = RequestBodies.GetCharset(http);
        http.Request.EnableBuffering();
        await http.Request.Body.DrainAsync(cancellationToken);
        return await Task.Run(() => TextFile.Open(http.Request.Body, declared), cancellationToken)
            ?? throw ProblemException.ForField(
                ProblemException.WholeBody,
                RequestBodies.WrongCharsetMessage,
                Problem.Malformed
            );
    }
}
