namespace Actors.Storage;

/// <summary>A backup that has been unpacked into a folder, and converted to the current format.</summary>
/// <param name="IsPlannedMove">Whether <see cref="PlannedMove"/> found nothing written after it.</param>
internal sealed record UnpackedBackup(string Folder, DateTimeOffset MadeAt, bool IsPlannedMove);
