using System.Runtime.ExceptionServices;
using Actors.Privacy;
using MailKit;
using MailKit.Net.Imap;
using MailKit.Search;

namespace Actors.Api.Printing;

/// <summary>Polls the mailbox, stores members' attachments as print files, and replies with the PINs.</summary>
/// <remarks>
/// It sees only the messages that <see cref="OwnMailFinder"/> finds. A member's message is deleted once the reply is
/// queued. The others are marked as read, and deleted at the end of their retention period. Only a verified sender gets
/// a reply, because any other address may be forged. Processing is idempotent, so a retry creates no second file or
/// reply.
/// </remarks>
internal sealed partial class PrintMailbox(
    MailboxLease lease,
    OwnMailFinder ownMail,
    PrintMailProcessor processor,
    MailboxOptions mailbox,
    MailboxConnector connector,
    RetentionPeriods retention,
    OrganisationProvider organisation,
    TimeProvider time,
    ILogger<PrintMailbox> logger
) : PeriodicService(mailbox.Interval, time, logger)
{
    private const int MaxMailsPerPoll = 50;
    private const int MaxMailsPerDeletion = 500;

    /// <summary>
    /// How long to keep retrying an email after transient failures. The email is then flagged and marked as read.
    /// </summary>
    private static readonly TimeSpan s_retryPeriod = TimeSpan.FromHours(6);

    /// <summary>The same for an email that the server refuses as busy. Gmail can throttle for a whole day.</summary>
    private static readonly TimeSpan s_refusalPeriod = TimeSpan.FromDays(3);

    private readonly Dictionary<UniqueId, FailedMail> _failedMails = [];

    /// <summary>
    /// The emails that were postponed because their sender ran out of processing time in a poll. They stay unread, and
    /// a later poll processes their remaining attachments.
    /// </summary>
    private readonly HashSet<UniqueId> _deferredMails = [];

    /// <summary>The time before which the server has asked for no further requests.</summary>
    private DateTimeOffset _backoffUntil;

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        await base.StopAsync(cancellationToken);
        await lease.ReleaseAsync(cancellationToken);
    }

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        if (!await lease.TryAcquireAsync(cancellationToken))
        {
            connector.Disconnect();
            return;
        }

        if (Time.GetUtcNow() < _backoffUntil)
        {
            throw new DependencyUnavailableException($"The IMAP server throttles requests until {_backoffUntil:u}.");
        }

        try
        {
            await PollAsync(await connector.OpenInboxAsync(cancellationToken), cancellationToken);
        }
        catch (Exception exception) when (ImapFailures.IsServerBusy(exception))
        {
            _backoffUntil = Time.GetUtcNow() + ImapFailures.GetBackoff(exception);
            throw new DependencyUnavailableException("The IMAP server is throttling or unavailable.", exception);
        }
        catch (ImapCommandException)
        {
            // The session may be at fault, so the next poll starts another.
            connector.Disconnect();
            throw;
        }
    }

    private async Task PollAsync(IMailFolder inbox, CancellationToken cancellationToken)
    {
        var unread = await ownMail.SearchAsync(
            inbox,
            SearchQuery.NotSeen.And(SearchQuery.NotDeleted),
            cancellationToken
        );
        foreach (var gone in _failedMails.Keys.Except(unread).ToList())
        {
            _failedMails.Remove(gone);
        }

        processor.ResetTimeBudgets();
        _deferredMails.IntersectWith(unread);

        // Process new emails first, then postponed ones, then failed ones. Among failed emails, those with fewer
        // attempts come first.
        // While printing is switched off, emails stay unread and only the deletion of old ones continues.
        var queue = unread
            .Where(_ => organisation.Current.IsEnabled(PrintingGrainModule.Product))
            .OrderBy(id => _failedMails.GetValueOrDefault(id)?.Attempts ?? 0)
            .ThenBy(_deferredMails.Contains)
            .ToList();
        var processed = 0;
        Exception? lastFailure = null;
        foreach (var id in queue.TakeWhile(_ => processed < MaxMailsPerPoll))
        {
            var isRetry = _failedMails.ContainsKey(id);
            var exception = await TryProcessMailAsync(inbox, id, cancellationToken);
            lastFailure = exception ?? lastFailure;
            processed += _deferredMails.Contains(id) ? 0 : 1;
            // End this poll if a previously failed email fails again. Each failure can take minutes, and more of them
            // would delay new emails.
            var endsPoll = exception is not null && (isRetry || ImapFailures.IsServerBusy(exception));
            if (!connector.IsConnected || endsPoll)
            {
                break;
            }

            await lease.RenewAsync(cancellationToken);
        }

        // A server that says it is busy may refuse only one email, so only a request to wait postpones the deletion.
        var mustWait = lastFailure is not null && ImapFailures.GetBackoff(lastFailure) > TimeSpan.Zero;
        if (connector.IsConnected && !mustWait)
        {
            await DeleteOldMailsAsync(inbox, cancellationToken);
        }

        if (lastFailure is not null && ImapFailures.IsServerBusy(lastFailure))
        {
            ExceptionDispatchInfo.Throw(lastFailure);
        }

        if (lastFailure is not null)
        {
            throw new IOException("A message in the print mailbox could not be processed.", lastFailure);
        }
    }

    /// <summary>Deletes the emails whose retention period has ended, except those that await processing.</summary>
    private async Task DeleteOldMailsAsync(IMailFolder inbox, CancellationToken cancellationToken)
    {
        var cutoff = await retention.GetCutoffAsync(PrintRetention.Mailbox, cancellationToken);

        // Use the arrival date, because a sender chooses the Date header. IMAP compares whole days.
        var query = SearchQuery.DeliveredBefore(cutoff.UtcDateTime).And(SearchQuery.Seen.Or(SearchQuery.Deleted));
        foreach (var batch in (await ownMail.SearchAsync(inbox, query, cancellationToken)).Chunk(MaxMailsPerDeletion))
        {
            await inbox.AddFlagsAsync(batch, MessageFlags.Deleted, silent: true, cancellationToken);
            await inbox.ExpungeAsync(batch, cancellationToken);
            await lease.RenewAsync(cancellationToken);
        }
    }

    /// <summary>Processes one message, and returns the exception if that fails.</summary>
    private async Task<Exception?> TryProcessMailAsync(
        IMailFolder inbox,
        UniqueId id,
        CancellationToken cancellationToken
    )
    {
        var earlier = _failedMails.GetValueOrDefault(id);
        try
        {
            if (earlier?.RetryUntil <= Time.GetUtcNow())
            {
                var flags = MessageFlags.Seen | MessageFlags.Flagged;
                await inbox.AddFlagsAsync(id, flags, silent: true, cancellationToken);
                LogMailSetAside(Logger, id.Id, earlier.Attempts);
                _failedMails.Remove(id);
                await processor.ReportFailureAsync(inbox, id, cancellationToken);
                return null;
            }

            _deferredMails.Remove(id);
            switch (await processor.StoreAttachmentsAndReplyAsync(inbox, id, cancellationToken))
            {
                case PrintMailOutcome.Replied:
                    await inbox.AddFlagsAsync(id, MessageFlags.Deleted, silent: true, cancellationToken);
                    await inbox.ExpungeAsync([id], cancellationToken);
                    break;
                case PrintMailOutcome.Ignored:
                    await inbox.AddFlagsAsync(id, MessageFlags.Seen, silent: true, cancellationToken);
                    break;
                default:
                    _deferredMails.Add(id);
                    break;
            }

            return null;
        }
        catch (Exception exception) when (ImapFailures.IsServerBusy(exception))
        {
            // The attempt counts, so that the other emails come first if the server refuses only this one.
            var refusedSince = earlier?.RefusedSince ?? Time.GetTimestamp();
            DateTimeOffset? retryUntil = Time.GetElapsedTime(refusedSince) < s_refusalPeriod ? null : Time.GetUtcNow();
            _failedMails[id] = new FailedMail((earlier?.Attempts ?? 0) + 1, retryUntil, refusedSince);
            return exception;
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
        {
            // A lack of memory is caught too. Otherwise, a large email would stop the process after every restart.
            LogMailFailed(Logger, exception, id.Id);
            var now = Time.GetUtcNow();
            var isTransient =
                exception is ImapCommandException
                || Outages.IsOutage(exception)
                || Failures.IsOutOfMemory(exception)
                || !connector.IsConnected;
            var retryUntil = earlier?.RetryUntil ?? now + s_retryPeriod;
            _failedMails[id] = new FailedMail(
                (earlier?.Attempts ?? 0) + 1,
                isTransient ? retryUntil : now,
                earlier?.RefusedSince
            );
            return exception;
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Mail {Uid} of the print mailbox could not be processed.")]
    private static partial void LogMailFailed(ILogger logger, Exception exception, uint uid);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "Mail {Uid} of the print mailbox failed {Attempts} times and was flagged. Mark it unread to retry."
    )]
    private static partial void LogMailSetAside(ILogger logger, uint uid, int attempts);

    /// <param name="RefusedSince">The timestamp of the first refusal by a busy server, or null.</param>
    private sealed record FailedMail(int Attempts, DateTimeOffset? RetryUntil, long? RefusedSince);
}
