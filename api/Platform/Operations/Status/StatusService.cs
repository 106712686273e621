using Actors.Silo.Hosting;

namespace Actors.Api.Operations;

/// <summary>
/// Builds the system status report. The grains and the database are queried separately, each with a timeout. If one of
/// them is down, the rest of the report is still available.
/// </summary>
internal sealed partial class StatusService(
    IGrainFactory grains,
    ProcessHeartbeat heartbeat,
    ProcessStore processes,
    DatabaseHealthCheck database,
    OrganisationProvider organisation,
    IEnumerable<StatusCheck> checks,
    StaffActions actions,
    TimeProvider time,
    ILogger<StatusService> logger
)
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(5);

    public IReadOnlyList<StatusCheck> Checks { get; } = [.. checks.OrderBy(check => check.Order)];

    public async Task<StatusReport> GetStatusAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, Scopes.ConsoleRead);
        var status = await ReadStatusAsync(cancellationToken);
        foreach (var check in Checks)
        {
            status = await check.PrepareForAsync(caller, status);
        }

        return status;
    }

    /// <summary>Returns the status without an authorization check, for use within this process.</summary>
    public async Task<StatusReport> ReadStatusAsync(CancellationToken cancellationToken)
    {
        var ping = QueryOrFallbackAsync(_ => PingAsync(), fallback: false, cancellationToken);
        var write = QueryOrFallbackAsync<string?>(
            database.FindProblemAsync,
            $"no response within {s_timeout.TotalSeconds} s",
            cancellationToken
        );
        var stored = QueryOrFallbackAsync<StoredStatus?>(
            async token => await ReadStoredStatusAsync(token),
            fallback: null,
            cancellationToken
        );
        var status = new StatusReport(
            time.GetUtcNow(),
            await ReadProcessesAsync(cancellationToken),
            await ping,
            await write,
            await stored
        )
        {
            DisabledModules = organisation.Current.DisabledModules,
            Checks = Checks,
        };
        return Checks.Aggregate(status, (report, check) => check.ReadLocal(report));
    }

    /// <summary>
    /// Returns all processes, starting with this one. If the database is unavailable, returns only this one.
    /// </summary>
    public async Task<IReadOnlyList<ProcessInfo>> ListProcessesAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, Scopes.ConsoleRead);
        return await ReadProcessesAsync(cancellationToken);
    }

    private async Task<IReadOnlyList<ProcessInfo>> ReadProcessesAsync(CancellationToken cancellationToken)
    {
        var all = await QueryOrFallbackAsync(processes.ListAsync, [], cancellationToken);
        var others = all.Where(process => process.Name != ProcessInfo.CurrentName);
        return [heartbeat.GetProcessInfo(), .. others.OrderBy(process => process.Role).ThenBy(process => process.Name)];
    }

    private async Task<bool> PingAsync()
    {
        await grains.GetProbeGrain(Guid.Empty).PingAsync();
        return true;
    }

    private async Task<StoredStatus> ReadStoredStatusAsync(CancellationToken cancellationToken)
    {
        var stored = StoredStatus.Empty;
        foreach (var check in Checks)
        {
            stored = await check.ReadStoredAsync(stored, cancellationToken);
        }

        return stored;
    }

    /// <summary>Runs a query with a timeout, and returns a fallback value if it fails or times out.</summary>
    private async Task<T> QueryOrFallbackAsync<T>(
        Func<CancellationToken, Task<T>> query,
        T fallback,
        CancellationToken cancellationToken
    )
    {
        using var queryCancellation = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        try
        {
            return await query(queryCancellation.Token).WaitAsync(s_timeout, time, cancellationToken);
        }
        // Catch every exception type, because the status page is needed most when something unexpected fails.
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
        {
            await queryCancellation.CancelAsync();
            LogQueryFailed(exception.Message);
            return fallback;
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "A part of the status could not be read: {Reason}")]
    private partial void LogQueryFailed(string reason);
}
