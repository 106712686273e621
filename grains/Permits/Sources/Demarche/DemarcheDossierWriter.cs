namespace Actors.Permits;

/// <summary>Applies what was read from démarche numérique to the dossiers.</summary>
internal sealed class DemarcheDossierWriter(
    DossierReader reader,
    DossierStore dossiers,
    DossierQueries dossierQueries,
    IGrainFactory grains,
    SkippedItemTracker skipped
)
{
    /// <summary>Saves dossiers, and returns how many were created or updated.</summary>
    /// <param name="requestedAt">When the records were requested, by our clock.</param>
    public Task<long> SaveAsync(
        IEnumerable<JsonElement> records,
        DossierMapping mapping,
        string origin,
        DateTimeOffset requestedAt,
        CancellationToken cancellationToken
    ) =>
        FanOut.RunAndCountAsync(
            records
                .Select(record => reader.Read(record, mapping).Record)
                .OfType<Dossier>()
                .Select(dossier => dossier with { Origin = origin })
                .ToList(),
            FanOut.DefaultLimit,
            dossier => RunOrSkipAsync(dossier.Key, () => SaveDossierAsync(dossier, requestedAt)),
            cancellationToken
        );

    /// <summary>Removes those of the dossiers that are stored, and returns their number.</summary>
    public async Task<long> RemoveAsync(
        IReadOnlyList<(string Key, DossierRemovalKind Kind)> removals,
        CancellationToken cancellationToken
    )
    {
        var missing = await dossierQueries.FindMissingKeysAsync(
            removals.Select(removal => removal.Key),
            cancellationToken
        );
        return await FanOut.RunAndCountAsync(
            removals.Where(removal => !missing.Contains(removal.Key)).DistinctBy(removal => removal.Key).ToList(),
            FanOut.DefaultLimit,
            removal => RunOrSkipAsync(removal.Key, () => RemoveDossierAsync(removal.Key, removal.Kind)),
            cancellationToken
        );
    }

    /// <summary>Deletes the test dossiers that the source has destroyed, and returns their number.</summary>
    /// <param name="publishedAt">No real dossier was submitted before this time.</param>
    /// <param name="listedKeys">All dossiers that the source has, or lists as deleted.</param>
    public async Task<long> DeleteUnlistedAsync(
        string origin,
        DateTimeOffset publishedAt,
        IEnumerable<string> listedKeys,
        CancellationToken cancellationToken
    )
    {
        var early = await dossierQueries.ListKeysSubmittedBeforeAsync(origin, publishedAt, cancellationToken);
        var unlisted = early.Except(listedKeys, StringComparer.Ordinal);
        return await RemoveAsync([.. unlisted.Select(key => (key, DossierRemovalKind.Deleted))], cancellationToken);
    }

    private async Task<bool> RemoveDossierAsync(string key, DossierRemovalKind kind)
    {
        var grain = grains.GetDossierGrain(key);
        if (kind is DossierRemovalKind.Deleted)
        {
            return await grain.DeleteAsync();
        }

        if (await dossiers.ReadAsync(key, CancellationToken.None) is not { } stored)
        {
            return false;
        }

        if (kind is DossierRemovalKind.Expired)
        {
            await grain.ExpireAsync(stored.Version);
        }
        else
        {
            await grain.AbandonAsync(stored.Version);
        }

        return true;
    }

    private async Task<bool> SaveDossierAsync(Dossier dossier, DateTimeOffset requestedAt)
    {
        var grain = grains.GetDossierGrain(dossier.Key);
        var status = await grain.SaveAsync(dossier, isBulk: true);

        // The API returns only a dossier's current version, so it replaces one that was stored before the request. Its
        // time can be earlier if the source's clock was set back, or if Kinto gave the same time in milliseconds.
        var stored = status is SaveDossierStatus.Outdated ? await grain.GetAsync() : null;
        if (stored is not null && stored.SavedAt <= requestedAt)
        {
            status = await grain.SaveAsync(dossier with { UpdatedAt = stored.Record.UpdatedAt }, isBulk: true);
        }

        return status is SaveDossierStatus.Saved;
    }

    private async Task<bool> RunOrSkipAsync(string key, Func<Task<bool>> change)
    {
        var isChanged = false;
        await skipped.RunOrSkipAsync(nameof(DemarcheSource), $"dossier {key}", async () => isChanged = await change());
        return isChanged;
    }
}
