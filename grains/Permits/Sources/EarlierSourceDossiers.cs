namespace Actors.Permits;

/// <summary>
/// Counts the dossiers from sources that are no longer connected, and keeps or deletes them on request. Neither happens
/// automatically, because the change of source may be a mistake. Meanwhile, their permits cannot be confirmed.
/// </summary>
public sealed class EarlierSourceDossiers(
    IDossierSourceProvider sources,
    DossierSourceStore store,
    DossierQueries dossiers,
    IGrainFactory grains
)
{
    /// <summary>Stands for the origin while no source is connected. No dossier has it.</summary>
    public const string NoOrigin = "";

    private const int PageSize = 500;
    private const int MaxPagesPerCall = 10;

    public async Task<EarlierSourceSummary> SummarizeAsync(CancellationToken cancellationToken)
    {
        var origin = await GetCurrentOriginAsync(cancellationToken);
        var isComplete = await IsCompleteAsync(origin, cancellationToken);
        var count = await dossiers.CountWithOtherOriginAsync(origin, cancellationToken);
        return new EarlierSourceSummary(count, isComplete ? origin : null);
    }

    /// <summary>Deletes up to 5,000 of the dossiers. Call it again for the rest, or after a failure.</summary>
    /// <param name="origin">The <see cref="EarlierSourceSummary.CompleteOrigin"/> that the user has seen.</param>
    /// <returns>The number of deleted dossiers, or null if that source is not in effect and read completely.</returns>
    public Task<long?> DeleteAsync(string origin, CancellationToken cancellationToken) =>
        ChangeAsync(origin, static (grain, version) => grain.DeleteVersionAsync(version), cancellationToken);

    /// <summary>Like <see cref="DeleteAsync"/>, but keeps the dossiers, and makes their permits entered ones.</summary>
    public Task<long?> KeepAsync(string origin, CancellationToken cancellationToken) =>
        ChangeAsync(origin, static (grain, version) => grain.DetachAsync(version), cancellationToken);

    /// <summary>Returns a text that changes with the source, and when the dossiers of earlier sources are deleted.</summary>
    internal async Task<string> DescribeOriginsAsync(CancellationToken cancellationToken)
    {
        var origin = await GetCurrentOriginAsync(cancellationToken);
        return await dossiers.CountWithOtherOriginAsync(origin, cancellationToken) > 0 ? $"{origin}+" : origin;
    }

    private async Task<long?> ChangeAsync(
        string origin,
        Func<IDossierGrain, long, Task<bool>> change,
        CancellationToken cancellationToken
    )
    {
        if (!await IsCurrentAndCompleteAsync(origin, cancellationToken))
        {
            return null;
        }

        if (origin is NoOrigin)
        {
            // If the last source is connected again, it must also return the dossiers that have not changed.
            await store.DeleteCursorAsync(cancellationToken);
        }

        ActorContext.SetOperation(ParentOperation.BulkAction);
        var calls = new FanOut(FanOut.DefaultLimit);
        string? after = null;
        for (var pageNumber = 0; pageNumber < MaxPagesPerCall; pageNumber++)
        {
            var page = await dossiers.ListWithOtherOriginAsync(origin, after, PageSize, cancellationToken);

            // Another administrator may connect the earlier source again in the meantime.
            if (page.IsEmpty || !await IsCurrentAndCompleteAsync(origin, cancellationToken))
            {
                break;
            }

            await calls.RunAsync(
                page,
                dossier => change(grains.GetDossierGrain(dossier.Key), dossier.Version),
                cancellationToken
            );
            after = page[^1].Key;
        }

        await store.DeleteUnusedReadingsAsync(origin, cancellationToken);
        return calls.GetCountOrThrow();
    }

    private async Task<bool> IsCurrentAndCompleteAsync(string origin, CancellationToken cancellationToken) =>
        origin == await GetCurrentOriginAsync(cancellationToken) && await IsCompleteAsync(origin, cancellationToken);

    private async Task<bool> IsCompleteAsync(string origin, CancellationToken cancellationToken) =>
        origin is NoOrigin || origin == await store.FindCompleteOriginAsync(cancellationToken);

    private async Task<string> GetCurrentOriginAsync(CancellationToken cancellationToken) =>
        await sources.FindAsync(cancellationToken) is { } source ? DossierOrigin.Compute(source) : NoOrigin;
}
