namespace Actors.Api.Operations;

/// <summary>The part of the status that is read from the database.</summary>
/// <param name="FailedSchedules">The names of the scheduled permit jobs whose last run failed.</param>
internal sealed record StoredStatus(
    long DatabaseBytes,
    QueueInfo Mail,
    QueueInfo Push,
    QueueInfo Webhooks,
    IReadOnlyList<string> FailedSchedules,
    BackupInfo? LastBackup
)
{
    /// <summary>Ticket emails that were requested but have not entered the mail queue yet.</summary>
    public QueueInfo TicketMails { get; init; } = new(Waiting: 0, Retrying: 0, Overdue: 0, Failed: null);

    /// <summary>The readers that scanned faster than people can walk in the last 24 hours, newest first.</summary>
    public IReadOnlyList<SpeedWarning> SpeedWarnings { get; init; } = [];
}
