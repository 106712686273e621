namespace Actors.Meetings;

/// <summary>Queues invitation and cancellation emails for personal links.</summary>
internal sealed class Invitations(MailQueue mails, MailOptions mail, IOptions<PublicOptions> organisation)
{
    /// <summary>
    /// Adds an invitation or cancellation email to the mail queue. Queuing the same one again has no effect.
    /// </summary>
    /// <exception cref="ArgumentException">An email address is invalid.</exception>
    public ValueTask SendAsync(Invitation invitation, CancellationToken cancellationToken)
    {
        var texts = InvitationTexts.For(invitation.Person.Locale, organisation.Value.Zone);
        var organizer = mail.From is null ? null : MailAddresses.Parse(mail.From);

        // The mail queue ignores an email whose ID it already has. The ID includes the sequence number, which stays the
        // same for a retry but increases when an invitation is resent or cancelled.
        var created = invitation.Created.ToUnixTimeSeconds();
        var id = $"meeting-{invitation.Meeting:N}-{invitation.Link}-{created}-{invitation.Sequence}";
        var recipient = MailAddresses.Parse(invitation.Person.Email!) with { Name = invitation.Person.Name };
        return mails.EnqueueAsync(
            new OutgoingMail(id, [recipient], texts.Subject(invitation), texts.Text(invitation))
            {
                Html = texts.Html(invitation),
                Calendar = Appointment.Create(invitation, texts, organizer),
            },
            cancellationToken
        );
    }
}
