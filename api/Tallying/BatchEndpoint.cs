using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Tallying;

/// <summary>The endpoint that creates certificates in bulk.</summary>
internal static class BatchEndpoint
{
    private const int MaxBytes = 256 << 20;

    /// <summary>Long enough to save 100,000 certificates, while still ending stalled requests.</summary>
    private static readonly TimeSpan s_timeout = BodyTimeouts.MaxTimeout;

    public static void MapBatch(this IEndpointRouteBuilder app) =>
        app.MapPost("/api/campaigns/{slug}/certificates", CreateAsync)
            .RequireScope(Scopes.TallyWrite)
            .WithMetadata(new RequestSizeLimitAttribute(MaxBytes))
            .WithStreamedBody()
            .WithExample(
                """[{"uuid":"1b4e28ba-2fa1-4d2e-883f-b9a761bde3fb","data":{"name":"Ada"},"metadata":{"seat":"A2"}}]"""
            )
            .WithTags("Certificates")
            .WithName("createCertificates")
            .WithSummary("Creates up to 100,000 certificates from a JSON array, newline-delimited JSON or CSV.")
            .WithDescription("Rows that include a uuid are idempotent, so they can be retried safely.")
            .Produces<BatchReport>()
            .ProducesProblem(StatusCodes.Status404NotFound);

    private static async Task<BatchReport> CreateAsync(
        HttpContext http,
        Caller caller,
        TallyService tally,
        TimeProvider time,
        string slug
    )
    {
        using var timeout = new CancellationTokenSource(s_timeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, http.RequestAborted);
        try
        {
            var charset = RequestBodies.GetCharset(http);
            http.HoldBodyBytes(Math.Min(http.Request.ContentLength ?? MaxBytes, BatchRow.MaxBytes));
            await using var body = await charset.OpenAsync(http.Request.Body, linked.Token);
            var zone = http.Zone();
            var mediaType = http.Request.ContentType?.Split(';')[0].Trim().ToLowerInvariant();
            var rows = mediaType switch
            {
                "application/json" => new JsonBatchReader(slug, zone, charset).ReadAsync(body, linked.Token),
                "application/x-ndjson" or "application/jsonl" or "application/json-lines" => new JsonBatchReader(
                    slug,
                    zone,
                    charset
                ).ReadLinesAsync(body, linked.Token),
                "text/csv" => new CsvBatchReader(slug, zone, charset).ReadAsync(body, linked.Token),
                _ => throw new ProblemException(
                    Problem.UnsupportedType,
                    "The content type must be application/json, application/x-ndjson or text/csv."
                ),
            };
            var report = await tally.ImportAsync(caller, slug, rows, linked.Token);
            if (report is { Saved: 0, Refused: [{ Code: BatchRow.Malformed } malformed] })
            {
                throw new ProblemException(Problem.Malformed, $"Line {malformed.Line}: {malformed.Reason}");
            }

            return report;
        }
        catch (OperationCanceledException) when (timeout.IsCancellationRequested)
        {
            throw new ProblemException(Problem.RequestTimeout);
        }
    }
}

/// <summary>
/// Saves the rows of a batch with bounded concurrency. Only each row's line number, UUID and QR code URL are kept
/// in memory.
/// </summary>
internal sealed class BatchImport(IGrainFactory grains, CertificateLinks links, Caller caller)
{
    private const int MaxRows = 100_000;
    private const int MaxConcurrency = 64;
    private const int MaxRefused = 1_000;

    private readonly Lock _lock = new();
    private readonly List<SavedLine> _saved = [];
    private readonly List<RefusedLine> _refused = [];
    private int _refusedCount;
    private bool _complete = true;

