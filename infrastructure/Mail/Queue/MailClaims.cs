namespace Actors.Mail;

/// <summary>Claims emails one at a time, so that a stopped process holds back few, and not for long.</summary>
internal sealed partial class MailClaims(MailStore store, TimeProvider time, ILogger logger)
{
    private const int MaxReasonLength = 1_000;

    /// <summary>How often an unclear permanent refusal must follow one email before that email fails.</summary>
    private const int MaxUnclearRefusals = 3;

    private static readonly TimeSpan s_duration = TimeSpan.FromMinutes(1);

    private string _lastMailing = "";

    /// <param name="allowsMailings">Whether the email may be part of a mailing.</param>
    public async Task<QueuedMail?> ClaimNextAsync(bool allowsMailings = true)
    {
        var now = time.GetUtcNow();
        var lastMailing = allowsMailings ? _lastMailing : null;
        var claimed = await store.ClaimDueAsync(now, now + s_duration, limit: 1, lastMailing, CancellationToken.None);
        if (claimed is [{ Mailing: { Length: > 0 } mailing }])
        {
            _lastMailing = mailing;
        }

        return claimed.FirstOrDefault();
    }

    /// <summary>Renews a claim while its email is being sent, and releases it if that is cancelled.</summary>
    public async Task<SmtpResult?> KeepWhileAsync(QueuedMail mail, Func<Task<SmtpResult?>> send)
    {
        try
        {
            using var timer = new PeriodicTimer(s_duration / 4, time);
            var sending = send();
            while (await Task.WhenAny(sending, timer.WaitForNextTickAsync().AsTask()) != sending)
            {
                await RenewAsync(mail);
            }

            return await sending;
        }
        catch (OperationCanceledException)
        {
            await ReleaseAsync(mail);
            throw;
        }
    }

    /// <summary>Ends a claim without using an attempt.</summary>
    public async Task ReleaseAsync(QueuedMail mail) =>
        await store.ReleaseAsync(mail.Id, time.GetUtcNow(), CancellationToken.None);

    /// <summary>Ends a claim with the result of its attempt.</summary>
    /// <param name="isBlamed">See <see cref="MailServerState.Blames"/>.</param>
    public async Task SettleAsync(QueuedMail mail, SmtpResult result, bool isBlamed)
    {
        if (result.Verdict is SmtpVerdict.Taken)
        {
            MailInstruments.Sent.Add(1);
            await store.MarkSentAsync(mail.Id, CancellationToken.None);
            return;
        }

        var now = time.GetUtcNow();
        var retryAt = result switch
        {
            { Fault: not null, MayConcernMail: false } => now,
            // The email steps aside, so that the next attempt shows whether the server takes others.
            { Fault: not null } when !isBlamed => now + MailRetry.GetDelay(mail.Faults + 1),
            { Verdict: SmtpVerdict.Refused } when result.Fault is null || mail.Tries >= MaxUnclearRefusals => null,
            _ => MailRetry.GetNextAttemptTime(mail.Tries, now),
        };
        Report(mail, result, retryAt);
        var reason = ColumnText.Truncate(result.Reason ?? "", MaxReasonLength);
        if (result.Fault is null || retryAt is null)
        {
            await store.MarkFailedAsync(mail.Id, reason, retryAt, CancellationToken.None);
            return;
        }

        var held = mail with
        {
            Tries = isBlamed ? mail.Tries : mail.Tries - 1,
            Faults = result.MayConcernMail ? mail.Faults + 1 : mail.Faults,
            NextAttemptAt = retryAt.Value,
            LastError = reason,
        };
        await store.HoldAsync(held, now, CancellationToken.None);
    }

    private async Task RenewAsync(QueuedMail mail)
    {
        try
        {
            await store.RenewClaimAsync(mail.Id, time.GetUtcNow() + s_duration, CancellationToken.None);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            LogRenewalFailed(logger, exception);
        }
    }

    private void Report(QueuedMail mail, SmtpResult result, DateTimeOffset? retryAt)
    {
        var counter = retryAt is null ? MailInstruments.Failed : MailInstruments.Deferred;
        counter.Add(1);

        // The end of the row's ID and the text of a reply can contain addresses, which must not be logged.
        var id = mail.Id.Split('>')[0];
        var reason = SmtpReplies.RemoveAddresses(result.Reason ?? "");
        var summary = char.IsAsciiDigit(reason.FirstOrDefault()) ? reason.Split(' ')[0] : reason;
        var level = retryAt is null ? LogLevel.Error : LogLevel.Warning;
        var verdict = result.Fault?.ToString() ?? result.Verdict.ToString();
        LogSendFailed(logger, level, id, mail.Tries, verdict, summary, retryAt);
    }

    [LoggerMessage(
        EventId = 3,
        Message = "Mail {MailId} was not sent on attempt {Try}: {Verdict} ({Reason}). Next retry: {RetryAt:u}"
    )]
    private static partial void LogSendFailed(
        ILogger logger,
        LogLevel level,
        string mailId,
        int @try,
        string verdict,
        string reason,
        DateTimeOffset? retryAt
    );

    [LoggerMessage(EventId = 4, Level = LogLevel.Warning, Message = "Could not renew the claim on an email.")]
    private static partial void LogRenewalFailed(ILogger logger, Exception exception);
}
