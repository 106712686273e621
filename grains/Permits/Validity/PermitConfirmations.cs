namespace Actors.Permits;

/// <summary>Says when a permit's dossier was last known to be current. Whatever shows a verdict must ask.</summary>
public sealed class PermitConfirmations(
    IDossierSourceProvider sources,
    DossierSourceStore store,
    DossierSynchronizer synchronizer,
    SourceGaps gaps
)
{
    /// <summary>Returns null if no source can change the verdict.</summary>
    public async Task<Confirmation?> FindAsync(RegisteredPermit permit, CancellationToken cancellationToken)
    {
        if (!DependsOnSource(permit))
        {
            return null;
        }

        var confirm = await CreateLookupAsync(cancellationToken);
        return confirm(permit);
    }

    /// <summary>Returns a function that does what <see cref="FindAsync"/> does, without a query for each permit.</summary>
    public async Task<Func<RegisteredPermit, Confirmation?>> CreateLookupAsync(CancellationToken cancellationToken)
    {
        var readings = await store.ListReadingsAsync(cancellationToken);
        return permit => DependsOnSource(permit) ? Confirm(GetCurrentUntil(permit)) : null;

        DateTimeOffset? GetCurrentUntil(RegisteredPermit permit) =>
            permit.Record.Origin is { } origin
                ? readings.GetValueOrDefault(origin)?.GetCurrentUntil(permit.Number)
                : permit.Record.ConfirmedUntil;
    }

    /// <summary>Says how certain it is that the source has granted no permit. Returns null if there is no source.</summary>
    public async Task<Confirmation?> FindForMissingAsync(long number, CancellationToken cancellationToken)
    {
        if (await sources.FindAsync(cancellationToken) is not { } source)
        {
            return null;
        }

        var readings = await store.ListReadingsAsync(cancellationToken);
        var isRead = await synchronizer.FindReadUntilAsync(cancellationToken) is not null;
        var reading = isRead ? readings.GetValueOrDefault(DossierOrigin.Compute(source)) : null;
        return Confirm(reading?.GetCurrentUntil(number));
    }

    /// <summary>A withdrawal by staff outlasts whatever the source decides.</summary>
    private static bool DependsOnSource(RegisteredPermit permit) =>
        permit.WithdrawnAt is null && permit.Record is not { Origin: null, ConfirmedUntil: null };

    private Confirmation Confirm(DateTimeOffset? currentUntil) =>
        currentUntil is { } until ? new(until, gaps.IsOverdue(until)) : new(AsOf: null, IsOverdue: true);
}

/// <summary>How recent a verdict is that depends on a source of dossiers.</summary>
/// <param name="AsOf">When it was last known to be current, or null if it never was.</param>
/// <param name="IsOverdue">Whether that is so long ago that it must be shown as not confirmed.</param>
public sealed record Confirmation(DateTimeOffset? AsOf, bool IsOverdue);
