namespace Actors.Api.Tallying.Mail;

/// <summary>Writes one kind of email for the <see cref="OutboxSender"/>.</summary>
internal interface IMailComposer
{
    AttendeeMailKind Kind { get; }

    /// <summary>Returns an email with a new ID, one recipient and the name of its mailing.</summary>
    /// <param name="requested">An email of this kind with at least one ticket or waiting party.</param>
    Task<OutgoingMail> ComposeAsync(
        RequestedMail requested,
        TicketContext context,
        CancellationToken cancellationToken
    );
}
