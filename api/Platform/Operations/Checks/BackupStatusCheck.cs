using static Actors.Operations.FindingLevel;

namespace Actors.Api.Operations;

/// <summary>Checks that there is a recent backup, and that the secrets in it are encrypted.</summary>
internal sealed class BackupStatusCheck(StatusStore store, SecretCipher cipher) : StatusCheck(order: 700)
{
    private static readonly TimeSpan s_maxBackupAge = TimeSpan.FromDays(2);

    public override async Task<StoredStatus> ReadStoredAsync(
        StoredStatus stored,
        CancellationToken cancellationToken
    ) =>
        stored with
        {
            LastBackup = await store.ReadLastBackupAsync(cancellationToken),
            SecretsAreUnencrypted = !cipher.IsEncrypting,
        };

    protected override IEnumerable<Finding> EvaluateStored(StatusReport status, StoredStatus stored)
    {
        if (stored.LastBackup is null || status.At - stored.LastBackup.At > s_maxBackupAge)
        {
            yield return Findings.Create(
                StatusSubjects.Backup,
                Warning,
                Translatable("No backup was recorded in the last two days."),
                Translatable("Make a backup now and schedule one every night. See “How to back up”.")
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
}
