using System.Collections.Concurrent;

namespace Actors.Grains.Tests.Tallying;

/// <summary>Injects failures into the scan log, the certificate store and grain state storage.</summary>
internal sealed class Faults : StorageInterceptor
{
    /// <summary>Whether appending to the log fails.</summary>
    public bool FailsAppend { get; set; }

    /// <summary>Whether an append is committed but then reported as failed.</summary>
    public bool LosesAppendResponses { get; set; }

    /// <summary>The number of upcoming log reads that fail.</summary>
    public int FailingReads { get; set; }

    /// <summary>Whether looking up an event fails.</summary>
    public bool FailsFind { get; set; }

    /// <summary>The ID of a certificate whose reads fail.</summary>
    public Guid? UnreadableCertificate { get; set; }

    /// <summary>The name of a grain state whose reads and writes fail.</summary>
    public string? FailingState { get; set; }

    /// <summary>The name of a grain state whose writes are committed but then reported as failed.</summary>
    public string? LostWriteResponses { get; set; }

    /// <summary>The cutoff time passed to each <c>DeleteBeforeAsync</c> call on the scan log, from all silos.</summary>
    public ConcurrentQueue<DateTimeOffset> Deletions { get; } = new();

    /// <summary>Wraps the registered stores with the fault-injecting ones.</summary>
    public new void Install(IServiceCollection services)
    {
        services.AddSingleton<ITallyLog>(new FaultyLog(GetRegistered<ITallyLog>(services), this));
        services.AddSingleton<CertificateStore>(provider =>
            ActivatorUtilities.CreateInstance<FaultyCertificates>(provider, this)
        );
        base.Install(services);
    }

    protected override void BeforeAccess(string state, bool writes) => ThrowIf(state == FailingState);

    protected override void AfterWrite(string state) => ThrowIf(state == LostWriteResponses);

    private static T GetRegistered<T>(IServiceCollection services) =>
        (T)services.Last(service => service.ServiceType == typeof(T)).ImplementationInstance!;

    private static void ThrowIf(bool fails)
    {
        if (fails)
        {
            throw new DependencyUnavailableException("No space left on device.");
        }
    }

    private sealed class FaultyLog(ITallyLog log, Faults faults) : ITallyLog
    {
        public async Task<long?> AppendAsync(TallyRow row)
        {
            ThrowIf(faults.FailsAppend);
            var position = await log.AppendAsync(row);
            ThrowIf(faults.LosesAppendResponses);
            return position;
        }

        public Task<TallyRow?> FindAsync(Guid eventId)
        {
            ThrowIf(faults.FailsFind);
            return log.FindAsync(eventId);
        }

        public Task SaveLastSyncAsync(Guid reader, DateTimeOffset at) => log.SaveLastSyncAsync(reader, at);

        public Task<DateTimeOffset?> FindLastSyncAsync(Guid reader) => log.FindLastSyncAsync(reader);

        public Task<EventPage> ReadAsync(string campaign, long after, int limit, CancellationToken cancellationToken)
        {
            var fails = faults.FailingReads > 0;
            if (fails)
            {
                faults.FailingReads--;
            }

            ThrowIf(fails);
            return log.ReadAsync(campaign, after, limit, cancellationToken);
        }

        public Task<ConflictPage> ReadConflictsAsync(
            string campaign,
            long after,
            int limit,
            TimeSpan lateAfter,
            Guid? certificate = null
        ) => log.ReadConflictsAsync(campaign, after, limit, lateAfter, certificate);

        public Task<long> FindCursorBeforeNewestAsync(string campaign, long after, int newest) =>
            log.FindCursorBeforeNewestAsync(campaign, after, newest);

        public Task<long> GetLastPositionAsync(CancellationToken cancellationToken) =>
            log.GetLastPositionAsync(cancellationToken);

        public Task<long> DeleteBeforeAsync(DateTimeOffset before, CancellationToken cancellationToken)
        {
            faults.Deletions.Enqueue(before);
            return log.DeleteBeforeAsync(before, cancellationToken);
        }
    }

    private sealed class FaultyCertificates(Tables tables, TimeProvider time, Faults faults)
        : CertificateStore(tables, time)
    {
        public override Task<StoredCertificate> FindAsync(Guid certificate)
        {
            ThrowIf(certificate == faults.UnreadableCertificate);
            return base.FindAsync(certificate);
        }
    }
}
