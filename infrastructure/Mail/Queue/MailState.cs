namespace Actors.Mail;

/// <summary>The state of a queued email. The values are persisted: do not renumber.</summary>
public enum MailState
{
    Queued = 1,
    Sent = 2,
    Failed = 3,
}
