namespace Actors.Webhooks;

/// <summary>A registered webhook: a row of the <c>webhook</c> table.</summary>
/// <param name="Events">The subscribed event types, separated by spaces.</param>
/// <param name="Email">The address to notify when failures disable the webhook.</param>
/// <param name="Site">The base URL of this site, used for the console link in the notification email.</param>
/// <param name="TallyCursor">The position in the scan log up to which events have been queued.</param>
/// <param name="Version">The concurrency token, incremented on every change by staff.</param>
/// <param name="Failures">The number of consecutive failed attempts.</param>
public sealed record Webhook(
    string Id,
    string Name,
    string Url,
    string Events,
    string Email,
    string Secret,
    string Site,
    long TallyCursor = 0,
    bool Enabled = true,
    int Version = 0,
    int Failures = 0,
    DateTimeOffset? RetryAt = null
)
{
    public bool SubscribesToScans => Events.Contains("tally.", StringComparison.Ordinal);
}
