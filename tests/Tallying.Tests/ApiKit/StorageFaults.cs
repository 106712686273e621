using System.Collections.Concurrent;
using Actors.Privacy;

namespace Actors.ApiKit;

/// <summary>Injects failures into the scan log, the certificate store and grain state storage.</summary>
internal sealed class StorageFaults : GrainStateFaults
{
    /// <summary>Whether appending to the log fails.</summary>
    public bool ShouldFailLogAppend { get; set; }

    /// <summary>Whether an append is committed but then reported as failed.</summary>
    public bool ShouldFailAfterLogAppend { get; set; }

    /// <summary>The number of upcoming log reads that fail.</summary>
    public int LogReadsToFail { get; set; }

    /// <summary>If set, only this campaign's reads fail, and count against <see cref="LogReadsToFail"/>.</summary>
    public string? CampaignOfLogReads { get; set; }

    /// <summary>
    /// Whether log reads query the database, as they do on PostgreSQL once the cache's last check is old.
    /// </summary>
    public bool ShouldBypassLogCache { get; set; }

    /// <summary>Whether looking up an event fails.</summary>
    public bool ShouldFailLogLookup { get; set; }

    /// <summary>The ID of a certificate whose reads fail.</summary>
    public Guid? UnreadableCertificateId { get; set; }

    /// <summary>The cutoff time passed to each <c>DeleteBeforeAsync</c> call on the scan log, from all silos.</summary>
    public ConcurrentQueue<DateTimeOffset> LogDeletionCutoffs { get; } = new();

    /// <summary>Ends all failures.</summary>
    public void Reset()
    {
        ShouldFailLogAppend = false;
        ShouldFailAfterLogAppend = false;
        LogReadsToFail = 0;
        ShouldBypassLogCache = false;
        ShouldFailLogLookup = false;
        UnreadableCertificateId = null;
        StateNameToFail = null;
        StateNameToFailAfterWrite = null;
    }

    /// <summary>Wraps the registered stores with the fault-injecting ones.</summary>
    public new void Install(IServiceCollection services)
    {
        services.AddSingleton<ITallyLog>(new FaultyLog(GetRegisteredInstance<ITallyLog>(services), this));
        services.AddSingleton<CertificateStore>(provider =>
            ActivatorUtilities.CreateInstance<FaultyCertificateStore>(provider, this)
        );
        services.AddSingleton<LogRetentionStore>(provider =>
            ActivatorUtilities.CreateInstance<LogRetentionSpy>(provider, this)
        );
        base.Install(services);
    }

    /// <summary>
    /// Gives a silo a scan log with its own writer and cache. By default, the silos of a test share one.
    /// </summary>
    public void InstallSeparateLog(IServiceCollection services) =>
        services
            .AddSingleton<TallyLog>()
            .AddSingleton<ITallyLog>(provider => new FaultyLog(provider.GetRequiredService<TallyLog>(), this));

    private static T GetRegisteredInstance<T>(IServiceCollection services) =>
        (T)services.Last(service => service.ServiceType == typeof(T)).ImplementationInstance!;

    private sealed class FaultyLog(ITallyLog log, StorageFaults faults) : ITallyLog
    {
        public async Task<long?> AppendAsync(TallyRow row)
        {
            ThrowIf(faults.ShouldFailLogAppend);
            var position = await log.AppendAsync(row);
            ThrowIf(faults.ShouldFailAfterLogAppend);
            return position;
        }

        public Task<TallyRow?> FindAsync(Guid eventId)
        {
            ThrowIf(faults.ShouldFailLogLookup);
            return log.FindAsync(eventId);
        }

        public Task SaveLastSyncAsync(Guid reader, DateTimeOffset at) => log.SaveLastSyncAsync(reader, at);

        public Task<DateTimeOffset?> FindLastSyncAsync(Guid reader) => log.FindLastSyncAsync(reader);

        public Task<EventPage> ReadAsync(string campaign, long after, int limit, CancellationToken cancellationToken)
        {
            BeforeRead(campaign);
            return log.ReadAsync(campaign, after, limit, cancellationToken);
        }

        public Task<EventPage> ReadFromAsync(LogSource source, string campaign, long after, int limit)
        {
            BeforeRead(campaign);
            return log.ReadFromAsync(faults.ShouldBypassLogCache ? LogSource.Database : source, campaign, after, limit);
        }

        public Task<bool> IsBeyondEndAsync(string campaign, long position) => log.IsBeyondEndAsync(campaign, position);

        public LogTail GetTail(string campaign) => log.GetTail(campaign);

        public async Task FillTailAsync(string campaign)
        {
            ThrowIf(ShouldFailRead(campaign));
            await log.FillTailAsync(campaign);
        }

        public Task<long> GetLastPositionAsync(string campaign, CancellationToken cancellationToken) =>
            log.GetLastPositionAsync(campaign, cancellationToken);

        private bool ShouldFailRead(string campaign) =>
            faults.LogReadsToFail > 0 && (faults.CampaignOfLogReads is null || faults.CampaignOfLogReads == campaign);

        private void BeforeRead(string campaign)
        {
            var fails = ShouldFailRead(campaign);
            if (fails)
            {
                faults.LogReadsToFail--;
            }

            ThrowIf(fails);
        }
    }

    private sealed class LogRetentionSpy(
        Tables tables,
        AttendancePreserver preserver,
        TimeProvider time,
        StorageFaults faults
    ) : LogRetentionStore(tables, preserver, time)
    {
        public override Task<long> DeleteBeforeAsync(
            DateTimeOffset before,
            Func<string, Task<EntryRulesHistory>> getRules,
            CancellationToken cancellationToken
        )
        {
            faults.LogDeletionCutoffs.Enqueue(before);
            return base.DeleteBeforeAsync(before, getRules, cancellationToken);
        }
    }

    private sealed class FaultyCertificateStore(
        Tables tables,
        ChangedCampaigns changed,
        WithheldRecords withheld,
        TimeProvider time,
        StorageFaults faults
    ) : CertificateStore(tables, changed, withheld, time)
    {
        public override Task<StoredCertificate> FindAsync(Guid certificate)
        {
            ThrowIf(certificate == faults.UnreadableCertificateId);
            return base.FindAsync(certificate);
        }
    }
}
