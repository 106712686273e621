namespace Actors.Permits;

/// <summary>
/// Counts the dossiers from sources that are no longer connected, and deletes them on request. They are never deleted
/// automatically, because the new source may be a mistake, and the office may want their permits to stay valid.
/// </summary>
public sealed class EarlierSourceDossiers(
    IDossierSourceProvider sources,
    DossierSourceStore store,
    DossierStore dossiers,
    IGrainFactory grains
)
{
    private const int PageSize = 500;
    private const int MaxPagesPerDeletion = 10;

    public async Task<EarlierSourceSummary> SummarizeAsync(CancellationToken cancellationToken)
    {
        var origin = await GetCurrentOriginAsync(cancellationToken);
        var isComplete = origin == await store.FindCompleteOriginAsync(cancellationToken);
        var count = await dossiers.CountWithOtherOriginAsync(origin, cancellationToken);
        return new EarlierSourceSummary(count, isComplete ? origin : null);
    }

    /// <summary>Deletes up to 5,000 of the dossiers. Call it again for the rest, or after a failure.</summary>
    /// <param name="origin">The <see cref="EarlierSourceSummary.CompleteOrigin"/> that the user has seen.</param>
    /// <returns>The number of deleted dossiers, or null if that source is not in effect and read completely.</returns>
    public async Task<long?> DeleteAsync(string origin, CancellationToken cancellationToken)
    {
        if (!await IsCurrentAndCompleteAsync(origin, cancellationToken))
        {
            return null;
        }

        var calls = new FanOut(FanOut.DefaultLimit);
        string? after = null;
        for (var pageNumber = 0; pageNumber < MaxPagesPerDeletion; pageNumber++)
        {
            var page = await dossiers.ListWithOtherOriginAsync(origin, after, PageSize, cancellationToken);

            // Another administrator may connect the earlier source again in the meantime.
            if (page.IsEmpty || !await IsCurrentAndCompleteAsync(origin, cancellationToken))
            {
                break;
            }

            await calls.RunAsync(
                page,
                dossier => grains.GetDossierGrain(dossier.Key).DeleteVersionAsync(dossier.Version),
                cancellationToken
            );
            after = page[^1].Key;
        }

        return calls.GetCountOrThrow();
    }

    /// <summary>Returns a text that changes with the source, and when the dossiers of earlier sources are deleted.</summary>
    internal async Task<string> DescribeOriginsAsync(CancellationToken cancellationToken)
    {
        var origin = await GetCurrentOriginAsync(cancellationToken);
        return await dossiers.CountWithOtherOriginAsync(origin, cancellationToken) > 0 ? $"{origin}+" : origin;
    }

    private async Task<bool> IsCurrentAndCompleteAsync(string origin, CancellationToken cancellationToken) =>
        origin == await GetCurrentOriginAsync(cancellationToken)
        && origin == await store.FindCompleteOriginAsync(cancellationToken);

    /// <summary>Returns the origin of the source in effect. Without one it is empty, which no dossier has.</summary>
    private async Task<string> GetCurrentOriginAsync(CancellationToken cancellationToken) =>
        await sources.FindAsync(cancellationToken) is { } source ? DossierOrigin.Compute(source) : "";
}
