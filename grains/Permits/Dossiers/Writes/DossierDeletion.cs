using Actors.Webhooks;

namespace Actors.Permits;

/// <summary>One dossier's part of a batch of deletions.</summary>
/// <param name="Version">The only version that may be deleted.</param>
internal sealed record DossierDeletion(string Key, long Version, IReadOnlyList<WebhookEvent> Events);
