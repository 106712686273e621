namespace Actors.Meetings;

/// <summary>Queues invitation, reminder and cancellation emails for personal links.</summary>
internal sealed class InvitationSender(
    MailQueue mails,
    OrganisationProvider organisations,
    IOptions<PublicOptions> options
)
{
    /// <summary>Returns the start of the IDs of all emails about a meeting.</summary>
    public static string GetMailIdPrefix(Guid meeting) => $"meeting-{meeting:N}-";

    /// <summary>Returns the start of the IDs of all emails about a personal link.</summary>
    public static string GetMailIdPrefix(Guid meeting, int link, DateTimeOffset linkCreatedAt) =>
        $"{GetMailIdPrefix(meeting)}{link}-{linkCreatedAt.ToUnixTimeSeconds()}-";

    /// <summary>Returns the meeting that an email is about, or null for any other email.</summary>
    public static Guid? FindMeeting(string mailId) =>
        mailId.Split('-') is ["meeting", var meeting, ..] && Guid.TryParse(meeting, out var id) ? id : null;

    /// <summary>Returns whether an invitation belongs to a link, and no later one has been queued for it.</summary>
    public static bool IsLatest(string mailId, Guid meeting, StoredLink link)
    {
        var prefix = GetMailIdPrefix(meeting, link.Number, link.Created);
        return mailId.StartsWith(prefix, StringComparison.Ordinal) && FindSequence(mailId) >= link.Mailed - 1;
    }

    /// <summary>Returns the sequence of an invitation or a cancellation, or null for any other email.</summary>
    public static int? FindSequence(string mailId) =>
        mailId.Split('-') is ["meeting", _, _, _, var last]
        && int.TryParse(last, NumberStyles.None, CultureInfo.InvariantCulture, out var sequence)
            ? sequence
            : null;

    /// <summary>Returns the ID of the reminder that repeats the invitation with this sequence.</summary>
    public static string GetReminderId(Guid meeting, int link, DateTimeOffset linkCreatedAt, int sequence) =>
        $"{GetMailIdPrefix(meeting, link, linkCreatedAt)}reminder-{sequence}";

    /// <summary>
    /// Adds an email to the mail queue. Queuing the same one again has no effect.
    /// </summary>
    /// <exception cref="ArgumentException">An email address is invalid.</exception>
    public ValueTask EnqueueAsync(Invitation invitation, CancellationToken cancellationToken)
    {
        var texts = new InvitationTexts(
            organisations.Current.ChooseLanguage(invitation.Link.Locale),
            options.Value.Zone
        );

        // The mail queue ignores an email whose ID it already has. The ID includes the sequence number, which stays the
        // same for a retry but increases when an invitation is resent, updated or cancelled.
        var prefix = GetMailIdPrefix(invitation.Meeting, invitation.LinkNumber, invitation.LinkCreatedAt);
        var id = invitation.IsReminder
            ? GetReminderId(invitation.Meeting, invitation.LinkNumber, invitation.LinkCreatedAt, invitation.Sequence)
            : $"{prefix}{invitation.Sequence}";
        var recipient = MailAddresses.Parse(invitation.Link.Email!) with { Name = invitation.Link.Name };
        var body = texts.WriteBody(invitation, organisations.Current);
        return mails.EnqueueAsync(
            body.Build(id, recipient, texts.GetSubject(invitation)) with
            {
                Calendar = invitation.IsReminder ? null : CalendarAttachment.Create(invitation, texts),
                Mailing = invitation.IsOneOfMany || invitation.IsReminder ? GetMailIdPrefix(invitation.Meeting) : null,
            },
            cancellationToken
        );
    }
}
