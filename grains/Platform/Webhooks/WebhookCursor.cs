namespace Actors.Webhooks;

/// <summary>The position up to which a campaign's log is queued for a webhook.</summary>
public sealed record WebhookCursor(string Campaign, long Position);
