namespace Actors.SystemTests.Cluster;

/// <summary>
/// Kills a silo or an API process while the cluster is in use. Each test checks several features with one kill,
/// because restarts are slow. The slowest fault scenarios are in bench/Cluster.
/// </summary>
[Collection(ClusterFixture.CollectionName)]
public sealed class ClusterFaultTests(ClusterFixture fixture)
{
    private ProcessCluster Cluster => fixture.Cluster;

    [Fact]
    [Trait("Category", "Gate")]
    public async Task Cluster_WhenASiloIsKilledUnderLoad_KeepsEveryFeatureWorking()
    {
        await using var run = await FaultRun.StartAsync(Cluster, TestContext.Current.CancellationToken);
        var silo = await Cluster.FindScanningSiloAsync(run.Cancellation);
        var api = Cluster.Apis[1].Process;
        await using var pages = await HubScenario.ConnectAsync(api, run.Cancellation);
        using var meetings = await MeetingScenario.StartAsync(Cluster, fixture.Bbb, run.Cancellation);
        // Nine terminals are enough to place terminal grains on every silo.
        await using var printing = await PrintScenario.UploadAsync(
            api,
            PdfBuilder.WithPageCount(1),
            terminals: 9,
            run.Cancellation
        );
        await printing.ConnectTerminalsAsync(api, run.Cancellation);
        await printing.SubmitJobsAsync(api, run.Cancellation);
        await using var pushes = await PushScenario.StartSendingAsync(Cluster.Apis[0].Process, run.Cancellation);

        // Freeze the silo first, so that the requests to create meetings are still in flight when it is killed.
        await silo.Process.FreezeAsync();
        var creating = meetings.AssertNewMeetingsAreCreatedAsync(run.Cancellation);
        await silo.Process.KillAsync();

        try
        {
            await Task.WhenAll(
                creating,
                run.WaitForAcknowledgedScansAsync(),
                pages.AssertUpdatesArriveAsync(api, run.Cancellation),
                meetings.AssertUsersJoinTheSameConferencesAsync(run.Cancellation),
                printing.AssertJobsArriveAsync(run.Cancellation),
                pushes.AssertAllAreDeliveredAsync(api, run.Cancellation)
            );
            await Cluster.WaitUntilDeclaredDeadAsync(silo, run.Cancellation);
        }
        catch (HttpRequestException exception)
        {
            var outages = run.GetLoggedOutages().Order(StringComparer.Ordinal).TakeLast(10);
            Assert.Fail($"A request failed. The latest outages were:\n{string.Join('\n', outages)}\n{exception}");
        }
        finally
        {
            // Later tests share this cluster, and would time out waiting for the silo.
            using var restart = Deadline.Start();
            await silo.StartAsync(restart.Token);
        }

        await run.AssertRecoveredAsync();
        await pages.AssertUpdatesArriveAsync(api, run.Cancellation);
        Assert.All(Cluster.Silos, member => Assert.True(member.CrashCount == 0, member.Output));
    }

    [Fact]
    public async Task Cluster_WhenAnApiProcessIsKilled_ServesTokensFilesAndUpdatesFromTheOther()
    {
        using var deadline = Deadline.Start();
        var killed = Cluster.Apis[0].Process;
        var survivor = Cluster.Apis[1].Process;
        using var client = killed.CreateClient();
        using var created = await client.PostAsJsonAsync(
            "/api/tokens",
            new { name = "box-office", scopes = new[] { "tally.read" } },
            deadline.Token
        );
        created.EnsureSuccessStatusCode();
        await using var pages = await HubScenario.ConnectAsync(survivor, deadline.Token);
        await using var printing = await PrintScenario.UploadAsync(
            killed,
            PdfBuilder.LargerThan(600_000),
            terminals: 1,
            deadline.Token
        );
        await printing.ConnectTerminalsAsync(survivor, deadline.Token);

        await killed.KillAsync();

        using var other = survivor.CreateClient();
        Assert.Contains(
            "box-office",
            await other.GetStringAsync("/api/tokens", deadline.Token),
            StringComparison.Ordinal
        );
        await printing.SubmitJobsAsync(survivor, deadline.Token);
        await printing.AssertJobsArriveAsync(deadline.Token);
        await pages.AssertUpdatesArriveAsync(survivor, deadline.Token);
        Assert.False(File.Exists(Path.Combine(killed.DataPath, "actors.db")));
        Assert.DoesNotContain(
            "Username=",
            killed.Output + Cluster.Silos[0].Process.Output,
            StringComparison.OrdinalIgnoreCase
        );

        await Cluster.Apis[0].StartAsync(deadline.Token);
        await Cluster.WaitUntilHealthyAsync(deadline.Token);
        await pages.AssertUpdatesArriveAsync(Cluster.Apis[0].Process, deadline.Token);
        Assert.All(Cluster.Silos, member => Assert.True(member.CrashCount == 0, member.Output));
    }
}
