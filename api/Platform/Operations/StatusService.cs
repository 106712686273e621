using Actors.Privacy;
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
    StatusStore store,
    ScheduleRunStore runs,
    SpeedWarningStore speedWarnings,
    EpochStore epochs,
    RecoveryStore recovery,
    CampaignStore campaigns,
    ErasureStore erasures,
    ProxyCheckStore proxyChecks,
    Printing.PrinterFaults printerFaults,
    DatabaseHealthCheck database,
    SecretCipher cipher,
    DataOptions data,
    OrganisationProvider organisation,
    Tallying.WalletPass wallet,
    Printing.DocumentConverter converter,
    AuditTrail audit,
    SiloLossMonitor silos,
    IOptions<ConnectionStringsOptions> connections,
    IOptions<ClusterOptions> cluster,
    TimeProvider time,
    ILogger<StatusService> logger,
    MembershipCopyStore? membershipCopies = null
)
{
    private const int MaxSpeedWarnings = 20;
    private const int MaxAnonymisations = 20;

    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_recoveryReportPeriod = TimeSpan.FromDays(1);

    public async Task<StatusReport> GetStatusAsync(Caller caller, CancellationToken cancellationToken)
    {
        caller.EnsureScope(Scopes.ConsoleRead);
        var status = await ReadStatusAsync(cancellationToken);
        if (status.Shows(ProductModule.Printing))
        {
            status = status with { ConverterGaps = await converter.FindGapsAsync() };
        }

        if (status.Stored is not { } stored || CampaignScopes.GetCampaigns(caller.Scopes).Count == 0)
        {
            return status;
        }

        // A caller who is limited to certain campaigns must not learn about the others.
        var warnings = stored.SpeedWarnings.Where(warning => caller.HasScope(TallyScopes.Read, warning.Campaign));
        var scheduled = stored.Anonymisations.Where(item => caller.HasScope(TallyScopes.Read, item.Campaign));
        var epoch = stored.Epoch;
        if (epoch?.Recovery is { } progress)
        {
            var awaited = progress.AwaitedReaders.Where(reader => caller.HasScope(TallyScopes.Read, reader.Campaign));
            epoch = epoch with { Recovery = progress with { AwaitedReaders = [.. awaited] } };
        }

        return status with
        {
            Stored = stored with { SpeedWarnings = [.. warnings], Anonymisations = [.. scheduled], Epoch = epoch },
        };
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
        var redis = ReadRedisStatusAsync(cancellationToken);
        return new StatusReport(
            time.GetUtcNow(),
            await ReadProcessesAsync(cancellationToken),
            await ping,
            await write,
            await stored
        )
        {
            DisabledModules = organisation.Current.DisabledModules,
            WalletCertificateExpiresAt = wallet.CertificateExpiresAt,
            Redis = await redis,
        };
    }

    /// <summary>
    /// Returns all processes, starting with this one. If the database is unavailable, returns only this one.
    /// </summary>
    public async Task<IReadOnlyList<ProcessInfo>> ListProcessesAsync(Caller caller, CancellationToken cancellationToken)
    {
        caller.EnsureScope(Scopes.ConsoleRead);
        return await ReadProcessesAsync(cancellationToken);
    }

    private async Task<IReadOnlyList<ProcessInfo>> ReadProcessesAsync(CancellationToken cancellationToken)
    {
        var all = await QueryOrFallbackAsync(processes.ListAsync, [], cancellationToken);
        var others = all.Where(process => process.Name != ProcessInfo.CurrentName);
        return [heartbeat.GetProcessInfo(), .. others.OrderBy(process => process.Role).ThenBy(process => process.Name)];
    }

    public Task<BackupInfo> RecordBackupAsync(Caller caller, CancellationToken cancellationToken) =>
        audit.DoAsync(caller, Scopes.Admin, "", () => store.RecordBackupAsync(caller.Name, cancellationToken));

    public Task ForgetProcessAsync(Caller caller, string name, CancellationToken cancellationToken) =>
        audit.DoAsync(caller, Scopes.Admin, name, () => processes.DeleteAsync(name, cancellationToken));

    private async Task<bool> PingAsync()
    {
        await grains.GetProbeGrain(Guid.Empty).PingAsync();
        return true;
    }

    private async Task<RedisStatus?> ReadRedisStatusAsync(CancellationToken cancellationToken)
    {
        if (connections.Value.Redis is null || membershipCopies is null)
        {
            return null;
        }

        var restoredAt = await QueryOrFallbackAsync(
            token => membershipCopies.ReadRestoreTimeAsync(cluster.Value.Id, token),
            fallback: null,
            cancellationToken
        );
        return new RedisStatus(silos.CanReadMembership, restoredAt);
    }

    private async Task<StoredStatus> ReadStoredStatusAsync(CancellationToken cancellationToken)
    {
        var failed = new List<string>();
        foreach (var schedule in PermitJobs.AllJobNames)
        {
            // Read two runs, because the newest may still be in progress.
            var latestRuns = await runs.ListAsync(schedule, 2, cancellationToken);
            var lastFinished = latestRuns.FirstOrDefault(run => run.Ended is not null);
            if (lastFinished?.Error is not null)
            {
                failed.Add(schedule);
            }
        }

        return new StoredStatus(
            await store.ReadDatabaseSizeAsync(data.FullPath, cancellationToken),
            await store.ReadMailQueueAsync(cancellationToken),
            await store.ReadPushQueueAsync(cancellationToken),
            await store.ReadWebhookQueueAsync(cancellationToken),
            failed,
            await store.ReadLastBackupAsync(cancellationToken)
        )
        {
            TicketMails = await store.ReadTicketMailQueueAsync(cancellationToken),
            Anonymisations = await ListAnonymisationsAsync(cancellationToken),
            SpeedWarnings = await speedWarnings.ListNewestAsync(MaxSpeedWarnings, cancellationToken),
            SecretsAreUnencrypted = !cipher.IsEncrypting,
            PrinterFaults = await printerFaults.ListAsync(cancellationToken),
            FailingErasures = await erasures.CountFailingAsync(cancellationToken),
            Epoch = await ReadEpochAsync(cancellationToken),
            ProxyChecks = await proxyChecks.ListAsync(cancellationToken),
        };
    }

    private async Task<EpochStatus?> ReadEpochAsync(CancellationToken cancellationToken)
    {
        var epoch = await epochs.RefreshAsync(cancellationToken);
        if (epoch == DatabaseEpoch.Initial)
        {
            return null;
        }

        var isRecent = time.GetUtcNow() - epoch.StartedAt < s_recoveryReportPeriod;
        var progress = isRecent ? await recovery.ReadProgressAsync(epoch, cancellationToken) : null;
        return new EpochStatus(epoch.StartedAt, epoch.Reason, progress);
    }

    private async Task<List<ScheduledAnonymisation>> ListAnonymisationsAsync(CancellationToken cancellationToken) =>
        (await campaigns.ListAsync(cancellationToken))
            .Where(line => line.AnonymiseAt is not null)
            .Select(line => new ScheduledAnonymisation(line.Slug, line.AnonymiseAt.GetValueOrDefault()))
            .OrderBy(scheduled => scheduled.At)
            .Take(MaxAnonymisations)
            .ToList();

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
