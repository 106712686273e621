using System.Runtime.CompilerServices;
using Actors.Api.Importing;

namespace Actors.Api.Tallying;

/// <summary>
/// Saves a batch of certificates, with up to 64 saves in parallel. To limit memory use, it keeps only the line number,
/// UUID and QR code URL of each saved row.
/// </summary>
/// <param name="language">The language of the errors in the report.</param>
internal sealed class BatchImport(
    IGrainFactory grains,
    CertificateSecrets secrets,
    CertificateLinks links,
    Caller caller,
    Language language
)
{
    private const int MaxRows = 100_000;
    private const int MaxConcurrency = 64;
    private const int MaxReportedRejections = 1_000;

    private readonly Lock _lock = new();
    private readonly List<SavedLine> _savedRows = [];
    private readonly List<RefusedLine> _rejectedRows = [];
    private int _rejectedCount;
    private bool _wasWholeBodyRead = true;

    public bool HasSavedGuessableBarcodes { get; private set; }

    /// <summary>The number of rows that are known to be saved. After a failure, others may be saved too.</summary>
    public int SavedRowCount
    {
        get
        {
            lock (_lock)
            {
                return _savedRows.Count;
            }
        }
    }

    /// <summary>
    /// Saves all rows, and stops if storage fails. Rows that specify a UUID can be sent again without creating
    /// duplicates.
    /// </summary>
    public async Task<BatchReport> RunAsync(IAsyncEnumerable<BatchRow> rows, CancellationToken cancellationToken)
    {
        await FanOut.ForEachByKeyAsync(
            FilterValidRowsAsync(rows, cancellationToken),
            row => row.Id,
            MaxConcurrency,
            SaveAsync,
            cancellationToken
        );
        var lastLines = _savedRows
            .GroupBy(line => line.Id)
            .ToDictionary(group => group.Key, group => group.Max(line => line.Line));
        var ordered = _savedRows.OrderBy(line => line.Line).ToList();
        var current = ordered.Where(line => line.Line == lastLines[line.Id]);
        var replaced = ordered.Where(line => line.Line != lastLines[line.Id]);
        return new BatchReport(
            lastLines.Count,
            _rejectedCount,
            _wasWholeBodyRead,
            [.. current],
            [.. _rejectedRows.OrderBy(line => line.Line)],
            [.. replaced.Select(line => new ReplacedLine(line.Line, line.Id, lastLines[line.Id]))]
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
                var reason = language.L(
                    "The batch has more than {max} rows. This row and the following rows were not read.",
                    MaxRows
                );
                Reject(new RefusedLine(row.Line, "too_many", reason), isComplete: false);
                yield break;
            }

            if (row.Error is { } error)
            {
                var refused = new RefusedLine(row.Line, row.ErrorCode, language.Translate(error));
                Reject(refused, isComplete: row.ErrorCode != BatchRow.MalformedErrorCode);
                continue;
            }

            yield return row;
        }
    }

    private async Task SaveAsync(BatchRow row)
    {
        var (campaign, body, expected) = row.Request!;
        var command = await body.ToCommandAsync(campaign, secrets, expected);
        CampaignHint.Set(row.Id, command.Campaign);
        var outcome = await grains.GetCertificateGrain(row.Id).SaveAsync(command with { IsImport = true });
        if (TallyProblems.FromOutcome(outcome) is { } problem)
        {
            Reject(new RefusedLine(row.Line, problem.Code, language.Translate(problem.Title)), isComplete: true);
            return;
        }

        var saved = outcome.Certificate!;
        var link = await links.CreateAsync(caller, campaign, row.Id);
        lock (_lock)
        {
            _savedRows.Add(new SavedLine(row.Line, row.Id, link.QrCodeUrl, saved.Barcodes?.Length));
            HasSavedGuessableBarcodes |= BarcodeHints.HasGuessable(saved);
        }
    }

    private void Reject(RefusedLine line, bool isComplete)
    {
        lock (_lock)
        {
            _rejectedCount++;
            _wasWholeBodyRead &= isComplete;
            if (_rejectedRows.Count < MaxReportedRejections)
            {
                _rejectedRows.Add(line);
            }
        }
    }
}
