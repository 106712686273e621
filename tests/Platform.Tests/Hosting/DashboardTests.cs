namespace Actors.Platform.Tests.Hosting;

public sealed class DashboardTests
{
    [Fact]
    public async Task SiloPage_WhenOpened_ShowsCounters()
    {
        await using var api = new ApiFactory();
        using var client = api.CreateClientWithToken();
        var silo = api.Services.GetRequiredService<ILocalSiloDetails>().SiloAddress.ToParsableString();

        await Eventually.TrueAsync(async () =>
            await client.GetFromJsonAsync<JsonArray>(
                $"/orleans/SiloCounters/{silo}".ToUri(),
                TestContext.Current.CancellationToken
            )
                is { Count: > 0 }
        );
    }
}
