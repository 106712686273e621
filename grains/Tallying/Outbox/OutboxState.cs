namespace Actors.Tallying.Outbox;

/// <summary>The state of a row of the outbox. The values are persisted: do not renumber.</summary>
/// <remarks>From <see cref="Queued"/> on, the state is copied from the mail queue.</remarks>
internal enum OutboxState
{
    Cancelled = -1,

    /// <summary>The email has not been composed yet.</summary>
    Requested = 0,
    Queued = (int)MailState.Queued,
    Sent = (int)MailState.Sent,
    Failed = (int)MailState.Failed,
}
