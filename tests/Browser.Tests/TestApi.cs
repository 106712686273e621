namespace Actors.Browser.Tests;

/// <summary>
/// Starts the API inside the test process, so that it is JIT-compiled once per run instead of once per test. Use <see
/// cref="ApiProcess"/> only to kill or freeze the API, or to change its files.
/// </summary>
internal static class TestApi
{
    public static Task<ApiServer> StartAsync(params string[] settings) => ApiServer.StartAsync(settings);

    public static Task<ApiServer> StartAsync(TimeProvider clock, params string[] settings) =>
        ApiServer.StartAsync(services => services.AddSingleton(clock), settings);

    /// <summary>Creates a campaign, by default under a unique slug.</summary>
    public static Task<CampaignClient> CreateCampaignAsync(this ApiServer api, string? campaign = null) =>
        CampaignClient.CreateAsync(
            api.CreateClient(),
            campaign ?? NewCampaignSlug(),
            TestContext.Current.CancellationToken
        );

    public static string NewCampaignSlug() => $"concert-{Guid.NewGuid():N}";
}
