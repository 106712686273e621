using static Actors.Operations.FindingLevel;

namespace Actors.Api.Operations;

/// <summary>Checks that there is a recent backup on another disk, and that the secrets in it are encrypted.</summary>
/// <param name="folder">Null on PostgreSQL.</param>
/// <param name="maker">Null on PostgreSQL.</param>
/// <param name="former">Null with the embedded database.</param>
internal sealed class BackupStatusCheck(
    StatusStore store,
    SecretCipher cipher,
    TimeProvider time,
    BackupFolder? folder = null,
    BackupMaker? maker = null,
    FormerEmbeddedData? former = null
) : StatusCheck(order: 700)
{
    private static readonly TimeSpan s_maxBackupAge = TimeSpan.FromDays(2);

    public override async Task<StoredStatus> ReadStoredAsync(StoredStatus stored, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var recorded = await store.ReadLastBackupAsync(cancellationToken);
        var own = folder?.ListOwn() is [var newest, ..] ? newest : null;
        var isOwnNewer =
            own is not null && (recorded is null || recorded.At.IsMisdated(now) || own.MadeAt > recorded.At);
        return stored with
        {
            LastBackup = isOwnNewer ? new BackupInfo(own!.MadeAt, "Actors") : recorded,
            BackupsShareTheDisk = own is not null && !IsRecent(recorded, now) && folder!.IsOnDataDisk(),
            SecretsAreUnencrypted = !cipher.IsEncrypting,
            ExternalBackupProblem = await store.ReadBackupFailureAsync(cancellationToken),
        };
    }

    public override StatusReport ReadLocal(StatusReport status) =>
        status with
        {
            BackupProblem = maker?.Problem,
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

        if (status.FormerDataPaths.Count > 0)
        {
            yield return Findings.Create(
                StatusSubjects.PersonalData,
                Warning,
                Translatable("Personal data from before the move to PostgreSQL is still on this machine."),
                Translatable(
                    "Erasures do not reach it, and nightly backups have ended. Back up PostgreSQL, then delete these files."
                ),
                string.Join(' ', status.FormerDataPaths)
            );
        }

        if (!IsRecent(stored.LastBackup, status.At))
        {
            yield return Findings.Create(
                StatusSubjects.Backup,
                Warning,
                Translatable("No backup was recorded in the last two days."),
                Translatable("Make a backup now, and have one made every night. See System status › Backups.")
            );
        }
        else if (stored.BackupsShareTheDisk)
        {
            yield return Findings.Create(
                StatusSubjects.Backup,
                Warning,
                Translatable("All recent backups are on the same disk as the database, and would be lost with it."),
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
