namespace Actors.Permits.Tests.Grains;

/// <summary>
/// A class fixture with one silo, in which each test starts without dossiers and without a source. The tests of a class
/// run one after another. The clock stands still unless a test advances it.
/// </summary>
/// <remarks>
/// A test needs <see cref="PermitWorld.StartAsync"/> instead if it restarts the silo, replaces services, depends on the
/// schedules or on recorded mails, or advances the clock so far that scheduled jobs run.
/// </remarks>
public sealed class SharedCluster : IAsyncLifetime
{
    private PermitWorld _world = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync() =>
        _world = await PermitWorld.StartAsync(
            settings => settings.ChecksCron = PermitJobs.DisabledCron,
            usesRealSource: true
        );

    public ValueTask DisposeAsync() => _world.DisposeAsync();

    /// <summary>Removes what the previous test has left, and returns a world that leaves the silo running.</summary>
    internal async Task<PermitWorld> CreateWorldAsync()
    {
        await DisconnectSourceAsync();
        await DeleteDossiersAsync();
        return _world.Share();
    }

    private async Task DisconnectSourceAsync()
    {
        var sources = _world.Cluster.Services.GetRequiredService<DossierSourceStore>();
        _world.Settings.Source = null;

        // Save only if necessary, because Kinto's default mapping applies only while no mapping is stored.
        if (await sources.HasConnectionAsync(Cancellation))
        {
            await sources.SaveAsync(connection: null, DossierMapping.Default, Cancellation);
        }

        // A successful run cancels the pending retry of a failed one.
        Assert.Null((await _world.RunScheduleAsync(PermitJobs.FetchDossiersJob)).Error);

        // The next source may get the same port, and would then continue from the previous cursor.
        await sources.SaveCursorAsync(fingerprint: "", SourceCursor.Start, completeOrigin: null, Cancellation);
    }

    private async Task DeleteDossiersAsync()
    {
        var dossiers = _world.Cluster.Services.GetRequiredService<DossierQueries>();
        await foreach (var keys in dossiers.ReadKeyPagesAsync(Cancellation))
        {
            await Task.WhenAll(keys.Select(key => _world.Cluster.Grains.GetDossierGrain(key).DeleteAsync()));
        }
    }
}
