namespace Actors.Tallying;

/// <summary>
/// Notifies reader pages that they must reload their configuration, because the reader or its campaign's keys, settings
/// or revocations changed.
/// </summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.configuration-push")]
public sealed record ConfigurationPush : Push;
