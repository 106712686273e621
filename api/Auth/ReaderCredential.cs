namespace Actors.Api.Auth;

/// <summary>A reader's link.</summary>
internal sealed record ReaderCredential(Guid Reader) : Credential;
