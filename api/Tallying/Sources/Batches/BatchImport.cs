using System.Runtime.CompilerServices;
using Actors.Api.Importing;

namespace Actors.Api.Tallying.Sources;

/// <summary>
/// Saves a batch of certificates in parts, while it is being read. To limit memory use, it keeps only the line number,
/// UUID and QR code URL of each saved row.
/// </summary>
/// <param name="language">The language of the errors in the report.</param>
internal sealed class BatchImport(
    Tickets tickets,
    CertificateSecrets secrets,
    CertificateLinks links,
    Caller caller,
    string campaign,
    Language language
)
{
    private const int MaxRows = 100_000;
    private const int FirstPartSize = 64;
    private const int MaxReportedRejections = 1_000;

    private readonly List<(int Line, NewTicket Ticket)> _pending = [];
    private readonly List<SavedLine> _savedRows = [];
    private readonly List<RefusedLine> _rejectedRows = [];
    private int _rejectedCount;
    private bool _wasWholeBodyRead = true;

    public bool HasSavedGuessableBarcodes { get; private set; }

    /// <summary>Saves all rows. Rows that specify a UUID can be sent again without creating duplicates.</summary>
    /// <exception cref="BulkWriteInterruptedException">An outage has stopped the batch.</exception>
    public Task<BatchReport> RunAsync(
        BulkWriteSize writeSize,
        IAsyncEnumerable<BatchRow> rows,
        CancellationToken cancellationToken
    ) => BulkWrite.RunAsync(writeSize, MaxRows, progress: null, bulk => SaveAsync(bulk, rows, cancellationToken));

    private async Task<BatchReport> SaveAsync(
        BulkWrite bulk,
        IAsyncEnumerable<BatchRow> rows,
        CancellationToken cancellationToken
    )
    {
        var pendingLength = 0;
        await foreach (var row in FilterValidRowsAsync(rows, cancellationToken))
        {
            var ticket = new NewTicket(row.Id, await row.Body!.ToEditAsync(campaign, secrets));
            _pending.Add((row.Line, ticket));
            pendingLength += ticket.GetTextLength();

            // The parts double in size, because the number of rows is not known in advance.
            var partSize = Math.Clamp(bulk.Saved, FirstPartSize, bulk.BatchSize);
            if (_pending.Count >= partSize || pendingLength >= Tickets.MaxTextLengthPerCall)
            {
                await SavePendingAsync(bulk, cancellationToken);
                pendingLength = 0;
            }
        }

        await SavePendingAsync(bulk, cancellationToken);
        var lastLines = _savedRows
            .GroupBy(line => line.Id)
            .ToDictionary(group => group.Key, group => group.Max(line => line.Line));
        var current = _savedRows.Where(line => line.Line == lastLines[line.Id]);
        var replaced = _savedRows.Where(line => line.Line != lastLines[line.Id]);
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
                var refused = new RefusedLine(row.Line, row.ErrorCode, language.TranslatePlain(error));
                Reject(refused, isComplete: row.ErrorCode != BatchRow.MalformedErrorCode);
                continue;
            }

            yield return row;
        }
    }

    private async Task SavePendingAsync(BulkWrite bulk, CancellationToken cancellationToken)
    {
        ActorContext.SetOperation(ParentOperation.Import);
        var outcomes = await tickets.IssueAsync(campaign, _pending.ConvertAll(row => row.Ticket), cancellationToken);
        foreach (var (row, outcome) in _pending.Zip(outcomes))
        {
            if (TallyProblems.FromOutcome(outcome) is { } problem)
            {
                Reject(
                    new RefusedLine(row.Line, problem.Code, language.TranslatePlain(problem.Title)),
                    isComplete: true
                );
                continue;
            }

            var saved = outcome.Certificate!;
            var url = await links.CreateQrCodeUrlAsync(caller, saved.Campaign, saved.Id);
            _savedRows.Add(new SavedLine(row.Line, saved.Id, url, saved.Barcodes?.Length));
            HasSavedGuessableBarcodes |= BarcodeHints.HasGuessable(saved);
            bulk.ReportSaved(1);
        }

        _pending.Clear();
    }

    private void Reject(RefusedLine line, bool isComplete)
    {
        _rejectedCount++;
        _wasWholeBodyRead &= isComplete;
        if (_rejectedRows.Count < MaxReportedRejections)
        {
            _rejectedRows.Add(line);
        }
    }
}
