using Actors.Jobs;

namespace Actors.Mail;

/// <summary>Sends due emails from the outbox to the mail server, and schedules retries.</summary>
/// <remarks>
/// One loop claims an email whenever a connection is free. An urgent email therefore waits only for those in progress,
/// and each email is reviewed just before it is sent.
/// </remarks>
internal sealed partial class MailSender(
    MailStore store,
    MailDelivery delivery,
    MailConnections connections,
    MailServerProvider mailServer,
    MailThrottle throttle,
    SignalBus signals,
    TimeProvider time,
    ILogger<MailSender> logger
) : BackgroundWorker
{
    /// <summary>A few emails are not worth another sign-in.</summary>
    private const int EmailsBeforeMoreConnections = 10;

    /// <summary>The number of consecutive emails over which the speed is measured.</summary>
    private const int EmailsPerMeasurement = 50;

    /// <summary>
    /// How long a stop waits for the current emails, which could arrive twice if it interrupted them.
    /// </summary>
    private static readonly TimeSpan s_stopTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_maxPollInterval = SignalBus.SafetyInterval;
    private static readonly TimeSpan s_mailServerCheckInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_storageRetryDelay = TimeSpan.FromSeconds(5);

    private readonly MailClaims _claims = new(store, time, logger);
    private readonly WakeUp _wakeUp = new();

    /// <summary>Whether the sender is waiting for an email to become due.</summary>
    internal bool IsIdle => _wakeUp.IsIdle;

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        signals[MailQueue.SignalName].Raised += (_, _) => _wakeUp.Set();
        signals[SharedConnectionSlot.SignalName].Raised += (_, _) => _wakeUp.Set();

        // Touch one mail counter, which creates them all. They are then exported as zero before their first increment.
        MailInstruments.Failed.Add(0);
        if (mailServer.Current is { IsSendingEnabled: false } options)
        {
            LogSendingDisabled(
                logger,
                options.Enabled ? "No mail server is set up" : "Mail is switched off (Mail:Enabled)"
            );
        }

        try
        {
            await SendUntilStoppedAsync(stoppingToken);
        }
        finally
        {
            await connections.CloseAllAsync();
        }
    }

    /// <summary>
    /// Sends emails until none may be sent or the mail server has a fault. Returns how many it tried.
    /// </summary>
    internal async Task<int> SendDueAsync(CancellationToken cancellationToken)
    {
        if (await throttle.FindNextTurnAsync(cancellationToken) is not { } turnAt || turnAt > time.GetUtcNow())
        {
            return 0;
        }

        // Saving the settings resumes sending, possibly before this process has heard of them.
        await mailServer.RefreshAsync(cancellationToken);

        using var abort = new CancellationTokenSource();
        await using var stopping = cancellationToken.Register(() => abort.CancelAfter(s_stopTimeout));
        var run = new Run(abort.Token) { MeasuredTimestamp = time.GetTimestamp() };
        try
        {
            while (await StartNextAsync(run, cancellationToken) || await WaitForAttemptAsync(run))
            {
                await CollectEndedAsync(run);
                await connections.MaintainAsync(keepsFirst: true, cancellationToken);
            }
        }
        finally
        {
            // After a failure or a stop, the emails in progress must still be settled.
            Task remaining = Task.WhenAll(run.Attempts.Select(attempt => attempt.Result));
            await remaining.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        if (run.HasFault)
        {
            await connections.CloseAllAsync();
        }

        return run.Count;
    }

    /// <summary>Tends the open connections, and returns how long the sender may wait for a signal.</summary>
    internal async Task<TimeSpan> PrepareToWaitAsync(CancellationToken cancellationToken)
    {
        var untilTurn = await throttle.FindNextTurnAsync(cancellationToken) - time.GetUtcNow();
        var isWaitingForRate = untilTurn <= mailServer.Current.GetLimits().GetInterval();
        await connections.MaintainAsync(keepsFirst: isWaitingForRate, cancellationToken);
        if (connections.IsSendingElsewhere && untilTurn < MailLease.RenewalInterval)
        {
            return MailLease.RenewalInterval;
        }

        var longest = connections.IsAnyOpen ? MailLease.RenewalInterval : s_maxPollInterval;
        return untilTurn < longest ? untilTurn.Value : longest;
    }

    private async Task SendUntilStoppedAsync(CancellationToken stoppingToken)
    {
        var isStarting = true;
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                if (!mailServer.Current.IsSendingEnabled)
                {
                    await connections.CloseAllAsync();
                    await WaitForSignalAsync(s_mailServerCheckInterval, stoppingToken);
                }
                else if (isStarting)
                {
                    await ResumeAfterRestartAsync(stoppingToken);
                    isStarting = false;
                }
                else if (await SendDueAsync(stoppingToken) == 0)
                {
                    await WaitForSignalAsync(await PrepareToWaitAsync(stoppingToken), stoppingToken);
                }
            }
            catch (Exception exception)
                when (exception is not OutOfMemoryException && !stoppingToken.IsCancellationRequested)
            {
                LogStorageFailed(logger, exception);
                await connections.CloseAllAsync();
                await Task.Delay(s_storageRetryDelay, time, stoppingToken);
            }
        }
    }

    /// <summary>A restart is how a corrected configuration takes effect.</summary>
    private async Task ResumeAfterRestartAsync(CancellationToken cancellationToken)
    {
        if ((await throttle.ReadAsync(cancellationToken)).Pause is not null)
        {
            await throttle.ResumeAsync(cancellationToken);
        }
    }

    /// <summary>Starts an attempt, if there is a free connection, a turn and a due email.</summary>
    private async Task<bool> StartNextAsync(Run run, CancellationToken cancellationToken)
    {
        var server = mailServer.Current;
        if (run.HasFault || !server.IsSendingEnabled || cancellationToken.IsCancellationRequested)
        {
            return false;
        }

        var maxConnections = run.Count < EmailsBeforeMoreConnections ? 1 : MailConnections.MaxCount;
        if (
            await connections.FindFreeAsync(server, maxConnections, cancellationToken) is not { } connection
            || await throttle.TryTakeTurnAsync(server, inProgress: run.Attempts.Count, cancellationToken)
                is not { } turn
        )
        {
            return false;
        }

        if (await _claims.ClaimNextAsync(turn.AllowsMailings) is not { } mail)
        {
            await throttle.ReturnTurnAsync(turn);
            return false;
        }

        // A correction must not overtake the email that it corrects.
        var recipient = mail.Id.Split('>')[^1];
        var previous = run.Attempts.FindLast(attempt => attempt.Recipient == recipient)?.Result;
        connection.IsBusy = true;
        run.Attempts.Add(new(connection, recipient, AttemptAsync(connection, turn, mail, previous, run.AbortToken)));
        run.Count++;
        if (run.Count % EmailsPerMeasurement == 0)
        {
            await throttle.RecordSpeedAsync(time.GetElapsedTime(run.MeasuredTimestamp) / EmailsPerMeasurement);
            run.MeasuredTimestamp = time.GetTimestamp();
        }

        return true;
    }

    /// <summary>
    /// Waits until an attempt ends, or a turn or a renewal may be due. Returns false if none is in progress.
    /// </summary>
    private async Task<bool> WaitForAttemptAsync(Run run)
    {
        if (run.Attempts.Count == 0)
        {
            return false;
        }

        var interval = mailServer.Current.GetLimits().GetInterval();
        var timeout =
            interval > TimeSpan.Zero && interval < MailLease.RenewalInterval ? interval : MailLease.RenewalInterval;
        Task anyEnded = Task.WhenAny(run.Attempts.Select(attempt => attempt.Result));
        await anyEnded.WaitAsync(timeout, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return true;
    }

    private async Task CollectEndedAsync(Run run)
    {
        foreach (var attempt in run.Attempts.FindAll(candidate => candidate.Result.IsCompleted))
        {
            run.Attempts.Remove(attempt);
            var result = await attempt.Result;
            run.HasFault |= result?.Fault is not null;
            await connections.ReturnAsync(attempt.Connection, result);
        }
    }

    /// <summary>
    /// Sends an email and stores the result. Returns null if it was recalled or needs another connection.
    /// </summary>
    /// <param name="previous">An attempt that must end first.</param>
    private async Task<SmtpResult?> AttemptAsync(
        MailConnection connection,
        MailTurn turn,
        QueuedMail mail,
        Task? previous,
        CancellationToken cancellationToken
    )
    {
        var result = await _claims.KeepWhileAsync(mail, async () =>
        {
            var current = previous is null ? mail : await ReadAfterAsync(previous, mail.Id, cancellationToken);
            return current is { State: MailState.Queued }
                ? await delivery.AttemptAsync(connection.Session, turn.Server, current, cancellationToken)
                : null;
        });
        if (connection.IsOneTooMany)
        {
            await _claims.ReleaseAsync(mail);
        }

        if (result is null || connection.IsOneTooMany)
        {
            await throttle.ReturnTurnAsync(turn);
            return null;
        }

        await _claims.SettleAsync(mail, result, turn.State.Blames(mail, result));
        await throttle.RecordAsync(turn, mail, result);
        return result;
    }

    /// <summary>An email can be erased or recalled while it waits for another attempt.</summary>
    private async Task<QueuedMail?> ReadAfterAsync(Task previous, string id, CancellationToken cancellationToken)
    {
        await previous.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return await store.ReadAsync(id, cancellationToken);
    }

    private async Task WaitForSignalAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        if (timeout <= TimeSpan.Zero)
        {
            return;
        }

        await using var timer = time.CreateTimer(_ => _wakeUp.Set(), state: null, timeout, Timeout.InfiniteTimeSpan);
        await _wakeUp.WaitAsync(cancellationToken);
    }

    [LoggerMessage(EventId = 1, Level = LogLevel.Information, Message = "{Reason}. Mail stays in the queue.")]
    private static partial void LogSendingDisabled(ILogger logger, string reason);

    [LoggerMessage(
        EventId = 2,
        Level = LogLevel.Warning,
        Message = "Could not read or update the mail queue. Retrying."
    )]
    private static partial void LogStorageFailed(ILogger logger, Exception exception);

    private sealed record Attempt(MailConnection Connection, string Recipient, Task<SmtpResult?> Result);

    /// <summary>The state of one call of <see cref="SendDueAsync"/>.</summary>
    private sealed class Run(CancellationToken abortToken)
    {
        public CancellationToken AbortToken => abortToken;

        /// <summary>The attempts whose connections have not been returned.</summary>
        public List<Attempt> Attempts { get; } = [];

        /// <summary>The number of attempts that were started.</summary>
        public int Count { get; set; }

        public bool HasFault { get; set; }

        public long MeasuredTimestamp { get; set; }
    }
}
