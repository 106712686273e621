namespace Actors.Webhooks;

/// <summary>A registered webhook: a row of the <c>webhook</c> table.</summary>
/// <param name="Events">The subscribed event types, separated by spaces.</param>
/// <param name="Email">The email address that is notified if the webhook is disabled after repeated failures.</param>
/// <param name="Site">
/// The base URL of this Actors installation. The failure email uses it to link to the console.
/// </param>
/// <param name="TallyCursor">The position of the last scan log row that has been processed for this webhook.</param>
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
