using Actors.Api.Hubs;
using Actors.Api.Limits;

namespace Actors.Platform.Tests.Limits;

/// <summary>
/// The API fixture for tests that exhaust the memory budget for request bodies (<see cref="BodyBudget"/>). It has one
/// campaign, "fair".
/// </summary>
public sealed class BodyBudgetFixture : IAsyncLifetime
{
    private const int BudgetBytes = 256 << 20;

    public ApiServer Api { get; private set; } = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        // Make the rate limit on SignalR negotiate requests reset only once a day. Otherwise, it could reset in the
        // middle of a slow test.
        Api = await ApiServer.StartAsync(services =>
            services.AddSingleton(_ => new NegotiationLimiter(TimeSpan.FromDays(1)))
        );
        using var staff = Api.CreateClient();
        using var response = await staff.PutAsJsonAsync(
            "/api/campaigns/fair".ToUri(),
            new { name = "Fair" },
            Cancellation
        );
        response.EnsureSuccessStatusCode();
    }

    public async Task<string> CreateReaderAsync(string? validityEnd = null)
    {
        using var staff = Api.CreateClient();
        var reader = new
        {
            name = "Door",
            enable_tallying = true,
            validity_end = validityEnd,
        };
        var response = await staff.PostAsJsonAsync("/qrcode/fair/save-reader".ToUri(), reader, Cancellation);
        return (string)(await TallyCampaign.ReadDataAsync(response))["uuid"]!;
    }

    /// <summary>Waits until the whole memory budget is free again, after a test has closed its connections.</summary>
    public async Task WaitUntilBudgetIsFreeAsync()
    {
        var budget = Api.Services.GetRequiredService<BodyBudget>();
        await Eventually.TrueAsync(() => budget.TryAdd(caller: null, BudgetBytes));
        budget.TryAdd(caller: null, -BudgetBytes);
    }

    public ValueTask DisposeAsync() => Api.DisposeAsync();
}
