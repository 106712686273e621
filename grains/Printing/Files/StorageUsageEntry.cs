namespace Actors.Printing;

/// <summary>A row that counts a file or an unfinished upload against the storage quotas.</summary>
/// <remarks>A file can have several rows. Their sizes are added up, but they count as one file.</remarks>
/// <param name="File">The file's ID.</param>
/// <param name="Member">The owner's member ID, or null.</param>
/// <param name="Address">The uploader's IP address, or null if the per-address quota does not apply.</param>
/// <param name="Bytes">The size in bytes, or 0 before the upload.</param>
/// <param name="Until">When the entry expires.</param>
/// <param name="UploadKey">Set while the upload is unfinished. An upload and its retries have the same key.</param>
public sealed record StorageUsageEntry(
    Guid Id,
    Guid File,
    long? Member,
    string? Address,
    long Bytes,
    DateTimeOffset Until,
    string? UploadKey = null
);
