namespace Actors.Permits;

/// <summary>Evaluates the alerts of all dossiers. It calls only the grains that have something to change.</summary>
public sealed class AlertSweep(
    DossierStore dossiers,
    DossierQueries dossierQueries,
    DossierDecisions decisions,
    IGrainFactory grains
)
{
    /// <summary>A dossier from a source can have many fields and messages.</summary>
    private const int PageSize = 200;

    /// <summary>Returns the number of dossiers that have changed.</summary>
    internal async Task<long> RunAsync(CancellationToken cancellationToken)
    {
        var calls = new FanOut(FanOut.DefaultLimit);
        var pages = KeysetPaging.ReadAsync<string>(last =>
            dossierQueries.ListKeysAsync(last, PageSize, cancellationToken)
        );
        await foreach (var keys in pages.WithCancellation(cancellationToken))
        {
            await calls.RunAsync(
                await ListOutdatedAsync([.. keys], cancellationToken),
                key => grains.GetDossierGrain(key).EvaluateAlertsAsync(),
                cancellationToken
            );
        }

        return calls.GetCountOrThrow();
    }

    private async Task<List<string>> ListOutdatedAsync(List<string> keys, CancellationToken cancellationToken)
    {
        try
        {
            var parts = await dossiers.ReadPartsAsync(keys, cancellationToken);
            return [.. keys.Where((_, index) => parts[index].Decode() is { } stored && IsOutdated(stored))];
        }
        catch (Exception exception)
            when (exception is DatabaseDamagedException || Failures.IsCausedByInvalidItem(exception))
        {
            // Through their grains, the dossier that is the cause fails alone.
            return keys;
        }
    }

    private bool IsOutdated(StoredDossier stored) =>
        stored.Certificate is { IsStale: true } || !ReferenceEquals(decisions.ApplyAlertRules(stored), stored);
}
