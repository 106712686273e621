namespace Actors.Api.Tests.Auth;

/// <summary>Starts one <see cref="OidcSite"/> for each provider configuration that a test class uses.</summary>
public sealed class OidcSites : IAsyncDisposable
{
    private readonly Dictionary<OidcFeatures, OidcSite> _sites = [];

    /// <summary>
    /// Returns the site for a provider configuration, with the provider's and the API's clocks reset to real time.
    /// </summary>
    internal async Task<OidcSite> GetAsync(OidcFeatures features)
    {
        if (!_sites.TryGetValue(features, out var site))
        {
            site = new OidcSite(features);
            _sites.Add(features, site);
            await site.StartAsync();
        }

        await site.ResetClocksAsync();
        return site;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var site in _sites.Values)
        {
            await site.DisposeAsync();
        }
    }
}
