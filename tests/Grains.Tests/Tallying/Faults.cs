namespace Actors.Grains.Tests.Tallying;

/// <summary>Storage that can be told to fail.</summary>
internal sealed class Faults : WatchedStorage
{
    /// <summary>Appending to the log fails.</summary>
    public bool Append { get; set; }

    /// <summary>Appending to the log is done, but told as failed.</summary>
    public bool LostAppends { get; set; }

    /// <summary>Reading the log fails, so many times.</summary>
    public int Reads { get; set; }

    /// <summary>Looking an event up fails.</summary>
    public bool Find { get; set; }

    /// <summary>A certificate that cannot be read.</summary>
    public Guid? Certificate { get; set; }

    /// <summary>States of this name are neither read nor written.</summary>
    public string? State { get; set; }

    /// <summary>Writes of states of this name are done, but told as failed.</summary>
    public string? LostAnswers { get; set; }

    /// <summary>Puts itself between the grains and their storage.</summary>
    public new void Install(IServiceCollection services)
    {
        services.AddSingleton<ITallyLog>(new FaultyLog(Last<ITallyLog>(services), this));
        services.AddSingleton<CertificateStore>(provider =>
            ActivatorUtilities.CreateInstance<FaultyCertificates>(provider, this)
        );
        base.Install(services);
    }

    protected override void Before(string state, bool writes) => ThrowIf(state == State);

    protected override void After(string state) => ThrowIf(state == LostAnswers);

    private static T Last<T>(IServiceCollection services) =>
        (T)services.Last(service => service.ServiceType == typeof(T)).ImplementationInstance!;

    private static void ThrowIf(bool fails)
    {
        if (fails)
        {
            throw new IOException("No space left on device.");
        }
    }

    private sealed class FaultyLog(ITallyLog log, Faults faults) : ITallyLog
    {
        public async Task<long?> AppendAsync(TallyRow row)
        {
            ThrowIf(faults.Append);
            var place = await log.AppendAsync(row);
            ThrowIf(faults.LostAppends);
            return place;
        }

        public Task<TallyRow?> FindAsync(Guid eventId)
        {
            ThrowIf(faults.Find);
            return log.FindAsync(eventId);
        }

        public Task NoteSyncAsync(Guid reader, DateTimeOffset at) => log.NoteSyncAsync(reader, at);

        public Task<DateTimeOffset?> FindSyncAsync(Guid reader) => log.FindSyncAsync(reader);

        public Task<EventPage> ReadAsync(string campaign, long after, int limit, CancellationToken cancellationToken)
        {
            ThrowIf(faults.Reads > 0 && faults.Reads-- > 0);
            return log.ReadAsync(campaign, after, limit, cancellationToken);
        }

        public Task<ConflictPage> ReadConflictsAsync(
            string campaign,
            long after,
            int limit,
            TimeSpan lateAfter,
            Guid? certificate = null
        ) => log.ReadConflictsAsync(campaign, after, limit, lateAfter, certificate);

        public Task<long> FindStartAsync(string campaign, long after, int newest) =>
            log.FindStartAsync(campaign, after, newest);

        public Task<long> FindEndAsync(CancellationToken cancellationToken) => log.FindEndAsync(cancellationToken);

        public Task<long> ForgetAsync(DateTimeOffset before, CancellationToken cancellationToken) =>
            log.ForgetAsync(before, cancellationToken);
    }

    private sealed class FaultyCertificates(Tables tables, TimeProvider time, Faults faults)
        : CertificateStore(tables, time)
    {
        public override Task<StoredCertificate> FindAsync(Guid certificate)
        {
            ThrowIf(certificate == faults.Certificate);
            return base.FindAsync(certificate);
        }
    }
}
