using Actors.Privacy;

namespace Actors.Tallying;

/// <inheritdoc cref="IBulkScanGrain"/>
/// <remarks>
/// Each step processes one page of the scan log and stores the cursor.
/// Repeating a page is safe: event IDs are deterministic, and the query skips the passages that have been handled.
/// After the scan log, a void revokes the reader's walk-ins, also one page per step.
/// </remarks>
[CampaignPlacement]
[GrainType("bulkscan")]
internal sealed partial class BulkScanGrain(
    [PersistentState("bulk-scan-intent")] IPersistentState<BulkScanIntent> state,
    BulkScanStore store,
    WalkInStore walkIns,
    Tickets tickets,
    ITallyLog tallyLog,
    EntryRulesCache rules,
    RetentionPeriods retention,
    TimeProvider time,
    ILogger<BulkScanGrain> logger
) : DurableWorkGrain<BulkScanIntent>(state, logger), IBulkScanGrain
{
    private static readonly TimeSpan s_callTimeout = TimeSpan.FromSeconds(5);

    public async Task StartAsync(BulkScanCommand command)
    {
        if (Intent?.Command.Id == command.Id)
        {
            return;
        }

        var position = await tallyLog.GetLastPositionAsync(command.Campaign, CancellationToken.None);
        var next = new BulkScanIntent(
            command,
            position,
            new BulkScanProgress(WorkStatus.Running, GetNow()),
            Actor: ActorContext.Current
        );
        if (Intent is { Progress.Status: not WorkStatus.Done } unfinished)
        {
            next = next.TakeOver(unfinished);
        }

        if (command.Reader is { } reader)
        {
            // Select the walk-ins now, so that those that the reader adds while the void is running stay valid.
            await walkIns.VoidAsync(ReaderRules.GetPublicId(reader), command.Since, CancellationToken.None);
        }

        await BeginAsync(next);
        ContinueInBackground();
    }

    public Task<BulkScanProgress?> GetProgressAsync() => Task.FromResult(Intent?.Progress);

    public Task ClearAsync() => ClearIntentAsync();

    protected override bool IsResult(BulkScanIntent intent) => intent.Progress.Status is WorkStatus.Done;

    protected override async Task<NextStep> StepAsync(BulkScanIntent intent, CancellationToken cancellationToken)
    {
        if ((await rules.GetAsync(intent.Command.Campaign)).IsClosed)
        {
            return NextStep.None;
        }

        ActorContext.Set(intent.Actor);
        ActorContext.SetOperation(ParentOperation.BulkAction);
        var page = await store.ReadPageAsync(intent, cancellationToken);
        if (page.NextCursor is not { } nextCursor)
        {
            return await RevokeWalkInsOrEndAttemptAsync(intent, cancellationToken);
        }

        var processed = await ProcessAsync(intent, page.Passages, cancellationToken);
        await CheckpointAsync(processed with { Cursor = nextCursor });
        return NextStep.Now;
    }

    private DateTimeOffset GetNow() => TimeCorrection.TruncateToMicroseconds(time.GetUtcNow());

    private async Task<NextStep> RevokeWalkInsOrEndAttemptAsync(
        BulkScanIntent intent,
        CancellationToken cancellationToken
    )
    {
        ImmutableArray<Guid> voided = intent.Command.Reader is { } reader
            ? await walkIns.ListVoidedAsync(ReaderRules.GetPublicId(reader), intent.WalkInCursor, cancellationToken)
            : [];
        if (voided.IsEmpty)
        {
            return await EndAttemptAsync(intent);
        }

        var failed = 0;
        var revoked = await FanOut.RunAndCountAsync(
            voided,
            FanOut.DefaultLimit,
            async certificate =>
            {
                try
                {
                    return await RevokeWalkInAsync(intent.Command.Campaign, certificate);
                }
                catch (Exception exception) when (exception is not OutOfMemoryException)
                {
                    LogCertificateFailed(Logger, exception, new MaskedUuid(certificate));
                    failed++;
                    return false;
                }
            },
            cancellationToken
        );
        var processed = intent with
        {
            Progress = intent.Progress with { RevokedWalkIns = intent.Progress.RevokedWalkIns + revoked },
            WalkInCursor = voided[^1],
        };
        await CheckpointAsync(processed.AddFailures(failed));
        return NextStep.Now;
    }

    /// <returns>False if the walk-in had no valid certificate.</returns>
    private async Task<bool> RevokeWalkInAsync(string campaign, Guid certificate)
    {
        var wasValid = await CallAsync(() => tickets.RevokeAsync(campaign, certificate)) is RevokeStatus.Revoked;
        await walkIns.AdvanceAsync(certificate, WalkInState.Revoked, CancellationToken.None);
        return wasValid;
    }

    private async Task<NextStep> EndAttemptAsync(BulkScanIntent intent)
    {
        if (intent is { RetryCursor: null, Command.EndsOpenStays: true })
        {
            // This command has no page that shows its result, so the intent is not kept.
            return NextStep.None;
        }

        if (intent.RetryCursor is not { } retryCursor)
        {
            var done = intent.Progress with { Status = WorkStatus.Done, Failed = 0 };
            await CheckpointAsync(intent with { Progress = done });
            return NextStep.None;
        }

        // Transient faults have been retried already, so the rest waits for the reminder.
        var retry = intent with
        {
            Progress = intent.Progress with { Status = WorkStatus.Retrying },
            Cursor = retryCursor,
            RetryCursor = null,
            WalkInCursor = null,
            Attempt = intent.Attempt + 1,
        };
        await CheckpointAsync(retry);
        return NextStep.Later;
    }

    /// <summary>Writes the staff events for a page, and returns the intent with the new counts.</summary>
    private async Task<BulkScanIntent> ProcessAsync(
        BulkScanIntent intent,
        ImmutableArray<TallyRow> rows,
        CancellationToken cancellationToken
    )
    {
        var cutoff = time.GetUtcNow() - await retention.GetScanLogPeriodAsync(cancellationToken);
        var usable = rows.RemoveAll(row => intent.Command.IsVoid() && row.Scan.ReceivedAt <= cutoff);
        var written = 0;
        var failed = 0;
        await FanOut.RunAndCountAsync(
            usable.GroupBy(row => row.Certificate).ToList(),
            FanOut.DefaultLimit,
            async certificate =>
            {
                var result = await ProcessCertificateAsync(intent, [.. certificate]);
                written += result.Written;
                failed += result.Failed;
                return true;
            },
            cancellationToken
        );

        var progress = intent.Progress with { Written = intent.Progress.Written + written };
        if (intent.Attempt == 1)
        {
            progress = progress with { TooOld = progress.TooOld + rows.Length - usable.Length };
        }

        return (intent with { Progress = progress }).AddFailures(failed);
    }

    /// <summary>Processes one certificate. After a failure, leaves the rest to the next attempt.</summary>
    private async Task<(int Written, int Failed)> ProcessCertificateAsync(BulkScanIntent intent, TallyRow[] rows)
    {
        var written = 0;
        for (var index = 0; index < rows.Length; index++)
        {
            var row = rows[index];
            try
            {
                if (index == 0 && await KeepsScansAsync(intent.Command, row.Certificate))
                {
                    break;
                }

                if (intent.Command.EndsOpenStays)
                {
                    await EndOpenStayAsync(row);
                }
                else if (!intent.Command.IsVoid() && row.Scan.Terms?.Until <= intent.Progress.RequestedAt)
                {
                    await ClearStayAsync(row, intent.Progress.RequestedAt);
                }
                else
                {
                    await WriteAsync(row.Certificate, CreateEvent(intent, row.Scan));
                    written++;
                }
            }
            catch (Exception exception) when (exception is not OutOfMemoryException)
            {
                LogCertificateFailed(Logger, exception, new MaskedUuid(row.Certificate));
                return (written, rows.Length - index);
            }
        }

        return (written, 0);
    }

    private async Task EndOpenStayAsync(TallyRow entry)
    {
        if (entry.Scan.Terms is { Until: null })
        {
            CampaignHint.Set(entry.Certificate, entry.Scan.Campaign);
            await GrainFactory.GetCertificateGrain(entry.Certificate).UpdateStaysAsync(entry.Scan.Campaign);
        }
    }

    /// <summary>The attendee may have left hours ago, so an exit would give the stay a duration that no one saw.</summary>
    private async Task ClearStayAsync(TallyRow entry, DateTimeOffset requestedAt)
    {
        if (Passage.From(entry.Scan).AwaitsExitAt(requestedAt))
        {
            var certificate = GrainFactory.GetCertificateGrain(entry.Certificate);
            CampaignHint.Set(entry.Certificate, entry.Scan.Campaign);
            await CallAsync(() => certificate.ClearStayAsync(entry.Scan.Campaign, entry.Scan.ZoneId));
        }
    }

    /// <summary>Voiding the scans from before a season must not refill its cards.</summary>
    private async Task<bool> KeepsScansAsync(BulkScanCommand command, Guid certificate)
    {
        if (command.Before is null)
        {
            return false;
        }

        CampaignHint.Set(certificate, command.Campaign);
        var ticket = await CallAsync(() => GrainFactory.GetCertificateGrain(certificate).GetAsync());
        return EarlyEntry.CarriesBalanceOver(ticket?.Type, (await rules.GetAsync(command.Campaign)).GetCurrent());
    }

    /// <summary>Returns the undo or exit for a passage.</summary>
    private Scan CreateEvent(BulkScanIntent intent, Scan passage)
    {
        var command = intent.Command;
        var id = HashedUuid.Create(Encoding.UTF8.GetBytes($"{command.Id}:{passage.EventId}"));
        if (command.IsVoid())
        {
            var undo = Scan.CreateForStaff(id, command.Campaign, TallyEventType.Undo, GetNow());
            return undo with { RelatedEventId = passage.EventId };
        }

        // Date the exit at the request, so that an attendee who enters again in the meantime stays inside.
        var requestedAt = intent.Progress.RequestedAt;
        var justAfterEntry = passage.Time.AddMilliseconds(1);
        return Scan.CreateForStaff(id, command.Campaign, TallyEventType.Exit, GetNow()) with
        {
            Time = justAfterEntry > requestedAt ? justAfterEntry : requestedAt,
            Zone = passage.ZoneId,
            Answer = ScanAnswer.Left,
        };
    }

    private async Task WriteAsync(Guid certificate, Scan staffEvent)
    {
        CampaignHint.Set(certificate, staffEvent.Campaign);
        var response = await CallAsync(() => GrainFactory.GetCertificateGrain(certificate).ScanAsync(staffEvent));
        if (response is null)
        {
            // The campaign is closed, so the next step clears the intent.
            return;
        }

        var effect = response.Decision.Effect;
        var answer = response.Stored?.Answer;
        if (
            effect is ScanEffect.Rejected or ScanEffect.WrongCampaign or ScanEffect.AwaitingTarget
            || answer is ScanAnswer.Unknown or ScanAnswer.Foreign
        )
        {
            throw new InvalidOperationException($"The staff event was rejected: effect {effect}, answer {answer}.");
        }
    }

    private static Task<T> CallAsync<T>(Func<Task<T>> call) =>
        Retry.ExecuteAsync(_ => call(), s_callTimeout, TimeProvider.System, CancellationToken.None);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "A void or check-out failed for certificate {Certificate}. It will be retried."
    )]
    private static partial void LogCertificateFailed(ILogger logger, Exception exception, MaskedUuid certificate);
}
