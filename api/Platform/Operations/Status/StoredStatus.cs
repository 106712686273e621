namespace Actors.Api.Operations;

/// <summary>The part of the status that is read from the database.</summary>
public sealed record StoredStatus(long DatabaseBytes, QueueInfo Mail, QueueInfo Webhooks, BackupInfo? LastBackup)
    : ExtensibleResponse
{
    /// <summary>The status before any check has added to it.</summary>
    public static StoredStatus Empty { get; } =
        new(DatabaseBytes: 0, QueueInfo.Empty, QueueInfo.Empty, LastBackup: null);

    /// <summary>Whether secrets are stored in clear, because Secrets:Key is not set.</summary>
    public bool SecretsAreUnencrypted { get; init; }

    /// <summary>Why the waiting emails are not being sent, or null.</summary>
    public MailPause? MailPause { get; init; }

    /// <summary>When mailings continue, if they have used their share of the daily limit. Otherwise, null.</summary>
    public DateTimeOffset? MailingsWaitUntil { get; init; }

    /// <summary>The number of erasures that keep failing.</summary>
    public int FailingErasures { get; init; }

    /// <summary>The last failover or restore, or null if there has been none.</summary>
    public EpochStatus? Epoch { get; init; }

    /// <summary>Whether retention is paused until an administrator confirms the date.</summary>
    public bool IsDateInDoubt => ExpectedTime is not null;

    /// <summary>Whether Actors keeps its backups on the database's disk, and no other recent one is recorded.</summary>
    public bool BackupsShareTheDisk { get; init; }

    /// <summary>Whether Actors makes a backup every night. Null if that depends on another process's settings.</summary>
    internal bool? HasNightlyBackups { get; init; }

    /// <summary>Why the last backup that a process of the cluster attempted failed, or null.</summary>
    internal string? ClusterBackupProblem { get; init; }

    /// <summary>What <c>record-backup --failed</c> has reported since the last recorded backup, or null.</summary>
    internal string? ExternalBackupProblem { get; init; }

    /// <summary>The API keys in use that are about to expire, or have just done so.</summary>
    internal IReadOnlyList<ApiToken> ExpiringTokens { get; init; } = [];

    /// <summary>The time that was expected instead of the clock's, or null if the date is plausible.</summary>
    internal DateTimeOffset? ExpectedTime { get; init; }

    internal SharedSettings? SharedSettings { get; init; }

    internal ClockSetBack? ClockSetBack { get; init; }

    /// <summary>The problems with a reverse proxy that administrators' consoles have found.</summary>
    internal IReadOnlyList<ProxyCheck> ProxyChecks { get; init; } = [];
}
