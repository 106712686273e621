using System.Diagnostics.Metrics;

namespace Actors.Mail;

/// <summary>Takes due mails from the queue and hands them to the mail server.</summary>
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

    // longer than a batch can take, so that no mail is claimed twice
    private static readonly TimeSpan Claim = TimeSpan.FromMinutes(30);
    private static readonly TimeSpan LongestWait = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan KeepDone = TimeSpan.FromDays(30);
    private static readonly TimeSpan StoragePause = TimeSpan.FromSeconds(5);
    private DateTimeOffset _tidyAt = DateTimeOffset.MinValue;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        // makes the counters, before anything can fail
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
            catch (Exception failure)
                when (failure is not OutOfMemoryException && !stoppingToken.IsCancellationRequested)
            {
                StorageFailed(logger, failure);
                await Task.Delay(StoragePause, time, stoppingToken);
            }
        }
    }

    /// <summary>Sends a batch of what is due; how many that was.</summary>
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
                // a server that is away is not knocked at for each mail
                result = broken is null
                    ? await OfferAsync(session, mail, cancellationToken)
                    : new SmtpResult(SmtpVerdict.Later, broken);
            }
            catch (Exception failure) when (session.ConnectFailed && !cancellationToken.IsCancellationRequested)
            {
                broken = failure.Message;
                result = new SmtpResult(SmtpVerdict.Later, broken);
            }
            catch (Exception failure) when (Failures.IsBadItem(failure))
            {
                // a mail that cannot be written must not stop those behind it
                result = new SmtpResult(SmtpVerdict.Refused, failure.GetType().Name);
            }
            catch (IOException failure)
            {
                // This email may be the reason why the connection broke, so the next one reconnects.
                result = new SmtpResult(SmtpVerdict.Later, failure.Message);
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

        (retryAt is null ? MailInstruments.Failed : MailInstruments.Deferred).Add(1);
        var (id, reason) = (mail.Id.Split('>')[0], Code(result.Reason));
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

    /// <summary>Servers repeat addresses in their answers, and addresses do not belong in logs.</summary>
    private static string Code(string? reason) =>
        reason is null ? ""
        : char.IsAsciiDigit(reason.FirstOrDefault()) ? reason.Split(' ')[0]
        : reason;

    [LoggerMessage(EventId = 1, Level = LogLevel.Information, Message = "{Reason}: mail is queued and waits")]
    private static partial void NoServer(ILogger logger, string reason);

    [LoggerMessage(
        EventId = 2,
        Level = LogLevel.Warning,
        Message = "The mail queue could not be read or written; trying again"
    )]
    private static partial void StorageFailed(ILogger logger, Exception failure);

    [LoggerMessage(EventId = 3, Message = "Mail {MailId}, try {Try}: {Verdict} ({Reason}); next at {RetryAt}")]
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

internal static class MailRetry
{
    /// <summary>Three days, most of them hourly.</summary>
    public const int MaxTries = 77;

    private static readonly TimeSpan First = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Longest = TimeSpan.FromHours(1);

    /// <summary>Twice as late each time, an hour at most, give or take a fifth; null when it is not worth it any more.</summary>
    public static DateTimeOffset? Next(int tries, DateTimeOffset now)
    {
        if (tries >= MaxTries)
        {
            return null;
        }

        var pause = Math.Min(
            First.TotalSeconds * Math.Pow(2, Math.Min(Math.Max(0, tries - 1), 16)),
            Longest.TotalSeconds
        );
        return now + TimeSpan.FromSeconds(pause * (0.8 + (0.4 * Random.Shared.NextDouble())));
    }
}

/// <summary>Counts of mails, a mail to two recipients being two.</summary>
internal static class MailInstruments
{
    private static readonly Meter Meter = new("Actors.Mail");

    public static readonly Counter<long> Sent = Meter.CreateCounterAtZero(
        "actors.mail.sent",
        "Mails that the server took"
    );
    public static readonly Counter<long> Deferred = Meter.CreateCounterAtZero(
        "actors.mail.deferred",
        "Tries to be repeated"
    );
    public static readonly Counter<long> Failed = Meter.CreateCounterAtZero("actors.mail.failed", "Mails given up");
}
