namespace Actors.SystemTests.Cluster;

/// <summary>What a silo answers at <c>Cluster:HealthPort</c>.</summary>
public sealed class SiloHealthTests
{
    [Fact]
    public async Task Silo_WithoutItsDatabase_IsAliveButNotReady()
    {
        using var bound = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        bound.CancelAfter(TimeSpan.FromMinutes(4));
        await using var postgres = await PostgresServer.StartAsync();
        var database = await postgres.CreateDatabaseAsync();
        await postgres.StopAsync();
        var port = LoopbackPorts.Next();
        using var client = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{port}") };
        client.DefaultRequestHeaders.ConnectionClose = true;
        await using var silo = SiloProcess.Start(database, "--Cluster:HealthPort", $"{port}");

        await silo.PrintsAsync("The start waits for it.").WaitAsync(bound.Token);
        await UntilAsync(HttpStatusCode.ServiceUnavailable, "The silo has not joined the cluster yet.");
        await postgres.StartAgainAsync();
        await UntilAsync(HttpStatusCode.OK, "ready");
        await postgres.StopAsync();
        await UntilAsync(HttpStatusCode.ServiceUnavailable, "The database does not answer.");

        async Task UntilAsync(HttpStatusCode status, string text)
        {
            while (true)
            {
                Assert.Equal("alive", await client.GetStringAsync("/healthz", bound.Token));
                using var answer = await client.GetAsync("/readyz", bound.Token);
                if (answer.StatusCode == status && await answer.Content.ReadAsStringAsync(bound.Token) == text)
                {
                    return;
                }

                await Task.Delay(TimeSpan.FromMilliseconds(200), TimeProvider.System, bound.Token);
            }
        }
    }
}
