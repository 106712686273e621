using Dapper;

namespace Actors.Platform.Tests.Operations;

public sealed class SecretsTests
{
    private const string Campaign = "/api/campaigns/gala";
    private const string Warning = "secrets are not encrypted";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Restart_WithANewKey_EncryptsTheSigningKeysAndKeepsThemUsable()
    {
        await using var server = await ApiServer.StartAsync();
        using var before = server.CreateClient();
        (await before.PutAsJsonAsync(Campaign, new { name = "Gala" }, Cancellation)).EnsureSuccessStatusCode();
        var publicKeys = await GetAsync(before, $"{Campaign}/keys");
        var pushKey = await GetAsync(before, "/push/public-key");
        Assert.Contains(Warning, await GetAsync(before, "/api/status"), StringComparison.Ordinal);

        await server.RestartAsync("--Secrets:Key=six words that nobody will guess");

        using var after = server.CreateClient();
        Assert.Equal(publicKeys, await GetAsync(after, $"{Campaign}/keys"));
        Assert.Equal(pushKey, await GetAsync(after, "/push/public-key"));
        Assert.DoesNotContain(Warning, await GetAsync(after, "/api/status"), StringComparison.Ordinal);
        (await after.PutAsJsonAsync($"{Campaign}-2", new { name = "New" }, Cancellation)).EnsureSuccessStatusCode();
        (await after.PutAsJsonAsync(Campaign, new { name = "Renamed" }, Cancellation)).EnsureSuccessStatusCode();

        var source = server.Services.GetRequiredService<OrleansDatabase>().Source;
        await using var states = await source.OpenConnectionAsync(Cancellation);
        var payloads = await states.QueryAsync<string>("SELECT payload FROM grain_state WHERE grain_type = 'campaign'");
        Assert.Equal(2, payloads.Count(payload => payload.StartsWith(SecretCipher.Prefix, StringComparison.Ordinal)));
    }

    private static Task<string> GetAsync(HttpClient client, string path) =>
        client.GetStringAsync(path.ToUri(), Cancellation);
}
