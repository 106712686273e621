namespace Actors.Tallying;

/// <summary>
/// Tells reader pages to reload their configuration. It is sent when the settings of a reader or its campaign change,
/// when a signing key is added, and when a certificate is revoked.
/// </summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.configuration-push")]
public sealed record ConfigurationPush : Push;
