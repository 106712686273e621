namespace Actors;

/// <summary>How far a reminder has got.</summary>
/// <remarks>The values are persisted, and copied from the mail queue.</remarks>
public enum ExpiryReminderState
{
    Planned = 0,
    Queued = MailState.Queued,
    Sent = MailState.Sent,
    Failed = MailState.Failed,
}
