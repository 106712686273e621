namespace Actors.Api.Tallying.Doors;

/// <summary>The credential of a connection that was authenticated with the secret UUID in a reader's link.</summary>
internal sealed record ReaderCredential(Guid Reader) : Credential;
