namespace Actors.Webhooks;

/// <summary>A registered webhook: a row of the <c>webhook</c> table.</summary>
/// <param name="Events">
/// The subscribed event types, separated by spaces. A type that is limited to a campaign has the form
/// <c>tally.conflict@gala</c>.
/// </param>
/// <param name="Email">The email address that is notified if the webhook is disabled after repeated failures.</param>
/// <param name="Site">
/// The base URL of this Actors installation. The failure email uses it to link to the console.
/// </param>
/// <param name="Version">The concurrency token, incremented on every change by staff and by erasures.</param>
/// <param name="Failures">The number of consecutive failed attempts.</param>
/// <param name="PreviousSecret">The replaced secret, which signs events too until it expires.</param>
public sealed record Webhook(
    string Id,
    string Name,
    string Url,
    string Events,
    string Email,
    string Secret,
    string Site,
    bool Enabled = true,
    int Version = 0,
    int Failures = 0,
    DateTimeOffset? RetryAt = null,
    string? PreviousSecret = null,
    DateTimeOffset? PreviousSecretExpiresAt = null
)
{
    private const char CampaignSeparator = '@';

    /// <summary>Returns the value of <see cref="Events"/>.</summary>
    /// <param name="campaigns">The campaigns to which the types are limited. Empty means all campaigns.</param>
    public static string FormatEvents(IEnumerable<string> types, IReadOnlyList<string> campaigns)
    {
        if (campaigns.Count == 0)
        {
            return string.Join(' ', types);
        }

        var limited = types.SelectMany(type => campaigns.Select(campaign => $"{type}{CampaignSeparator}{campaign}"));
        return string.Join(' ', limited.Distinct());
    }

    /// <summary>Returns the secrets that sign an event at the given time, the current one first.</summary>
    public IReadOnlyList<string> GetSecrets(DateTimeOffset now) =>
        PreviousSecret is not null && now < PreviousSecretExpiresAt ? [Secret, PreviousSecret] : [Secret];

    public IReadOnlyList<string> GetEventTypes() => [.. SplitEvents().Select(parts => parts[0]).Distinct()];

    /// <summary>Returns the campaigns to which the webhook is limited. Empty means all campaigns.</summary>
    public IReadOnlyList<string> GetCampaigns() => [.. SplitEvents().SelectMany(parts => parts.Skip(1)).Distinct()];

    private IEnumerable<string[]> SplitEvents() => Events.Split(' ').Select(entry => entry.Split(CampaignSeparator));
}
