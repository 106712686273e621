namespace Actors.Tallying;

/// <summary>
/// Tells reader pages to reload their configuration. It is sent after a change to reader or campaign settings, a
/// signing key rotation, or a certificate revocation.
/// </summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.configuration-push")]
public sealed record ConfigurationPush : Push;
