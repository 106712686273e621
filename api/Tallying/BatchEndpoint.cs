using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Tallying;

/// <summary>Many certificates at once.</summary>
internal static class BatchEndpoint
{
    private const int MaxBytes = 256 << 20;

    /// <summary>100,000 certificates take their time; what hangs ends here.</summary>
    private static readonly TimeSpan Timeout = BodyTimes.Most;

    public static void MapBatch(this IEndpointRouteBuilder app) =>
        app.MapPost("/api/campaigns/{slug}/certificates", CreateAsync)
            .RequireScope(Scopes.TallyWrite)
            .WithMetadata(new RequestSizeLimitAttribute(MaxBytes))
            .ExpectLongBodies()
            .WithExample(
                """[{"uuid":"1b4e28ba-2fa1-4d2e-883f-b9a761bde3fb","data":{"name":"Ada"},"metadata":{"seat":"A2"}}]"""
            )
            .WithTags("Certificates")
            .WithName("createCertificates")
            .WithSummary(
                "Makes certificates from a JSON array, JSON lines or CSV, 100,000 at most; a row with a uuid can be repeated."
            )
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
        using var timeout = new CancellationTokenSource(Timeout, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, http.RequestAborted);
        try
        {
            var charset = Bodies.CharsetOf(http);
            http.HoldBodyBytes(Math.Min(http.Request.ContentLength ?? MaxBytes, BatchRow.MaxBytes));
            await using var body = await charset.OpenAsync(http.Request.Body, either.Token);
            var rows = http.Request.ContentType?.Split(';')[0].Trim().ToLowerInvariant() switch
            {
                "application/json" => new JsonRows(slug, http.Zone(), charset).ReadAsync(body, either.Token),
                "application/x-ndjson" or "application/jsonl" or "application/json-lines" => new JsonRows(
                    slug,
                    http.Zone(),
                    charset
                ).ReadLinesAsync(body, either.Token),
                "text/csv" => new CsvRows(slug, http.Zone(), charset).ReadAsync(body, either.Token),
                _ => throw new ProblemException(
                    Problem.UnsupportedType,
                    "A batch is application/json, application/x-ndjson or text/csv."
                ),
            };
            var report = await tally.ImportAsync(caller, slug, rows, either.Token);
            return report is { Saved: 0, Refused: [{ Code: BatchRow.Malformed } broken] }
                ? throw new ProblemException(Problem.Malformed, $"Line {broken.Line}: {broken.Reason}")
                : report;
        }
        catch (OperationCanceledException) when (timeout.IsCancellationRequested)
        {
            throw new ProblemException(Problem.RequestTimeout);
        }
    }
}

/// <summary>Saves the rows of a batch, some at a time; what it keeps of each is its line, uuid and address.</summary>
internal sealed class BatchImport(IGrainFactory grains, CertificateLinks links, Caller caller)
{
    private const int MaxRows = 100_000;
    private const int AtOnce = 64;
    private const int MaxRefused = 1_000;

    private readonly Lock _lock = new();
    private readonly List<SavedLine> _saved = [];
    private readonly List<RefusedLine> _refused = [];
    private int _refusedCount;
    private bool _complete = true;

    /// <summary>Saves all rows; a storage that fails ends it with that failure, and rows with uuids can then be repeated.</summary>
    public async Task<BatchReport> RunAsync(IAsyncEnumerable<BatchRow> rows, CancellationToken cancellationToken)
    {
        await FanOut.InOrderAsync(
            TakeGoodAsync(rows, cancellationToken),
            row => row.Id,
            AtOnce,
            SaveAsync,
            cancellationToken
        );
        var last = _saved
            .GroupBy(line => line.Uuid)
            .ToDictionary(same => same.Key, same => same.Max(line => line.Line));
        var byIsLast = _saved.OrderBy(line => line.Line).ToLookup(line => line.Line == last[line.Uuid]);
        return new BatchReport(
            last.Count,
            _refusedCount,
            _complete,
            [.. byIsLast[true]],
            [.. _refused.OrderBy(line => line.Line)],
            [.. byIsLast[false].Select(line => new ReplacedLine(line.Line, line.Uuid, last[line.Uuid]))]
        );
    }

    private async IAsyncEnumerable<BatchRow> TakeGoodAsync(
        IAsyncEnumerable<BatchRow> rows,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var count = 0;
        await foreach (var row in rows.WithCancellation(cancellationToken))
        {
            if (++count > MaxRows)
            {
                Refuse(
                    new RefusedLine(
                        row.Line,
                        "too_many",
                        $"More than {MaxRows} rows: this one and those after it were not read."
                    ),
                    isComplete: false
                );
                yield break;
            }

            if (row.Wrong is { } wrong)
            {
                Refuse(new RefusedLine(row.Line, row.Code, wrong), isComplete: row.Code != BatchRow.Malformed);
                continue;
            }

            yield return row;
        }
    }

    private async Task SaveAsync(BatchRow row)
    {
        var outcome = await grains.GetCertificateGrain(row.Id).SaveAsync(row.Command!);
        if (TallyProblems.Of(outcome.Status) is { } problem)
        {
            Refuse(new RefusedLine(row.Line, problem.Code, problem.Title), isComplete: true);
            return;
        }

        var link = await links.OfAsync(caller, row.Command!.Campaign, row.Id);
        lock (_lock)
        {
            _saved.Add(new SavedLine(row.Line, row.Id, link.QrCodeUrl));
        }
    }

    private void Refuse(RefusedLine line, bool isComplete)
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

/// <summary>What became of a batch.</summary>
/// <param name="Saved">Certificates saved.</param>
/// <param name="RefusedCount">Lines refused.</param>
/// <param name="Complete">Whether the whole body was read; false when it broke off or was too long.</param>
/// <param name="Certificates">The saved ones by line.</param>
/// <param name="Refused">The refused ones by line, the first 1,000.</param>
/// <param name="Replaced">Lines whose uuid a later line has too; the last one counts.</param>
public sealed record BatchReport(
    int Saved,
    int RefusedCount,
    bool Complete,
    IReadOnlyList<SavedLine> Certificates,
    IReadOnlyList<RefusedLine> Refused,
    IReadOnlyList<ReplacedLine> Replaced
);

/// <summary>A line that the later line <paramref name="ByLine"/> replaced.</summary>
public sealed record ReplacedLine(int Line, Guid Uuid, int ByLine);

/// <summary>A line that was saved.</summary>
/// <param name="Line">The line, or the place in an array, from 1.</param>
/// <param name="QrcodeUrl">The address of its QR code; it needs no token.</param>
public sealed record SavedLine(int Line, Guid Uuid, string QrcodeUrl);

/// <summary>A line that was refused.</summary>
/// <param name="Line">The line, or the place in an array, from 1.</param>
/// <param name="Code">What is wrong, for programs.</param>
/// <param name="Reason">What is wrong, for people.</param>
public sealed record RefusedLine(int Line, string Code, string Reason);
