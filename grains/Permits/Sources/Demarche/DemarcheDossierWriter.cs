namespace Actors.Permits;

/// <summary>Applies what was read from démarche numérique to the dossiers.</summary>
internal sealed class DemarcheDossierWriter(
    DossierReader reader,
    DossierStore dossiers,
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

    /// <summary>Deletes those of the dossiers that are stored, and returns their number.</summary>
    /// <param name="expiredKeys">Those that the source's retention has removed. Past months keep counting them.</param>
    public async Task<long> DeleteAsync(
        IReadOnlyList<string> keys,
        IReadOnlySet<string> expiredKeys,
        CancellationToken cancellationToken
    )
    {
        var missing = await dossiers.FindMissingKeysAsync(keys, cancellationToken);
        return await FanOut.RunAndCountAsync(
            keys.Except(missing).ToList(),
            FanOut.DefaultLimit,
            key =>
                RunOrSkipAsync(key, () =>
                    expiredKeys.Contains(key) ? ExpireAsync(key) : grains.GetDossierGrain(key).DeleteAsync()
                ),
            cancellationToken
        );
    }

    private async Task<bool> ExpireAsync(string key)
    {
        if (await dossiers.ReadAsync(key, CancellationToken.None) is not { } stored)
        {
            return false;
        }

        await grains.GetDossierGrain(key).ExpireAsync(stored.Version);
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
