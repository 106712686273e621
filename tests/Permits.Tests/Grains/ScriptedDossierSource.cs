namespace Actors.Permits.Tests.Grains;

/// <summary>A dossier source whose behavior the test supplies. Each success advances its cursor by a day.</summary>
internal sealed class ScriptedDossierSource : IDossierSource, IDossierSourceProvider
{
    public Func<DateTimeOffset?, Task<long>> OnSync { get; set; } = _ => Task.FromResult(0L);

    public string Identity { get; set; } = "scripted";

    public async Task<SyncResult> SyncAsync(
        SourceCursor cursor,
        DossierMapping mapping,
        CancellationToken cancellationToken
    ) => new(await OnSync(cursor.Changes), new SourceCursor((cursor.Changes ?? DateTimeOffset.UnixEpoch).AddDays(1)));

    public Task<SourceSample> ReadSampleAsync(CancellationToken cancellationToken) => throw new NotSupportedException();

    public Task<IDossierSource?> FindAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IDossierSource?>(this);

    public IDossierSource Create(DemarcheConnection connection) => this;
}
