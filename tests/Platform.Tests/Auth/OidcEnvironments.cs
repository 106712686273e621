namespace Actors.Platform.Tests.Auth;

/// <summary>Starts one <see cref="OidcEnvironment"/> for each provider configuration that a test class uses.</summary>
public sealed class OidcEnvironments : IAsyncDisposable
{
    private readonly Dictionary<OidcFeatures, OidcEnvironment> _environments = [];

    /// <summary>
    /// Returns the site for a provider configuration, with real time on both clocks and standard behaviour.
    /// </summary>
    internal async Task<OidcEnvironment> GetOrStartAsync(OidcFeatures features)
    {
        if (!_environments.TryGetValue(features, out var site))
        {
            site = new OidcEnvironment(features);
            _environments.Add(features, site);
            await site.StartAsync();
        }

        await site.ResetAsync();
        return site;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var site in _environments.Values)
        {
            await site.DisposeAsync();
        }
    }
}
