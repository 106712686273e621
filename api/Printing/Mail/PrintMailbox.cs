using Actors.Privacy;
using MailKit;
using MailKit.Net.Imap;
using MailKit.Search;
using MimeKit;

namespace Actors.Api.Printing;

/// <summary>Polls the mailbox, stores members' attachments as print files, and replies with the PINs.</summary>
/// <remarks>
/// A member's message is deleted once the reply is queued. All other messages are marked as read, and deleted at the
/// end of their retention period. Only a verified sender gets a reply, because any other address may be forged.
/// Processing is idempotent, so a retry creates no second file or reply.
/// </remarks>
internal sealed partial class PrintMailbox(
    MailboxOptions mailbox,
    MailboxConnector connector,
    UnknownSenderReplies unknownSenders,
    PrinterService printers,
    PrinterStore store,
    MailQueue mails,
    LeaseStore leases,
    RetentionPeriods retention,
    OrganisationProvider organisation,
    IOptions<PrintingOptions> options,
    TimeProvider time,
    ILogger<PrintMailbox> logger
) : PeriodicService(mailbox.Interval, time, logger)
{
    private const int MaxMailsPerPoll = 50;
    private const int MaxMailsPerDeletion = 500;
    private const int TimeoutMilliseconds = 60_000;

    /// <summary>
    /// Only the API process that holds a lease reads the mailbox. This is the lease's duration. The lease is renewed
    /// before each attachment, so it must outlast the processing of one attachment.
    /// </summary>
    private static readonly TimeSpan s_leaseDuration = TimeSpan.FromMinutes(5);

    /// <summary>
    /// How long to keep retrying an email after transient failures. The email is then flagged and marked as read.
    /// </summary>
    private static readonly TimeSpan s_retryPeriod = TimeSpan.FromHours(6);

    private readonly Dictionary<UniqueId, FailedMail> _failedMails = [];

    /// <summary>
    /// The time spent on each member's attachments during the current poll. A member gets at most
    /// <c>Mailbox:Interval</c> per poll, so that other members are not held up.
    /// </summary>
    private readonly Dictionary<long, TimeSpan> _processingTimeByMember = [];

    /// <summary>
    /// The emails that were postponed because their sender ran out of processing time in a poll. They stay unread, and
    /// a later poll processes their remaining attachments.
    /// </summary>
    private readonly HashSet<UniqueId> _deferredMails = [];

    private enum MailOutcome
    {
        Ignored,
        Replied,
        Deferred,
    }

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        if (!await leases.TryAcquireAsync(MailboxOptions.Section, s_leaseDuration, cancellationToken))
        {
            return;
        }

        using var client = new ImapClient { Timeout = TimeoutMilliseconds, CheckCertificateRevocation = false };
        await connector.ConnectAsync(client, cancellationToken);
        var inbox = client.Inbox!;
        await inbox.OpenAsync(FolderAccess.ReadWrite, cancellationToken);
        var unread = await inbox.SearchAsync(SearchQuery.NotSeen.And(SearchQuery.NotDeleted), cancellationToken);
        foreach (var gone in _failedMails.Keys.Except(unread).ToList())
        {
            _failedMails.Remove(gone);
        }

        _processingTimeByMember.Clear();
        _deferredMails.IntersectWith(unread);

        // Process new emails first, then postponed ones, then failed ones. Among failed emails, those with fewer
        // attempts come first.
        // While printing is switched off, emails stay unread and only the deletion of old ones continues.
        var queue = unread
            .Where(_ => organisation.Current.IsEnabled(ProductModule.Printing))
            .OrderBy(id => _failedMails.GetValueOrDefault(id)?.Attempts ?? 0)
            .ThenBy(_deferredMails.Contains)
            .ToList();
        var processed = 0;
        Exception? lastFailure = null;
        foreach (var id in queue.TakeWhile(_ => processed < MaxMailsPerPoll))
        {
            var isRetry = _failedMails.ContainsKey(id);
            var exception = await TryProcessMailAsync(client, id, cancellationToken);
            lastFailure = exception ?? lastFailure;
            processed += _deferredMails.Contains(id) ? 0 : 1;
            // End this poll if a previously failed email fails again. Each failure can take minutes, and more of them
            // would delay new emails.
            if (!client.IsConnected || (isRetry && exception is not null))
            {
                break;
            }

            await RenewLeaseAsync(cancellationToken);
        }

        if (client.IsConnected)
        {
            await DeleteOldMailsAsync(inbox, cancellationToken);
        }

        await client.DisconnectAsync(quit: true, cancellationToken);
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
        foreach (var batch in (await inbox.SearchAsync(query, cancellationToken)).Chunk(MaxMailsPerDeletion))
        {
            await inbox.AddFlagsAsync(batch, MessageFlags.Deleted, silent: true, cancellationToken);
            await inbox.ExpungeAsync(batch, cancellationToken);
            await RenewLeaseAsync(cancellationToken);
        }
    }

    /// <summary>Processes one message, and returns the exception if that fails.</summary>
    private async Task<Exception?> TryProcessMailAsync(
        ImapClient client,
        UniqueId id,
        CancellationToken cancellationToken
    )
    {
        var inbox = client.Inbox!;
        var earlier = _failedMails.GetValueOrDefault(id);
        try
        {
            if (earlier?.RetryUntil <= Time.GetUtcNow())
            {
                var flags = MessageFlags.Seen | MessageFlags.Flagged;
                await inbox.AddFlagsAsync(id, flags, silent: true, cancellationToken);
                LogMailSetAside(Logger, id.Id, earlier.Attempts);
                _failedMails.Remove(id);
                await ReportFailureAsync(inbox, id, cancellationToken);
                return null;
            }

            _deferredMails.Remove(id);
            switch (await StoreAttachmentsAndReplyAsync(inbox, id, cancellationToken))
            {
                case MailOutcome.Replied:
                    await inbox.AddFlagsAsync(id, MessageFlags.Deleted, silent: true, cancellationToken);
                    await inbox.ExpungeAsync([id], cancellationToken);
                    break;
                case MailOutcome.Ignored:
                    await inbox.AddFlagsAsync(id, MessageFlags.Seen, silent: true, cancellationToken);
                    break;
                default:
                    _deferredMails.Add(id);
                    break;
            }

            return null;
        }
        catch (Exception exception)
            when (exception is not OutOfMemoryException && !cancellationToken.IsCancellationRequested)
        {
            LogMailFailed(Logger, exception, id.Id);
            var now = Time.GetUtcNow();
            var isTransient = Outages.IsOutage(exception) || !client.IsConnected;
            var retryUntil = earlier?.RetryUntil ?? now + s_retryPeriod;
            _failedMails[id] = new FailedMail((earlier?.Attempts ?? 0) + 1, isTransient ? retryUntil : now);
            return exception;
        }
    }

    /// <summary>Tells a member that an email was set aside.</summary>
    private async Task ReportFailureAsync(IMailFolder inbox, UniqueId id, CancellationToken cancellationToken)
    {
        if (
            await inbox.FetchAsync([id], MessageSummaryItems.Headers, cancellationToken)
                is [{ Headers: { } headers }, ..]
            && Authenticate(headers, id) is { } sender
            && await printers.FindByEmailAddressAsync(sender, cancellationToken) is { } printer
        )
        {
            var language = PrinterTexts.GetLanguage(printer.Printer);
            var text = language.L(
                "Your email could not be processed. Check on the print page which files arrived, and send the others "
                    + "again."
            );
            await ReplyAsync(printer, sender, $"failed {inbox.UidValidity} {id.Id}", text, cancellationToken);
        }
    }

    /// <summary>Returns the verified address of a person who sent an email, or null.</summary>
    private string? Authenticate(HeaderList headers, UniqueId id)
    {
        if (SenderAuthentication.GetInternalSender(headers, mailbox) is { } colleague)
        {
            return colleague;
        }

        if (SenderAuthentication.GetProviderResults(headers, mailbox) is not { } results)
        {
            LogNotAuthenticated(Logger, id.Id);
            return null;
        }

        var sender = SenderAuthentication.GetSender(headers, results);
        if (sender is null)
        {
            LogSenderRejected(Logger, id.Id);
        }

        return sender;
    }

    private async Task ReplyAsync(
        OwnedPrinter printer,
        string sender,
        string idempotencyKey,
        string text,
        CancellationToken cancellationToken
    )
    {
        var language = PrinterTexts.GetLanguage(printer.Printer);
        var reply = new OutgoingMail(
            PrintMailIds.Create(printer.Owner.Id, HashedUuid.Create(Encoding.UTF8.GetBytes(idempotencyKey))),
            [new(sender)],
            language.L("{printer}: your files", options.Value.PrinterName),
            text
        )
        {
            Language = language.Code,
        };
        await mails.EnqueueAsync(reply with { ReplyTo = MailAddresses.Parse(mailbox.Address!) }, cancellationToken);
    }

    private async Task RenewLeaseAsync(CancellationToken cancellationToken)
    {
        if (!await leases.TryAcquireAsync(MailboxOptions.Section, s_leaseDuration, cancellationToken))
        {
            throw new TimeoutException("Another API process has taken over the mailbox lease.");
        }
    }

    private bool HasUsedTimeBudget(long member) =>
        _processingTimeByMember.GetValueOrDefault(member) >= mailbox.Interval;

    private async Task<MailOutcome> StoreAttachmentsAndReplyAsync(
        IMailFolder inbox,
        UniqueId id,
        CancellationToken cancellationToken
    )
    {
        if (
            await inbox.FetchAsync([id], MessageSummaryItems.Headers | MessageSummaryItems.Size, cancellationToken)
            is not [{ Headers: { } headers, Size: var size }, ..]
        )
        {
            return MailOutcome.Ignored;
        }

        if (Authenticate(headers, id) is not { } sender)
        {
            return MailOutcome.Ignored;
        }

        if (await printers.FindByEmailAddressAsync(sender, cancellationToken) is not { } printer)
        {
            await unknownSenders.SendAsync(sender, cancellationToken);
            return MailOutcome.Ignored;
        }

        var member = printer.Owner.Id;
        if (HasUsedTimeBudget(member))
        {
            return MailOutcome.Deferred;
        }

        var language = PrinterTexts.GetLanguage(printer.Printer);
        var limits = options.Value;
        var idempotencyKey = $"{printer.Id} {inbox.UidValidity} {id.Id} {headers[HeaderId.MessageId]}";
        // An email may be up to twice the maximum file size. This leaves room for base64, which adds a third.
        using var message = size <= 2 * limits.MaxSize ? await inbox.GetMessageAsync(id, cancellationToken) : null;
        var contents = message is null ? null : MailUnpacker.Unpack(message, cancellationToken);
        var lines = new List<string>();
        foreach (var (index, document) in (contents?.Documents ?? []).Index())
        {
            if (HasUsedTimeBudget(member))
            {
                return MailOutcome.Deferred;
            }

            await RenewLeaseAsync(cancellationToken);
            var job = await store.AddJobAsync(
                printer.Id,
                HashedUuid.Create(Encoding.UTF8.GetBytes($"{idempotencyKey} {index}")),
                document.Name,
                "mail",
                new DocumentSettings(PrintOptions.Default),
                cancellationToken
            );
            await using var content = document.Content.Open();
            if (!job.HasEnded && job.Pin is null)
            {
                // Abort does nothing: only one API process reads the mailbox, so two attempts never overlap.
                var origin = new UploadAttempt($"file {job.File}", Abort: static () => { });
                var started = Time.GetTimestamp();
                job = await printers.ReceiveDocumentAsync(
                    printer,
                    job,
                    "mail",
                    content,
                    address: null,
                    origin,
                    cancellationToken
                );
                _processingTimeByMember[member] =
                    _processingTimeByMember.GetValueOrDefault(member) + Time.GetElapsedTime(started);
            }

            lines.Add(PrinterTexts.DescribeOutcome(job, language, limits));
        }

        if (contents is null)
        {
            lines.Add(PrinterTexts.ExplainProblem(PrintProblems.FileTooLarge.Code, language, limits));
        }
        else
        {
            lines.AddRange(MailOmissionTexts.Describe(contents, language));
        }

        await ReplyAsync(printer, sender, idempotencyKey, string.Join("\n\n", lines), cancellationToken);
        return MailOutcome.Replied;
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Mail {Uid} of the print mailbox was ignored: it has no Authentication-Results from the provider. "
            + "Check Mailbox:AuthServId and Mailbox:Trust."
    )]
    private static partial void LogNotAuthenticated(ILogger logger, uint uid);

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Mail {Uid} of the print mailbox was ignored: it is automated, or its sender did not pass DMARC."
    )]
    private static partial void LogSenderRejected(ILogger logger, uint uid);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Mail {Uid} of the print mailbox could not be processed.")]
    private static partial void LogMailFailed(ILogger logger, Exception exception, uint uid);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "Mail {Uid} of the print mailbox failed {Attempts} times and was flagged. Mark it unread to retry."
    )]
    private static partial void LogMailSetAside(ILogger logger, uint uid, int attempts);

    private sealed record FailedMail(int Attempts, DateTimeOffset RetryUntil);
}
