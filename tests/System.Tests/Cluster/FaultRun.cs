namespace Actors.SystemTests.Cluster;

/// <summary>Work that goes on while something breaks, and what must hold afterwards whatever it was.</summary>
internal sealed class FaultRun : IAsyncDisposable
{
    private const int Doors = 6;
    private const int Scans = 10;
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(6);
    private static int s_runs;

    private readonly CancellationTokenSource _bound;
    private readonly ProcessCluster _cluster;
    private readonly Venue _venue;
    private readonly long _started = TimeProvider.System.GetTimestamp();

    private FaultRun(ProcessCluster cluster, Venue venue, CancellationTokenSource bound)
    {
        (_cluster, _venue, _bound) = (cluster, venue, bound);
        Standstill.Begin();
        Load = ScanLoad.Start(venue, [.. cluster.Apis.Select(api => api.Process.BaseAddress)], new ScanHistory());
    }

    /// <summary>The doors at work.</summary>
    public ScanLoad Load { get; }

    /// <summary>What they saw.</summary>
    public ScanHistory History => Load.History;

    /// <summary>Ends every wait of the run, lest a fault that is never overcome hangs the tests.</summary>
    public CancellationToken Cancel => _bound.Token;

    private bool StoodStill => Standstill.WasWithin(TimeProvider.System.GetElapsedTime(_started));

    /// <summary>Opens the doors; every one of them has been served when this returns.</summary>
    public static async Task<FaultRun> StartAsync(ProcessCluster cluster)
    {
        var bound = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        bound.CancelAfter(Patience);
        var venue = await Venue.OpenAsync(cluster.Apis[0].Process.BaseAddress, ApiProcess.AdminToken, $"door-{Interlocked.Increment(ref s_runs)}", Doors, bound.Token);
        var run = new FaultRun(cluster, venue, bound);
        await run.ServesAsync();
        return run;
    }

    /// <summary>Ends when every door was served again.</summary>
    /// <param name="by">Only those that ask this server.</param>
    public Task ServesAsync(ApiProcess? by = null) => Load.UntilServedAsync(Scans, Cancel, by?.BaseAddress);

    /// <summary>The length of a fault; nothing is taken to have happened when it is over.</summary>
    public Task LastAsync(TimeSpan fault) => Task.Delay(fault, TimeProvider.System, Cancel);

    /// <summary>
    /// The fault is over: the cluster is whole by itself, all doors are served, nothing that was acknowledged is lost, no
    /// certificate was first twice, and every call had an answer or a clear refusal in time.
    /// </summary>
    public async Task IsOvercomeAsync()
    {
        await _cluster.UntilWholeAsync(Cancel);
        await ServesAsync();
        await Load.StopAsync(Cancel);
        var violations = History.Check(await StoredLog.ReadAsync(_cluster.Database, _venue.Campaign, Cancel));
        Assert.Empty(violations.RemoveAll(violation => violation.Kind is ViolationKind.NoAnswer && StoodStill));
        Assert.Contains(History.Answers, answer => answer is { IsOnline: true, Outcome: AnsweredScan.First });
        TestContext.Current.TestOutputHelper?.WriteLine(History.Report(violations, History.Gaps.TakeLongest().Length));
    }

    /// <summary>Whoever was served noticed nothing of what went on. Of a machine that stood still itself, nobody can ask that.</summary>
    public void WasCalm()
    {
        if (!StoodStill)
        {
            Assert.True(History.Failures.Count == 0, string.Join('\n', _cluster.Apis.Select(api => api.Process.Output)
                .Concat(_cluster.Silos.Select(silo => silo.Output))
                .SelectMany(output => output.Split('\n')).Where(line => line.Contains("could not be served", StringComparison.Ordinal) || line.Contains("did not decide", StringComparison.Ordinal))));
        }
    }

    public async ValueTask DisposeAsync()
    {
        await Load.DisposeAsync();
        _bound.Dispose();
    }
}
