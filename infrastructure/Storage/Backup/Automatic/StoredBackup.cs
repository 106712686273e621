namespace Actors.Storage;

/// <summary>A verified backup in the <see cref="BackupFolder"/>.</summary>
/// <param name="Name">The file's name, such as <c>actors-20270101-020000-nightly.backup</c>. Its time is in UTC.</param>
public sealed record StoredBackup(string Name, DateTimeOffset MadeAt, BackupReason Reason, long Bytes);

/// <summary>Why a backup was made. The names are part of file names.</summary>
public enum BackupReason
{
    Nightly,
    Manual,
    Upgrade,
}
