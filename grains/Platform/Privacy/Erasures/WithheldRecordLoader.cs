namespace Actors.Privacy;

/// <summary>Keeps this process's <see cref="WithheldRecords"/> up to date.</summary>
/// <param name="services">Provides the handlers, which most starts then need not create.</param>
internal sealed class WithheldRecordLoader(
    WithheldRecords withheld,
    ErasureStore store,
    SignalBus signals,
    IServiceProvider services,
    TimeProvider time,
    ILogger<WithheldRecordLoader> logger
) : PeriodicService(TimeSpan.FromSeconds(1), time, logger)
{
    protected override IEnumerable<Signal> WakeSignals => [signals[ErasureStore.WithheldSignalName]];

    /// <returns>False if the database is down or damaged, which the health check reports.</returns>
    public async Task<bool> TryLoadAsync(CancellationToken cancellationToken)
    {
        try
        {
            List<(string Kind, string Id)> ids = [];
            List<GrainId> grains = [];
            foreach (var (kind, id) in await store.ListWithheldAsync(cancellationToken))
            {
                var handler = services.GetServices<IPersonalDataHandler>().FirstOrDefault(known => known.Kind == kind);
                var parts = handler is null ? [] : await handler.ListPartsAsync(id, cancellationToken);
                ids.AddRange(parts.Select(part => (kind, part.Id)).Append((kind, id)));
                grains.AddRange(parts.Select(part => part.Grain));
            }

            withheld.Replace(ids, grains);
            return true;
        }
        catch (IOException)
        {
            return false;
        }
    }

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        if (await TryLoadAsync(cancellationToken))
        {
            Sleep();
        }
    }
}
