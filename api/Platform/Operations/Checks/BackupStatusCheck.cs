using static Actors.Operations.FindingLevel;

namespace Actors.Api.Operations;

/// <summary>Checks that there is a recent backup on another disk, and that the secrets in it are encrypted.</summary>
/// <param name="former">Null with the embedded database.</param>
internal sealed class BackupStatusCheck(
    StatusStore store,
    SecretCipher cipher,
    BackupOptions options,
    BackupCatalog catalog,
    TimeProvider time,
    FormerEmbeddedData? former = null
) : StatusCheck(order: 700)
{
    private static readonly TimeSpan s_maxBackupAge = TimeSpan.FromDays(2);

    public static LocalizableText FormerDataMessage { get; } =
        Translatable("Personal data from before the move to PostgreSQL is still on this machine.");

    public static LocalizableText FormerDataRemedy { get; } =
        Translatable("Erasures do not reach it. Back up PostgreSQL, then delete these files.");

    public override async Task<StoredStatus> ReadStoredAsync(StoredStatus stored, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var recorded = await store.ReadLastBackupAsync(cancellationToken);
        var state = await catalog.ReadAsync(cancellationToken);
        var own = state.NewestAt is { } madeAt ? new BackupInfo(madeAt, "Actors") : null;
        var isOwnNewer = own is not null && (recorded is null || recorded.At.IsMisdated(now) || own.At > recorded.At);
        var isOwnLocal = own is not null && (state.NewerElsewhere?.IsOnLocalDisk ?? catalog.Folder!.IsOnDataDisk());
        var makesNightly = options.Automatic && catalog.Folder is not null;
        var isMadeElsewhere = state.NewerElsewhere is not null && IsRecent(own, now);
        return stored with
        {
            LastBackup = isOwnNewer ? own : recorded,
            BackupsShareTheDisk = isOwnLocal && !IsRecent(recorded, now),
            HasNightlyBackups = !makesNightly && isMadeElsewhere ? null : makesNightly,
            ClusterBackupProblem = state.ClusterProblem,
            SecretsAreUnencrypted = !cipher.IsEncrypting,
            ExternalBackupProblem = await store.ReadBackupFailureAsync(cancellationToken),
        };
    }

    public override StatusReport ReadLocal(StatusReport status) =>
        status with
        {
            BackupProblem = catalog.LocalProblem ?? status.Stored?.ClusterBackupProblem,
            FormerDataPaths = former?.ListRemains() ?? [],
        };

    protected override IEnumerable<Finding> EvaluateStored(StatusReport status, StoredStatus stored)
    {
        if (status is { BackupProblem: { } problem, Damage: null })
        {
            yield return Findings.Create(
                StatusSubjects.Backup,
                Error,
                Translatable("The last backup failed."),
                Translatable("Fix the cause, then make a backup in System status › Backups."),
                problem
            );
        }

        if (stored.ExternalBackupProblem is { } failure)
        {
            yield return Findings.Create(
                StatusSubjects.Backup,
                Error,
                Translatable("The last backup to another machine failed."),
                Translatable("Fix the cause. This ends when the next one is recorded."),
                failure
            );
        }

        // The old data must stay until PostgreSQL has a backup, so for a day it is only a note about the move.
        if (status.FormerDataPaths.Count > 0 && stored.Epoch is not { IsRecentMove: true })
        {
            yield return Findings.Create(
                StatusSubjects.PersonalData,
                Warning,
                FormerDataMessage,
                FormerDataRemedy,
                string.Join(' ', status.FormerDataPaths)
            );
        }

        if (!IsRecent(stored.LastBackup, status.At))
        {
            yield return Findings.Create(
                StatusSubjects.Backup,
                Warning,
                Translatable("No backup was recorded in the last two days."),
                status.IsStandalone || stored.HasNightlyBackups is true
                    ? Translatable("Make a backup now, and have one made every night. See System status › Backups.")
                    : Translatable("Actors is not backing up PostgreSQL. To change that, see System status › Backups.")
            );
        }
        else if (stored.BackupsShareTheDisk)
        {
            yield return Findings.Create(
                StatusSubjects.Backup,
                Warning,
                status.IsStandalone
                    ? Translatable(
                        "All recent backups are on the same disk as the database, and would be lost with it."
                    )
                    : Translatable(
                        "The backups are on a local disk. If the database is on it too, you could lose both."
                    ),
                Translatable("Set Backup:Folder to a folder on another disk, or download a backup every day or two.")
            );
        }

        if (stored.SecretsAreUnencrypted)
        {
            yield return Findings.Create(
                StatusSubjects.Backup,
                Warning,
                Translatable("Keys and other secrets are not encrypted in the database and its backups."),
                Translatable(
                    "Stop all processes, set Secrets:Key to the same long passphrase in each, and start them again."
                )
            );
        }
    }

    private static bool IsRecent(BackupInfo? backup, DateTimeOffset now) =>
        backup is not null && (now - backup.At).Duration() <= s_maxBackupAge;
}
