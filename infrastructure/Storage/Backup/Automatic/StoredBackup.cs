namespace Actors.Storage;

/// <summary>A verified backup in the <see cref="BackupFolder"/>.</summary>
/// <param name="Name">The file's name, such as <c>actors-20270101-020000-9f3a1c-nightly.backup</c>, in UTC.</param>
/// <param name="Installation">Six hexadecimal digits that tell the backups of different installations apart.</param>
public sealed record StoredBackup(
    string Name,
    DateTimeOffset MadeAt,
    string Installation,
    BackupReason Reason,
    long Bytes
);

/// <summary>Why a backup was made. The names are part of file names.</summary>
public enum BackupReason
{
    Nightly,
    Manual,
    Upgrade,
}
