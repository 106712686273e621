using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Actors.Permits.Tests.Api;

/// <summary>Tests work-in-france's probes. It has its own host, because it switches the module off.</summary>
public sealed class WorkInFranceProbeTests(PermitApi api) : IClassFixture<PermitApi>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("/api/liveness", "Live OK")]
    [InlineData("/api/readiness", "Readi OK")]
    public async Task Probe_WithTheModuleSwitchedOff_AnswersLikeWorkInFrance(string path, string expected)
    {
        using var switched = await api.SendAsync(
            HttpMethod.Put,
            "/api/organisation/modules/permits",
            """{"enabled":false}"""
        );
        switched.EnsureSuccessStatusCode();
        using var monitor = api.CreateClient();

        using var response = await monitor.GetAsync(path.ToUri(), Cancellation);

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        Assert.Equal("text/plain; charset=utf-8", response.Content.Headers.ContentType?.ToString());
        Assert.Equal(expected, await response.Content.ReadAsStringAsync(Cancellation));
    }

    [Fact]
    public async Task Probes_WhenAHealthCheckFails_ReportAliveButNotReady()
    {
        var checks = api.Services.GetRequiredService<IOptions<HealthCheckServiceOptions>>().Value.Registrations;
        var failing = new HealthCheckRegistration("failing", new FailingCheck(), failureStatus: null, tags: null);

        checks.Add(failing);
        try
        {
            using var liveness = await api.SendAsync(HttpMethod.Get, "/api/liveness");
            using var readiness = await api.SendAsync(HttpMethod.Get, "/api/readiness");

            Assert.Equal(HttpStatusCode.OK, liveness.StatusCode);
            Assert.Equal(HttpStatusCode.ServiceUnavailable, readiness.StatusCode);
        }
        finally
        {
            checks.Remove(failing);
        }
    }

    private sealed class FailingCheck : IHealthCheck
    {
        public Task<HealthCheckResult> CheckHealthAsync(
            HealthCheckContext context,
            CancellationToken cancellationToken = default
        ) => Task.FromResult(HealthCheckResult.Unhealthy());
    }
}