    /// <summary>Saves all rows. A storage failure aborts the import. Rows with a UUID are safe to retry.</summary>
    public async Task<BatchReport> RunAsync(IAsyncEnumerable<BatchRow> rows, CancellationToken cancellationToken)
    {
        await FanOut.ForEachByKeyAsync(
            FilterValidRowsAsync(rows, cancellationToken),
            row => row.Id,
            MaxConcurrency,
            SaveAsync,
            cancellationToken
        );
        var lastLines = _saved
            .GroupBy(line => line.Uuid)
            .ToDictionary(group => group.Key, group => group.Max(line => line.Line));
        var ordered = _saved.OrderBy(line => line.Line).ToList();
        var current = ordered.Where(line => line.Line == lastLines[line.Uuid]);
        var replaced = ordered.Where(line => line.Line != lastLines[line.Uuid]);
        return new BatchReport(
            lastLines.Count,
            _refusedCount,
            _complete,
            [.. current],
            [.. _refused.OrderBy(line => line.Line)],
            [.. replaced.Select(line => new ReplacedLine(line.Line, line.Uuid, lastLines[line.Uuid]))]
        );
    }

    private async IAsyncEnumerable<BatchRow> FilterValidRowsAsync(
        IAsyncEnumerable<BatchRow> rows,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var count = 0;
        await foreach (var row in rows.WithCancellation(cancellationToken))
        {
            count++;
            if (count > MaxRows)
            {
                Reject(
                    new RefusedLine(
                        row.Line,
                        "too_many",
                        $"The batch has more than {MaxRows} rows. This row and the following rows were not read."
                    ),
                    isComplete: false
                );
                yield break;
            }

            if (row.Error is { } error)
            {
                Reject(new RefusedLine(row.Line, row.Code, error), isComplete: row.Code != BatchRow.Malformed);
                continue;
            }

            yield return row;
        }
    }

    private async Task SaveAsync(BatchRow row)
    {
        var outcome = await grains.GetCertificateGrain(row.Id).SaveAsync(row.Command!);
        if (TallyProblems.FromStatus(outcome.Status) is { } problem)
        {
            Reject(new RefusedLine(row.Line, problem.Code, problem.Title), isComplete: true);
            return;
        }

        var link = await links.CreateAsync(caller, row.Command!.Campaign, row.Id);
        lock (_lock)
        {
            _saved.Add(new SavedLine(row.Line, row.Id, link.QrCodeUrl));
        }
    }

    private void Reject(RefusedLine line, bool isComplete)
    {
        lock (_lock)
        {
            _refusedCount++;
            _complete &= isComplete;
            if (_refused.Count < MaxRefused)
            {
                _refused.Add(line);
            }
        }
    }
}

/// <summary>The result of a batch import.</summary>
/// <param name="Saved">The number of certificates saved.</param>
/// <param name="RefusedCount">The number of rows rejected.</param>
/// <param name="Complete">Whether the whole body was read. False if it was malformed or had too many rows.</param>
/// <param name="Certificates">The saved rows, in line order.</param>
/// <param name="Refused">Up to 1,000 rejected rows, in line order.</param>
/// <param name="Replaced">The rows that were overwritten by a later row with the same UUID.</param>
public sealed record BatchReport(
    int Saved,
    int RefusedCount,
    bool Complete,
    IReadOnlyList<SavedLine> Certificates,
    IReadOnlyList<RefusedLine> Refused,
    IReadOnlyList<ReplacedLine> Replaced
);

/// <summary>A row that was overwritten by a later row with the same UUID.</summary>
/// <param name="ByLine">The line number of the last row with this UUID.</param>
public sealed record ReplacedLine(int Line, Guid Uuid, int ByLine);

/// <summary>A row that was saved.</summary>
/// <param name="Line">The one-based line number, or the one-based index in a JSON array.</param>
/// <param name="QrcodeUrl">The URL of the QR code image. It requires no token.</param>
public sealed record SavedLine(int Line, Guid Uuid, string QrcodeUrl);

/// <summary>A row that was rejected.</summary>
/// <param name="Line">The one-based line number, or the one-based index in a JSON array.</param>
/// <param name="Code">The machine-readable error code.</param>
/// <param name="Reason">The error message.</param>
public sealed record RefusedLine(int Line, string Code, string Reason);
