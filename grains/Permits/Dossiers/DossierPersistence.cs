using Actors.Privacy;
using Actors.Webhooks;

namespace Actors.Permits;

/// <summary>
/// Writes and deletes dossiers for <see cref="DossierGrain"/>, and keeps erased or expired ones from returning.
/// </summary>
internal sealed class DossierPersistence(
    DossierStore dossiers,
    PermitStore permits,
    ErasureStore erasures,
    WorkCalendar calendar,
    OrganisationProvider organisation,
    TimeProvider time
)
{
    public async Task<StoredDossier?> ReadAsync(string key, CancellationToken cancellationToken) =>
        await dossiers.ReadAsync(key, cancellationToken);

    /// <summary>Decides whether a dossier that is not stored may be created.</summary>
    public async Task<SaveDossierStatus> GetCreateStatusAsync(string key, Dossier incoming)
    {
        if (await erasures.FindAsync(DossierErasureKinds.Dossier, key, CancellationToken.None) is not null)
        {
            return SaveDossierStatus.Erased;
        }

        if (await dossiers.FindMergedKeyAsync(key, CancellationToken.None) is not null)
        {
            return SaveDossierStatus.NumberTaken;
        }

        if (await dossiers.FindExpiryTimeAsync(key, CancellationToken.None) is not { } expiredAt)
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
    public async Task<bool> TryWriteAsync(StoredDossier? old, StoredDossier next, string? reason)
    {
        var now = time.GetUtcNow();
        var isTransfer = next.Transfers > old?.Transfers;
        var history = PermitChanges.List(old, next, reason, now);
        WebhookEvent[] events =
        [
            .. AlertWebhookEvents.FromAlerts(old, next, organisation.Current.DefaultLanguage),
            .. PermitWebhookEvents.FromWrite(old, next, history, now),
        ];
        return await dossiers.WriteAsync(next, CancellationToken.None, events, isTransfer, history: history);
    }

    /// <summary>Deletes the log of the validity checks of a dossier's permit.</summary>
    public async Task DeleteLookupsAsync(StoredDossier old)
    {
        if (old.Record.Number is { } number)
        {
            await Tables.DeleteInBatchesAsync(limit =>
                permits.DeleteLookupsAsync(number, limit, CancellationToken.None)
            );
        }
    }

    /// <summary>Deletes a dossier unless its version has changed.</summary>
    public async Task DeleteAsync(string key, StoredDossier old, DossierRemovalKind kind)
    {
        var removal = new DossierRemoval(kind, time.GetUtcNow());
        var events = PermitWebhookEvents.FromRemoval(old, removal);
        await dossiers.DeleteAsync(key, old.Version, CancellationToken.None, removal, events);
    }
}
