namespace Actors.Api.Printing;

/// <summary>Identifies the retries of an upload.</summary>
/// <param name="Key">An upload that exceeds a quota supersedes the earlier unfinished ones with the same key.</param>
/// <param name="Abort">Ends the request when the upload is superseded.</param>
internal sealed record UploadOrigin(string Key, Action Abort);
