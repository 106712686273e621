namespace Actors.Permits;

/// <summary>The status of the email that informs the applicant of an alert.</summary>
/// <remarks>The values are stored, so do not renumber them.</remarks>
[GenerateSerializer, Alias("actors.permits.alert-mail")]
public enum AlertMail
{
    /// <summary>No email is sent for this alert code, or for this procedure.</summary>
    None = 0,

    /// <summary><c>to_send</c>: the next run of the <c>alert-mails</c> job sends the email.</summary>
    ToSend = 1,

    /// <summary><c>sent</c>: the email was added to the mail queue, and has not been recalled.</summary>
    Sent = 2,

    /// <summary>
    /// <c>blocked</c>: the email will not be sent. Either the dossier was decided more than two days ago, the alert was
    /// closed or handled before the email was sent, or there is no valid recipient.
    /// </summary>
    Blocked = 3,
}
