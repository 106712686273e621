namespace Actors.Storage;

/// <summary>A summary of the contents of a backup.</summary>
/// <param name="MissingUploadCount">
/// An estimate of how many uploaded files the backup lacks: the number of unexpired print files minus the number of
/// uploads.
/// </param>
public sealed record BackupSummary(DateTimeOffset MadeAt, long RowCount, long UploadCount, long MissingUploadCount);
