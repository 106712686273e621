namespace Actors.Api.Printing;

/// <summary>
/// Identifies the attempts at one upload, so that a retry can abort an earlier attempt and use its storage quota.
/// </summary>
/// <param name="Key">A value that is the same for an upload and all its retries.</param>
/// <param name="Abort">Aborts this upload's request when a retry replaces it.</param>
internal sealed record UploadOrigin(string Key, Action Abort);
