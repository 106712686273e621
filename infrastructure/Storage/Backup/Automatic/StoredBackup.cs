namespace Actors.Storage;

/// <summary>A verified backup in the <see cref="BackupFolder"/>.</summary>
/// <param name="Name">The file's name, such as <c>actors-20270101-020000-9f3a1c-nightly.backup</c>, in UTC.</param>
/// <param name="Installation">The <see cref="InstallationIdentity.Mark"/> of its installation.</param>
/// <param name="IsEmpty">Whether the name says that no module had any record.</param>
public sealed record StoredBackup(
    string Name,
    DateTimeOffset MadeAt,
    string Installation,
    BackupReason Reason,
    long Bytes,
    bool IsEmpty
);

/// <summary>Why a backup was made. The names are part of file names.</summary>
public enum BackupReason
{
    Nightly,
    Manual,
    Upgrade,
}
