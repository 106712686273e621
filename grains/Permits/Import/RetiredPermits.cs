using Actors.Importing;
using Actors.Privacy;

namespace Actors.Permits;

/// <summary>Finds the rows that would bring back a permit after its erasure or its retention period.</summary>
/// <remarks>It predicts for a whole file what <see cref="DossierPersistence"/> decides for each permit.</remarks>
public sealed class RetiredPermits(PermitNumbers numbers, DossierQueries dossiers, ErasureStore erasures)
{
    private const int PageSize = 1_000;

    public async Task<HashSet<int>> FindLinesAsync(
        PermitImportPlan plan,
        DateOnly today,
        CancellationToken cancellationToken
    )
    {
        var lines = new HashSet<int>();
        foreach (var page in plan.Permits.Where(planned => planned.Row.Outcome is ImportOutcome.New).Chunk(PageSize))
        {
            lines.UnionWith(await ListLinesAsync(page, today, cancellationToken));
        }

        return lines;
    }

    private async Task<List<int>> ListLinesAsync(
        PlannedPermit[] page,
        DateOnly today,
        CancellationToken cancellationToken
    )
    {
        var added = await ListAddedAsync(page, cancellationToken);
        var erased = await erasures.ListRequestedAsync(
            DossierErasureKinds.Dossier,
            added.Select(permit => permit.Key),
            cancellationToken
        );

        // After retention, a permit may return if it has not ended. One without an end had been withdrawn.
        var ended = added
            .Where(permit => permit.Planned.Entry.Ends < today || permit.Planned.Entry.Ends == PermitTerm.NoEnd)
            .Select(permit => permit.Key);
        var expired = await dossiers.FindExpiredKeysAsync(ended, cancellationToken);
        return
        [
            .. added
                .Where(permit => erased.Contains(permit.Key) || expired.Contains(permit.Key))
                .Select(permit => permit.Planned.Row.Source.Line),
        ];
    }

    /// <summary>Lists the new permits with the keys that they would get, or had without a kind.</summary>
    private async Task<List<(PlannedPermit Planned, string Key)>> ListAddedAsync(
        PlannedPermit[] page,
        CancellationToken cancellationToken
    )
    {
        var added = new List<(PlannedPermit Planned, string Key)>();
        foreach (var planned in page)
        {
            var number = planned.Number ?? await numbers.DeriveAsync(planned.Entry, cancellationToken);
            added.Add((planned, ManualPermits.GetKey(number)));
        }

        // An assignment costs a query, so only the few rows whose derived number is in use get one.
        var free = await dossiers.FindMissingKeysAsync(added.Select(permit => permit.Key), cancellationToken);
        for (var index = 0; index < added.Count; index++)
        {
            var (planned, key) = added[index];
            if (planned.Number is null && !free.Contains(key))
            {
                var number = await numbers.AssignAsync(planned.Entry, cancellationToken);
                added[index] = (planned, ManualPermits.GetKey(number));
            }
        }

        // A permit that got its number before it had a kind must not return when the file gains that column.
        foreach (var planned in page)
        {
            if (planned is { Number: null, Entry.Kind: not null })
            {
                var number = await numbers.DeriveAsync(planned.Entry with { Kind = null }, cancellationToken);
                added.Add((planned, ManualPermits.GetKey(number)));
            }
        }

        return added;
    }
}
