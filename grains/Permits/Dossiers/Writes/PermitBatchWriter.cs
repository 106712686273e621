using Actors.Privacy;

namespace Actors.Permits;

/// <summary>
/// Changes many entered permits with one read and one transaction, and without activating their grains.
/// </summary>
/// <remarks>
/// It makes the decisions of <see cref="DossierGrain"/>, and its writes have the same version check. A permit goes to
/// its grain if the change reaches beyond its own rows, as with a certificate or a new holder, or if it has a conflict.
/// Every method is idempotent. Pass the permits in the order of their keys: a transaction then changes neighbouring
/// pages of each index, instead of most of them.
/// </remarks>
public sealed class PermitBatchWriter(
    IGrainFactory grains,
    DossierPersistence persistence,
    DossierDecisions rules,
    WithheldRecords withheld,
    BulkWriteSize writeSize
)
{
    /// <summary>Does what <see cref="IDossierGrain.EnterAsync"/> does for the commands of an import.</summary>
    /// <returns>The status of each permit, or null if its data keeps it from being stored.</returns>
    public Task<List<SaveDossierStatus?>> EnterAsync(IEnumerable<(string Key, EnterPermit Command)> permits) =>
        RunAsync(
            permits.Select(permit => new Change<SaveDossierStatus?>(
                permit.Key,
                old => DecideEntry(permit.Key, old, permit.Command),
                grain => EnterAloneAsync(grain, permit.Command)
            ))
        );

    /// <summary>Does what <see cref="IDossierGrain.RenewAsync"/> does.</summary>
    public Task<List<RenewalOutcome>> RenewAsync(
        IEnumerable<(string Key, PermitTerm Term)> permits,
        Guid importId,
        int importSize
    ) =>
        RunAsync(
            permits.Select(permit => new Change<RenewalOutcome>(
                permit.Key,
                old => old is null ? null : DecideRenewal(old, permit.Term, importId, importSize),
                grain => grain.RenewAsync(permit.Term, importId, importSize)
            ))
        );

    /// <summary>Does what <see cref="IDossierGrain.SetBaselineAsync"/> does.</summary>
    public Task SetBaselinesAsync(IEnumerable<(string Key, PermitEntry Entry, PermitBaseline Baseline)> permits) =>
        RunAsync(
            permits.Select(permit =>
                CreateChange(
                    permit.Key,
                    old => old.WithBaseline(permit.Entry, permit.Baseline),
                    grain => grain.SetBaselineAsync(permit.Entry, permit.Baseline)
                )
            )
        );

    /// <summary>Does what <see cref="IDossierGrain.ConfirmImportAsync"/> does.</summary>
    public Task ConfirmImportAsync(IEnumerable<string> keys, Guid importId) =>
        RunAsync(
            keys.Select(key =>
                CreateChange(key, old => old.WithConfirmation(importId), grain => grain.ConfirmImportAsync(importId))
            )
        );

    /// <summary>Does what <see cref="IDossierGrain.RemoveDetailAsync"/> does.</summary>
    public Task RemoveDetailAsync(IEnumerable<string> keys, string id) =>
        RunAsync(
            keys.Select(key => CreateChange(key, old => old.WithoutDetail(id), grain => grain.RemoveDetailAsync(id)))
        );

    /// <summary>Does what <see cref="IDossierGrain.UndoImportAsync"/> does, but calls no grain.</summary>
    /// <returns>The keys of the permits that their grains must undo.</returns>
    internal async Task<List<string>> TryUndoImportAsync(IEnumerable<string> keys, Guid importId)
    {
        var remaining = new List<string>();
        foreach (var batch in keys.Chunk(writeSize.ConcurrentCalls))
        {
            var stored = await TryStoreAsync<bool>(batch, (_, old) => new(Undo(old), Result: true));
            remaining.AddRange(batch.Where((_, index) => stored[index] is null));
        }

        return remaining;

        StoredDossier? Undo(StoredDossier? old) =>
            old?.CanUndo(importId) is true ? rules.UndoLastImport(old) : old?.WithoutConfirmation(importId);
    }

    private static Change<bool> CreateChange(
        string key,
        Func<StoredDossier, StoredDossier> change,
        Func<IDossierGrain, Task> call
    ) =>
        new(
            key,
            old => new(old is null ? null : change(old), Result: true),
            async grain =>
            {
                await call(grain);
                return true;
            }
        );

    private static async Task<SaveDossierStatus?> EnterAloneAsync(IDossierGrain grain, EnterPermit command)
    {
        try
        {
            return await grain.EnterAsync(command);
        }
        catch (Exception exception) when (Failures.IsCausedByInvalidItem(exception))
        {
            return null;
        }
    }

    /// <summary>Only the grain may update or revoke a certificate.</summary>
    private static bool AffectsCertificate(StoredDossier? old, StoredDossier? next)
    {
        if (old is null || ReferenceEquals(old, next))
        {
            return old?.Certificate is { IsStale: true };
        }

        return !old.ListCertificates().IsEmpty || !old.RevokedCertificates.IsEmpty;
    }

    private Decision<SaveDossierStatus?>? DecideEntry(string key, StoredDossier? old, EnterPermit command)
    {
        if (command.ImportId is null || (old is not null && DossierUpdateRules.IsTransfer(old, command)))
        {
            return null;
        }

        var status = old is null ? SaveDossierStatus.Saved : DossierUpdateRules.GetStatus(old, command);
        return new(status is SaveDossierStatus.Saved ? rules.Enter(key, old, command) : old, status);
    }

    private Decision<RenewalOutcome> DecideRenewal(StoredDossier old, PermitTerm term, Guid importId, int importSize)
    {
        var (next, outcome) = rules.Renew(old, term, importId, importSize);
        return new(next, outcome);
    }

    private async Task<List<TResult>> RunAsync<TResult>(IEnumerable<Change<TResult>> changes)
    {
        var results = new List<TResult>();
        using var remaining = changes.GetEnumerator();
        while (TakeBatch(remaining) is { Count: > 0 } batch)
        {
            var keys = batch.Select(change => change.Key).ToArray();
            var stored = await TryStoreAsync(keys, (index, old) => batch[index].Decide(old));
            var calls = batch.Select(
                (change, index) =>
                    stored[index] is { } decision
                        ? Task.FromResult(decision.Result)
                        : change.Call(grains.GetDossierGrain(change.Key))
            );
            results.AddRange(await Task.WhenAll(calls));
        }

        return results;
    }

    /// <summary>Each batch is sized when it starts, so that the work gives way to doors that begin to scan.</summary>
    private List<T> TakeBatch<T>(IEnumerator<T> items)
    {
        var size = writeSize.ConcurrentCalls;
        var batch = new List<T>();
        while (batch.Count < size && items.MoveNext())
        {
            batch.Add(items.Current);
        }

        return batch;
    }

    /// <summary>Returns the decision that was stored for each key, or null where the grain must decide.</summary>
    private async Task<Decision<TResult>?[]> TryStoreAsync<TResult>(
        string[] keys,
        Func<int, StoredDossier?, Decision<TResult>?> decide
    )
    {
        try
        {
            return await StoreAsync(keys, decide);
        }
        catch (Exception exception)
            when (exception is DatabaseDamagedException || Failures.IsCausedByInvalidItem(exception))
        {
            // Through their grains, the permit that is the cause fails alone.
            return new Decision<TResult>?[keys.Length];
        }
    }

    private async Task<Decision<TResult>?[]> StoreAsync<TResult>(
        string[] keys,
        Func<int, StoredDossier?, Decision<TResult>?> decide
    )
    {
        var undecided = await persistence.ReadManyAsync(keys);
        var decisions = new Decision<TResult>?[keys.Length];
        var changes = new List<(StoredDossier? Old, StoredDossier? Next)>();
        foreach (var (index, key) in keys.Index())
        {
            // A key that the batch has twice is found only once.
            if (
                !undecided.Remove(key, out var old)
                || !ManualPermits.IsKey(key)
                || withheld.Contains(DossierErasureKinds.Dossier, key)
                || decide(index, old) is not { } decision
                || AffectsCertificate(old, decision.Next)
            )
            {
                continue;
            }

            decisions[index] = decision;
            if (!ReferenceEquals(old, decision.Next))
            {
                changes.Add((old, decision.Next));
            }
        }

        var conflicts = await persistence.StoreManyAsync(changes);
        return [.. decisions.Select((decision, index) => conflicts.Contains(keys[index]) ? null : decision)];
    }

    /// <param name="Decide">Gets the stored permit or null, and returns null if the grain must decide.</param>
    private sealed record Change<TResult>(
        string Key,
        Func<StoredDossier?, Decision<TResult>?> Decide,
        Func<IDossierGrain, Task<TResult>> Call
    );

    /// <param name="Next">The permit to store, the stored instance to leave it, or null for no permit.</param>
    private sealed record Decision<TResult>(StoredDossier? Next, TResult Result);
}
