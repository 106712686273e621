using System.Threading.Channels;
using Actors.Http;

namespace Actors.Mail;

/// <summary>Sends due emails from the outbox to the mail server, and schedules retries.</summary>
internal sealed partial class MailSender(
    MailStore store,
    MailServerProvider mailServer,
    OutboundConnections outbound,
    SignalBus signals,
    TimeProvider time,
    ILogger<MailSender> logger,
    MailLayout? layout = null
) : BackgroundService
{
    private const int BatchSize = 10;
    private const int MaxReasonLength = 1_000;

    // How long this process reserves the emails that it is about to send. It is longer than a batch can take, so that
    // no other process sends them too.
    private static readonly TimeSpan s_leaseDuration = TimeSpan.FromMinutes(30);
    private static readonly TimeSpan s_maxPollInterval = SignalBus.SafetyInterval;
    private static readonly TimeSpan s_mailServerCheckInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_storageRetryDelay = TimeSpan.FromSeconds(5);

    private readonly OAuthTokenCache _tokens = new(outbound, time);
    private readonly Channel<bool> _wakeUps = Channel.CreateBounded<bool>(1);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        signals[MailQueue.SignalName].Raised += (_, _) => _wakeUps.Writer.TryWrite(true);

        // Touch one mail counter, which creates them all. They are then exported as zero before their first increment.
        MailInstruments.Failed.Add(0);
        if (mailServer.Current is { IsSendingEnabled: false } options)
        {
            LogSendingDisabled(
                logger,
                options.Enabled ? "No mail server is set up" : "Mail is switched off (Mail:Enabled)"
            );
        }

        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                if (!mailServer.Current.IsSendingEnabled)
                {
                    await WaitForSignalAsync(s_mailServerCheckInterval, stoppingToken);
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

    /// <summary>Sends one batch of due emails and returns the size of the batch.</summary>
    internal async Task<int> SendDueAsync(CancellationToken cancellationToken)
    {
        var options = mailServer.Current;
        if (!options.IsSendingEnabled)
        {
            return 0;
        }

        var now = time.GetUtcNow();
        var due = await store.ClaimDueAsync(now, now + s_leaseDuration, BatchSize, cancellationToken);
        using var session = new SmtpSession(options, _tokens, outbound);
        string? connectionError = null;
        foreach (var mail in due)
        {
            // A batch can take minutes, during which an email can be erased.
            if (!await store.IsQueuedAsync(mail.Id, cancellationToken))
            {
                continue;
            }

            SmtpResult result;
            try
            {
                // If connecting to the mail server has failed, do not try the remaining emails. Schedule them for a
                // retry.
                result = connectionError is null
                    ? await SendAsync(session, options, mail, cancellationToken)
                    : new SmtpResult(SmtpVerdict.Later, connectionError);
            }
            catch (Exception exception) when (session.HasConnectFailed && !cancellationToken.IsCancellationRequested)
            {
                connectionError = exception.Message;
                result = new SmtpResult(SmtpVerdict.Later, connectionError);
            }
            catch (Exception exception) when (Failures.IsCausedByInvalidItem(exception))
            {
                // An email that cannot be built fails permanently, so that it does not block the queue.
                result = new SmtpResult(SmtpVerdict.Refused, exception.GetType().Name);
            }
            catch (DependencyUnavailableException exception)
            {
                // The connection broke while sending, possibly because of this email. Defer only this email. The next
                // one opens a new connection.
                result = new SmtpResult(SmtpVerdict.Later, exception.Message);
            }

            await RecordResultAsync(mail, result, cancellationToken);
        }

        if (connectionError is null)
        {
            await session.QuitAsync(cancellationToken);
        }

        return due.Length;
    }

    private Task<SmtpResult> SendAsync(
        SmtpSession session,
        MailOptions options,
        QueuedMail mail,
        CancellationToken cancellationToken
    )
    {
        var job = JsonSerializer.Deserialize<MailPayload>(mail.Payload)!;
        if (job.Mail.ExpiresAt <= time.GetUtcNow())
        {
            return Task.FromResult(new SmtpResult(SmtpVerdict.Refused, "The email expired before it could be sent."));
        }

        var from = job.Mail.From ?? MailAddresses.Parse(options.From!);
        return session.SendAsync(
            MailMessages.Create(layout?.Apply(job.Mail) ?? job.Mail, layout?.NameSender(from) ?? from, job.QueuedAt),
            from.Address,
            job.Recipient,
            cancellationToken
        );
    }

    private async Task RecordResultAsync(QueuedMail mail, SmtpResult result, CancellationToken cancellationToken)
    {
        var retryAt =
            result.Verdict is SmtpVerdict.Later ? MailRetry.GetNextAttemptTime(mail.Tries, time.GetUtcNow()) : null;
        if (result.Verdict is SmtpVerdict.Taken)
        {
            MailInstruments.Sent.Add(1);
            await store.MarkSentAsync(mail.Id, cancellationToken);
            return;
        }

        var counter = retryAt is null ? MailInstruments.Failed : MailInstruments.Deferred;
        counter.Add(1);

        // The row id ends with the recipient's address, which must not be logged.
        var id = mail.Id.Split('>')[0];
        var reason = RedactReason(result.Reason);
        LogSendFailed(
            logger,
            retryAt is null ? LogLevel.Error : LogLevel.Warning,
            id,
            mail.Tries,
            result.Verdict,
            reason,
            retryAt
        );
        var storedReason = ColumnText.Truncate(result.Reason ?? "", MaxReasonLength);
        await store.MarkFailedAsync(mail.Id, storedReason, retryAt, cancellationToken);
    }

    private async Task WaitForDueMailAsync(CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var wait = await store.GetNextDueTimeAsync(cancellationToken) - now ?? s_maxPollInterval;
        if (wait > TimeSpan.Zero)
        {
            await WaitForSignalAsync(wait < s_maxPollInterval ? wait : s_maxPollInterval, cancellationToken);
        }
    }

    private async Task WaitForSignalAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        await using var timer = time.CreateTimer(
            _ => _wakeUps.Writer.TryWrite(true),
            state: null,
            timeout,
            Timeout.InfiniteTimeSpan
        );
        await _wakeUps.Reader.ReadAsync(cancellationToken);
    }

    /// <summary>Reduces an SMTP response to its status code, because its text can contain email addresses.</summary>
    private static string RedactReason(string? reason)
    {
        if (reason is null)
        {
            return "";
        }

        return char.IsAsciiDigit(reason.FirstOrDefault()) ? reason.Split(' ')[0] : reason;
    }

    [LoggerMessage(EventId = 1, Level = LogLevel.Information, Message = "{Reason}. Mail stays in the queue.")]
    private static partial void LogSendingDisabled(ILogger logger, string reason);

    [LoggerMessage(
        EventId = 2,
        Level = LogLevel.Warning,
        Message = "Could not read or update the mail queue. Retrying."
    )]
    private static partial void LogStorageFailed(ILogger logger, Exception exception);

    [LoggerMessage(
        EventId = 3,
        Message = "Mail {MailId} was not sent on attempt {Try}: {Verdict} ({Reason}). Next retry: {RetryAt}"
    )]
    private static partial void LogSendFailed(
        ILogger logger,
        LogLevel level,
        string mailId,
        int @try,
        SmtpVerdict verdict,
        string reason,
        DateTimeOffset? retryAt
    );
}
