namespace Actors.Grains.Tests.Permits;

/// <summary>A dossier source whose behavior the test supplies.</summary>
internal sealed class ScriptedDossierSource : IDossierSource
{
    public Func<DateTimeOffset?, Task<long>> OnSync { get; set; } = _ => Task.FromResult(0L);

    public Task<long> SyncAsync(DateTimeOffset? since, CancellationToken cancellationToken) => OnSync(since);
}
