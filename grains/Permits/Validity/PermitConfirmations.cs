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
        if (FindOrigin(permit) is null)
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
        return permit =>
            FindOrigin(permit) is { } origin ? Confirm(readings.GetValueOrDefault(origin), permit.Number) : null;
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
        return Confirm(isRead ? readings.GetValueOrDefault(DossierOrigin.Compute(source)) : null, number);
    }

    /// <summary>A withdrawal by staff outlasts whatever the source decides.</summary>
    private static string? FindOrigin(RegisteredPermit permit) =>
        permit.WithdrawnAt is null ? permit.Record.Origin : null;

    private Confirmation Confirm(SourceReading? reading, long number) =>
        reading?.GetCurrentUntil(number) is { } until
            ? new(until, gaps.IsOverdue(until))
            : new(AsOf: null, IsOverdue: true);
}

/// <summary>How recent a verdict is that depends on a source of dossiers.</summary>
/// <param name="AsOf">When it was last known to be current, or null if it never was.</param>
/// <param name="IsOverdue">Whether that is so long ago that it must be shown as not confirmed.</param>
public sealed record Confirmation(DateTimeOffset? AsOf, bool IsOverdue);
