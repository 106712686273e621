namespace Actors.Privacy;

/// <summary>
/// Carries out erasures. It stores a record's traces, erases the record, erases its copies, and finally has the
/// database files scrubbed. Every step is idempotent, so an interrupted erasure continues in the next run.
/// </summary>
internal sealed partial class ErasureProcessor(
    ErasureStore store,
    ErasureFileWriter fileWriter,
    IEnumerable<IPersonalDataHandler> handlers,
    IEnumerable<ICopyEraser> copyErasers,
    StorageScrubber scrubber,
    SkippedItemTracker skipped,
    TimeProvider time,
    ILogger<ErasureProcessor> logger
)
{
    public const int BatchSize = 100;

    private const int MaxCompletionsPerRun = 10_000;

    /// <summary>After this time, a run starts no more erasures, so that the next can pick up new requests.</summary>
    private static readonly TimeSpan s_runDuration = TimeSpan.FromSeconds(2);

    private bool _isFirstRun = true;

    /// <summary>Runs the next step of each due erasure, and marks the finished ones as completed.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await EraseAsync(await store.ListDueAsync(BatchSize, cancellationToken), cancellationToken);

        // List before scrubbing, because the scrub covers only what was erased before it started.
        var unscrubbed = await store.ListErasedAsync(MaxCompletionsPerRun, cancellationToken);
        if (!unscrubbed.IsEmpty && await scrubber.TryScrubAsync(cancellationToken))
        {
            await store.CompleteAsync(unscrubbed, cancellationToken);
        }
    }

    /// <summary>
    /// Works on the records and their copies for a few seconds, and returns how many records are gone.
    /// </summary>
    public async Task<int> EraseAsync(ImmutableArray<PendingErasure> due, CancellationToken cancellationToken)
    {
        ErasureCallFilter.MarkAsErasure();
        if (_isFirstRun || !due.IsEmpty)
        {
            // Write the list first. Nothing may appear as erased that a restore could bring back.
            await fileWriter.UpdateAsync(cancellationToken);
            _isFirstRun = false;
        }

        var identified = await ResolveIdsAsync(due, cancellationToken);
        var erased = await EraseRecordsAsync(identified, cancellationToken);
        if (erased.Count > 0)
        {
            await EraseCopiesAsync(erased, cancellationToken);
        }

        return erased.Count;
    }

    /// <summary>Treats erasures that make no progress as failing, which withholds their records.</summary>
    public async Task WithholdAsync(ImmutableArray<PendingErasure> erasures, CancellationToken cancellationToken)
    {
        foreach (var erasure in erasures)
        {
            var failing = erasure with { Attempts = ErasureStore.FailuresBeforeWarning - 1 };
            await RecordFailureAsync(failing, new TimeoutException(), cancellationToken);
        }
    }

    private static bool IsFailure(Exception exception, CancellationToken cancellationToken) =>
        exception is not OutOfMemoryException && !cancellationToken.IsCancellationRequested;

    private static RecordTraces Merge(RecordTraces first, RecordTraces second) =>
        new()
        {
            MailIds = [.. first.MailIds.Union(second.MailIds)],
            MailIdPrefixes = [.. first.MailIdPrefixes.Union(second.MailIdPrefixes)],
            MailRecipients = [.. first.MailRecipients.Union(second.MailRecipients)],
            Webhooks = [.. first.Webhooks.Union(second.Webhooks)],
            Audit = [.. first.Audit.Union(second.Audit)],
        };

    private IPersonalDataHandler GetHandler(string kind) =>
        handlers.FirstOrDefault(handler => handler.Kind == kind)
        ?? throw new NotSupportedException($"This version cannot erase records of the kind {kind}.");

    /// <summary>
    /// Fills in the IDs of erasures that a restore knows only by their fingerprint. An ID stays null if no such record
    /// exists. An erasure whose lookup has failed is left out.
    /// </summary>
    private async Task<List<PendingErasure>> ResolveIdsAsync(
        ImmutableArray<PendingErasure> due,
        CancellationToken cancellationToken
    )
    {
        var resolved = due.Where(erasure => erasure.RecordId is not null).ToList();
        foreach (var group in due.Where(erasure => erasure.RecordId is null).GroupBy(erasure => erasure.Kind))
        {
            try
            {
                var byFingerprint = group.ToDictionary(erasure => erasure.Fingerprint);
                await foreach (var id in GetHandler(group.Key).ListIdsAsync(cancellationToken))
                {
                    var fingerprint = ErasureFingerprint.Compute(group.Key, id);
                    if (byFingerprint.TryGetValue(fingerprint, out var match))
                    {
                        byFingerprint[fingerprint] = match with { RecordId = id };
                    }
                }

                resolved.AddRange(byFingerprint.Values);
            }
            catch (Exception exception) when (IsFailure(exception, cancellationToken))
            {
                foreach (var erasure in group)
                {
                    await RecordFailureAsync(erasure, exception, cancellationToken);
                }
            }
        }

        // Keep the order of the queue.
        var ranks = due.Index().ToDictionary(entry => entry.Item.Fingerprint, entry => entry.Index);
        return [.. resolved.OrderBy(erasure => ranks[erasure.Fingerprint])];
    }

    private async Task<List<ErasedRecord>> EraseRecordsAsync(
        List<PendingErasure> erasures,
        CancellationToken cancellationToken
    )
    {
        var erased = new List<ErasedRecord>();
        var startedAt = time.GetTimestamp();
        foreach (var erasure in erasures)
        {
            try
            {
                if (await EraseRecordAsync(erasure, cancellationToken) is { } traces)
                {
                    erased.Add(new ErasedRecord(erasure, traces));
                }
            }
            catch (ErasureRefusedException)
            {
                await store.MarkRefusedAsync(erasure, cancellationToken);
            }
            catch (Exception exception) when (IsFailure(exception, cancellationToken))
            {
                await RecordFailureAsync(erasure, exception, cancellationToken);
            }

            if (time.GetElapsedTime(startedAt) >= s_runDuration)
            {
                break;
            }
        }

        return erased;
    }

    /// <returns>The record's traces if it is gone, or null if it needs another turn.</returns>
    private async Task<RecordTraces?> EraseRecordAsync(PendingErasure erasure, CancellationToken cancellationToken)
    {
        var traces = ColumnTypes.FromJsonOrNull<RecordTraces>(erasure.Traces) ?? RecordTraces.None;
        if (erasure.RecordId is not { } id)
        {
            return traces;
        }

        var handler = GetHandler(erasure.Kind);
        if (erasure.Traces is null || erasure.TracedVersion != erasure.Version)
        {
            // After a repeated request, keep the earlier traces. The parts that are already erased no longer have any.
            traces = Merge(traces, await handler.FindTracesAsync(id, cancellationToken));
            if (!await store.TrySaveTracesAsync(erasure, id, traces, cancellationToken))
            {
                return null;
            }
        }

        if (await handler.EraseAsync(id, cancellationToken))
        {
            return traces;
        }

        // Progress ends a run of failures, but a record that is withheld stays so until it is gone.
        var attempts = erasure.Attempts >= ErasureStore.FailuresBeforeWarning ? erasure.Attempts : 0;
        await store.PostponeAsync(erasure, attempts, cancellationToken);
        return null;
    }

    /// <summary>Erases the copies in one pass. If that fails, each record is tried by itself.</summary>
    private async Task EraseCopiesAsync(List<ErasedRecord> records, CancellationToken cancellationToken)
    {
        try
        {
            var traces = records.ConvertAll(record => record.Traces);
            foreach (var eraser in copyErasers)
            {
                await eraser.EraseAsync(traces, cancellationToken);
            }
        }
        catch (Exception exception) when (IsFailure(exception, cancellationToken))
        {
            if (records is [var single])
            {
                await RecordFailureAsync(single.Erasure, exception, cancellationToken);
                return;
            }

            foreach (var record in records)
            {
                await EraseCopiesAsync([record], cancellationToken);
            }

            return;
        }

        foreach (var (erasure, _) in records)
        {
            await store.MarkErasedAsync(erasure, GetHandler(erasure.Kind).HasPersonalIds, cancellationToken);
        }
    }

    private async Task RecordFailureAsync(
        PendingErasure erasure,
        Exception exception,
        CancellationToken cancellationToken
    )
    {
        var redacted = new RedactedException(exception);
        if (Failures.IsCausedByInvalidItem(exception))
        {
            skipped.RecordSkippedItem(nameof(ErasureJob), $"a record of the kind {erasure.Kind}", redacted);
        }
        else
        {
            LogInterrupted(logger, redacted, erasure.Kind);
        }

        // Withhold first. After a restore, the stored attempt is what lets the processes serve.
        var attempts = erasure.Attempts + 1;
        if (attempts >= ErasureStore.FailuresBeforeWarning && erasure.RecordId is { } id)
        {
            await WithholdRecordAsync(erasure, id, cancellationToken);
        }

        await store.PostponeAsync(erasure, attempts, cancellationToken);
    }

    /// <summary>Takes a record out of the lists and queues. A step that fails does not prevent the others.</summary>
    private async Task WithholdRecordAsync(PendingErasure erasure, string id, CancellationToken cancellationToken)
    {
        var traces = RecordTraces.None;
        await TryAsync(async () =>
        {
            traces = ColumnTypes.FromJsonOrNull<RecordTraces>(erasure.Traces)
                ?? await GetHandler(erasure.Kind).FindTracesAsync(id, cancellationToken);
        });
        await TryAsync(() => GetHandler(erasure.Kind).WithholdAsync(id, cancellationToken));
        foreach (var eraser in copyErasers)
        {
            await TryAsync(() => eraser.EraseAsync([traces], cancellationToken));
        }

        async Task TryAsync(Func<Task> step)
        {
            try
            {
                await step();
            }
            catch (Exception exception) when (IsFailure(exception, cancellationToken))
            {
                LogInterrupted(logger, new RedactedException(exception), erasure.Kind);
            }
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "ErasureJob could not erase a record of the kind {Kind} and will retry."
    )]
    private static partial void LogInterrupted(ILogger logger, Exception exception, string kind);

    private sealed record ErasedRecord(PendingErasure Erasure, RecordTraces Traces);
}
