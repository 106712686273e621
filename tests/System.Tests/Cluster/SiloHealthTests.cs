namespace Actors.SystemTests.Cluster;

/// <summary>Tests a silo's health endpoints at <c>Cluster:HealthPort</c>.</summary>
public sealed class SiloHealthTests
{
    [Fact]
    public async Task Silo_WithoutItsDatabase_IsAliveButNotReady()
    {
        using var deadline = Deadline.Start();
        await using var postgres = await PostgresServer.StartAsync();
        var database = await postgres.CreateDatabaseAsync();
        await postgres.StopAsync();
        var port = LoopbackPorts.Allocate();
        using var client = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{port}") };
        client.DefaultRequestHeaders.ConnectionClose = true;
        await using var silo = SiloProcess.Start(database, "--Cluster:HealthPort", $"{port}");

        await silo.WaitForOutputAsync("Startup is waiting for the database.").WaitAsync(deadline.Token);
        await UntilAsync(HttpStatusCode.ServiceUnavailable, "The silo has not joined the cluster yet.");
        await postgres.StartAgainAsync();
        await UntilAsync(HttpStatusCode.OK, "ready");
        await postgres.StopAsync();
        await UntilAsync(HttpStatusCode.ServiceUnavailable, "The database is unreachable.");

        async Task UntilAsync(HttpStatusCode status, string text)
        {
            while (true)
            {
                Assert.Equal("alive", await client.GetStringAsync("/healthz", deadline.Token));
                using var response = await client.GetAsync("/readyz", deadline.Token);
                if (response.StatusCode == status && await response.Content.ReadAsStringAsync(deadline.Token) == text)
                {
                    return;
                }

                await Task.Delay(TimeSpan.FromMilliseconds(200), TimeProvider.System, deadline.Token);
            }
        }
    }
}
