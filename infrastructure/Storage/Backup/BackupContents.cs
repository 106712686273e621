namespace Actors.Storage;

/// <summary>A summary of the contents of a backup.</summary>
/// <param name="MissingUploads">
/// How many unexpired print files have no content in the backup, estimated by comparing the two counts.
/// </param>
public sealed record BackupContents(DateTimeOffset MadeAt, long Rows, long Uploads, long MissingUploads);
