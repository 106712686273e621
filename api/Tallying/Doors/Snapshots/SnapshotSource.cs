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
        if (cursors.PrunedBefore is not null)
        {
            return await BuildPrunedAsync(key, secret, cursors, cancellationToken);
        }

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

    public async Task<bool> IsRecentAsync(SnapshotKey key, Snapshot snapshot, CancellationToken cancellationToken) =>
        await store.AreRecentAsync(
            key.Campaign,
            snapshot.Cursors,
            key.Content.HasScans,
            MaxChangesToFollow,
            cancellationToken
        ) && !await store.HasRevivalsSinceAsync(key.Campaign, snapshot.Cursors, cancellationToken);

    /// <summary>Finds the scans by ticket, because most of the log can belong to past sessions.</summary>
    private async Task<Snapshot> BuildPrunedAsync(
        SnapshotKey key,
        CertificateSecret secret,
        SnapshotCursors cursors,
        CancellationToken cancellationToken
    )
    {
        var cutoff = cursors.PrunedBefore!.Value;
        var kept = await store.ReadKeptCertificatesAsync(key.Campaign, cutoff, key.Content.Details, cancellationToken);
        var scans = key.Content.HasScans
            ? await store.ReadScansOfAsync(key.Campaign, kept.Keys, cursors.Log, cancellationToken)
            : SnapshotScans.Empty;
        using var writer = new SnapshotWriter(key, secret, scans);
        foreach (var certificate in kept.Values)
        {
            writer.Add(certificate);
        }

        return await writer.FinishAsync(cursors, cancellationToken);
    }
}
