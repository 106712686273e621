using System.Diagnostics.CodeAnalysis;
using Actors.Http;

namespace Actors.Notifications;

/// <summary>
/// Checks whether Actors may send to a push endpoint URL. The URL must satisfy <see cref="OutgoingUrlRules"/> and
/// <c>Push:AllowedHosts</c>.
/// </summary>
public sealed class PushEndpointRules(IOptions<PushOptions> settings)
{
    private readonly PushOptions _settings = settings.Value;

    public bool IsAllowed(
        string endpoint,
        [NotNullWhen(true)] out Uri? uri,
        [NotNullWhen(false)] out LocalizableText? reason
    )
    {
        uri = null;
        reason = OutgoingUrlRules.Validate(endpoint, _settings.AllowPrivateEndpoints);
        if (reason is not null)
        {
            return false;
        }

        var parsed = new Uri(endpoint);
        if (!IsAllowedHost(parsed.IdnHost))
        {
            reason = Translatable("The endpoint's host is not listed in Push:AllowedHosts.");
            return false;
        }

        uri = parsed;
        return true;
    }

    private bool IsAllowedHost(string host) =>
        _settings.AllowedHosts.Count == 0
        || _settings.AllowedHosts.Any(allowed =>
            host.Equals(allowed, StringComparison.OrdinalIgnoreCase)
            || host.EndsWith("." + allowed, StringComparison.OrdinalIgnoreCase)
        );
}
