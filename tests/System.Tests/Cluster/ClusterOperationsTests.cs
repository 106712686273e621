using Actors.Api.Auth;
using Actors.Api.Operations;

namespace Actors.SystemTests.Cluster;

/// <summary>
/// Tests the endpoints for settings, connection tests and status, in a cluster whose silos have different settings.
/// </summary>
[Collection(ExclusiveCollection.Name)]
public sealed class ClusterOperationsTests
{
    private static readonly Caller s_admin = new("1", "ada", [Scopes.Admin]);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task StatusEndpoints_CoverEverySilo_AndStillRespondWhenSilosAndDatabaseAreDown()
    {
        var server = await PostgresServer.GetSharedAsync();
        var name = $"status_{Guid.NewGuid():N}";
        var port = LoopbackPorts.Allocate();
        var database = await server.CreateDatabaseAsync(name);
        await using var mailing = SiloProcess.Start(
            database,
            "--Mail:Host=127.0.0.1",
            $"--Mail:Port={port}",
            "--Mail:From=a@example.org"
        );
        await using var other = SiloProcess.Start(database);
        await Task.WhenAll(mailing.WaitUntilActiveAsync(Cancellation), other.WaitUntilActiveAsync(Cancellation));
        await using var api = new ApiFactory { Settings = { ["ConnectionStrings:Actors"] = database } };
        using var client = api.CreateClientWithToken();
        var service = api.Services.GetRequiredService<StatusService>();
        await UntilAsync(status => status is { Processes.Count: 3, GrainsAnswer: true, Stored.DatabaseBytes: > 0 });

        using var settings = await client.GetAsync(
            $"/api/settings?process={GetProcessName(mailing)}&search=mail:port".ToUri(),
            Cancellation
        );
        Assert.Equal($"{port}", (string?)(await settings.ReadJsonAsync())["items"]![0]!["value"]);
        using var tested = await client.PostAsJsonAsync(
            "/api/settings/tests/mail".ToUri(),
            new { to = "ada@example.org" },
            Cancellation
        );
        var found = (await tested.ReadJsonAsync())["items"]!
            .AsArray()
            .ToDictionary(finding => (string)finding!["subject"]!, finding => (string?)finding!["message"]!["en"]);
        Assert.Equal($"The connection to 127.0.0.1:{port} failed.", found[GetProcessName(mailing)]);
        Assert.Equal("This process is not set up to send email.", found[GetProcessName(other)]);
        await AssertInvalidInputIsRejectedAsync(client);

        // A silo that shuts down gracefully disappears from the process list. A killed silo stays listed until staff
        // delete it.
        await other.StopGracefullyAsync();
        await mailing.KillAsync();
        await UntilAsync(status => status is { Processes.Count: 2, GrainsAnswer: false, Stored: not null });
        using var forgotten = await client.DeleteAsync(
            $"/api/status/processes/{GetProcessName(mailing)}".ToUri(),
            Cancellation
        );
        Assert.Single(await service.ListProcessesAsync(s_admin, Cancellation));

        await server.ExecuteAsync($"ALTER DATABASE {name} ALLOW_CONNECTIONS false");
        await server.ExecuteAsync($"SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '{name}'");
        await UntilAsync(status =>
            status
                is {
                    Processes: [{ FreeBytes: > 0 }],
                    Findings: [{ Message.En: "The database is not responding." }, ..]
                }
        );

        async Task UntilAsync(Func<StatusReport, bool> condition)
        {
            using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(1));
            using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(100));
            while (!condition(await service.GetStatusAsync(s_admin, timeout.Token)))
            {
                await timer.WaitForNextTickAsync(timeout.Token);
            }
        }
    }

    private static string GetProcessName(SiloProcess silo) => $"{Environment.MachineName}-{silo.ProcessId}";

    private static async Task AssertInvalidInputIsRejectedAsync(HttpClient client)
    {
        using var process = await client.GetAsync("/api/settings?process=no%00ne".ToUri(), Cancellation);
        await process.ShouldBeProblemAsync(HttpStatusCode.NotFound, "not_found");
        using var mail = await client.PostAsJsonAsync(
            "/api/settings/tests/mail".ToUri(),
            new { to = "a@example.org\r\nRCPT TO:<b@example.org>" },
            Cancellation
        );
        await mail.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
        using var push = await client.PostAsJsonAsync(
            "/api/settings/tests/push".ToUri(),
            new { user = "a\0" },
            Cancellation
        );
        await push.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
    }
}
