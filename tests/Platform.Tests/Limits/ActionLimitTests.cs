using Actors.Api.Auth;
using Actors.Api.Limits;

namespace Actors.Platform.Tests.Limits;

public sealed class ActionLimitTests(ActionLimitTests.LimitedApi api) : IClassFixture<ActionLimitTests.LimitedApi>
{
    private const int MaxReads = 5;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Exports_OverTheLimit_AreRejectedForThatCallerUntilTheWaitIsOver()
    {
        using var campaign = await api.NewCampaignAsync();
        await campaign.NewCertificateAsync();
        using var client = await api.CreateClientWithScopesAsync(Scopes.Admin);
        using var colleague = await api.CreateClientWithScopesAsync(TallyScopes.Read);
        var csv = $"/api/campaigns/{campaign.Slug}/attendance.csv".ToUri();
        var pdf = $"/api/campaigns/{campaign.Slug}/codes.pdf".ToUri();
        var selection = new { records = new[] { new { kind = "attendee", id = Guid.NewGuid() } } };

        await client.GetStringAsync(csv, Cancellation);

        await AssertLimitedAsync(await client.GetAsync(pdf, Cancellation));
        await AssertLimitedAsync(await client.PostAsJsonAsync("/api/privacy/export", selection, Cancellation));
        var wait = await AssertLimitedAsync(await client.GetAsync(csv, Cancellation));
        await colleague.GetStringAsync(csv, Cancellation);
        api.CounterClock.Advance(wait);
        await client.GetStringAsync(csv, Cancellation);
    }

    [Fact]
    public async Task Mailings_OverTheLimit_AreRejected()
    {
        using var campaign = await api.NewCampaignAsync();
        using var client = await api.CreateClientWithScopesAsync(TallyScopes.Write);
        var path = $"/api/campaigns/{campaign.Slug}/mailing";
        var mail = new { subject = "Your ticket", text = "Welcome" };

        using var first = await client.PostAsJsonAsync(path, mail, Cancellation);

        first.EnsureSuccessStatusCode();
        await AssertLimitedAsync(await client.PostAsJsonAsync(path, mail, Cancellation));
    }

    [Fact]
    public async Task Reads_OverTheConfiguredLimit_AreRejected()
    {
        using var campaign = await api.NewCampaignAsync();
        using var client = await api.CreateLimitedClientAsync(campaign.Slug, TallyScopes.Read);
        var list = $"/api/campaigns/{campaign.Slug}/certificates".ToUri();
        for (var read = 0; read < MaxReads; read++)
        {
            await client.GetStringAsync(list, Cancellation);
        }

        await AssertLimitedAsync(await client.GetAsync(list, Cancellation));
    }

    /// <summary>Asserts that a request was rate-limited, and returns the time in its Retry-After header.</summary>
    private static async Task<TimeSpan> AssertLimitedAsync(HttpResponseMessage response)
    {
        using (response)
        {
            Assert.Equal(HttpStatusCode.TooManyRequests, response.StatusCode);
            Assert.Equal("too_many_requests", (string?)(await response.ReadJsonAsync())["code"]);
            return Assert.NotNull(response.Headers.RetryAfter?.Delta);
        }
    }

    /// <summary>An API with low limits, whose counts expire only when a test advances their clock.</summary>
    public sealed class LimitedApi : TallyApi
    {
        public LimitedApi()
        {
            Settings["Limits:Exports"] = "1";
            Settings["Limits:Mailings"] = "1";
            Settings["Limits:Reads"] = $"{MaxReads}";
            Settings["Mail:Enabled"] = "false";
            Settings["Mail:Host"] = "mail.example.org";
            Settings["Mail:From"] = "desk@example.org";
            ConfigureServices = services => services.AddSingleton(new AttemptCounter(CounterClock));
        }

        public FakeTimeProvider CounterClock { get; } = new();
    }
}
