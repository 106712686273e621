using Actors.Privacy;
using Actors.Webhooks;

namespace Actors.Permits;

/// <summary>
/// Writes and deletes dossiers for <see cref="DossierGrain"/> and <see cref="PermitBatchWriter"/>, and keeps erased or
/// expired ones from returning.
/// </summary>
/// <remarks>Grains that are called together share their queries.</remarks>
public sealed class DossierPersistence(
    DossierStore dossiers,
    DossierQueries dossierQueries,
    PermitStore permits,
    ErasureStore erasures,
    WorkCalendar calendar,
    OrganisationProvider organisation,
    TimeProvider time
) : IDisposable
{
    private readonly Batcher<string, DossierParts> _reads = new(
        keys => dossiers.ReadPartsAsync(keys, CancellationToken.None),
        BulkWriteSize.MaxConcurrentCalls
    );
    private readonly Batcher<string, FormerUse> _formerUses = new(
        keys => ReadFormerUsesAsync(dossierQueries, erasures, keys),
        BulkWriteSize.MaxConcurrentCalls
    );
    private readonly Batcher<long, bool> _lookupDeletions = new(
        numbers => DeleteLookupsAsync(permits, numbers),
        BulkWriteSize.MaxConcurrentCalls
    );

    public void Dispose()
    {
        _reads.Dispose();
        _formerUses.Dispose();
        _lookupDeletions.Dispose();
    }

    internal async Task<StoredDossier?> ReadAsync(string key, CancellationToken cancellationToken) =>
        (await _reads.AddAsync(key).WaitAsync(cancellationToken)).Decode();

    /// <summary>Decides whether a dossier that is not stored may be created.</summary>
    internal async Task<SaveDossierStatus> GetCreateStatusAsync(string key, Dossier incoming)
    {
        var former = await _formerUses.AddAsync(key);
        if (former.IsErased)
        {
            return SaveDossierStatus.Erased;
        }

        if (former.IsMerged)
        {
            return SaveDossierStatus.NumberTaken;
        }

        if (former.ExpiredAt is not { } expiredAt)
        {
            return SaveDossierStatus.Saved;
        }

        // The source can extend a permit, or add its missing dates, without a new decision. A valid permit matters more
        // than counting its dossier twice. One without an end was deleted because it had been withdrawn.
        if (PermitTerm.HideNoEnd(PermitRules.CreatePermit(incoming)?.Ends) >= calendar.GetLocalDate(time.GetUtcNow()))
        {
            return SaveDossierStatus.Saved;
        }

        // A decided dossier needs a new decision, because its old one is still counted in the reports. The source also
        // changes UpdatedAt when it merely archives a dossier.
        var isDecided =
            incoming.State is DossierState.Closed or DossierState.Refused or DossierState.WithoutContinuation;
        var lastActivity = isDecided ? incoming.ProcessedAt : incoming.UpdatedAt;
        return lastActivity > expiredAt ? SaveDossierStatus.Saved : SaveDossierStatus.Expired;
    }

    /// <summary>Writes a dossier with its history and webhook events. Returns false on a version conflict.</summary>
    internal async Task<bool> TryWriteAsync(StoredDossier? old, StoredDossier next, string? reason)
    {
        var (history, events) = Describe(old, next, reason);
        return await dossiers.WriteAsync(next, CancellationToken.None, events, IsTransfer(old, next), history);
    }

    /// <summary>Returns dossiers by key, and null for an unused key. A key that was used before is left out.</summary>
    internal async Task<Dictionary<string, StoredDossier?>> ReadManyAsync(IEnumerable<string> keys)
    {
        var distinct = keys.Distinct(StringComparer.Ordinal).ToList();
        var parts = await dossiers.ReadPartsAsync(distinct, CancellationToken.None);
        var found = distinct
            .Zip(parts)
            .ToDictionary(pair => pair.First, pair => pair.Second.Decode(), StringComparer.Ordinal);

        // An erasure is requested before it deletes, so this order cannot miss one.
        var missing = distinct.FindAll(key => found[key] is null);
        var uses = missing.Count == 0 ? [] : await ReadFormerUsesAsync(dossierQueries, erasures, missing);
        foreach (var (key, use) in missing.Zip(uses))
        {
            if (use is not { IsErased: false, IsMerged: false, ExpiredAt: null })
            {
                found.Remove(key);
            }
        }

        return found;
    }

    /// <summary>Writes and deletes dossiers together, and returns the keys that had a version conflict.</summary>
    /// <param name="changes">Without a next version, a dossier is deleted as a mistake.</param>
    internal async Task<HashSet<string>> StoreManyAsync(List<(StoredDossier? Old, StoredDossier? Next)> changes)
    {
        var writes = new List<DossierWrite>();
        var deletions = new List<DossierDeletion>();
        var deletedNumbers = new List<long>();
        var removal = new DossierRemoval(DossierRemovalKind.Deleted, time.GetUtcNow());
        foreach (var (old, changed) in changes)
        {
            if (changed is not null)
            {
                var next = changed with { Version = (old?.Version ?? 0) + 1 };
                var (history, events) = Describe(old, next, reason: null);
                writes.Add(dossiers.CreateWrite(next, events, IsTransfer(old, next), history));
            }
            else if (old is not null)
            {
                deletions.Add(new(old.Record.Key, old.Version, PermitWebhookEvents.FromRemoval(old, removal)));
                deletedNumbers.Add(old.Record.Number.GetValueOrDefault());
            }
        }

        if (deletedNumbers.Count > 0)
        {
            await DeleteLookupsAsync(permits, deletedNumbers);
        }

        bool[] results = [.. await dossiers.WriteManyAsync(writes), .. await dossiers.DeleteManyAsync(deletions)];
        var keys = writes.Select(write => write.Key).Concat(deletions.Select(deletion => deletion.Key));
        return keys.Where((_, index) => !results[index]).ToHashSet(StringComparer.Ordinal);
    }

    /// <summary>Deletes the log of the validity checks of a dossier's permit.</summary>
    internal async Task DeleteLookupsAsync(StoredDossier old)
    {
        if (old.Record.Number is { } number)
        {
            await _lookupDeletions.AddAsync(number);
        }
    }

    /// <summary>Deletes a dossier unless its version has changed.</summary>
    internal async Task DeleteAsync(string key, StoredDossier old, DossierRemovalKind kind)
    {
        var removal = new DossierRemoval(kind, time.GetUtcNow());
        var events = PermitWebhookEvents.FromRemoval(old, removal);
        await dossiers.DeleteAsync(key, old.Version, CancellationToken.None, removal, events);
    }

    private static bool IsTransfer(StoredDossier? old, StoredDossier next) => next.Transfers > old?.Transfers;

    private (List<HistoryEntry> History, WebhookEvent[] Events) Describe(
        StoredDossier? old,
        StoredDossier next,
        string? reason
    )
    {
        var now = time.GetUtcNow();
        var history = PermitChanges.List(old, next, reason, now);
        WebhookEvent[] events =
        [
            .. AlertWebhookEvents.FromAlerts(old, next, organisation.Current.DefaultLanguage),
            .. PermitWebhookEvents.FromWrite(old, next, history, now),
        ];
        return (history, events);
    }

    private static async Task<FormerUse[]> ReadFormerUsesAsync(
        DossierQueries queries,
        ErasureStore erasureStore,
        List<string> keys
    )
    {
        var erased = await erasureStore.ListRequestedAsync(DossierErasureKinds.Dossier, keys, CancellationToken.None);
        var merged = await queries.ListMergedKeysAsync(keys, CancellationToken.None);
        var expired = await queries.FindExpiryTimesAsync(keys, CancellationToken.None);
        return
        [
            .. keys.Select(key => new FormerUse(
                erased.Contains(key),
                merged.Contains(key, StringComparer.Ordinal),
                expired.TryGetValue(key, out var at) ? at : null
            )),
        ];
    }

    private static async Task<bool[]> DeleteLookupsAsync(PermitStore store, List<long> numbers)
    {
        await Tables.DeleteInBatchesAsync(limit => store.DeleteLookupsAsync(numbers, limit, CancellationToken.None));
        return new bool[numbers.Count];
    }

    /// <summary>What has become of an earlier dossier with the same key.</summary>
    private sealed record FormerUse(bool IsErased, bool IsMerged, DateTimeOffset? ExpiredAt);
}
