namespace Actors.Api.Tallying.Doors;

/// <inheritdoc cref="ISnapshotSource"/>
internal sealed class SnapshotSource(SnapshotStore store, CertificateSecrets secrets) : ISnapshotSource
{
    /// <summary>A phone fetches this many log rows, or certificate changes, in one request.</summary>
    private const int MaxChangesToFollow = 300;

    public async Task<Snapshot> BuildAsync(SnapshotKey key, CancellationToken cancellationToken)
    {
        var secret = (await secrets.FindAsync(key.Campaign))!;

        // The order matters. The cursors come first, so that no change is missed. The certificates come last, so that
        // they include the certificate of every scan.
        var cursors = await store.GetCursorsAsync(key.Campaign, cancellationToken);
        var scans = key.Content.HasScans
            ? await store.ReadScansAsync(key.Campaign, cursors.Log, cancellationToken)
            : SnapshotScans.Empty;
        using var writer = new SnapshotWriter(key, secret, scans);
        await foreach (var page in store.ReadCertificatesAsync(key.Campaign, key.Content.Details, cancellationToken))
        {
            foreach (var certificate in page)
            {
                writer.Add(certificate);
            }
        }

        return await writer.FinishAsync(cursors, cancellationToken);
    }

    public Task<bool> HasErasedDataAsync(SnapshotKey key, Snapshot snapshot, CancellationToken cancellationToken) =>
        store.HasErasuresSinceAsync(key.Campaign, snapshot.Cursors, cancellationToken);

    public Task<bool> IsRecentAsync(SnapshotKey key, Snapshot snapshot, CancellationToken cancellationToken) =>
        store.AreRecentAsync(
            key.Campaign,
            snapshot.Cursors,
            key.Content.HasScans,
            MaxChangesToFollow,
            cancellationToken
        );
}
