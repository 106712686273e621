namespace Actors.Api.Printing;

/// <summary>
/// Links an upload to its retries, so that a retry can abort an earlier attempt that still holds quota.
/// </summary>
/// <param name="Key">A value that is the same for an upload and all its retries.</param>
/// <param name="Abort">Aborts this upload's request when a retry replaces it.</param>
internal sealed record UploadOrigin(string Key, Action Abort);
