namespace Actors.Platform.Tests.Auth;

/// <summary>An OpenID Connect provider and an API that trusts it.</summary>
internal sealed class OidcEnvironment(OidcFeatures features) : IAsyncDisposable
{
    private int _providerOffsetSeconds;

    public IdentityProvider Provider { get; } =
        new()
        {
            AlwaysSendsAuthTime = features.AlwaysSendsAuthTime,
            PushedRequests = features.UsesPushedAuthorizationRequests,
            EndSession = features.HasEndSessionEndpoint,
        };

    public AdjustableClockApi Api { get; } = new();

    public Task StartAsync()
    {
        Api.Settings["Oidc:Authority"] = Provider.Issuer;
        Api.Settings["Oidc:ClientId"] = "actors";
        Api.Settings["Oidc:ClientSecret"] = IdentityProvider.Secret;
        Api.Settings["Oidc:Roles"] = "staff=admin";
        return Task.WhenAll(Provider.StartAsync(new Uri(OidcBrowser.ApiBaseUrl)), Api.StartAsync());
    }

    public Task AdvanceProviderClockAsync(int seconds)
    {
        _providerOffsetSeconds += seconds;
        return Provider.AdvanceClockAsync(seconds);
    }

    public Task AdvanceBothClocksAsync(int seconds)
    {
        Api.AdvanceClock(TimeSpan.FromSeconds(seconds));
        return AdvanceProviderClockAsync(seconds);
    }

    public async Task ResetAsync()
    {
        Api.ResetClock();
        await AdvanceProviderClockAsync(-_providerOffsetSeconds);
        await Provider.SetBehaviourAsync(ProviderBehaviour.Standard);
    }

    public async ValueTask DisposeAsync()
    {
        await Api.DisposeAsync();
        await Provider.DisposeAsync();
    }
}
