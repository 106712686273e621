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

    /// <summary>Whether secrets are stored in clear, because Secrets:Key is not set.</summary>
    public bool SecretsAreUnencrypted { get; init; }

    /// <summary>The print terminals whose printers have a fault.</summary>
    public IReadOnlyList<Printing.PrinterFault> PrinterFaults { get; init; } = [];

    /// <summary>The number of erasures that keep failing.</summary>
    public int FailingErasures { get; init; }

    /// <summary>The last failover or restore, or null if there has been none.</summary>
    public EpochStatus? Epoch { get; init; }

    /// <summary>The campaigns that retention is about to anonymise, soonest first.</summary>
    public IReadOnlyList<ScheduledAnonymisation> Anonymisations { get; init; } = [];

    /// <summary>The problems with a reverse proxy that administrators' consoles have found.</summary>
    internal IReadOnlyList<ProxyCheck> ProxyChecks { get; init; } = [];
}
