namespace Actors.Mail;

/// <summary>The state of a queued email.</summary>
/// <remarks>The values are stored, so do not renumber them.</remarks>
public enum MailState
{
    Queued = 1,
    Sent = 2,
    Failed = 3,
}
