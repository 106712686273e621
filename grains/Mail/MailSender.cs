using System.Diagnostics.Metrics;

namespace Actors.Mail;

/// <summary>Sends due emails from the outbox to the mail server, and schedules retries.</summary>
internal sealed partial class MailSender(
    MailStore store,
    MailOptions options,
    MailSignal signal,
    TimeProvider time,
    ILogger<MailSender> logger
) : BackgroundService
{
    private const int Batch = 10;
    private const int MaxReasonLength = 1_000;

    // The lease is longer than a batch can take, so that no email is claimed twice.
    private static readonly TimeSpan Claim = TimeSpan.FromMinutes(30);
    private static readonly TimeSpan LongestWait = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan KeepDone = TimeSpan.FromDays(30);
    private static readonly TimeSpan StoragePause = TimeSpan.FromSeconds(5);
    private DateTimeOffset _tidyAt = DateTimeOffset.MinValue;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        // Create the counters now, so that they are exported as zero before the first failure.
        MailInstruments.Failed.Add(0);
        if (!options.Sends)
        {
            NoServer(
                logger,
                options.Enabled ? "No mail server is set (Mail:Host)" : "Mail is switched off (Mail:Enabled)"
            );
            return;
        }

        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                if (await SendDueAsync(stoppingToken) == 0)
                {
                    await WaitAsync(stoppingToken);
                }
            }
            catch (Exception exception)
                when (exception is not OutOfMemoryException && !stoppingToken.IsCancellationRequested)
            {
                StorageFailed(logger, exception);
                await Task.Delay(StoragePause, time, stoppingToken);
            }
        }
    }

    /// <summary>Sends one batch of due emails and returns the size of the batch.</summary>
    internal async Task<int> SendDueAsync(CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var due = await store.ClaimDueAsync(now, now + Claim, Batch, cancellationToken);
        using var session = new SmtpSession(options);
        string? broken = null;
        foreach (var mail in due)
        {
            SmtpResult result;
            try
            {
                // After a connection failure, defer the rest of the batch.
                result = broken is null
                    ? await OfferAsync(session, mail, cancellationToken)
                    : new SmtpResult(SmtpVerdict.Later, broken);
            }
            catch (Exception exception) when (session.ConnectFailed && !cancellationToken.IsCancellationRequested)
            {
                broken = exception.Message;
                result = new SmtpResult(SmtpVerdict.Later, broken);
            }
            catch (Exception exception) when (Failures.IsBadItem(exception))
            {
                // An email that cannot be built fails permanently, so that it does not block the queue.
                result = new SmtpResult(SmtpVerdict.Refused, exception.GetType().Name);
            }
            catch (IOException exception)
            {
                // This email may be the reason why the connection broke, so the next one reconnects.
                result = new SmtpResult(SmtpVerdict.Later, exception.Message);
            }

            await RecordAsync(mail, result, cancellationToken);
        }

        if (broken is null)
        {
            await session.QuitAsync(cancellationToken);
        }

        return due.Length;
    }

    private Task<SmtpResult> OfferAsync(SmtpSession session, QueuedMail mail, CancellationToken cancellationToken)
    {
        var job = JsonSerializer.Deserialize<MailJob>(mail.Payload)!;
        var from = job.Mail.From ?? MailAddresses.Parse(options.From!);
        return session.SendAsync(
            MailMessages.Make(job.Mail, from, job.QueuedAt),
            from.Address,
            job.Recipient,
            cancellationToken
        );
    }

    private async Task RecordAsync(QueuedMail mail, SmtpResult result, CancellationToken cancellationToken)
    {
        var retryAt = result.Verdict is SmtpVerdict.Later ? MailRetry.Next(mail.Tries, time.GetUtcNow()) : null;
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
        var reason = Code(result.Reason);
        Unsent(
            logger,
            retryAt is null ? LogLevel.Error : LogLevel.Warning,
            id,
            mail.Tries,
            result.Verdict,
            reason,
            retryAt
        );
        var storedReason = ColumnText.Cut(result.Reason ?? "", MaxReasonLength);
        await store.MarkFailedAsync(mail.Id, storedReason, retryAt, cancellationToken);
    }

    private async Task WaitAsync(CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        if (now >= _tidyAt)
        {
            _tidyAt = now + TimeSpan.FromHours(1);
            await Tables.DeleteInStepsAsync(limit => store.DeleteDoneAsync(now - KeepDone, limit, cancellationToken));
        }

        var wait = await store.NextDueAsync(cancellationToken) - now ?? LongestWait;
        if (wait > TimeSpan.Zero)
        {
            await signal.WaitAsync(wait < LongestWait ? wait : LongestWait, time, cancellationToken);
        }
    }

    /// <summary>Reduces an SMTP response to its status code, because its text can contain email addresses.</summary>
    private static string Code(string? reason)
    {
        if (reason is null)
        {
            return "";
        }

        return char.IsAsciiDigit(reason.FirstOrDefault()) ? reason.Split(' ')[0] : reason;
    }

    [LoggerMessage(EventId = 1, Level = LogLevel.Information, Message = "{Reason}. Mail stays in the queue.")]
    private static partial void NoServer(ILogger logger, string reason);

    [LoggerMessage(
        EventId = 2,
        Level = LogLevel.Warning,
        Message = "Could not read or update the mail queue. Retrying."
    )]
    private static partial void StorageFailed(ILogger logger, Exception exception);

    [LoggerMessage(
        EventId = 3,
        Message = "Mail {MailId} was not sent on attempt {Try}: {Verdict} ({Reason}). Next retry: {RetryAt}"
    )]
    private static partial void Unsent(
        ILogger logger,
        LogLevel level,
        string mailId,
        int @try,
        SmtpVerdict verdict,
        string reason,
        DateTimeOffset? retryAt
    );
}

/// <summary>The retry schedule for outgoing mail.</summary>
internal static class MailRetry
{
    /// <summary>Covers about three days. All but the first few retries are an hour apart.</summary>
    public const int MaxTries = 77;

    private static readonly TimeSpan First = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Longest = TimeSpan.FromHours(1);

    /// <summary>
    /// Returns the time of the next retry, or null after the last attempt. Uses exponential backoff, capped at one
    /// hour, with 20 % jitter.
    /// </summary>
    public static DateTimeOffset? Next(int tries, DateTimeOffset now)
    {
        if (tries >= MaxTries)
        {
            return null;
        }

        var exponent = Math.Clamp(tries - 1, 0, 16);
        var delaySeconds = Math.Min(First.TotalSeconds * Math.Pow(2, exponent), Longest.TotalSeconds);
        var jitter = 0.8 + (0.4 * Random.Shared.NextDouble());
        return now + TimeSpan.FromSeconds(delaySeconds * jitter);
    }
}

/// <summary>Mail metrics. An email is counted once per recipient.</summary>
internal static class MailInstruments
{
    private static readonly Meter Meter = new("Actors.Mail");

    public static readonly Counter<long> Sent = Meter.CreateCounterAtZero(
        "actors.mail.sent",
        "Emails that the mail server accepted"
    );
    public static readonly Counter<long> Deferred = Meter.CreateCounterAtZero(
        "actors.mail.deferred",
        "Failed attempts that will be retried"
    );
    public static readonly Counter<long> Failed = Meter.CreateCounterAtZero(
        "actors.mail.failed",
        "Emails that failed permanently"
    );
}
