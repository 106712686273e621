namespace Actors.Platform.Tests.Hosting;

[Slow]
public sealed class CacheControlTests(TallyApi api) : IClassFixture<TallyApi>
{
    /// <summary>Routes whose responses are the same for every caller and contain no personal data.</summary>
    private static readonly string[] s_cacheableRoutes =
    [
        "GET /",
        "GET /brand/apple-touch-icon.png",
        "GET /brand/icon-192.png",
        "GET /brand/icon-512.png",
        "GET /brand/logo.png",
        "GET /brand/maskable-512.png",
        "GET /brand/organisation.json",
        "GET /brand/theme.css",
        .. ModuleFacts.All.SelectMany(module => module.CacheableRoutes),
    ];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task EveryRoute_ExceptTheCacheableOnes_SendsCacheControlNoStore()
    {
        using var campaign = await api.NewCampaignAsync();
        var certificate = await campaign.NewCertificateAsync();
        var reader = await campaign.NewReaderAsync();
        var cacheable = new SortedSet<string>(StringComparer.Ordinal);

        foreach (var route in Routes.GetAll(api))
        {
            var path = route.FillParameters(name =>
                name switch
                {
                    "campaign" or "slug" => campaign.Slug,
                    "reader" => reader,
                    "uuid" when route.Pattern.Contains("reader", StringComparison.Ordinal) => reader,
                    "uuid" or "certificateId" => certificate,
                    _ => "1",
                }
            );
            var url = route.IsForReaders ? $"{path}?uuid={reader}" : path;
            foreach (var token in (string?[])[ApiFactory.AdminToken, null])
            {
                if (!await HasNoStoreHeaderAsync(route.Method, url, token))
                {
                    cacheable.Add(route.ToString());
                }
            }
        }

        Assert.Equal(string.Join('\n', s_cacheableRoutes.Order(StringComparer.Ordinal)), string.Join('\n', cacheable));
        Assert.True(await HasNoStoreHeaderAsync("GET", "/no-such-route", token: null));
    }

    private async Task<bool> HasNoStoreHeaderAsync(string method, string path, string? token)
    {
        using var client = api.CreateDefaultClient();
        using var request = new HttpRequestMessage(new HttpMethod(method), path);
        request.Headers.Authorization = token is null ? null : new AuthenticationHeaderValue("Bearer", token);
        request.Content = method is "GET" ? null : JsonContent.Create(new { });
        using var response = await client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, Cancellation);
        return response.Headers.CacheControl is { NoStore: true };
    }
}
