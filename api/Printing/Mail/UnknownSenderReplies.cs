namespace Actors.Api.Printing;

/// <summary>Tells a verified sender whose address belongs to no personal printer how to start.</summary>
/// <remarks>
/// The reply quotes nothing, and an address gets one per day, which also ends a loop with another automatic responder.
/// </remarks>
internal sealed class UnknownSenderReplies(
    MailQueue mails,
    OrganisationProvider organisation,
    IOptions<PrintingOptions> options,
    TimeProvider time
)
{
    /// <summary>The owner of a domain can send from any number of verified addresses.</summary>
    private const int MaxRepliesPerDay = 200;

    private readonly HashSet<Guid> _repliesOfTheDay = [];
    private DateOnly _day;

    public async Task SendAsync(string sender, string? messageId, CancellationToken cancellationToken)
    {
        var today = DateOnly.FromDateTime(time.GetUtcNow().UtcDateTime);
        if (today != _day)
        {
            _day = today;
            _repliesOfTheDay.Clear();
        }

        // The queue ignores an ID that it knows, so a restart causes no second reply.
        var id = HashedUuid.Create(Encoding.UTF8.GetBytes($"{today.DayNumber} {sender}"));
        if (_repliesOfTheDay.Count >= MaxRepliesPerDay || _repliesOfTheDay.Contains(id))
        {
            return;
        }

        var language = organisation.Current.DefaultLanguage;
        var link = organisation.Current.PublicUrl is { } site ? $"\n\n{site}/print" : "";
        var reply = new OutgoingMail(
            $"{PrintingMailKinds.UnknownSender.IdPrefix}{id:N}",
            [new(sender)],
            language.L("{printer}: confirm your email address", options.Value.PrinterName),
            language.L(
                "Your files were not accepted, because this email address is not linked to a printer. Confirm the "
                    + "address on the print page, then send your files again."
            ) + link
        )
        {
            Language = language.Code,
            InReplyTo = messageId,
            ExpiresAt = time.GetUtcNow().AddDays(3),
        };
        await mails.EnqueueAsync(reply, cancellationToken);
        _repliesOfTheDay.Add(id);
    }
}
