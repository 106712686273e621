namespace Actors.Permits;

/// <summary>Synchronizes dossiers from the source in effect, and keeps its cursor.</summary>
public sealed partial class DossierSynchronizer(
    IDossierSourceProvider sources,
    DossierSourceStore store,
    IOptions<PermitOptions> options,
    TimeProvider time,
    ILogger<DossierSynchronizer> logger
)
{
    internal async Task<bool> HasSourceAsync(CancellationToken cancellationToken) =>
        options.Value.Source is not null || await store.HasConnectionAsync(cancellationToken);

    /// <summary>Returns whether <see cref="SyncAsync"/> has a source to read.</summary>
    internal async Task<bool> CanSyncAsync(CancellationToken cancellationToken) =>
        await sources.FindAsync(cancellationToken) is not null;

    /// <summary>Returns up to when the source in effect has been read, or null if it never was or there is none.</summary>
    internal async Task<DateTimeOffset?> FindReadUntilAsync(CancellationToken cancellationToken)
    {
        if (await sources.FindAsync(cancellationToken) is not { } source)
        {
            return null;
        }

        var mapping = await store.ReadMappingAsync(cancellationToken);
        return await store.FindReadUntilAsync(ComputeFingerprint(source, mapping), cancellationToken);
    }

    /// <summary>Reads the changes for an email that is due even if the source is down. Returns whether it answered.</summary>
    internal async Task<bool> TrySyncAsync(CancellationToken cancellationToken)
    {
        try
        {
            await SyncAsync(cancellationToken);
            return true;
        }
        catch (DossierSourceException exception)
        {
            LogSourceUnavailable(exception);
            return false;
        }
    }

    /// <summary>
    /// Reads the changes since the last synchronization. Reads all dossiers if there was none, or if a setting that
    /// affects them has changed since.
    /// </summary>
    internal async Task<SyncResult> SyncAsync(CancellationToken cancellationToken)
    {
        ActorContext.Set(new Actor(ActorKind.Source));
        var total = new SyncResult(Changed: 0, SourceCursor.Start);
        string? completed = null;
        while (await sources.FindAsync(cancellationToken) is { } source)
        {
            var mapping = await store.ReadMappingAsync(cancellationToken);
            var fingerprint = ComputeFingerprint(source, mapping);
            if (fingerprint == completed)
            {
                break;
            }

            // A second pass means that the settings changed during the first. It ignores the stored cursor, because the
            // first pass may have overwritten what another job had already saved with the new settings.
            var stored = completed is null ? await store.FindCursorAsync(fingerprint, cancellationToken) : null;
            if (stored is null)
            {
                // Discard the previous cursor now. If this reading fails and the settings are changed back, what it
                // saved must be replaced.
                await store.SaveCursorAsync(fingerprint, SourceCursor.Start, completeOrigin: null, cancellationToken);
            }

            var began = time.GetUtcNow();
            var origin = DossierOrigin.Compute(source);
            var reading = await GetOrCreateReadingAsync(origin, began, cancellationToken);
            var result = await source.SyncAsync(stored ?? SourceCursor.Start, mapping, cancellationToken);
            if (!await CanSyncAsync(cancellationToken))
            {
                // The source was disconnected meanwhile. A cursor would pass over the dossiers that are then deleted.
                return result;
            }

            await store.SaveReadingAsync(origin, reading.After(result, began), cancellationToken);
            var completeOrigin = result.Unreadable == 0 ? origin : null;
            await store.SaveCursorAsync(
                fingerprint,
                result.Cursor,
                completeOrigin,
                cancellationToken,
                readUntil: began
            );
            total = result with { Changed = total.Changed + result.Changed };
            completed = fingerprint;
        }

        return total;
    }

    /// <remarks>Every dossier of a new source is saved after its first reading began, so it was current then.</remarks>
    private async Task<SourceReading> GetOrCreateReadingAsync(
        string origin,
        DateTimeOffset began,
        CancellationToken cancellationToken
    )
    {
        var readings = await store.ListReadingsAsync(cancellationToken);
        if (!readings.TryGetValue(origin, out var reading))
        {
            reading = new(began, ImmutableDictionary<long, DateTimeOffset>.Empty);
            await store.SaveReadingAsync(origin, reading, cancellationToken);
        }

        return reading;
    }

    /// <summary>Hashes the settings that determine what is stored for a dossier.</summary>
    private string ComputeFingerprint(IDossierSource source, DossierMapping mapping)
    {
        var settings = new
        {
            source.Identity,
            Mapping = mapping,
            options.Value.StaffDomains,
            options.Value.SystemSenders,
            MessageSenders.RulesVersion,
        };
        return Convert.ToHexStringLower(SHA256.HashData(DossierCodec.Encode(settings)));
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The dossier source did not answer. The stored dossiers are used."
    )]
    private partial void LogSourceUnavailable(Exception exception);
}
