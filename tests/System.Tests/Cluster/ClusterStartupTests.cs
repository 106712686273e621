namespace Actors.SystemTests.Cluster;

/// <summary>Tests processes that start in the wrong order or with the wrong settings.</summary>
public sealed class ClusterStartupTests
{
    private const string Conflict = "The silos of another cluster are using this database.";

    [Fact]
    public async Task Silo_OfAnotherCluster_IsRefusedUntilTheFirstHasStopped()
    {
        using var deadline = Deadline.Start();
        await using var redis = await RedisServer.StartAsync(deadline.Token);
        var database = await (await PostgresServer.GetSharedAsync()).CreateDatabaseAsync();
        await using var first = await SiloProcess.StartAsync(database, deadline.Token);

        foreach (var setting in new[] { "--Cluster:Id=other", $"--ConnectionStrings:Redis={redis.ConnectionString}" })
        {
            await using var refused = SiloProcess.Start(database, setting);
            await refused.WaitForOutputAsync(Conflict).WaitAsync(deadline.Token);
            Assert.Equal(1, await refused.WaitForExitAsync(deadline.Token));
        }

        await first.StopGracefullyAsync();
        await using var renamed = await SiloProcess.StartAsync(database, deadline.Token, "--Cluster:Id=other");
    }

    [Fact]
    public async Task Silo_WhoseDatabaseWasTakenWhileItWasDisconnected_Exits()
    {
        using var deadline = Deadline.Start();
        await using var postgres = await PostgresServer.StartAsync();
        var database = await postgres.CreateDatabaseAsync();
        await using var first = await SiloProcess.StartAsync(database, deadline.Token);
        await first.FreezeAsync();
        await postgres.StopAsync("immediate");
        await postgres.StartAgainAsync();
        await using var second = await SiloProcess.StartAsync(database, deadline.Token, "--Cluster:Id=other");

        await first.ResumeAsync();

        await first.WaitForOutputAsync(Conflict).WaitAsync(deadline.Token);
        Assert.Equal(1, await first.WaitForExitAsync(deadline.Token));
    }

    [Fact]
    public async Task Api_BeforeAnySiloHasStarted_AnswersServiceUnavailable()
    {
        using var deadline = Deadline.Start();
        var database = await (await PostgresServer.GetSharedAsync()).CreateDatabaseAsync();
        await using var api = ApiProcess.Start("--ConnectionStrings:Actors", database);
        using var client = api.CreateClient(admin: false);
        await Eventually.TrueAsync(async () =>
            await Record.ExceptionAsync(() => client.GetStringAsync("/healthz", deadline.Token)) is null
        );

        string[] paths = [$"/pointage/configuration?uuid={Guid.NewGuid()}", "/api/campaigns/fair/keys"];
        using var scan = await client.PostAsJsonAsync($"/pointage/?uuid={Guid.NewGuid()}", new { }, deadline.Token);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, scan.StatusCode);
        foreach (var path in paths)
        {
            using var response = await client.GetAsync(path, deadline.Token);
            Assert.True(response.StatusCode is HttpStatusCode.ServiceUnavailable, $"{path}: {response.StatusCode}");
            Assert.NotNull(response.Headers.RetryAfter);
        }
    }

    [Fact]
    public async Task ConnectionTest_BeforeTheApiHasReachedASilo_AnswersServiceUnavailable()
    {
        using var deadline = Deadline.Start();
        var database = await (await PostgresServer.GetSharedAsync()).CreateDatabaseAsync();

        // The admin token is stored only after an API process has reached a silo.
        await using var silo = await SiloProcess.StartAsync(database, deadline.Token);
        await using var earlier = await ApiProcess.StartAsync(deadline.Token, "--ConnectionStrings:Actors", database);
        await Eventually.TrueAsync(() => earlier.Output.Contains("Actors is at", StringComparison.Ordinal));
        await earlier.KillAsync();
        await silo.StopGracefullyAsync();

        await using var api = ApiProcess.Start("--ConnectionStrings:Actors", database);
        using var client = api.CreateClient();
        await Eventually.TrueAsync(async () =>
            await Record.ExceptionAsync(() => client.GetStringAsync("/healthz", deadline.Token)) is null
        );

        var mail = new { to = "ada@example.org" };
        using var response = await client.PostAsJsonAsync("/api/settings/tests/mail", mail, deadline.Token);

        Assert.Equal(HttpStatusCode.ServiceUnavailable, response.StatusCode);
    }
}
