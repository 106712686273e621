namespace Actors.SystemKit;

/// <summary>
/// Sends scans to a cluster continuously while a test injects a fault. Afterwards, checks that the cluster recovered
/// and that no scan was lost or counted twice.
/// </summary>
/// <remarks>The benchmarks also use this class, so it throws exceptions instead of using xUnit assertions.</remarks>
public sealed class FaultRun : IAsyncDisposable
{
    private const int ReaderCount = 6;
    private const int ScansPerWait = 10;
    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(3);

    private readonly CancellationTokenSource _deadline;
    private readonly ProcessCluster _cluster;
    private readonly TestCampaign _campaign;
    private readonly ScanLoad _load;
    private int _warmUpFailureCount;

    private FaultRun(ProcessCluster cluster, TestCampaign venue, CancellationTokenSource deadline)
    {
        _cluster = cluster;
        _campaign = venue;
        _deadline = deadline;
        _load = ScanLoad.Start(venue, GetServers(), new ScanHistory());
    }

    /// <summary>Cancels the run's waits if the cluster does not recover in time.</summary>
    public CancellationToken Cancellation => _deadline.Token;

    /// <summary>
    /// Starts the scan load, and waits until the cluster has acknowledged several scans from every reader.
    /// </summary>
    public static Task<FaultRun> StartAsync(ProcessCluster cluster, CancellationToken cancellationToken) =>
        StartWithDoorsAsync(cluster, ReaderCount, cancellationToken);

    /// <inheritdoc cref="StartAsync"/>
    public static async Task<FaultRun> StartWithDoorsAsync(
        ProcessCluster cluster,
        int doors,
        CancellationToken cancellationToken
    )
    {
        var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        deadline.CancelAfter(s_timeout);
        var venue = await TestCampaign.CreateWithZonesAsync(
            cluster.Apis[0].Process.BaseAddress,
            ApiProcess.AdminToken,
            $"door-{Guid.NewGuid():N}",
            doors,
            deadline.Token
        );
        var run = new FaultRun(cluster, venue, deadline);
        await run.WaitForAcknowledgedScansAsync();
        run._warmUpFailureCount = run._load.History.Failures.Count;
        return run;
    }

    /// <summary>Waits until the cluster has acknowledged several more scans from every reader.</summary>
    /// <param name="api">If set, waits only for the readers that use this API process.</param>
    public Task WaitForAcknowledgedScansAsync(ApiProcess? api = null) =>
        _load.WaitForAcknowledgementsAsync(ScansPerWait, Cancellation, api?.BaseAddress);

    /// <summary>
    /// Waits until the cluster has recovered, then stops sending scans and checks the results. Throws if the
    /// history has any <see cref="ViolationKind"/>, such as a lost scan or an answer that contradicts the entry rules.
    /// </summary>
    /// <returns>The totals of the run.</returns>
    public async Task<string> AssertRecoveredAsync()
    {
        await _cluster.WaitUntilHealthyAsync(Cancellation);
        await WaitForAcknowledgedScansAsync();
        await _load.StopAsync(Cancellation);

        var history = _load.History;
        var log = await StoredScanLog.ReadAsync(_cluster.DatabaseConnectionString, _campaign.Slug, Cancellation);
        var violations = await CampaignChecker.FindViolationsAsync(_campaign, GetServers(), history, log, Cancellation);
        var report = history.FormatReport(violations, history.Gaps.GetAndResetLongestGap().Length);
        if (!violations.IsEmpty)
        {
            throw new InvalidOperationException($"The history has violations:\n{report}");
        }

        if (!history.Responses.Any(answer => answer is { IsOnline: true, Answer: Answers.Admitted }))
        {
            throw new InvalidOperationException($"No online scan was admitted to a zone:\n{report}");
        }

        return report;
    }

    /// <summary>
    /// Checks that no request had to be retried since <see cref="StartAsync"/> returned. Earlier retries are ignored,
    /// because a new silo is slow while it is JIT-compiling.
    /// </summary>
    public void AssertNoRequestFailed()
    {
        var failures = _load.History.Failures.Skip(_warmUpFailureCount).ToList();
        if (failures.Count == 0)
        {
            return;
        }

        throw new InvalidOperationException(
            $"{failures.Count} requests failed:\n{string.Join('\n', failures.Concat(GetLoggedOutages()))}"
        );
    }

    /// <summary>Returns the log entries that say why requests failed, including those of earlier tests.</summary>
    public IEnumerable<string> GetLoggedOutages() =>
        _cluster
            .Apis.Select(api => api.Process.Output)
            .Concat(_cluster.Silos.Select(silo => silo.Output))
            .SelectMany(output => output.Split('\n'))
            .Where(line =>
                line.Contains("could not be served", StringComparison.Ordinal)
                || line.Contains("did not decide", StringComparison.Ordinal)
            );

    public async ValueTask DisposeAsync()
    {
        await _load.DisposeAsync();
        _deadline.Dispose();
    }

    /// <inheritdoc cref="ScanLoad.GetAndResetWaits"/>
    internal DoorWaits[] GetAndResetWaits() => _load.GetAndResetWaits();

    private Uri[] GetServers() => [.. _cluster.Apis.Select(api => api.Process.BaseAddress)];
}
