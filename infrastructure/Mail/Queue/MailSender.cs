using Actors.Http;
using Actors.Jobs;

namespace Actors.Mail;

/// <summary>Sends due emails from the outbox to the mail server, and schedules retries.</summary>
internal sealed partial class MailSender(
    MailStore store,
    MailReviews reviews,
    MailServerProvider mailServer,
    OutboundConnections outbound,
    MailThrottle throttle,
    MailIdentity identity,
    SignalBus signals,
    TimeProvider time,
    ILogger<MailSender> logger
) : BackgroundWorker
{
    private const int BatchSize = 10;

    /// <summary>How long a stop waits for the current email, which could arrive twice if it were interrupted.</summary>
    private static readonly TimeSpan s_stopTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_maxPollInterval = SignalBus.SafetyInterval;
    private static readonly TimeSpan s_mailServerCheckInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_storageRetryDelay = TimeSpan.FromSeconds(5);

    private readonly MailClaims _claims = new(store, time, logger);
    private readonly OAuthTokenCache _tokens = new(outbound, time);
    private readonly WakeUp _wakeUp = new();

    /// <summary>Whether the sender is waiting for an email to become due.</summary>
    internal bool IsIdle => _wakeUp.IsIdle;

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        signals[MailQueue.SignalName].Raised += (_, _) => _wakeUp.Set();

        // Touch one mail counter, which creates them all. They are then exported as zero before their first increment.
        MailInstruments.Failed.Add(0);
        if (mailServer.Current is { IsSendingEnabled: false } options)
        {
            LogSendingDisabled(
                logger,
                options.Enabled ? "No mail server is set up" : "Mail is switched off (Mail:Enabled)"
            );
        }

        var isStarting = true;
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                if (!mailServer.Current.IsSendingEnabled)
                {
                    await WaitForSignalAsync(s_mailServerCheckInterval, stoppingToken);
                }
                else if (isStarting)
                {
                    await ResumeAfterRestartAsync(stoppingToken);
                    isStarting = false;
                }
                else if (await SendDueAsync(stoppingToken) == 0)
                {
                    await WaitForDueMailAsync(stoppingToken);
                }
            }
            catch (Exception exception)
                when (exception is not OutOfMemoryException && !stoppingToken.IsCancellationRequested)
            {
                LogStorageFailed(logger, exception);
                await Task.Delay(s_storageRetryDelay, time, stoppingToken);
            }
        }
    }

    /// <summary>Sends due emails over one connection, and returns how many it tried.</summary>
    internal async Task<int> SendDueAsync(CancellationToken cancellationToken)
    {
        if (!await IsAnyDueAsync(cancellationToken))
        {
            return 0;
        }

        // Saving the settings resumes sending, possibly before this process has heard of them.
        var options = await mailServer.RefreshAsync(cancellationToken);
        if (!options.IsSendingEnabled)
        {
            return 0;
        }

        using var abort = new CancellationTokenSource();
        await using var stopping = cancellationToken.Register(() => abort.CancelAfter(s_stopTimeout));
        using var session = new SmtpSession(options, _tokens, outbound) { HostName = identity.GetHostName(options) };
        var interval = options.GetSendingInterval();
        var count = 0;
        while (
            !cancellationToken.IsCancellationRequested
            && await throttle.TryTakeTurnAsync(interval, cancellationToken) is { } turn
            && await _claims.ClaimNextAsync() is { } mail
        )
        {
            var result = await _claims.KeepWhileAsync(mail, () => AttemptAsync(session, options, mail, abort.Token));
            if (result is null)
            {
                await throttle.ReturnTurnAsync(turn);
            }
            else
            {
                await _claims.SettleAsync(mail, result, turn.Blames(mail, result));
                await throttle.RecordAsync(turn, mail, result, interval);
            }

            count++;
            if (count == BatchSize || result?.Fault is not null || !await IsAnyDueAsync(cancellationToken))
            {
                break;
            }
        }

        await session.QuitAsync(cancellationToken);
        return count;
    }

    /// <summary>A restart is how a corrected configuration takes effect.</summary>
    private async Task ResumeAfterRestartAsync(CancellationToken cancellationToken)
    {
        if ((await throttle.ReadAsync(cancellationToken)).Pause is not null)
        {
            await throttle.ResumeAsync(cancellationToken);
        }
    }

    private async Task<bool> IsAnyDueAsync(CancellationToken cancellationToken) =>
        await store.GetNextDueTimeAsync(cancellationToken) <= time.GetUtcNow();

    /// <summary>Sends an email as it is true now. Returns null if it was recalled instead.</summary>
    private async Task<SmtpResult?> AttemptAsync(
        SmtpSession session,
        MailOptions options,
        QueuedMail row,
        CancellationToken cancellationToken
    )
    {
        MailPayload stored;
        OutgoingMail? current;
        try
        {
            stored = JsonSerializer.Deserialize<MailPayload>(row.Payload)!;
            current = await reviews.ReviewAsync(row.Id, stored, cancellationToken);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // The mail server is not at fault, so other emails go on. One that cannot be read fails permanently.
            cancellationToken.ThrowIfCancellationRequested();
            var verdict = Failures.IsCausedByInvalidItem(exception) ? SmtpVerdict.Refused : SmtpVerdict.Later;
            return new SmtpResult(verdict, exception.GetType().Name);
        }

        return current is null ? null : await SendAsync(session, options, current, stored.Recipient, cancellationToken);
    }

    private async Task<SmtpResult> SendAsync(
        SmtpSession session,
        MailOptions options,
        OutgoingMail mail,
        string recipient,
        CancellationToken cancellationToken
    )
    {
        try
        {
            if (mail.ExpiresAt <= time.GetUtcNow())
            {
                return new SmtpResult(SmtpVerdict.Refused, "The email expired before it could be sent.");
            }

            using var message = identity.CreateMessage(mail, options, time.GetUtcNow());
            var from = MailAddresses.Parse(options.From!).Address;
            var result = await session.SendAsync(message, from, recipient, cancellationToken);

            // Strangers can request the emails that expire, and these go first. If such a refusal paused sending, a
            // few odd addresses would hold back all other emails.
            return result.MayBeProvoked && mail.ExpiresAt is not null
                ? new SmtpResult(SmtpVerdict.Later, result.Reason)
                : result;
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (!session.HasConnectFailed && Failures.IsCausedByInvalidItem(exception))
            {
                // An email that cannot be built fails permanently, so that it does not block the queue.
                return new SmtpResult(SmtpVerdict.Refused, exception.GetType().Name);
            }

            return new SmtpResult(SmtpVerdict.Later, exception.Message)
            {
                Fault = SmtpReplies.Classify(exception),
                MayConcernMail = !session.HasConnectFailed,
            };
        }
    }

    private async Task WaitForDueMailAsync(CancellationToken cancellationToken)
    {
        var wait = s_maxPollInterval;
        if (await store.GetNextDueTimeAsync(cancellationToken) is { } dueAt)
        {
            var turnAt = (await throttle.ReadAsync(cancellationToken)).NextTurnAt;
            wait = (dueAt > turnAt ? dueAt : turnAt) - time.GetUtcNow();
        }

        if (wait > TimeSpan.Zero)
        {
            await WaitForSignalAsync(wait < s_maxPollInterval ? wait : s_maxPollInterval, cancellationToken);
        }
    }

    private async Task WaitForSignalAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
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
}
