namespace Actors.Storage;

/// <summary>A summary of the contents of a backup.</summary>
/// <param name="MissingUploads">The number of unexpired print files minus the number of uploads, at least 0.</param>
public sealed record BackupContents(DateTimeOffset MadeAt, long Rows, long Uploads, long MissingUploads);
