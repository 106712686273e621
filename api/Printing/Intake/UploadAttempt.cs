namespace Actors.Api.Printing;

/// <summary>
/// One attempt at an upload. If the client retries, the new attempt can abort this one and take over the storage space
/// that it reserved.
/// </summary>
/// <param name="UploadKey">A value that is the same for an upload and all its retries.</param>
/// <param name="Abort">Aborts this upload's request when a retry replaces it.</param>
internal sealed record UploadAttempt(string UploadKey, Action Abort);
