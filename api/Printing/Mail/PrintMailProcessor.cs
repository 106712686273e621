using MailKit;
using MimeKit;

namespace Actors.Api.Printing;

/// <summary>Verifies the sender of one email, stores its attachments as print files, and replies.</summary>
/// <remarks>Not thread-safe. <see cref="PrintMailbox"/> passes it one email at a time.</remarks>
internal sealed partial class PrintMailProcessor(
    MailboxLease lease,
    MailboxOptions mailbox,
    UnknownSenderReplies unknownSenders,
    PrinterService printers,
    PrinterStore store,
    MailQueue mails,
    OrganisationProvider organisation,
    IOptions<PrintingOptions> options,
    TimeProvider time,
    ILogger<PrintMailbox> logger
)
{
    /// <summary>
    /// The time spent on each member's attachments during the current poll. A member gets at most
    /// <c>Mailbox:Interval</c> per poll, so that other members are not held up.
    /// </summary>
    private readonly Dictionary<long, TimeSpan> _processingTimeByMember = [];

    /// <summary>Gives every member the full processing time again. Call it at the start of a poll.</summary>
    public void ResetTimeBudgets() => _processingTimeByMember.Clear();

    public async Task<PrintMailOutcome> StoreAttachmentsAndReplyAsync(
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
            return PrintMailOutcome.Ignored;
        }

        if (Authenticate(headers, id) is not { } sender)
        {
            return PrintMailOutcome.Ignored;
        }

        if (await printers.FindByEmailAddressAsync(sender, cancellationToken) is not { } printer)
        {
            await unknownSenders.SendAsync(sender, OriginalMessageId.Find(headers), cancellationToken);
            return PrintMailOutcome.Ignored;
        }

        var member = printer.Owner.Id;
        if (HasUsedTimeBudget(member))
        {
            return PrintMailOutcome.Deferred;
        }

        var language = organisation.Current.ChooseLanguage(printer.Printer.Language);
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
                return PrintMailOutcome.Deferred;
            }

            await lease.RenewAsync(cancellationToken);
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
                var started = time.GetTimestamp();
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
                    _processingTimeByMember.GetValueOrDefault(member) + time.GetElapsedTime(started);
            }

            lines.Add(PrinterTexts.DescribeOutcome(job, await printers.FindShortfallAsync(job), language, limits));
        }

        if (contents is null)
        {
            lines.Add(PrinterTexts.ExplainProblem(PrintProblems.FileTooLarge.Code, language, limits));
        }
        else
        {
            lines.AddRange(MailOmissionTexts.Describe(contents, language));
        }

        await ReplyAsync(printer, sender, headers, idempotencyKey, string.Join("\n\n", lines), cancellationToken);
        return PrintMailOutcome.Replied;
    }

    /// <summary>Tells a member that an email was set aside.</summary>
    public async Task ReportFailureAsync(IMailFolder inbox, UniqueId id, CancellationToken cancellationToken)
    {
        if (
            await inbox.FetchAsync([id], MessageSummaryItems.Headers, cancellationToken)
                is [{ Headers: { } headers }, ..]
            && Authenticate(headers, id) is { } sender
            && await printers.FindByEmailAddressAsync(sender, cancellationToken) is { } printer
        )
        {
            var language = organisation.Current.ChooseLanguage(printer.Printer.Language);
            var text = language.L(
                "Your email could not be processed. Check on the print page which files arrived, and send the others "
                    + "again."
            );
            await ReplyAsync(printer, sender, headers, $"failed {inbox.UidValidity} {id.Id}", text, cancellationToken);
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
            LogNotAuthenticated(id.Id);
            return null;
        }

        var sender = SenderAuthentication.GetSender(headers, results);
        if (sender is null)
        {
            LogSenderRejected(id.Id);
        }

        return sender;
    }

    private async Task ReplyAsync(
        OwnedPrinter printer,
        string sender,
        HeaderList original,
        string idempotencyKey,
        string text,
        CancellationToken cancellationToken
    )
    {
        var language = organisation.Current.ChooseLanguage(printer.Printer.Language);
        var reply = new OutgoingMail(
            PrintMailIds.Create(printer.Owner.Id, HashedUuid.Create(Encoding.UTF8.GetBytes(idempotencyKey))),
            [new(sender)],
            language.L("{printer}: your files", options.Value.PrinterName),
            text
        )
        {
            Language = language.Code,
            InReplyTo = OriginalMessageId.Find(original),
        };
        await mails.EnqueueAsync(reply with { ReplyTo = MailAddresses.Parse(mailbox.Address!) }, cancellationToken);
    }

    private bool HasUsedTimeBudget(long member) =>
        _processingTimeByMember.GetValueOrDefault(member) >= mailbox.Interval;

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Mail {Uid} of the print mailbox was ignored: it has no Authentication-Results from the provider. "
            + "Check Mailbox:AuthServId and Mailbox:Trust."
    )]
    private partial void LogNotAuthenticated(uint uid);

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Mail {Uid} of the print mailbox was ignored: it is automated, or its sender did not pass DMARC."
    )]
    private partial void LogSenderRejected(uint uid);
}

/// <summary>The result of processing an email of the print mailbox.</summary>
internal enum PrintMailOutcome
{
    Ignored,
    Replied,
    Deferred,
}
